"""Prepare a document for families: the texts that they can read, what the strategy says and what they changed."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from django.urls import reverse

from governance.approvals.prior_approvals import selectors as prior_approvals
from governance.approvals.public import Step, get_route_steps_by_edition
from governance.coproduction import selectors as coproduction_selectors
from governance.coproduction.consultations.actions.consultations import DRAFT_STATES
from governance.documents import routes
from governance.documents.selectors import DocumentOverview, list_referred_back
from governance.models import Consultation, Decision, Document, Edition, FeedbackTheme, Paper, Pin
from governance.states import EditionState
from governance.ui.public.cache import cache_as_public

_MAX_CHANGES = 3


@dataclass(frozen=True, slots=True)
class PublicText:
    """A snapshot, and the public page that shows it."""

    pin: Pin
    url: str


@dataclass(frozen=True, slots=True)
class DocumentPage:
    """`pending` has each edition that is on its way to being in force."""

    overview: DocumentOverview
    pending: list[Edition]
    approved: PublicText | None
    draft: PublicText | None
    # Whether the edition in force is read as an uploaded file.
    has_file: bool = False

    @property
    def is_strategy(self) -> bool:
        return self.overview.document.kind == Document.Kind.STRATEGY

    @property
    def age_notice(self) -> str:
        current = self.overview.in_force
        return current.age_notice(self.overview.on) if current else ""


_editions_with_file = cache_as_public(prior_approvals.list_editions_with_file)


def build_pages(overviews: Sequence[DocumentOverview]) -> list[DocumentPage]:
    """Return a page for each overview, sharing the queries."""
    documents = [overview.document for overview in overviews]
    pending = [edition for overview in overviews for edition in overview.on_its_route]
    pending += _list_drafts_in_development(documents)
    drafts = _find_latest_drafts(documents, pending)
    pages = []
    for overview in overviews:
        approved = None
        if overview.in_force and overview.text and not overview.text.is_withheld:
            approved = PublicText(overview.text, overview.in_force.get_absolute_url())
        has_file = overview.in_force is not None and not overview.text and overview.in_force.pk in _editions_with_file()
        document_id = overview.document.pk
        own_pending = [edition for edition in pending if edition.document_id == document_id]
        pages.append(DocumentPage(overview, own_pending, approved, drafts.get(document_id), has_file))
    return pages


def list_changes(edition: Edition) -> list[FeedbackTheme]:
    """Return the first few themes that were acted on. The caller checks that the edition's record is public."""
    themes = coproduction_selectors.get_themes(edition).filter(response_type=FeedbackTheme.ResponseType.DID)
    return [theme for theme in themes if not theme.is_withheld][:_MAX_CHANGES]


def _find_latest_drafts(documents: list[Document], pending: list[Edition]) -> dict[int, PublicText]:
    """Map document IDs to the newest draft that a decision, a meeting's papers or a consultation has made public."""
    editions = [edition for document in documents for edition in document.editions.all()]
    drafts = {*pending, *(edition for edition in editions if edition.state in DRAFT_STATES)}
    if not drafts:
        return {}
    urls = map_snapshot_urls(pending, consulted_on=drafts)
    newest = dict(Pin.objects.filter(pk__in=urls).order_by("pinned_at", "pk").values_list("edition__document", "pk"))
    pins = Pin.objects.in_bulk(newest.values())
    return {
        document_id: PublicText(pins[pk], urls[pk]) for document_id, pk in newest.items() if not pins[pk].is_withheld
    }


def map_snapshot_urls(editions: Collection[Edition], *, consulted_on: Collection[Edition]) -> dict[int, str]:
    """Map snapshot IDs to a public page that shows them: a paper or decision on `editions`, or a consultation."""
    decisions = Decision.records.open().exclude_replaced().exclude_voided().filter(pin__edition__in=editions)
    papers = Paper.objects.public().filter(pin__edition__in=editions)
    consultations = Consultation.objects.public().filter(edition__in=consulted_on)
    # If several pages show one snapshot, the last here has the least else on it.
    urls = {}
    for paper in papers.order_by("pk"):
        if not paper.is_withheld:
            urls[paper.pin_id] = reverse("governance:paper", args=[paper.meeting_id, paper.number])
    for consultation in consultations:
        if not consultation.is_withheld:
            urls[consultation.pin_id] = consultation.get_absolute_url()
    for decision in decisions.order_by("pk"):
        if not decision.is_withheld:
            urls[decision.pin_id] = reverse("governance:decision-text", args=[decision.pk])
    return urls


def load_steps(pages: Sequence[DocumentPage]) -> dict[int, tuple[Step, ...]]:
    """Return the approval steps of each pending edition, by its ID."""
    pending = [edition for page in pages for edition in page.pending]
    steps = get_route_steps_by_edition(pending)
    for edition in pending:
        if edition.state == EditionState.DRAFTING:
            steps[edition.pk] = tuple(map(_reopen_step, steps[edition.pk]))
    return steps


def _list_drafts_in_development(documents: list[Document]) -> list[Edition]:
    """Return the drafts that were referred back, or are unsubmitted but have a public workshop."""
    workshops = routes.public_workshops().filter(
        edition__document__in=documents, edition__state=EditionState.DRAFTING, edition__passages=None
    )
    return [*list_referred_back(documents), *(workshop.edition for workshop in workshops)]


def _reopen_step(step: Step) -> Step:
    """A draft that was referred back is expected to return, so its remaining stages are still to come."""
    return replace(step, state="ahead") if step.state == "stopped" else step
