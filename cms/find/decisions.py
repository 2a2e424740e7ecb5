"""Search decisions, and the strategies and plans that they approve."""

from collections.abc import Iterator

from django.db.models import Max, Q, QuerySet

from cms.find.base import PRIVATE_LABEL, GovernanceSource, Hit, TableSource
from cms.find.query import Query, Term, strip_markup
from governance.core.ledger import visibility
from governance.core.redaction.permissions import can_read_draft
from governance.documents.approval_status import BEGUN, get_public_access_by_edition
from governance.models import Condition, Decision, Edition, Pin, TextCorrection
from governance.models.decisions.decision import LATEST_FIRST
from governance.rules.exempt_information import is_private_decision
from governance.ui.record_urls import get_detail_url


class DecisionSource(GovernanceSource, TableSource):
    name_fields = ("title", "public_title")
    text_fields = ("wording", "reasons", "alternatives", "minute_number", "public_title", "public_wording")

    def get_queryset(self) -> QuerySet[Decision]:
        decisions = Decision.records.open() if self.is_public else Decision.records.all()
        current = decisions.exclude_replaced().exclude_text_corrections()
        return (
            current.select_related("body", "confirmation", "agenda_item")
            .prefetch_related("conditions")
            .order_by(*LATEST_FIRST)
        )

    def filter_by_text(self, term: Term) -> Q:
        conditions = Condition.objects.filter(term.build_filter(["text"]))
        return super().filter_by_text(term) | Q(pk__in=conditions.values("decision"))

    def build_hit(self, row: Decision) -> Hit:
        texts = self.read_all(row, self.text_fields)
        texts += [self.read(condition, "text") for condition in row.conditions.all()]
        details = [row.body_name, row.date_text, row.get_outcome_display(), row.taken_back]
        if not row.is_settled:
            details.append("Not yet confirmed")
        if is_private_decision(row):
            details.append(PRIVATE_LABEL)
        url = row.get_absolute_url() if self.is_public else get_detail_url(row)
        return Hit(title=row.title, url=url, name=self.read(row, "title"), texts=texts, details=details)


class StrategySource(GovernanceSource):
    """Officers search each edition's last submitted text, and others the public text. A draft is found as a page."""

    def iter_hits(self, query: Query) -> Iterator[Hit]:
        return self._iter_public(query) if self.is_public else self._iter_editions()

    def _iter_public(self, query: Query) -> Iterator[Hit]:
        adopted = Edition.objects.filter(state__in=BEGUN).exclude(pk__in=visibility.private_editions())
        for term in query.terms:
            pins = Pin.objects.filter(term.build_filter(["html"]))
            described = term.build_filter(["title", "excerpt", "document__title", "document__summary"])
            adopted = adopted.filter(described | Q(pk__in=pins.values("edition")))
        editions = list(adopted.select_related("document").order_by("-pk"))
        for access in get_public_access_by_edition(editions).values():
            if access.is_public:
                yield self._build_hit(access.edition, access.pin, access.edition.get_absolute_url())

    def _iter_editions(self) -> Iterator[Hit]:
        is_accepted = Q(correction=None) | Q(correction__state=TextCorrection.State.ACCEPTED)
        submitted = Pin.objects.filter(is_accepted, ~Pin.WORKING_COPY).order_by()
        latest = submitted.values("edition").annotate(latest=Max("pk")).values("latest")
        pins = {pin.edition_id: pin for pin in Pin.objects.filter(pk__in=latest).defer("content", "manifest")}
        for edition in Edition.objects.select_related("document").order_by("-pk"):
            pin = pins.get(edition.pk) if can_read_draft(edition, self.user) else None
            yield self._build_hit(edition, pin, get_detail_url(edition))

    def _build_hit(self, edition: Edition, pin: Pin | None, url: str) -> Hit:
        texts = [self.read(edition.document, "summary"), self.read(edition, "excerpt")]
        if pin:
            texts += strip_markup(self.read(pin, "html")).splitlines()
        return Hit(
            title=edition.title,
            url=url,
            name=f"{self.read(edition, 'title')} {self.read(edition.document, 'title')}",
            texts=texts,
            details=[edition.document.get_kind_display(), edition.period, edition.standing.rstrip(".")],
        )
