"""Let the lead officer set a draft's background, contact and appendices. A published paper is never altered."""

from django.utils import timezone

from governance.core import permissions
from governance.core.ledger import chain
from governance.core.ledger.serializers import subject_of
from governance.documents.actions.implications import EDITABLE_STATES
from governance.exceptions import raise_if_errors
from governance.meetings.actions import papers
from governance.meetings.draft_papers import emails, selectors
from governance.models import Access, AgendaItem, Appendix, CoverNote, Edition, KeptFile, Paper, Person
from governance.models.hiding.hidden import withheld_parts
from signpost.errors import ErrorDetail


def save_cover_note(*, edition: Edition, background: str, contact: str, by: Person) -> CoverNote | None:
    """Save the background and contact as a new version. Return None if neither has changed."""
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(validate_editing(edition=edition, by=by))
        background = "\n".join(background.strip().splitlines())
        note = CoverNote(edition=edition, background=background, contact=contact.strip(), saved_at=timezone.now())
        previous = edition.cover_notes.last() or CoverNote()
        if note.background == previous.background and note.contact == previous.contact:
            return None
        if previous.pk:
            raise_if_errors(_validate_not_redacted(note, previous))
        return chain.save_with_entry(note, action="covernote.saved", by=by)


def add_appendix(*, edition: Edition, title: str, file: KeptFile, by: Person, access: Access = Access.OPEN) -> Appendix:
    with chain.write_transaction():
        appendix = _save_appendix(edition, title, file, access, by)
        _update_agenda(edition, added=appendix, by=by)
        return appendix


def replace_appendix(*, appendix: Appendix, title: str, file: KeptFile, access: Access, by: Person) -> Appendix:
    with chain.write_transaction():
        removed = _mark_removed(appendix, by)
        added = _save_appendix(removed.edition, title, file, access, by)
        _update_agenda(removed.edition, removed=removed, added=added, by=by)
        return added


def remove_appendix(*, appendix: Appendix, by: Person) -> Appendix:
    with chain.write_transaction():
        removed = _mark_removed(appendix, by)
        _update_agenda(removed.edition, removed=removed, by=by)
        return removed


def validate_editing(*, edition: Edition, by: Person) -> list[str]:
    errors = permissions.validate_document_lead(edition.document, by)
    if edition.state not in EDITABLE_STATES:
        message = f"The papers cannot be changed because the document’s status is “{edition.get_state_display()}”."
        errors.append(ErrorDetail(message, code="papers_locked"))
    return errors


def validate_appendix_change(*, appendix: Appendix, by: Person) -> list[str]:
    errors = validate_editing(edition=appendix.edition, by=by)
    if appendix.removed_at:
        errors.append(ErrorDetail("This appendix has already been removed or replaced.", code="appendix_removed"))
    return errors


def _validate_not_redacted(note: CoverNote, previous: CoverNote) -> list[str]:
    """The lead officer's form shows redacted text, which a new version would publish again."""
    redacted = withheld_parts().get(subject_of(previous), {})
    errors: list[str] = []
    for column in ("background", "contact"):
        text = getattr(previous, column)
        is_redacted = "" in redacted or column in redacted
        if is_redacted and text and text in getattr(note, column):
            errors.append(ErrorDetail(f"The {column} has been redacted. Rewrite or delete it.", code="text_redacted"))
    return errors


def _save_appendix(edition: Edition, title: str, file: KeptFile, access: Access, by: Person) -> Appendix:
    edition = Edition.objects.select_for_update().get(pk=edition.pk)
    errors = validate_editing(edition=edition, by=by) + papers.validate_not_withheld(file)
    if not title.strip():
        errors.append(ErrorDetail("Enter a title for the appendix.", code="title_required"))
    if selectors.current_appendices(edition).filter(file__sha256=file.sha256).exists():
        errors.append(ErrorDetail("This file is already an appendix to the draft.", code="duplicate_file"))
    raise_if_errors(errors)
    appendix = Appendix(edition=edition, title=title.strip(), file=file, access=access, added_at=timezone.now())
    return chain.save_with_entry(appendix, action="appendix.added", by=by)


def _mark_removed(appendix: Appendix, by: Person) -> Appendix:
    appendix = Appendix.objects.select_for_update().get(pk=appendix.pk)
    raise_if_errors(validate_appendix_change(appendix=appendix, by=by))
    appendix.removed_at = timezone.now()
    return chain.save_with_entry(appendix, action="appendix.removed", by=by)


def _update_agenda(
    edition: Edition, *, by: Person, removed: Appendix | None = None, added: Appendix | None = None
) -> None:
    """Bring the change to the agenda that the draft is on. Only its clerk can publish a paper or take one down."""
    item = selectors.find_pending_item(edition)
    if item is None or selectors.find_draft_paper(item) is None:
        return
    changes = []
    published = _withdraw_paper(item, removed, by) if removed else None
    if published:
        changes.append(
            f"Paper {published.number} no longer goes with the draft. It stays published unless you take it down."
        )
    if added:
        paper = papers.attach_appendix(appendix=added, onto=item, replaces=published, by=by)
        if paper and paper.is_supplementary:
            changes.append(f"Publish the papers again to issue paper {paper.number}.")
    if changes:
        emails.notify_appendices_changed(item, " ".join(changes))


def _withdraw_paper(item: AgendaItem, appendix: Appendix, by: Person) -> Paper | None:
    """Remove the appendix's paper unless it is published. Return the published version that remains, if any."""
    paper = item.papers.filter(file=appendix.file_id, is_removed=False, replaced_by=None).first()
    if paper is None or paper.published_at:
        return paper
    published = paper.replaces
    paper.replaces = None
    paper.is_removed = True
    chain.save_with_entry(paper, action="paper.removed", by=by)
    return published
