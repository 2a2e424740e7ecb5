"""Find out whether the public can read an edition, and label its Easy Reads and translations to match."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from django.db.models import prefetch_related_objects
from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone
from django.utils.http import urlencode

from cms.models import StandardPage
from cms.translations.selectors import document_versions
from governance.core.ledger.visibility import public_documents
from governance.documents.selectors import DocumentOverview, load_overviews
from governance.models import Document, Edition, Pin
from governance.overview.editions.public.presenters import map_snapshot_urls
from governance.states import EditionState
from governance.ui.public.cache import cache_as_public


class Stage(StrEnum):
    DRAFT = "draft"
    DROPPED = "dropped"
    NOT_STARTED = "not_started"
    CURRENT = "current"
    REPLACED = "replaced"
    ENDED = "ended"


_STAGES_BEFORE_FORCE = {
    EditionState.DRAFTING: Stage.DRAFT,
    EditionState.IN_GOVERNANCE: Stage.DRAFT,
    EditionState.ADOPTED: Stage.NOT_STARTED,
}


@dataclass(frozen=True, slots=True)
class PublicText:
    """An edition as the public sees it. `url` is where they read its text."""

    title: str
    url: str
    stage: Stage
    document_url: str
    in_force_id: int | None


def find_public_text(edition_id: int) -> PublicText | None:
    """Return None unless the edition has come into force, or a consultation, paper or decision shows its text."""
    return find_public_texts([edition_id]).get(edition_id)


def find_public_texts(edition_ids: Iterable[int]) -> dict[int, PublicText]:
    """Return `find_public_text()` by edition ID, for those that have one."""
    return _load_public_texts(frozenset(edition_ids), timezone.localdate())


@cache_as_public
def _load_public_texts(edition_ids: frozenset[int], today: date) -> dict[int, PublicText]:
    loaded = Edition.objects.filter(pk__in=edition_ids).select_related("document")
    editions = [edition for edition in loaded if not (edition.is_withheld or edition.document.is_withheld)]
    documents = list({edition.document for edition in editions})
    prefetch_related_objects(documents, "editions")
    overviews = {overview.document.pk: overview for overview in load_overviews(documents, today)}
    urls = _find_urls(editions, overviews)
    texts = {}
    for edition in editions:
        if edition.pk in urls:
            overview = overviews[edition.document_id]
            texts[edition.pk] = PublicText(
                title=edition.title,
                url=urls[edition.pk],
                stage=_get_stage(edition, overview),
                document_url=edition.document.get_absolute_url(),
                in_force_id=overview.in_force.pk if overview.in_force else None,
            )
    return texts


def _find_urls(editions: list[Edition], overviews: dict[int, DocumentOverview]) -> dict[int, str]:
    urls = {}
    drafts = []
    for edition in editions:
        access = overviews[edition.document_id].readings.get(edition.pk)
        if access is None or not access.is_public:
            drafts.append(edition)
        elif not (access.pin and access.pin.is_withheld):
            urls[edition.pk] = edition.get_absolute_url()
    return urls | _find_draft_urls(drafts)


def _find_draft_urls(editions: list[Edition]) -> dict[int, str]:
    """Return the page with each edition's newest public snapshot."""
    urls = map_snapshot_urls(editions, consulted_on=editions)
    pins = Pin.objects.filter(pk__in=urls, edition__in=editions).order_by("pinned_at", "pk")
    return {pin.edition_id: urls[pin.pk] for pin in pins if not pin.is_withheld}


def _get_stage(edition: Edition, overview: DocumentOverview) -> Stage:
    if edition == overview.in_force:
        return Stage.ENDED if edition.has_ended(overview.on) else Stage.CURRENT
    if edition in overview.before:
        return Stage.REPLACED if overview.in_force else Stage.ENDED
    return _STAGES_BEFORE_FORCE.get(EditionState(edition.state), Stage.DROPPED)


@dataclass(frozen=True, slots=True)
class VersionLabel:
    # None while the edition is in doubt, or in the preview of a page whose edition is not public.
    text: PublicText | None = None
    newer_url: str = ""
    # The public document of a page whose edition is in doubt.
    document: Document | None = None


def build_version_label(page: StandardPage, request: HttpRequest | None) -> VersionLabel:
    if page.edition_id is None:
        return VersionLabel(document=public_documents().filter(pk=page.version_of_id).first())
    text = find_public_text(page.edition_id)
    if text and text.in_force_id and text.stage == Stage.REPLACED:
        newer_url = _find_same_format(page, text.in_force_id, request)
        return VersionLabel(text, newer_url or text.document_url)
    return VersionLabel(text)


def _find_same_format(page: StandardPage, edition_id: int, request: HttpRequest | None) -> str:
    """Return the URL of the edition's page with the same format and language, if it has one."""
    for version in document_versions(edition_id, request):
        if (version.page.is_easy_read, version.page.locale_id) == (page.is_easy_read, page.locale_id):
            return version.url
    return ""


def get_edit_url(page_id: int, edition_id: int) -> str:
    """Return to the edition's list afterwards, because a lead officer's page explorer does not show these pages."""
    back = urlencode({"next": reverse("add-document-version", args=[edition_id])})
    return f"{reverse('wagtailadmin_pages:edit', args=[page_id])}?{back}"
