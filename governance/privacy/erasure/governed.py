"""The text that only two officers can erase: governance records, their ledger payloads, and their drafts' pages."""

from collections.abc import Callable, Iterator, Sequence
from functools import cached_property, partial
from typing import Any

from django.contrib.contenttypes.models import ContentType
from django.db.models import Model, QuerySet
from django.urls import reverse
from django.utils.text import capfirst
from wagtail.models import Comment, CommentReply, ModelLogEntry, Page, PageLogEntry, Revision, get_page_models

from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.serializers import subject_of
from governance.documents.pages import GovernedPage
from governance.models import ConsultationComment, Edition, LedgerPayload, Person, Pin, Reviewer, SubmittedUpdate
from governance.models.hiding.columns import text_columns
from governance.models.hiding.hidden import withheld_parts
from governance.models.hiding.matching import TextMatcher
from governance.models.hiding.reader import neutral_slug, unredacted
from governance.privacy.erasure import blockers
from governance.privacy.erasure.cells import Cell, find_cells, get_current_model, list_text_fields
from governance.privacy.erasure.mentions import Mention, Record, build_mention, build_name_matchers, merge_mentions
from governance.privacy.erasure.occurrences import Form, Occurrence, find_occurrences, may_mention
from governance.privacy.erasure.scope import row_of

# Their text is not in the ledger, but erasing it is.
UNRECORDED_MODELS = (ConsultationComment, Reviewer, SubmittedUpdate)
# The columns of Wagtail's tables that people write.
_WAGTAIL_COLUMNS = {
    Page: ("title", "draft_title", "slug", "seo_title", "search_description"),
    Revision: ("content", "object_str"),
    PageLogEntry: ("label", "data"),
    ModelLogEntry: ("label", "data"),
    Comment: ("text",),
    CommentReply: ("text",),
}
_COPY_NAMES = {
    Revision: "saved draft",
    PageLogEntry: "page history",
    ModelLogEntry: "site history",
    Comment: "comment in the editor",
    CommentReply: "comment in the editor",
    LedgerPayload: "audit trail",
    Pin: "submitted or circulated version",
}
_ERASE_RECORD = "Open the record and select “Request erasure”, which also covers its copies."
_STILL_NEEDED = "This is still in use, and will permanently lose these words. To avoid that, have it corrected first."


class Owners:
    """Names the governance row whose receipt covers a cell."""

    @cached_property
    def _by_page(self) -> dict[str, str]:
        pages = Edition._base_manager.exclude(page=None).values_list("page", "pk")
        return {str(page): f"edition:{pk}" for page, pk in pages}

    @cached_property
    def _by_revision(self) -> dict[int, str]:
        return {revision: f"pin:{pk}" for revision, pk in Pin._base_manager.values_list("revision", "pk")}

    def get_subject(self, cell: Cell) -> str:
        """Return the row's ledger subject, or "" if the cell is outside governance."""
        row = cell.row
        match row:
            case LedgerPayload():
                return str(row.entry.subject)
            case Revision() if row.base_content_type.model_class() is Page:
                return self._by_revision.get(row.pk) or self._by_page.get(row.object_id, "")
            case Page():
                return self._by_page.get(str(row.pk), "")
            case PageLogEntry() | Comment():
                return self._by_page.get(str(row.page_id), "")
            case CommentReply():
                return self._by_page.get(str(row.comment.page_id), "")
            case ModelLogEntry() if row.content_type and row.content_type.model_class() in _list_models():
                subject = f"{row.content_type.model}:{row.object_id}"
                return subject if row_of(subject) else ""
        if cell.model in _list_models():
            return f"{cell.model._meta.model_name}:{getattr(row, cell.model._meta.pk.attname)}"
        return ""


def _list_models() -> list[Any]:
    return [*ledger_registry.recorded_models(), *UNRECORDED_MODELS]


def _list_tables() -> Iterator[QuerySet[Any]]:
    """Yield every governed table, with current text before its copies."""
    yield from _list_page_tables(Edition._base_manager.values("page"))
    for model in _list_models():
        rows = model._base_manager.all()
        # One that is held for safeguarding is reported by the site's search, and never quoted.
        yield rows.exclude(status=model.Status.HELD) if model is ConsultationComment else rows
    yield Revision.objects.filter(content_type__in=ContentType.objects.get_for_models(*_list_page_types()).values())
    yield from (model.history.all() for model in _list_models() if hasattr(model, "history"))
    yield ModelLogEntry.objects.filter(content_type__app_label="governance")
    yield LedgerPayload.objects.exclude(entry__subject__startswith="account:")


def _list_tables_of(row: Model) -> Iterator[QuerySet[Any]]:
    model: Any = type(row)
    yield model._base_manager.filter(pk=row.pk)
    if hasattr(model, "history"):
        yield model.history.filter(**{model._meta.pk.attname: row.pk})
    yield LedgerPayload.objects.filter(entry__subject=subject_of(row))
    yield ModelLogEntry.objects.for_instance(row)
    if isinstance(row, Pin):
        yield Revision.objects.filter(pk=row.revision_id)
    if isinstance(row, Edition) and row.page_id:
        yield from _list_page_tables([row.page_id])
        yield Revision.page_revisions.filter(object_id=str(row.page_id)).exclude(pk__in=row.pins.values("revision"))


def _list_page_types() -> list[Any]:
    return [model for model in get_page_models() if issubclass(model, GovernedPage)]


def _list_page_tables(page_ids: Any) -> Iterator[QuerySet[Any]]:
    yield from (model._base_manager.filter(pk__in=page_ids) for model in (Page, *_list_page_types()))
    yield Comment.objects.filter(page__in=page_ids)
    yield CommentReply.objects.filter(comment__page__in=page_ids)
    yield PageLogEntry.objects.filter(page__in=page_ids)


def _list_fields(model: Any) -> list[Any]:
    if model is LedgerPayload:
        return [model._meta.get_field("canonical")]
    if model._meta.app_label == "governance":
        return [model._meta.get_field(name) for name in text_columns(get_current_model(model))]
    if model in _WAGTAIL_COLUMNS:
        return [model._meta.get_field(name) for name in _WAGTAIL_COLUMNS[model]]
    return list_text_fields(model)


def list_cells_of(row: Model, is_wanted: Callable[[str], bool] = bool) -> list[Cell]:
    """Return the cells that the row's receipt covers."""
    return [cell for rows in _list_tables_of(row) for cell in find_cells(rows, _list_fields(rows.model), is_wanted)]


@unredacted()
def find_by_subject(matchers: Sequence[TextMatcher]) -> list[tuple[str, Occurrence]]:
    """Return each governed occurrence, with the subject of its row."""
    if not matchers:
        return []
    owners = Owners()
    found = []
    for rows in _list_tables():
        for cell in find_cells(rows, _list_fields(rows.model), partial(may_mention, matchers)):
            if subject := owners.get_subject(cell):
                found += [(subject, occurrence) for occurrence in find_occurrences(cell, matchers)]
    return found


def give_neutral_slug(occurrence: Occurrence, row: Model) -> Occurrence:
    """A governed slug or page address is replaced by one such as `edition-3`, which is unique."""
    if occurrence.form is not Form.SLUG or occurrence.key in ("file", "filename"):
        return occurrence
    owner = row.edition if isinstance(row, Pin) else row
    return occurrence.with_slug(neutral_slug(owner))


@unredacted()
def find_mentions(names: Sequence[str]) -> list[Mention]:
    """Return the governed mentions of these names. A draft and its snapshots are one record."""
    found = find_by_subject(build_name_matchers(names))
    rows = {subject: row for subject in {subject for subject, _ in found} if (row := row_of(subject))}
    records = {subject: describe_record(row) for subject, row in rows.items()}
    advice = {subject_of(row): error for row, error in blockers.holds_on(rows.values())}
    redacted = withheld_parts()
    for subject, row in rows.items():
        # Changing their text would show the copies that a redaction hides by matching it.
        if isinstance(row, Person) or subject in redacted:
            advice.setdefault(subject, _ERASE_RECORD)
    mentions = []
    for subject, occurrence in found:
        if subject in rows:
            neutral = give_neutral_slug(occurrence, rows[subject])
            mention = build_mention(records[subject], neutral, describe_cell(occurrence.cell))
            mention.advice = advice.get(subject, "")
            mention.is_quoted = not is_private_note(occurrence.cell)
            mentions.append(mention)
    return merge_mentions(mentions)


def describe_record(row: Model) -> Record:
    record = row.edition if isinstance(row, Pin) else row
    # A draft can simply be edited afterwards.
    is_draft = isinstance(record, Edition) and not record.pins.exists()
    is_needed = not (is_draft or isinstance(record, Person)) and blockers.still_needed_errors(record)
    return Record(
        key=subject_of(record),
        title=str(record),
        kind=capfirst(str(record._meta.verbose_name)),
        url=reverse("governance_admin:record", args=subject_of(record).split(":")),
        note=_STILL_NEEDED if is_needed else "",
        needs_two_officers=True,
    )


def is_private_note(cell: Cell) -> bool:
    """An owner's private note is searched, but only the plan's lead officer can read it."""
    return cell.model is SubmittedUpdate and cell.field.name == "private_note"


def describe_cell(cell: Cell) -> str:
    """Name the column, or the kind of row that holds a copy of it."""
    if cell.is_history:
        return "earlier version"
    if cell.model in _COPY_NAMES:
        return _COPY_NAMES[cell.model]
    return "draft" if issubclass(cell.model, Page) else str(cell.field.verbose_name)
