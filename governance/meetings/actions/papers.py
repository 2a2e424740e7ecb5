"""Attach, correct and publish agenda papers (Local Government Act 1972, sections 100B to 100D).

Papers tabled at a meeting are published afterwards. Only the body's clerk can do this.
"""

from collections.abc import Iterable

from django.db.models import Exists, Max, OuterRef, Q
from django.utils import timezone

from governance.coproduction.comments import take_tally
from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.core.redaction import actions as redaction_actions
from governance.documents import implications, workflow
from governance.evidence.changes import take_evidence
from governance.exceptions import raise_if_errors, validate_reason
from governance.meetings import emails, papers
from governance.meetings.actions import takedowns
from governance.meetings.actions.base import run_elsewhere_error, validate_item_recorder
from governance.meetings.draft_papers.emails import notify_leads_of_agenda
from governance.meetings.draft_papers.selectors import current_appendices
from governance.meetings.paper_sources.selectors import validate_sources
from governance.models import (
    CLOSED,
    Access,
    AgendaItem,
    Appendix,
    Decision,
    Edition,
    KeptFile,
    Meeting,
    Paper,
    Person,
    Pin,
    Submission,
)
from governance.models.hiding.reader import is_file_withheld
from governance.rules import agenda, exempt_information
from governance.signals import record_changed
from governance.states import HAS_MET, OUTCOMES_WITHOUT_QUORUM, TO_COME, MeetingState, SubmissionState
from signpost.errors import ErrorDetail


def attach_paper(
    *,
    agenda_item: AgendaItem,
    by: Person,
    title: str = "",
    file: KeptFile | None = None,
    pin: Pin | None = None,
    access: Access | None = None,
    is_background: bool = False,
    is_exempt_annex: bool = False,
    is_carried: bool = False,
) -> Paper:
    """Attach a snapshot, a file or, with neither, a paper "to follow". `access` defaults to the item's.

    A withheld file is refused, unless it `is_carried` forward from another agenda with its redactions.
    """
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=agenda_item.meeting_id)
        title = title or _get_default_title(pin, file)
        raise_if_errors(validate_paper(agenda_item=agenda_item, by=by, title=title, file=file, pin=pin))
        if not is_carried:
            raise_if_errors(validate_not_withheld(file))
        paper = Paper(
            meeting=meeting,
            number=_next_number(meeting),
            agenda_item=agenda_item,
            title=title,
            file=file,
            pin=pin,
            access=access or Access(agenda_item.access),
            is_background=is_background,
            is_exempt_annex=is_exempt_annex,
            is_supplementary=meeting.papers_published_at is not None,
        )
        return chain.save_with_entry(paper, action="paper.attached", by=by)


def validate_paper(
    *,
    agenda_item: AgendaItem,
    by: Person,
    title: str | None = None,
    file: KeptFile | None = None,
    pin: Pin | None = None,
) -> list[str]:
    meeting = agenda_item.meeting
    errors = (
        validate_clerk(body=meeting.body, by=by)
        + agenda.validate_on_agenda(agenda_item)
        + _validate_meeting_state(meeting)
    )
    errors += papers.validate_not_confirmed(agenda_item)
    if title is not None and not title.strip():
        errors.append(ErrorDetail("Enter a title for the paper.", code="title_required"))
    if file and pin:
        errors.append(
            ErrorDetail(
                "A paper can be either a submitted version or an uploaded file, but not both.", code="file_and_snapshot"
            )
        )
    if pin and (agenda_item.submission is None or agenda_item.submission.pin_id != pin.pk):
        errors.append(ErrorDetail("That version is not the one submitted for this item.", code="snapshot_not_for_item"))
    if file:
        errors += _validate_not_duplicate(agenda_item, file)
    return errors


def supply_paper(*, paper: Paper, file: KeptFile, by: Person) -> Paper:
    """Add the file for a paper that was "to follow". It becomes public when the papers are next published."""
    with chain.write_transaction():
        paper = Paper.objects.select_for_update().get(pk=paper.pk)
        raise_if_errors(validate_supply(paper=paper, file=file, by=by))
        paper.file = file
        paper.is_supplementary = paper.meeting.papers_published_at is not None
        return chain.save_with_entry(paper, action="paper.supplied", by=by)


def validate_supply(*, paper: Paper, by: Person, file: KeptFile | None = None) -> list[str]:
    errors = validate_paper(agenda_item=paper.agenda_item, by=by, file=file) + papers.validate_not_removed(paper)
    errors += validate_not_withheld(file)
    if not papers.is_to_follow(paper):
        errors.append(
            ErrorDetail(
                f"Paper {paper.number} has already been uploaded. Issue a correction instead.",
                code="paper_already_supplied",
            )
        )
    return errors


def correct_paper(
    *, paper: Paper, file: KeptFile, why: str, by: Person, title: str = "", take_down: bool = False
) -> Paper:
    """Replace a paper with a corrected one. Its last published version stays readable unless `take_down` is set.

    `title` defaults to the old title or, if that was only the file's name, to the new file's name.
    """
    with chain.write_transaction():
        paper = Paper.objects.select_for_update().get(pk=paper.pk)
        raise_if_errors(validate_correction(paper=paper, file=file, by=by) + validate_reason(why))
        if take_down and (published := papers.get_readable_version(paper)):
            takedowns.take_down_paper(paper=published, reason=why, by=by)
            # The reason may say what was private, so it is stored only with the redaction.
            why = f"Paper {published.number} was taken down."
        title = title.strip() or papers.get_own_title(paper) or file.name
        corrected = Paper(
            meeting=paper.meeting,
            number=_next_number(paper.meeting),
            agenda_item=paper.agenda_item,
            title=title,
            file=file,
            access=paper.access,
            is_background=paper.is_background,
            is_exempt_annex=paper.is_exempt_annex,
            is_supplementary=paper.meeting.papers_published_at is not None,
            replaces=paper,
        )
        return chain.save_with_entry(corrected, action="paper.corrected", by=by, why=why)


def validate_correction(*, paper: Paper, by: Person, file: KeptFile | None = None) -> list[str]:
    """Validate a correction. A submitted snapshot can only be changed by resubmitting the edition."""
    errors = validate_paper(agenda_item=paper.agenda_item, by=by, file=file) + papers.validate_not_removed(paper)
    errors += validate_not_withheld(file)
    if paper.pin_id:
        errors.append(
            ErrorDetail(
                "This paper is the version submitted for decision. To change it, withdraw the draft and resubmit it.",
                code="paper_is_submitted_version",
            )
        )
    if paper.file and paper.file.appendices.filter(removed_at=None).exists():
        message = (
            "This paper is an appendix to the draft. Ask the lead officer to replace it, so that every board gets it."
        )
        errors.append(ErrorDetail(message, code="paper_is_appendix"))
    if Paper.objects.filter(replaces=paper).exists():
        errors.append(
            ErrorDetail(
                f"Paper {paper.number} has already been corrected. Correct the latest version instead.",
                code="paper_superseded",
            )
        )
    if papers.is_to_follow(paper):
        errors.append(
            ErrorDetail(
                f"Paper {paper.number} is marked “to follow”, so there is nothing to correct yet.",
                code="paper_to_follow",
            )
        )
    return errors


def carry_papers(*, item: AgendaItem, onto: AgendaItem, by: Person) -> list[Paper]:
    """Copy an item's papers, unpublished, to the item that carries it forward. A draft brings its own appendices."""
    with chain.write_transaction():
        carried = papers.current_papers(item.meeting).filter(agenda_item=item)
        if onto.submission_id:
            carried = carried.filter(file__appendices=None)
        return _copy_missing_papers(carried, onto, by)


def carry_appendices(*, onto: AgendaItem, by: Person, with_clerks_papers: bool = True) -> list[Paper]:
    """Attach, unpublished, the draft's appendices and the files that the clerk added when it last came to this body."""
    if onto.submission is None:
        return []
    with chain.write_transaction():
        raise_if_errors(validate_item_recorder(body=onto.meeting.body, by=by))
        attached = []
        for appendix in current_appendices(onto.submission.passage.edition):
            if paper := attach_appendix(appendix=appendix, onto=onto, by=by):
                attached.append(paper)
        if with_clerks_papers:
            attached += _copy_missing_papers(papers.list_earlier_appendices(onto), onto, by)
        return attached


def attach_appendix(*, appendix: Appendix, onto: AgendaItem, by: Person, replaces: Paper | None = None) -> Paper | None:
    """Make an appendix an unpublished paper, in the transaction of an action that has checked who may do so.

    Return None if its file is withheld, or the item already has it.
    """
    meeting = Meeting.objects.select_for_update().get(pk=onto.meeting_id)
    is_duplicate = replaces is None and _validate_not_duplicate(onto, appendix.file)
    if is_duplicate or is_file_withheld(appendix.file):
        return None
    paper = Paper(
        meeting=meeting,
        number=_next_number(meeting),
        agenda_item=onto,
        title=appendix.title,
        file=appendix.file,
        access=appendix.access if appendix.is_private else onto.access,
        is_supplementary=meeting.papers_published_at is not None,
        replaces=replaces,
    )
    return chain.save_with_entry(paper, action="paper.corrected" if replaces else "paper.attached", by=by)


def _copy_missing_papers(originals: Iterable[Paper], onto: AgendaItem, by: Person) -> list[Paper]:
    existing_pins = {paper.pin_id for paper in onto.papers.all() if paper.pin_id}
    copies = []
    for paper in originals:
        is_duplicate = paper.file and _validate_not_duplicate(onto, paper.file)
        if not is_duplicate and paper.pin_id not in existing_pins:
            copies.append(_copy_paper(paper, onto, by))
    return copies


def _copy_paper(paper: Paper, onto: AgendaItem, by: Person) -> Paper:
    """The copy is private if either the paper or its new item is."""
    access = paper.access if paper.access in CLOSED else onto.access
    attached = attach_paper(
        agenda_item=onto,
        title=paper.title,
        file=paper.file,
        pin=paper.pin,
        access=Access(access),
        is_background=paper.is_background,
        is_exempt_annex=paper.is_exempt_annex,
        is_carried=True,
        by=by,
    )
    redaction_actions.copy_redactions(came_from=paper, onto=attached, by=by)
    for source in paper.sources.values("agenda_item_id", "draft_id", "indicator_id", "forecast_id"):
        attached.sources.create(**source)
    return attached


def publish_papers(*, meeting: Meeting, by: Person, short_notice_reason: str = "") -> Meeting:
    """Publish the agenda and papers. Calling it again publishes those added or tabled since.

    `short_notice_reason` is the reason for late publication that the chair agreed.
    """
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        reason = short_notice_reason.strip()
        raise_if_errors(validate_publication(meeting=meeting, by=by, short_notice_reason=reason))
        now = timezone.now()
        is_supplement = meeting.papers_published_at is not None
        notify_members = emails.notify_late_papers if is_supplement else emails.notify_papers_published
        new_items = _list_items_to_publish(meeting)
        _number_in_agenda_order(meeting, by)
        for paper in papers.current_papers(meeting).unpublished():
            paper.published_at = now
            if is_supplement:
                paper.late_reason = reason
            if paper.pin:
                paper.comment_tally = take_tally(paper.pin.edition)
                if submission := paper.agenda_item.submission:
                    paper.evidence_shown = take_evidence(submission)
            chain.save_with_entry(paper, action="paper.published", by=by, why=reason)
        if meeting.state == MeetingState.SCHEDULED:
            meeting.state = MeetingState.PUBLISHED
        if not is_supplement:
            meeting.papers_published_at = now
            meeting.agenda_has_responses = True
            meeting.short_notice_reason = reason
        chain.save_with_entry(meeting, action="meeting.published", by=by, why=reason)
        for submission in Submission.objects.filter(agenda_items__in=meeting.agenda, state=SubmissionState.SCHEDULED):
            submission.state = SubmissionState.PUBLISHED
            chain.save_with_entry(submission, action="submission.published", by=by)
            workflow.sync_workflow(submission.passage.edition)
            record_changed.send(sender=Edition, pk=submission.passage.edition_id)
        if not _has_begun(meeting):
            notify_members(meeting)
            notify_leads_of_agenda(meeting, new_items)
        return meeting


def _list_items_to_publish(meeting: Meeting) -> list[AgendaItem]:
    """Return the whole agenda or, for a supplement, the items with new papers."""
    items = meeting.agenda.order_by("number")
    if meeting.papers_published_at:
        items = items.filter(pk__in=papers.current_papers(meeting).unpublished().values("agenda_item"))
    return [item for item in items if not item.is_withdrawn]


def _number_in_agenda_order(meeting: Meeting, by: Person) -> None:
    """Numbers are unique, so one paper is parked at 0 while the others change places."""
    moves = _plan_moves(meeting)
    while moves:
        vacant = _move(next(iter(moves.values())), 0, by)
        while vacant:
            vacant = _move(moves.pop(vacant), vacant, by)


def _move(paper: Paper, number: int, by: Person) -> int:
    """Give the paper a new number, and return its old one."""
    vacated = paper.number
    paper.number = number
    chain.save_with_entry(paper, action="paper.renumbered", by=by)
    return vacated


def _plan_moves(meeting: Meeting) -> dict[int, Paper]:
    """Map new numbers to the papers that need them. Removed and replaced papers go last, to leave no gaps."""
    current = set(papers.current_papers(meeting))
    movable = _list_movable(meeting)
    numbers = sorted(paper.number for paper in movable)
    movable.sort(key=lambda paper: (paper not in current, paper.agenda_item.number, _get_original(paper).pk))
    return {number: paper for number, paper in zip(numbers, movable, strict=True) if paper.number != number}


def _list_movable(meeting: Meeting) -> list[Paper]:
    """A number that the public has seen never changes."""
    unpublished = meeting.papers.filter(published_at=None).select_related("agenda_item")
    if meeting.papers_published_at is None:
        return list(unpublished)
    # The agenda gives the number of a paper that is to follow, and a decision gives that of a late paper.
    announced = Paper.history.filter(meeting=meeting, pin=None, file=None).values("id")
    decided = meeting.items.filter(decisions__isnull=False)
    return list(unpublished.exclude(Q(pk__in=announced) | Q(agenda_item__in=decided)))


def _get_original(paper: Paper) -> Paper:
    while paper.replaces:
        paper = paper.replaces
    return paper


def validate_publication(*, meeting: Meeting, by: Person, short_notice_reason: str | None = None) -> list[str]:
    if meeting.is_external:
        return [run_elsewhere_error(meeting.body)]
    errors = validate_clerk(body=meeting.body, by=by) + _validate_meeting_state(meeting)
    if not meeting.agenda.exists():
        errors.append(ErrorDetail("The agenda is empty. Add items before publishing it.", code="agenda_empty"))
    if meeting.papers_published_at and not has_unpublished(meeting):
        errors.append(
            ErrorDetail("All the papers for this meeting have already been published.", code="papers_already_published")
        )
    for paper in papers.current_papers(meeting):
        errors += papers.validate_integrity(paper)
        if paper.published_at is None and not exempt_information.is_private_paper(paper):
            errors += validate_sources(paper)
    for item in meeting.agenda.filter(access__in=CLOSED).order_by("number"):
        errors += exempt_information.validate_private_item(item)
    errors += implications.validate_meeting_implications(meeting)
    errors += _validate_not_already_decided(meeting)
    notice = papers.notice(meeting, at=timezone.now())
    reason = None if _has_begun(meeting) else short_notice_reason
    if reason is not None and not reason.strip() and notice.is_late:
        errors.append(
            ErrorDetail(f"{notice.sentence} Enter the reason agreed by the chair.", code="late_reason_required")
        )
    return errors


def _validate_not_already_decided(meeting: Meeting) -> list[str]:
    """Reject items that were carried forward from an adjourned meeting but turn out to have been decided there."""
    earlier_decisions = Decision.records.exclude_replaced().filter(agenda_item__meeting__continued_as=meeting)
    decided = earlier_decisions.exclude(outcome__in=OUTCOMES_WITHOUT_QUORUM).values("agenda_item__title")
    repeated = meeting.agenda.filter(title__in=decided, decisions=None).order_by("number")
    return [
        ErrorDetail(
            f"Item {item.number} was decided before the meeting was adjourned. Remove it from the agenda.",
            code="item_decided_before_adjournment",
        )
        for item in repeated
    ]


def _validate_meeting_state(meeting: Meeting) -> list[str]:
    """Allow papers for upcoming meetings and, because papers can be tabled, for held ones."""
    if meeting.state in TO_COME | HAS_MET:
        return []
    return [
        ErrorDetail(
            f"The papers cannot be changed because the meeting’s status is “{meeting.get_state_display()}”.",
            code="papers_locked",
        )
    ]


def _has_begun(meeting: Meeting) -> bool:
    return meeting.starts_at <= timezone.now()


def _next_number(meeting: Meeting) -> int:
    return (meeting.papers.aggregate(last=Max("number"))["last"] or 0) + 1


def validate_not_withheld(file: KeptFile | None) -> list[str]:
    if file is None or not is_file_withheld(file):
        return []
    message = (
        "This file has been taken down or redacted, so it cannot be attached. "
        "Choose a different file, or ask the monitoring officer to restore it."
    )
    return [ErrorDetail(message, code="file_withheld")]


def _validate_not_duplicate(item: AgendaItem, file: KeptFile) -> list[str]:
    for paper in papers.current_papers(item.meeting):
        if paper.agenda_item_id == item.pk and paper.file and paper.file.sha256 == file.sha256:
            return [
                ErrorDetail(
                    f"This file has already been uploaded as paper {paper.number}. Check that you chose the right file.",
                    code="duplicate_file",
                )
            ]
    return []


def has_unpublished(meeting: Meeting) -> bool:
    """Return whether the agenda has papers or submissions that are not yet published."""
    return Meeting.objects.filter(unpublished_exists(), pk=meeting.pk).exists()


def unpublished_exists() -> Exists:
    """Return `has_unpublished()` as an expression, to filter or annotate meetings."""
    unpublished = Paper.objects.unpublished().filter(
        agenda_item=OuterRef("pk"), meeting=OuterRef("meeting"), replaced_by__isnull=True
    )
    is_waiting = Q(Exists(unpublished)) | Q(submission__state=SubmissionState.SCHEDULED)
    return Exists(AgendaItem.objects.listed().filter(is_waiting, meeting=OuterRef("pk")))


def _get_default_title(pin: Pin | None, file: KeptFile | None) -> str:
    if pin:
        return pin.title
    return file.name if file else ""
