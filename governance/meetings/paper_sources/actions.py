"""Ask clerks about the public papers whose sources have been made private, and carry out their choices."""

from collections.abc import Collection

from django.urls import reverse
from django.utils import timezone

from governance.core import emails, permissions
from governance.core.ledger import chain
from governance.exceptions import raise_if_errors
from governance.meetings.actions import takedowns
from governance.meetings.paper_sources import selectors
from governance.models import Paper, PaperSource, Person, Post
from signpost.errors import ErrorDetail


def flag_papers() -> list[Paper]:
    """Email the clerks of the public papers that have a newly private source, and return those papers."""
    today = timezone.localdate()
    flagged = []
    for paper, sources in selectors.find_papers_to_review().items():
        if new := [source.pk for source in sources if source.flagged_on is None]:
            PaperSource.objects.filter(pk__in=new).update(flagged_on=today)
            flagged.append(paper)
    url = emails.absolute_url(reverse("governance_admin:papers-to-review"))
    for body in dict.fromkeys(paper.meeting.body for paper in flagged):
        message = (
            f"Something has been made private, but the public can still read it in the papers of the {body}. "
            f"As its clerk, choose which papers to take down:\n\n{url}"
        )
        clerks = permissions.holders(post=Post.CLERK, body=body, on=today)
        emails.notify(clerks, f"Public papers to review: {body}", message)
    return flagged


def review_papers(*, take_down: Collection[Paper], keep: Collection[Paper], reason: str, by: Person) -> None:
    """Take some papers down for `reason`, and record that the others may stay public with what is now private."""
    raise_if_errors(validate_review(take_down=take_down, keep=keep, by=by))
    # Each has its own transaction, because it first reads the whole library.
    for paper in take_down:
        takedowns.take_down_paper(paper=paper, reason=reason, by=by)
    with chain.write_transaction():
        for paper in keep:
            chain.save_with_entry(Paper.objects.get(pk=paper.pk), action="paper.kept_public", by=by)
        selectors.list_private_sources().filter(paper__in=[*take_down, *keep]).update(is_reviewed=True)


def validate_review(*, take_down: Collection[Paper], keep: Collection[Paper], by: Person) -> list[str]:
    errors = []
    for paper in (*take_down, *keep):
        errors += permissions.validate_clerk(body=paper.meeting.body, by=by)
    if not (take_down or keep):
        errors.append(ErrorDetail("Choose what to do with at least one paper.", code="nothing_chosen"))
    taken_down = {paper.file.sha256 for paper in take_down if paper.file}
    for paper in keep:
        if paper.file and paper.file.sha256 in taken_down:
            message = (
                f"Paper {paper.number} of {paper.meeting} is the same file as one that you are taking down. "
                "Make the same choice for both."
            )
            errors.append(ErrorDetail(message, code="same_file"))
    return errors
