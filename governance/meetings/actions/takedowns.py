"""Deal with a wrong paper: remove it before publication, or take it down afterwards.

A takedown is the only redaction that a clerk can make. The monitoring officer is told, and can restore the paper.
"""

from governance.core import emails
from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.core.redaction import actions as redaction_actions
from governance.exceptions import raise_if_errors, validate_reason
from governance.meetings import papers
from governance.meetings.papers import describe_copies
from governance.models import Paper, Person, Withholding
from governance.models.hiding.paper_files import FILE_PART
from signpost.errors import ErrorDetail


def remove_paper(*, paper: Paper, by: Person) -> Paper:
    """Remove an unpublished paper with its unpublished earlier versions. A published version becomes current again."""
    with chain.write_transaction():
        paper = Paper.objects.select_for_update().get(pk=paper.pk)
        raise_if_errors(validate_removal(paper=paper, by=by))
        version: Paper | None = paper
        while version and version.published_at is None:
            earlier = version.replaces
            version.replaces = None
            version.is_removed = True
            chain.save_with_entry(version, action="paper.removed", by=by)
            version = earlier
        return paper


def validate_removal(*, paper: Paper, by: Person) -> list[str]:
    errors = validate_clerk(body=paper.meeting.body, by=by) + papers.validate_not_removed(paper)
    if paper.published_at:
        message = f"Paper {paper.number} has been published. Take it down instead."
        errors.append(ErrorDetail(message, code="paper_published"))
    elif paper.pin_id:
        message = "This paper is the version submitted for decision. Remove its agenda item instead."
        errors.append(ErrorDetail(message, code="paper_is_submitted_version"))
    elif Paper.objects.filter(replaces=paper).exists():
        message = f"Paper {paper.number} has been replaced, so it will not be published."
        errors.append(ErrorDetail(message, code="paper_superseded"))
    else:
        errors += papers.validate_not_confirmed(paper.agenda_item)
    return errors


def take_down_paper(*, paper: Paper, reason: str, by: Person, is_title_private: bool = False) -> Withholding:
    """Withhold a published paper at once, whatever has since happened to it or to its meeting.

    With `is_title_private`, also hide its title where other records repeat it.
    """
    copies = describe_copies(paper, with_titles=False)  # before the write lock, because it reads the whole library
    with chain.write_transaction():
        paper = Paper.objects.select_for_update().get(pk=paper.pk)
        raise_if_errors(validate_takedown(paper=paper, by=by) + validate_reason(reason))
        covers_repeats = is_title_private or paper.pin_id is not None
        takedown = redaction_actions.record_redaction(
            subject=paper,
            part="" if covers_repeats else FILE_PART,
            ground=Withholding.Ground.ERROR,
            note=reason,
            by=by,
        )
        chain.save_with_entry(paper, action="paper.taken_down", by=by)
        emails.notify_paper_taken_down(paper, copies)
        return takedown


def validate_takedown(*, paper: Paper, by: Person) -> list[str]:
    errors = validate_clerk(body=paper.meeting.body, by=by)
    if paper.published_at is None:
        message = f"Paper {paper.number} has not been published. Remove it instead."
        errors.append(ErrorDetail(message, code="paper_not_published"))
    elif papers.is_taken_down(paper):
        errors.append(ErrorDetail(f"Paper {paper.number} has already been taken down.", code="already_withheld"))
    return errors


def restore_paper(*, paper: Paper, reason: str, by: Person) -> Paper:
    with chain.write_transaction():
        raise_if_errors(validate_restoration(paper=paper, by=by))
        for takedown in papers.get_takedowns(paper):
            redaction_actions.lift(withholding=takedown, reason=reason, by=by)
        return chain.save_with_entry(Paper.objects.get(pk=paper.pk), action="paper.restored", by=by)


def validate_restoration(*, paper: Paper, by: Person) -> list[str]:
    if not papers.is_taken_down(paper):
        return [ErrorDetail(f"Paper {paper.number} is not taken down.", code="not_taken_down")]
    return redaction_actions.validate_lift(withholding=papers.get_takedowns(paper)[0], by=by)
