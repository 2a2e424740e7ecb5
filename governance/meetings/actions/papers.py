"""Papers: what is attached to an item, corrected, promised, and made public before the meeting, or, where it was tabled
there, after it (sections 100B to 100D of the Local Government Act 1972). The body's clerk writes this."""

from django.db.models import Max
from django.utils import timezone

from governance import emails, permissions
from governance.documents import implications, workflow
from governance.exceptions import refuse_for
from governance.ledger import chain
from governance.meetings import papers
from governance.models import (
    CLOSED,
    Access,
    AgendaItem,
    Decision,
    Edition,
    KeptFile,
    Meeting,
    Paper,
    Person,
    Pin,
    Post,
    Submission,
)
from governance.redaction import actions as redaction_actions
from governance.rules import agenda, exempt_information
from governance.signals import record_changed
from governance.states import HAS_MET, OUTCOMES_WITHOUT_QUORUM, TO_COME, MeetingState, SubmissionState


def attach_paper(
    *,
    agenda_item: AgendaItem,
    by: Person,
    title: str = "",
    file: KeptFile | None = None,
    pin: Pin | None = None,
    access: Access | None = None,
    is_background: bool = False,
) -> Paper:
    """A paper for an item: a pinned edition, a file, or, with neither, one that is to follow. Private when
    its item is, unless told."""
    with chain.writing():
        meeting = Meeting.objects.select_for_update().get(pk=agenda_item.meeting_id)
        title = title or (pin.title if pin else file.name if file else "")
        refuse_for(refusals(agenda_item=agenda_item, by=by, title=title, file=file, pin=pin))
        paper = Paper(
            meeting=meeting,
            number=_next_number(meeting),
            agenda_item=agenda_item,
            title=title,
            file=file,
            pin=pin,
            access=access or Access(agenda_item.access),
            is_background=is_background,
            is_supplementary=meeting.papers_published_at is not None,
        )
        return chain.keep(paper, action="paper.attached", by=by)


def refusals(
    *,
    agenda_item: AgendaItem,
    by: Person,
    title: str | None = None,
    file: KeptFile | None = None,
    pin: Pin | None = None,
) -> list[str]:
    """Why the paper is not attached."""
    meeting = agenda_item.meeting
    reasons = _lacks(meeting, by) + agenda.refusals(agenda_item) + _takes_none(meeting)
    if Decision.objects.settled().filter(agenda_item=agenda_item).exists():
        reasons.append(f"What was decided on item {agenda_item.number} is confirmed, so its papers stand.")
    if title is not None and not title.strip():
        reasons.append("Give the paper a title.")
    if file and pin:
        reasons.append("A paper is a pinned text or a file, not both.")
    if pin and (agenda_item.submission is None or agenda_item.submission.pin_id != pin.pk):
        reasons.append("That text is not what this item decides on.")
    if file:
        reasons += _twice(agenda_item, file)
    return reasons


def supply_paper(*, paper: Paper, file: KeptFile, by: Person) -> Paper:
    """The file of a paper that was to follow. It is public from the next publication on."""
    with chain.writing():
        paper = Paper.objects.select_for_update().get(pk=paper.pk)
        refuse_for(refusals_to_supply(paper=paper, file=file, by=by))
        paper.file = file
        paper.is_supplementary = paper.meeting.papers_published_at is not None
        return chain.keep(paper, action="paper.supplied", by=by)


def refusals_to_supply(*, paper: Paper, by: Person, file: KeptFile | None = None) -> list[str]:
    """Why the paper does not get its file now."""
    reasons = refusals(agenda_item=paper.agenda_item, by=by, file=file)
    if not papers.is_to_follow(paper):
        reasons.append(f"Paper {paper.number} is here already. Correct it instead.")
    return reasons


def correct_paper(*, paper: Paper, file: KeptFile, why: str, by: Person) -> Paper:
    """Another paper in the place of one that was wrong; the old one is kept and stays readable."""
    with chain.writing():
        paper = Paper.objects.select_for_update().get(pk=paper.pk)
        refuse_for(refusals_to_correct(paper=paper, file=file, why=why, by=by))
        corrected = Paper(
            meeting=paper.meeting,
            number=_next_number(paper.meeting),
            agenda_item=paper.agenda_item,
            title=paper.title,
            file=file,
            access=paper.access,
            is_background=paper.is_background,
            is_supplementary=paper.meeting.papers_published_at is not None,
            replaces=paper,
        )
        return chain.keep(corrected, action="paper.corrected", by=by, why=why)


def refusals_to_correct(*, paper: Paper, by: Person, file: KeptFile | None = None, why: str | None = None) -> list[str]:
    """Why the paper is not replaced. The pinned text is what the body decides on: another text is another
    submission."""
    reasons = refusals(agenda_item=paper.agenda_item, by=by, file=file)
    if paper.pin_id:
        reasons.append("This is the very text that the body decides on. Withdraw the edition and submit it anew.")
    if Paper.objects.filter(replaces=paper).exists():
        reasons.append(f"Paper {paper.number} was corrected already. Correct the new one.")
    if papers.is_to_follow(paper):
        reasons.append(f"Paper {paper.number} is to follow: nothing is there to correct.")
    if why is not None and not why.strip():
        reasons.append("Say what was wrong with it.")
    return reasons


def carry_papers(*, item: AgendaItem, onto: AgendaItem, by: Person) -> list[Paper]:
    """The papers of an item, for the meeting it was put off to; not yet public there."""
    with chain.writing():
        there = {paper.pin_id for paper in onto.papers.all() if paper.pin_id}
        carried = [each for each in papers.standing(item.meeting) if each.agenda_item_id == item.pk]
        again = []
        for paper in carried:
            if paper.pin_id is None or paper.pin_id not in there:
                attached = attach_paper(
                    agenda_item=onto,
                    title=paper.title,
                    file=paper.file,
                    pin=paper.pin,
                    access=Access(paper.access),
                    is_background=paper.is_background,
                    by=by,
                )
                redaction_actions.carry(came_from=paper, onto=attached, by=by)
                again.append(attached)
        return again


def publish_papers(*, meeting: Meeting, by: Person, short_notice_reason: str = "") -> Meeting:
    """From now on anyone may read the agenda and its papers, as drafts to be decided on. Done again, it
    makes public what was added since, also what was tabled at the meeting. `short_notice_reason`: why they come late, as
    the chair agreed."""
    with chain.writing():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        reason = short_notice_reason.strip()
        refuse_for(refusals_to_publish(meeting=meeting, by=by, short_notice_reason=reason))
        now = timezone.now()
        for paper in papers.standing(meeting).unpublished():
            paper.published_at = now
            chain.keep(paper, action="paper.published", by=by, why=reason)
        if meeting.state == MeetingState.SCHEDULED:
            meeting.state = MeetingState.PUBLISHED
        meeting.papers_published_at = meeting.papers_published_at or now
        if reason:
            meeting.short_notice_reason = f"{meeting.short_notice_reason} {reason}".strip()
        chain.keep(meeting, action="meeting.published", by=by, why=reason)
        for submission in Submission.objects.filter(agenda_items__in=meeting.agenda, state=SubmissionState.SCHEDULED):
            submission.state = SubmissionState.PUBLISHED
            chain.keep(submission, action="submission.published", by=by)
            workflow.follow(submission.passage.edition)
            record_changed.send(sender=Edition, pk=submission.passage.edition_id)
        if not _has_begun(meeting):
            emails.papers_are_out(meeting)
        return meeting


def refusals_to_publish(*, meeting: Meeting, by: Person, short_notice_reason: str | None = None) -> list[str]:
    """Why the papers do not go out now."""
    reasons = _lacks(meeting, by) + _takes_none(meeting)
    if not meeting.agenda.exists():
        reasons.append("Nothing is on the agenda yet. List its items first.")
    if meeting.papers_published_at and not has_news(meeting):
        reasons.append("All its papers are public already.")
    for paper in papers.standing(meeting):
        reasons += papers.faults(paper)
    for item in meeting.agenda.filter(access__in=CLOSED).order_by("number"):
        reasons += exempt_information.refusals(item)
    reasons += implications.missing(meeting)
    reasons += _decided_before(meeting)
    late = papers.notice(meeting, at=timezone.now())
    reason = None if _has_begun(meeting) else short_notice_reason
    if reason is not None and not reason.strip() and late.is_late:
        reasons.append(f"{late.sentence} Give it, as the chair agreed.")
    return reasons


def _decided_before(meeting: Meeting) -> list[str]:
    """What was decided at the meeting that this one goes on from, and written up when it stood on this agenda already."""
    before = Decision.objects.standing().filter(agenda_item__meeting__continued_as=meeting)
    decided = before.exclude(outcome__in=OUTCOMES_WITHOUT_QUORUM).values("agenda_item__title")
    again = meeting.agenda.filter(title__in=decided, decisions=None).order_by("number")
    return [
        f"Item {each.number} was decided on before the meeting broke off. Take it off the agenda." for each in again
    ]


def _takes_none(meeting: Meeting) -> list[str]:
    """Why no paper of it is attached or made public. What was tabled at a meeting is, once somebody is back at a desk."""
    if meeting.state in TO_COME | HAS_MET:
        return []
    return [f"The meeting is {meeting.get_state_display().lower()}, so its papers stand."]


def _has_begun(meeting: Meeting) -> bool:
    return meeting.starts_at <= timezone.now()


def _lacks(meeting: Meeting, by: Person) -> list[str]:
    return permissions.lacks(by, post=Post.CLERK, body=meeting.body, on=timezone.localdate())


def _next_number(meeting: Meeting) -> int:
    return (meeting.papers.aggregate(last=Max("number"))["last"] or 0) + 1


def _twice(item: AgendaItem, file: KeptFile) -> list[str]:
    for paper in papers.standing(item.meeting):
        if paper.agenda_item_id == item.pk and paper.file and paper.file.sha256 == file.sha256:
            return [f"Paper {paper.number} is the very same file. Choose the one you meant."]
    return []


def has_news(meeting: Meeting) -> bool:
    """Whether something is on the agenda that nobody outside can read until the papers are published, once more if need
    be."""
    waiting = Submission.objects.filter(agenda_items__in=meeting.agenda, state=SubmissionState.SCHEDULED)
    return papers.standing(meeting).unpublished().exists() or waiting.exists()
