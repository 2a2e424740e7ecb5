"""A price that a source gives as text is one of the listing's prices."""

from datetime import timedelta
from decimal import Decimal
from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from cms.repairs.prices import move_stated_prices
from localoffer.imports.actions.run import import_services
from localoffer.imports.actions.undo import undo
from localoffer.imports.formats import csv_table
from localoffer.lib.values.prices import fit_words, split_price
from localoffer.listings.actions.restore import restore
from localoffer.listings.cards import format_cost
from localoffer.listings.edits.undo_log import Changed
from localoffer.listings.facets import get_cost_codes
from localoffer.listings.presenters.prices import present_cost_note, present_prices
from localoffer.models import CostOption, ImportPlan, Outcome, PlanState, RowKind, Service, Source
from localoffer.oruk.serializers import ServiceSerializer
from localoffer.providers.editable_fields.prices import PRICES
from localoffer.providers.editable_fields.session_details import clean_details
from localoffer.providers.editable_fields.values import save_values
from localoffer.providers.forms.change import get_page_fields
from localoffer.schedules.details import SessionDetails
from search.models import LoadedTable
from signpost import settable_clock
from tests.localoffer.support.editors import form_of
from tests.localoffer.support.prices import edit_price, price_of

pytestmark = pytest.mark.django_db

LONG = "£3 for members.\nOthers pay £5. " + "Ask at the desk. " * 20 + "Thank you."
LIST = [{"id": "1", "option": "Members", "amount": 2}]


def listing():
    return Service.objects.with_parts().get()


def load(cost, description="Swimming"):
    table = f'ID,Name,Description,Cost\n1,Otters,{description},"{cost}"\n'
    import_services(csv_table.rows(BytesIO(table.encode()), source="table", columns={}), source="table")
    return listing()


def load_feed(**values):
    import_services([{"id": "1", "name": "Otters", "status": "active", **values}], source="feed")
    return listing()


def published():
    service = listing()
    data = ServiceSerializer([service]).service(service)
    return data.get("fees"), [option.get("amount") for option in data.get("cost_options", ())]


def upgrade():
    LoadedTable.objects.filter(name="stated prices").delete()
    move_stated_prices()


@pytest.mark.parametrize(
    ("text", "amount", "unit"),
    [("£3", "3", ""), ("Free.", "0", ""), ("50p", "0.5", ""), ("£2.50 per session", "2.5", "per session")],
)
def test_a_plain_price_has_an_amount(text, amount, unit):
    assert split_price(text) == (Decimal(amount), unit)


@pytest.mark.parametrize("text", ["£3 or £5", "£3 off", "From £3", "Free for under-5s", "£3-£5 a week", "Donations"])
def test_any_other_price_keeps_its_words(text):
    assert split_price(text) == (None, text)


@pytest.mark.parametrize("text", ["£3.00", "Free", "£2.50 per session", "Donations", LONG])
def test_the_api_gives_the_text_that_was_imported(text):
    service = load_feed(fees_description=text)

    assert (price_of(service), service.fees) == (text, "")
    assert published() == (text, [])


@pytest.mark.parametrize(
    ("text", "card", "codes"),
    [
        ("£3", "£3", {"under_5", "under_10"}),
        ("£30 a term", "£30 a term", set()),
        ("Donations", "Donations", set()),
        ("Free. Book first", "Free", {"free", "under_5", "under_10"}),
    ],
)
def test_cards_and_filters_use_it(text, card, codes):
    service = load(text)

    assert (format_cost(service, settable_clock.today()), get_cost_codes(service, settable_clock.today())) == (
        card,
        codes,
    )


def test_the_page_shows_all_its_words(client):
    page = BeautifulSoup(client.get(load_feed(fees=LONG).get_absolute_url()).text, "html.parser")

    assert set(LONG.splitlines()) <= {paragraph.text for paragraph in page.select("p")}


def test_an_editor_changes_it_under_prices_and_imports_keep_that(editor):
    url = reverse("service:edit", args=[load("£3").pk])
    form = form_of(editor, url)
    assert (form["cost_options-0-amount"], listing().fees) == (["3.00"], "")

    editor.post(url, form | {"cost_options-0-amount": "4.50"})

    assert published() == ("£4.50", [])
    assert price_of(load("£3", "Diving")) == price_of(load("£5")) == "£4.50"


def change_as_editor(editor, amount):
    url = reverse("service:edit", args=[listing().pk])
    return editor.post(url, form_of(editor, url) | {"cost_options-0-amount": amount})


def change_as_provider(editor, amount):
    key = f"price-{CostOption.objects.get().pk}"
    old = PRICES.read(listing(), key)
    save_values(listing(), {key: PRICES.value(old | {"amount": Decimal(amount)}, old)}, by=None, reason="Provider")


def read_everywhere(client):
    service = listing()
    page = BeautifulSoup(client.get(service.get_absolute_url()).text, "html.parser")
    lines = {" ".join(line.text.split()) for line in page.select(".listing__lines li")}
    return {*lines, format_cost(service, settable_clock.today()), published()[0], price_of(service)}


@pytest.mark.parametrize("change", [change_as_editor, change_as_provider])
@pytest.mark.parametrize("is_all_words", [False, True])
@pytest.mark.parametrize(("amount", "expected"), [("7", "£7 (first class free)"), ("0", "Free")])
def test_a_new_amount_replaces_the_imported_one(client, editor, change, is_all_words, amount, expected):
    assert load("£6 (first class free)").cost_options.get().amount == 6
    if is_all_words:  # as release 7 stored it
        CostOption.objects.update(amount=None, amount_description="£6 (first class free)")
    assert read_everywhere(client) == {"£6 (first class free)"}

    change(editor, amount)

    assert read_everywhere(client) == {expected}


@pytest.mark.parametrize("text", ["£3 or £5", "From £3", "£3 to 5 a week"])
def test_an_amount_is_refused_beside_words_that_it_cannot_replace(editor, text):
    load(text)

    assert "These words give another price" in change_as_editor(editor, "7").text
    with pytest.raises(ValidationError, match="These words give another price"):
        change_as_provider(editor, "7")
    assert price_of(listing()) == text


def test_words_that_add_to_an_amount_are_kept():
    words = "a session, or £40 a term"

    assert fit_words(Decimal(6), words, old_amount=Decimal(5), old_words=words) == words


def test_a_sessions_words_cannot_hide_its_new_amount():
    details = SessionDetails(price=Decimal(7), price_description="£6 (first class free)")

    with pytest.raises(ValidationError, match="These words give another price"):
        clean_details(details._asdict(), SessionDetails())


def test_a_card_gives_the_future_price_that_the_page_gives():
    CostOption.objects.create(service=load(""), amount=4, valid_from=settable_clock.today() + timedelta(days=30))

    assert format_cost(listing(), settable_clock.today()) == "£4"


def test_a_provider_is_shown_it_as_a_price():
    service = load("£3 or £5")
    labels = {change.key: change.label for change in get_page_fields("cost", service)}

    assert labels[f"price-{service.cost_options.get().pk}"] == "Price: £3 or £5"


def test_a_second_price_makes_it_a_list_in_the_api():
    CostOption.objects.create(service=load("£3"), option="Members", amount=2)

    assert published() == (None, [3, 2])


def test_a_providers_note_never_replaces_the_price_then_or_later():
    save_values(load("£2"), {"fees": "Siblings pay £1"}, by=None, reason="Provider")
    listing().save()

    assert published() == ("£2\nSiblings pay £1", [])


def test_an_editors_note_never_replaces_the_price(admin_client):
    url = reverse("service:edit", args=[load("£2").pk])

    admin_client.post(url, form_of(admin_client, url) | {"fees": "Siblings pay £1"})

    assert published() == ("£2\nSiblings pay £1", [])


def test_the_source_changes_and_withdraws_its_price_but_not_an_editors_note(django_user_model):
    service = load("£3")
    service.fees = "Ask about bursaries"
    service._history_user = django_user_model.objects.create_user("editor")
    service.save()

    assert price_of(load("£4")) == "£4"
    assert (price_of(load("")), listing().fees) == ("", "Ask about bursaries")


def test_a_source_can_change_between_text_and_a_list():
    load_feed(fees="£3")

    service = load_feed(fees="£3", cost_options=LIST)
    assert (price_of(service), service.fees) == ("£2", "£3")

    service = load_feed(fees="£3")
    assert (service.cost_options.get().labelled_text, service.fees) == ("£3", "")


def test_help_with_costs_stays_a_note():
    service = load("Bursaries are available")

    assert (price_of(service), service.fees) == ("", "Bursaries are available")
    assert (price_of(load("£3")), listing().fees) == ("£3", "")


@pytest.mark.parametrize(
    ("note", "option", "shown"),
    [("£3", "", ()), ("£3 a session", "", ()), ("£3", "Siblings", ("£3",)), ("£3 for kit", "", ("£3 for kit",))],
)
def test_a_bare_price_in_the_note_gives_way_to_a_listed_price(note, option, shown):
    prices = present_prices([CostOption(amount=4, option=option)], settable_clock.today())

    assert present_cost_note(note, prices) == shown


def test_the_upgrade_moves_only_prices_that_have_no_list():
    stated = Service.objects.create(name="Stated", fees=LONG)
    Service.objects.create(name="Note", fees="Ask about bursaries")
    CostOption.objects.create(service=Service.objects.create(name="Listed", fees="£3"), amount=4)

    upgrade()

    notes = dict(Service.objects.values_list("name", "fees"))
    assert notes == {"Stated": "", "Note": "Ask about bursaries", "Listed": "£3"}
    assert price_of(stated) == LONG
    assert CostOption.objects.count() == 2


def test_imports_from_before_the_upgrade_are_undone_in_the_price(django_user_model):
    user = django_user_model.objects.create_user("editor")
    service = Service.objects.create(name="Otters", fees="£4")
    source = Source.objects.create(name="table")
    plans = []
    for old in ("", "£3"):
        plan = ImportPlan.objects.create(source=source, state=PlanState.APPLIED)
        journal = [Changed(service, {"fees": old}).to_json()]
        plan.rows.create(
            service_id=service.pk, kind=RowKind.CHANGE, outcome=Outcome.DONE, done_at=timezone.now(), journal=journal
        )
        plans.append(plan)
    upgrade()

    undo(plan=plans[1], by=user)
    assert (price_of(service), listing().fees) == ("£3", "")

    undo(plan=plans[0], by=user)
    assert (price_of(service), listing().fees) == ("", "")


def test_restoring_a_version_from_before_the_upgrade_leaves_one_price(django_user_model):
    user = django_user_model.objects.create_user("editor")
    service = Service.objects.create(name="Otters", fees="£3")
    created = service.history.get().history_date.replace(year=2020)
    service.history.update(history_date=created)
    service.fees = "£4"
    service.save()
    upgrade()
    edit_price(service, user, "£5")

    restore(service=service, at=created, by=user)

    assert (price_of(service), listing().fees) == ("£3", "")
