"""Work out what an erasure covers: a row's current and historical text, its other versions and its files."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import TypeGuard

from django.apps import apps
from django.db.models import ForeignKey, Model

from governance.coproduction.consultations.permissions import find_removed_content
from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.serializers import subject_of
from governance.models import (
    Appendix,
    BoardReport,
    ConsultationComment,
    Edition,
    KeptFile,
    MeetingAction,
    Paper,
    Pin,
    PinnedFile,
    PriorApproval,
    ReportParagraph,
    Reviewer,
    Submission,
    SubmittedUpdate,
    TextCorrection,
)
from governance.models.hiding import cleaned_copies
from governance.models.hiding.columns import SLUG_COLUMN, text_columns
from governance.models.hiding.hidden import withheld_parts
from governance.models.hiding.matching import has_letters, normalize_text
from governance.models.hiding.reader import neutral_slug, unredacted
from governance.models.hiding.versions import versions_of
from governance.states import EditionState
from signpost.database.erasure import ERASED

# States in which an edition's text is no longer needed.
ENDED_STATES = (
    EditionState.SUPERSEDED,
    EditionState.LAPSED,
    EditionState.WITHDRAWN,
    EditionState.REJECTED,
    EditionState.DISCARDED,
)


@dataclass(frozen=True, slots=True)
class ErasureTarget:
    """A row and the strings to erase from it, longest first."""

    subject: str
    row: Model
    words: tuple[str, ...]
    # The one field to erase, or "" for all of them.
    part: str = ""


@unredacted()
def target_for(row: Model, part: str = "") -> ErasureTarget:
    """Return the row's own current and historical text, optionally for one field."""
    model = type(row)
    columns = _columns(model, part)
    lines = [*model._base_manager.filter(pk=row.pk).values_list(*columns)] if columns else []
    history = getattr(model, "history", None)
    if columns and history is not None:
        lines += history.model._base_manager.filter(**{model._meta.pk.attname: row.pk}).values_list(*columns)
    if isinstance(row, BoardReport) and not part:  # its reworded paragraphs are part of its text
        lines += ReportParagraph.history.filter(report=row).values_list("text")
    values = {value for line in lines for value in line if value and value != ERASED}
    if SLUG_COLUMN in columns:
        values = {value for value in values if has_letters(value) and value != neutral_slug(row)}
    return ErasureTarget(subject_of(row), row, tuple(sorted(values, key=len, reverse=True)), part)


def _columns(model: type[Model], part: str) -> tuple[str, ...]:
    """Return the columns to erase. A slug is derived from the title, so it is erased with it."""
    if part == "title" and SLUG_COLUMN in text_columns(model):
        return (part, SLUG_COLUMN)
    if part == "html":  # a snapshot holds its text twice
        return (part, "content")
    return (part,) if part else text_columns(model)


def find_other_versions(row: Model, part: str) -> list[Model]:
    """Return the other versions to erase with the row. Those of a whole edition are its snapshots or uploads."""
    if isinstance(row, Edition) and not part:
        return filter_erasable(map(subject_of, [*row.pins.all(), *row.prior_approvals.all()]), part)
    earlier, later = versions_of(subject_of(row))
    return filter_erasable([*earlier, *later], part)


def filter_erasable(subjects: Iterable[str], part: str) -> list[Model]:
    """Return the rows in which `part` is redacted and still has text."""
    parts = withheld_parts()
    rows = (row_of(subject) for subject in subjects if {part, ""} & parts.get(subject, {}).keys())
    return [row for row in rows if row and target_for(row, part).words]


def is_copy_of_current_draft(row: Model) -> TypeGuard[Pin]:
    """Return whether the row is a snapshot that can be erased while the edition keeps its text.

    It is a working copy, or a cleaned version has replaced it. Other records lose only what has since
    been taken out of the draft.
    """
    if not isinstance(row, Pin):
        return False
    if subject_of(row) in cleaned_copies.find_kept_versions():
        return True
    return row.edition.state not in ENDED_STATES and Pin.objects.filter(Pin.WORKING_COPY, pk=row.pk).exists()


def get_words_to_erase_elsewhere(taken: ErasureTarget) -> tuple[str, ...]:
    """Return the target's text, apart from any that a current draft still needs."""
    if not is_copy_of_current_draft(taken.row):
        return taken.words
    chosen = normalize_text(" ".join(taken.words))
    removed = find_removed_content(taken.row).paragraphs
    return tuple(paragraph for paragraph in removed if normalize_text(paragraph) in chosen)


def disposed_with(row: Model) -> list[Model]:
    """Return the rows that have no retention period of their own and are disposed of with this edition."""
    if not isinstance(row, Edition):
        return []
    submissions = Submission.objects.filter(passage__edition=row)
    coproduction: list[Model] = [*row.engagements.all(), *row.feedback_themes.all(), *row.engagement_gaps.all()]
    coproduction += row.consultations.all()
    coproduction += Reviewer.objects.filter(consultation__edition=row)
    coproduction += ConsultationComment.objects.for_officers().filter(reviewer__consultation__edition=row)
    updates = SubmittedUpdate.objects.filter(year__edition=row)
    texts: list[Model] = [*row.pins.all(), *TextCorrection.objects.filter(pin__edition=row)]
    texts += row.prior_approvals.all()
    return [*texts, *row.implications.all(), *row.passages.all(), *submissions, *coproduction, *updates]


def files(rows: Sequence[Model], *, is_retention: bool) -> list[Model]:
    """Return the rows' files and every other file row with the same content.

    A retention disposal keeps content that another record still needs.
    """
    own_files = [file for row in rows for file in _files_of(row)]
    hashes = {entry.sha256 for entry in own_files}
    same: list[KeptFile | PinnedFile] = [
        *KeptFile.objects.filter(sha256__in=hashes),
        *PinnedFile.objects.filter(sha256__in=hashes),
    ]
    needed = set()
    if is_retention:
        needed = {entry.sha256 for entry in same if entry not in own_files} | _needed_by_papers(own_files, rows)
    return [entry for entry in same if entry.sha256 not in needed]


def rows_using_files(files: Sequence[Model]) -> list[Model]:
    """Return the files and the rows that use them, such as snapshots, papers, signed minutes and evidence."""
    file_ids = [file.pk for file in files if isinstance(file, KeptFile)]
    owners = [
        row
        for model in ledger_registry.recorded_models()
        for field in model._meta.concrete_fields
        if isinstance(field, ForeignKey) and field.related_model is KeptFile
        for row in model._base_manager.filter(**{f"{field.name}__in": file_ids})
    ]
    pinned = [file.pin for file in files if isinstance(file, PinnedFile)]
    return [*files, *owners, *pinned]


def _files_of(row: Model) -> list[KeptFile | PinnedFile]:
    match row:
        case KeptFile() | PinnedFile():
            return [row]
        case Paper() | Appendix() | PriorApproval() if row.file is not None:
            return [row.file]
        case MeetingAction():
            return list(KeptFile.objects.filter(responses__meeting_action=row))
        case Pin() if is_copy_of_current_draft(row):
            return list(find_removed_content(row).files)
        case Pin():
            return list(row.files.all())
    return []


def _needed_by_papers(own_files: Sequence[Model], rows: Sequence[Model]) -> set[str]:
    papers = Paper.objects.filter(file__in=[file.pk for file in own_files if isinstance(file, KeptFile)])
    gone = [row.pk for row in rows if isinstance(row, Paper)]
    return set(papers.exclude(pk__in=gone).values_list("file__sha256", flat=True))


def row_of(subject: str) -> Model | None:
    """Return the row for a ledger subject of any model, or None."""
    kind, _, number = subject.partition(":")
    try:
        return apps.get_model("governance", kind)._base_manager.filter(pk=int(number)).first()
    except (LookupError, ValueError):
        return None
