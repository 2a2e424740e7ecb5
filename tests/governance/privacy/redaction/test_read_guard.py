"""While redaction applies, a query cannot return redactable text except in a model instance."""

import pytest
from django.contrib.auth import get_user_model
from django.db.models import Count, Exists, F, Max, OuterRef, Q, Subquery, Value
from django.db.models.functions import Length, Upper

from governance.core.redaction.permissions import OfficerRedactor
from governance.core.redaction.read_guard import UnredactedReadError
from governance.models import AgendaItem, Body, Decision, LedgerEntry, Meeting, Paper, Person
from governance.models.hiding.reader import as_officer, as_the_public, unredacted
from tests.factories import governance as making

pytestmark = pytest.mark.django_db

ITEMS = AgendaItem.objects.order_by()
ITEMS_OF_MEETING = ITEMS.filter(meeting=OuterRef("pk"))

UNSAFE = {
    "values": lambda: list(ITEMS.values("title")),
    "every column": lambda: list(ITEMS.values()),
    "values_list": lambda: ITEMS.values_list("title", flat=True).first(),
    "iterator": lambda: list(ITEMS.values_list("pk", "title").iterator()),
    "base manager": lambda: list(AgendaItem._base_manager.values("title")),
    "history": lambda: list(AgendaItem.history.values("title")),
    "join": lambda: list(Body.objects.values("meetings__items__title")),
    "join from another app": lambda: list(get_user_model().objects.values("person__name")),
    "annotation": lambda: list(Paper.objects.annotate(heading=F("agenda_item__title"))),
    "function": lambda: list(ITEMS.values(heading=Upper("title"))),
    "subquery": lambda: list(Meeting.objects.annotate(first=Subquery(ITEMS_OF_MEETING.values("title")[:1]))),
    "aggregate": lambda: ITEMS.aggregate(Max("title")),
    "aggregate of a slice": lambda: ITEMS[:5].aggregate(Max("title")),
    "union": lambda: list(ITEMS.values_list(Value("item")).union(ITEMS.values_list("title"))),
    "computed column": lambda: list(Decision.records.values("quorum")),
    "private column": lambda: list(Person.objects.values("email")),
    "ledger payload": lambda: list(LedgerEntry.objects.values("payload__canonical")),
}
SAFE = {
    "instances": lambda: list(ITEMS.select_related("meeting").only("title", "meeting__source")),
    "other columns": lambda: list(ITEMS.values("pk", "number", "meeting__body__name")),
    "filter and order": lambda: list(ITEMS.exclude(title="").order_by("title").values("pk")),
    "filter by subquery": lambda: list(ITEMS.filter(title__in=ITEMS.values("title"))),
    "alias": lambda: list(ITEMS.alias(heading=Upper("title")).order_by("heading")),
    "measures": lambda: list(ITEMS.values(size=Length("title"), is_blank=Q(title=""))),
    "count": lambda: ITEMS.aggregate(Count("title")),
    "exists": lambda: list(Meeting.objects.annotate(has_items=Exists(ITEMS_OF_MEETING.values("title")))),
}


@pytest.fixture(scope="module")
def module_data(module_db):
    send = making.board("SEND Board")
    making.item(send)
    return {"send_board": send}


@pytest.mark.parametrize("read", UNSAFE.values(), ids=UNSAFE)
def test_text_is_refused_until_the_code_asks_for_it_unredacted(send_board, read):
    for reading in (as_the_public(), as_officer(OfficerRedactor(send_board.clerk.user))):
        with reading:
            with pytest.raises(UnredactedReadError, match=r"model instance.*unredacted\(\)"):
                read()
            with unredacted():
                stored = read()
        assert stored == read()


@pytest.mark.parametrize("read", SAFE.values(), ids=SAFE)
def test_query_that_returns_no_stored_text_is_allowed(send_board, read):
    with as_the_public():
        assert read()
