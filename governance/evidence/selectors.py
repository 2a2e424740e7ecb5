"""Read an edition's findings and judgements, and the evidence behind priorities."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date

from django.db.models import Prefetch, QuerySet
from django.utils import timezone

from governance.core.ledger import corrections
from governance.documents import approval_status
from governance.documents import judgements as sef_snapshot
from governance.documents.approval_status import PublicAccess
from governance.documents.selectors import find_in_force
from governance.models import (
    Citation,
    Edition,
    Finding,
    FindingIndicator,
    Judgement,
    NationalDocument,
    Priority,
)
from governance.models.hiding.reader import is_field_withheld, redacted


@dataclass(frozen=True, slots=True)
class CitedEvidence:
    """A finding, judgement or national document, as the public sees it under a priority."""

    kind: str
    title: str
    url: str
    # The edition's title, or the publisher and year.
    source: str
    is_invented: bool = False
    is_superseded: bool = False
    replacement_title: str = ""
    replacement_url: str = ""


@dataclass(frozen=True, slots=True)
class JudgementSummary:
    """Judgements that no board was shown."""

    judgements: list[Judgement]
    corrected_on: date | None


def list_findings(edition: Edition) -> QuerySet[Finding]:
    """Return the edition's findings, each with its links to public indicators as `public_links`."""
    links = FindingIndicator.objects.filter(is_removed=False, indicator__is_public=True).select_related("indicator")
    return edition.findings.filter(is_removed=False).prefetch_related(
        Prefetch("indicator_links", links, to_attr="public_links")
    )


def get_judgement_summary(edition: Edition) -> JudgementSummary | None:
    """Return the judgements to show after the edition's text, or None if they are part of it."""
    if not sef_snapshot.is_summary(edition):
        return None
    corrected = corrections.get_public_corrections(edition.judgements.all())
    return JudgementSummary(list(sef_snapshot.list_judgements(edition)), max(corrected.values(), default=None))


def list_public_judgements(access: PublicAccess) -> list[Judgement]:
    """Return a public edition's judgements as the public reads them, without any edits that await a correction."""
    approved = _read_approved(access)
    if approved is not None:
        return approved
    return [redacted(judgement) for judgement in sef_snapshot.list_judgements(access.edition)]


def _read_approved(access: PublicAccess) -> list[Judgement] | None:
    """Return the judgements in the public text, or None if they are not part of it."""
    if access.pin is None or (approved := sef_snapshot.read_snapshot(access.pin)) is None:
        return None
    if is_field_withheld(access.pin, "html"):
        return []
    return [redacted(judgement) for judgement in approved]


def find_previous_edition(edition: Edition) -> PublicAccess | None:
    """Return the document's last public edition before this one."""
    public = find_public_editions([edition.pk], timezone.localdate())
    # An old edition may have been entered after a newer one.
    began = edition.effective_on or date.max
    earlier = [
        pk for pk, (access, _) in public.items() if pk < edition.pk and (access.edition.effective_on or began) <= began
    ]
    if not earlier:
        return None
    previous, _ = public[max(earlier)]
    return previous


def get_priority_evidence(priority: Priority, on: date | None = None) -> list[CitedEvidence]:
    return get_evidence_by_priority([priority], on)[priority.pk]


def get_evidence_by_priority(priorities: Iterable[Priority], on: date | None = None) -> dict[int, list[CitedEvidence]]:
    """Return the public evidence for each priority ID. Evidence from an edition not public on `on` is left out."""
    evidence: dict[int, list[CitedEvidence]] = {priority.pk: [] for priority in priorities}
    on = on or timezone.localdate()
    citations = (
        Citation.objects.filter(priority__in=list(evidence), is_removed=False)
        .select_related("finding", "judgement__criterion", "national_document__superseded_by")
        .for_the_public()
    )
    cited = [(citation.priority_id, citation.cited) for citation in citations]
    editions = find_public_editions([item.edition_id for _, item in cited if isinstance(item, Finding | Judgement)], on)
    approved = {pk: _read_approved(access) for pk, (access, _) in editions.items()}
    for priority_id, item in cited:
        if isinstance(item, NationalDocument):
            evidence[priority_id].append(_describe_national_document(item, on))
        elif item and item.edition_id in editions:
            access, in_force = editions[item.edition_id]
            if shown := _find_approved_copy(item, approved[item.edition_id]):
                shown.edition = access.edition
                evidence[priority_id].append(_describe_local_evidence(shown, in_force.edition if in_force else None))
    return evidence


def _find_approved_copy(item: Finding | Judgement, approved: list[Judgement] | None) -> Finding | Judgement | None:
    if approved is None:
        return item
    return next((version for version in approved if version == item), None)


def find_public_editions(ids: Collection[int], on: date) -> dict[int, tuple[PublicAccess, PublicAccess | None]]:
    """Map the ID of each public edition of the same documents to itself and its document's edition in force."""
    documents = Edition.objects.filter(pk__in=ids).values("document")
    editions = list(Edition.objects.filter(document__in=documents).select_related("document").for_the_public())
    readings = approval_status.get_public_access_by_edition(editions, on)
    public = [edition for edition in editions if readings[edition.pk].is_public]
    in_force = {}
    for document_id in {edition.document_id for edition in public}:
        of_document = [edition for edition in public if edition.document_id == document_id]
        in_force[document_id] = find_in_force(of_document, readings, on)
    return {
        edition.pk: (readings[edition.pk], in_force[edition.document_id])
        for edition in public
        if not edition.is_withheld
    }


def _describe_local_evidence(item: Finding | Judgement, in_force: Edition | None) -> CitedEvidence:
    replacement = None if in_force == item.edition else in_force
    return CitedEvidence(
        kind="Key finding" if isinstance(item, Finding) else "Self-evaluation judgement",
        title=str(item),
        url=item.get_absolute_url(),
        source=item.edition.title,
        is_invented=item.is_invented,
        is_superseded=in_force != item.edition,
        replacement_title=replacement.title if replacement else "",
        replacement_url=replacement.get_absolute_url() if replacement else "",
    )


def _describe_national_document(document: NationalDocument, on: date) -> CitedEvidence:
    later = document.superseded_by
    replacement = later if later and not later.is_removed and later.published_year <= on.year else None
    return CitedEvidence(
        kind="National document",
        title=document.title,
        url=document.source_url,
        source=f"{document.publisher}, {document.published_year}",
        is_superseded=replacement is not None,
        replacement_title=replacement.title if replacement else "",
        replacement_url=replacement.source_url if replacement else "",
    )
