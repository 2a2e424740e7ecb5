"""The evidence that a board's papers show, and how ratings and findings have changed."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any, TypedDict

from django.db.models import QuerySet
from django.utils import timezone

from governance.documents import judgements as sef_snapshot
from governance.documents.approval_status import PublicAccess
from governance.evidence import selectors
from governance.models import AgendaItem, Document, Edition, Finding, Judgement, Paper, Pin, Submission
from governance.models.hiding.reader import is_field_withheld, redacted
from signpost.dates import format_date
from signpost.exports.outline import Paragraph, Part, Table, paragraphs

_WORST_FIRST = (Judgement.Rating.IMPROVE, Judgement.Rating.DEVELOPING, Judgement.Rating.STRENGTH)


class ShownEvidence(TypedDict):
    """Stored when papers are issued, so that they never change. It holds no text, so redaction need not reach it."""

    # Primary keys in the history of findings.
    finding_versions: list[int]
    # The findings that are new or reworded since the papers of the board before.
    changed_findings: list[int]
    previous_edition: int | None
    # By criterion ID.
    previous_ratings: dict[str, str]


@dataclass(frozen=True, slots=True)
class RatingChange:
    judgement: Judgement
    before: Judgement.Rating

    @property
    def is_up(self) -> bool:
        return _WORST_FIRST.index(Judgement.Rating(self.judgement.rating)) > _WORST_FIRST.index(self.before)

    @property
    def text(self) -> str:
        direction = "Up" if self.is_up else "Down"
        return f"{direction} from “{self.before.label}” to “{self.judgement.get_rating_display()}”"


@dataclass(frozen=True, slots=True)
class RatingChanges:
    since: Edition
    # Those that went down come first.
    changes: list[RatingChange]

    @property
    def sentence(self) -> str:
        if not self.changes:
            return f"No rating has gone up or down since “{self.since.title}”."
        up = sum(change.is_up for change in self.changes)
        return f"Ratings since “{self.since.title}”: {len(self.changes) - up} down and {up} up."


@dataclass(frozen=True, slots=True)
class FindingChanges:
    # By finding ID.
    notes: dict[int, str]
    removals: list[str]


def take_evidence(submission: Submission) -> ShownEvidence | None:
    """Return what this submission's papers would show now, or None unless it is a JSNA or self-evaluation."""
    edition = submission.passage.edition
    if edition.document.kind not in (Document.Kind.JSNA, Document.Kind.SEF):
        return None
    versions = [version for version in _list_versions(edition) if not version.is_removed]
    earlier = _find_shown_versions(_get_submissions(edition).filter(pk__lt=submission.pk).last())
    changed = []
    if earlier is not None:
        changed = [version.id for version in versions if _is_changed(version, earlier)]
    previous = selectors.find_previous_edition(edition)
    return {
        "finding_versions": [version.history_id for version in versions],
        "changed_findings": changed,
        "previous_edition": previous.edition.pk if previous else None,
        "previous_ratings": _get_ratings(previous) if previous else {},
    }


def list_shown_findings(shown: ShownEvidence) -> list[Finding]:
    """Return the findings as the papers worded them, redacted for the public."""
    versions = Finding.history.filter(history_id__in=shown["finding_versions"]).order_by("id")
    return [redacted(version.instance) for version in versions]


def compare_ratings(judgements: Iterable[Judgement], since: Edition, before: Mapping[str, str]) -> RatingChanges | None:
    """Compare the criteria that both editions judged. Return None if there are none."""
    common = [judgement for judgement in judgements if str(judgement.criterion_id) in before]
    if not common:
        return None
    changes = []
    for judgement in common:
        rating = Judgement.Rating(before[str(judgement.criterion_id)])
        if rating != judgement.rating:
            changes.append(RatingChange(judgement, rating))
    return RatingChanges(since, sorted(changes, key=lambda change: change.is_up))


def compare_public_ratings(edition: Edition) -> RatingChanges | None:
    """Compare a public self-evaluation with the edition before it."""
    previous = selectors.find_previous_edition(edition)
    public = selectors.find_public_editions([edition.pk], timezone.localdate())
    if previous is None or edition.pk not in public:
        return None
    access, _ = public[edition.pk]
    return compare_ratings(selectors.list_public_judgements(access), previous.edition, _get_ratings(previous))


def compare_findings(edition: Edition) -> FindingChanges:
    """Describe each change to the findings since the edition last went to a board."""
    changes = FindingChanges({}, [])
    shown = _find_shown_versions(_get_submissions(edition).last())
    if shown is None:
        return changes
    for version in _list_versions(edition):
        day = timezone.localdate(version.history_date)
        if version.is_removed:
            if version.id in shown:
                changes.removals.append(_describe("A finding was removed", day))
        elif _is_changed(version, shown):
            changes.notes[version.id] = _describe("Changed" if version.id in shown else "Added", day)
    return changes


def _describe(event: str, day: date) -> str:
    return f"{event} on {format_date(day)}, after this assessment went to the board."


def _get_ratings(access: PublicAccess) -> dict[str, str]:
    return {str(judgement.criterion_id): judgement.rating for judgement in selectors.list_public_judgements(access)}


def _get_submissions(edition: Edition) -> QuerySet[Submission]:
    return Submission.objects.filter(passage__edition=edition, pin__isnull=False).order_by("pk")


def _list_versions(edition: Edition, **filters: Any) -> list[Any]:
    """Return the history row that gave each finding its latest wording, or removed it."""
    latest: dict[int, Any] = {}
    for version in Finding.history.filter(edition=edition.pk, **filters).order_by("id", "history_id"):
        if _is_changed(version, latest):
            latest[version.id] = version
    return list(latest.values())


def _find_shown_versions(submission: Submission | None) -> dict[int, Any] | None:
    """Map finding IDs to the versions in the submission's last papers, or at its snapshot if it had no papers."""
    if submission is None or submission.pin is None:
        return None
    papers = Paper.objects.filter(agenda_item__submission=submission, evidence_shown__isnull=False)
    items = AgendaItem.objects.filter(submission=submission, evidence_shown__isnull=False)
    issued = papers.order_by("pk").last() or items.order_by("pk").last()
    if issued and issued.evidence_shown:
        versions = list(Finding.history.filter(history_id__in=issued.evidence_shown["finding_versions"]))
    else:
        versions = _list_versions(submission.passage.edition, history_date__lte=submission.pin.pinned_at)
    return {version.id: version for version in versions if not version.is_removed}


def _is_changed(version: Any, earlier: Mapping[int, Any]) -> bool:
    return version.id not in earlier or _get_wording(version) != _get_wording(earlier[version.id])


def _get_wording(version: Any) -> tuple[list[str], list[str], bool]:
    return version.title.split(), version.detail.split(), version.is_removed


def describe_ratings(pin: Pin, shown: ShownEvidence | None) -> Iterator[Part]:
    if shown is None or shown["previous_edition"] is None or is_field_withheld(pin, "html"):
        return
    previous = Edition.objects.get(pk=shown["previous_edition"])
    if previous.is_withheld:
        return
    judgements = [redacted(judgement) for judgement in sef_snapshot.read_snapshot(pin) or ()]
    ratings = compare_ratings(judgements, previous, shown["previous_ratings"])
    if ratings is None:
        return
    yield Paragraph(ratings.sentence)
    if ratings.changes:
        rows = tuple((change.judgement.heading, change.text) for change in ratings.changes)
        yield Table("Ratings that went up or down", ("Criterion", "Change"), rows)


def describe_findings(shown: ShownEvidence | None) -> Iterator[Part]:
    if shown is None:
        return
    for number, finding in enumerate(list_shown_findings(shown), start=1):
        label = f"Finding {number}"
        if finding.is_invented:
            label += " (invented)"
        if finding.pk in shown["changed_findings"]:
            label += " (new or changed since the draft last went to a board)"
        yield Paragraph(finding.title, label)
        yield from paragraphs(finding.detail)
