"""What a meeting's page shows: its state and what can follow, who came, each item, the minutes as they grow,
when something was saved last, and what can be printed."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from http import HTTPStatus

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone

from governance import permissions
from governance.admin.base import Possibility, acting, show, why_not
from governance.admin.forms import AgendaItemForm, AttendanceForm, ItemForms, attendance_forms
from governance.admin.forms.meeting_actions import to_come
from governance.admin.views import agenda_item_panel
from governance.admin.views.actions import meetings
from governance.admin.views.actions import registry as action_registry
from governance.admin.views.agenda_item_panel import ItemActs, ItemLine, ItemPanel
from governance.admin.views.meetings import next_step
from governance.audit import timeline
from governance.exports import minutes as minutes_export
from governance.exports import registry as export_registry
from governance.exports.outline import Outline, Part
from governance.meetings import papers, work_programme
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.actions import attendance as attendance_actions
from governance.meetings.actions import base, schedule
from governance.meetings.actions import minutes as minutes_actions
from governance.models import (
    AgendaItem,
    Attendance,
    Body,
    Decision,
    Meeting,
    MeetingAction,
    Minutes,
    Person,
    Post,
    Submission,
)
from governance.redaction import permissions as redaction_permissions
from governance.rules import quorum
from governance.states import CALLED_OFF, HAS_MET, ItemState, MeetingState, SubmissionState

# What is done to a meeting itself, in the order in which it comes up.
OF_THE_MEETING = ("publish", "put-right", "postpone", "cancel", "inquorate", "adjourn", "not-held")
# What has a form of its own on the page.
IN_PLACE = ("paper", "action")
# Offered only while they are waiting to be done, so they are shown outside "More actions".
OUTSTANDING = ("outcome", "summarise", "agree-override")
ELSEWHERE = (
    "put-right",
    "take-off",
    "recommend",
    "refer",
    "programme",
    "close",
    "open",
    "amend",
    "override",
)
AFTER = ("publish", "link", "sheet")


@dataclass(frozen=True, slots=True)
class Typed:
    """What was typed and is not saved: it stands on the page again, with what was wrong with it."""

    item: ItemForms | None = None
    refused: Sequence[str] = ()
    attendance: list[AttendanceForm] | None = None
    new_item: AgendaItemForm | None = None

    @property
    def is_sent_back(self) -> bool:
        forms = [*(self.attendance or ()), *([self.new_item] if self.new_item else [])]
        return bool(self.refused) or any(form.errors for form in forms)


NOTHING = Typed()


@permissions.asked_once()
def page(request: HttpRequest, pk: int, typed: Typed = NOTHING) -> HttpResponse:
    """The page as it stands, with what was `typed` and could not be done."""
    meeting, by = meeting_of(pk), acting(request)
    minutes = minutes_actions.latest(meeting)
    items = _lines(meeting, by, typed, asked_for=request.GET.get("item", ""))
    acts = action_registry.survey("meeting", meeting, by, names=OF_THE_MEETING)
    minutes_acts = list(_minutes_acts(meeting, by))
    to_take = why_not(attendance_actions.refusals, meeting=meeting, by=by)
    rows, recorded = typed.attendance or attendance_forms(meeting), _register(meeting)
    is_elsewhere = meeting.body.official_record == Body.OfficialRecord.ELSEWHERE
    has_open_form = any(line.panel and not line.decision and not line.panel.to_write_up for line in items)
    step = next_step.find(meeting, by, items=items, actions=[*acts, *minutes_acts]) if by else None
    return show(
        request,
        "meetings/meeting",
        str(meeting),
        crumb(),
        status=HTTPStatus.UNPROCESSABLE_ENTITY if typed.is_sent_back else HTTPStatus.OK,
        meeting=meeting,
        by=by,
        is_to_come=meeting.state in schedule.TO_COME,
        has_met=meeting.state in HAS_MET,
        is_elsewhere=is_elsewhere,
        next_step=step,
        # The first decision and the attendance share one form, so that one save records both.
        attendance_with_item=bool(has_open_form and rows and not (recorded or to_take or is_elsewhere)),
        notice=_notice(meeting),
        to_hold=why_not(schedule.refusals_to_hold, meeting=meeting, by=by),
        acts=[each for each in acts if not (step and each.url == step.url)],
        relist=_relist(meeting, by),
        official_record=action_registry.possible("meeting", meeting, by, names=("record",), in_place=True),
        to_take=to_take,
        attendance=rows,
        chairs=permissions.holders(post=Post.CHAIR, body=meeting.body, on=timezone.localdate(meeting.starts_at)),
        has_attendance_details=any(row.has_details for row in rows),
        attendance_errors=any(row.errors for row in typed.attendance or ()),
        recorded=recorded,
        quorum=quorum.of_meeting(meeting),
        open_actions=_open_actions(meeting, by),
        items=items,
        taken_off=[(each, action_registry.record_address(each)) for each in _taken_off(meeting)],
        take_again=action_registry.possible("meeting", meeting, by, names=("take-again",), in_place=True),
        draft_agenda=action_registry.possible("meeting", meeting, by, names=("draft-agenda",), in_place=True),
        to_list=why_not(agenda_actions.refusals_to_list, meeting=meeting, by=by),
        to_list_without_reason=why_not(agenda_actions.refusals_to_list, meeting=meeting, by=by, urgent_reason=""),
        new_item=typed.new_item or AgendaItemForm(waiting=waiting(meeting), meeting=meeting),
        minutes=minutes,
        minutes_behind=minutes_actions.behind(minutes) if minutes else "",
        minutes_lack=minutes_actions.missing(minutes) if minutes else "",
        opens_signed=minutes is not None and redaction_permissions.opens_files_of(minutes, request.user),
        minutes_acts=minutes_acts,
        draft=parts(minutes_export.minutes(meeting, with_checkpoint=False)) if meeting.state in HAS_MET else None,
        printed=printed(meeting),
        now_day=f"{timezone.localdate():%Y-%m-%d}",
        saved=timeline.last_of_meeting(meeting),
    )


def _notice(meeting: Meeting) -> papers.Notice | None:
    """What notice its papers gave, or when they are due; nothing once it has begun without them, or is over."""
    is_due = meeting.papers_published_at is not None or meeting.starts_at > timezone.now()
    return papers.notice(meeting) if is_due and meeting.state in schedule.TO_COME else None


def meeting_of(pk: int) -> Meeting:
    return get_object_or_404(Meeting.objects.select_related("body", "continued_as__body"), pk=pk)


def crumb() -> tuple[str, str]:
    return "Meetings", reverse("governance_admin:meetings")


def waiting(meeting: Meeting) -> QuerySet[Submission]:
    """What waits for a meeting of this body."""
    found = Submission.objects.filter(body=meeting.body_id, state=SubmissionState.PROPOSED)
    return found.select_related("passage__edition")


def parts(outline: Outline) -> list[tuple[str, Part]]:
    """The parts of a printed document, each with what it is, for a template."""
    return [(type(part).__name__.lower(), part) for part in outline.parts]


def printed(meeting: Meeting) -> list[tuple[str, str, bool]]:
    """What can be printed: its kind, its name, and whether anyone may read it yet."""
    public = export_registry.public(meeting)
    return [(kind, each.title, kind in public) for kind, each in export_registry.KINDS.items()]


def _agenda(meeting: Meeting) -> QuerySet[AgendaItem]:
    related = "meeting__body", "submission__passage__edition__document", "submission__pin", "work_item__decision"
    return meeting.agenda.select_related(*related).order_by("number")


def _taken_off(meeting: Meeting) -> QuerySet[AgendaItem]:
    return meeting.items.filter(state=ItemState.TAKEN_OFF).order_by("pk")


def _lines(meeting: Meeting, by: Person | None, typed: Typed, *, asked_for: str) -> list[ItemLine]:
    """The agenda, each item a line. One is open: what was typed and could not be done, what was `asked_for`, or else
    the first on which nothing is recorded."""
    agenda, decided = list(_agenda(meeting)), agenda_item_panel.standing_decisions(meeting)
    wanted = str(typed.item.item.pk) if typed.item else asked_for
    chosen = [each for each in agenda if str(each.pk) == wanted] or [each for each in agenda if each.pk not in decided]
    opened = (chosen or agenda)[:1]
    return [
        ItemLine(item, decided.get(item.pk), _panel(item, by, typed, decided.get(item.pk)) if item in opened else None)
        for item in agenda
    ]


def _panel(item: AgendaItem, by: Person | None, typed: Typed, decision: Decision | None) -> ItemPanel:
    acts_of_item = _acts(item, by, decision)
    return agenda_item_panel.panel(item, by, typed.item, typed.refused, decision=decision, acts=acts_of_item)


def _register(meeting: Meeting) -> list[Attendance]:
    """Attendance as it was recorded, for who only reads it."""
    return list(meeting.attendance.select_related("membership__person").order_by("membership__person__name"))


def _acts(item: AgendaItem, by: Person | None, decision: Decision | None) -> ItemActs:
    attached = papers.standing(item.meeting).filter(agenda_item=item)
    declared = item.interests.select_related("membership__person").order_by("pk")
    return ItemActs(
        interests=[(each, action_registry.possible("interest", each, by, names=("take-back",))) for each in declared],
        papers=[(each, action_registry.possible("paper", each, by)) for each in attached],
        actions=[(each, action_registry.possible("action", each, by)) for each in item.actions.select_related("owner")],
        in_place=action_registry.possible("item", item, by, names=IN_PLACE, in_place=True),
        outstanding=action_registry.possible("item", item, by, names=OUTSTANDING),
        elsewhere=action_registry.possible("item", item, by, names=ELSEWHERE),
        to_take_off=_to_take_off(item, by, decision),
        after=action_registry.possible("decision", decision, by, names=AFTER) if decision else (),
    )


def _to_take_off(item: AgendaItem, by: Person | None, decision: Decision | None) -> list[str]:
    """What a clerk does instead once the agenda is out; nothing to say while it is not, or when it is decided."""
    if decision or by is None or item.meeting.state not in {MeetingState.PUBLISHED, *HAS_MET}:
        return []
    return (
        agenda_actions.refusals_to_take_off(agenda_item=item, by=by)
        if not base.refusals(body=item.meeting.body, by=by)
        else []
    )


def _relist(meeting: Meeting, by: Person | None) -> Sequence[Possibility]:
    """The ways for what a meeting left undone onto another agenda: first one in the diary, where there is any, then
    that of a meeting yet to be made."""
    if meeting.state not in {*CALLED_OFF, MeetingState.ADJOURNED} or not schedule.left_undone(meeting):
        return ()
    in_the_diary = ("relist",) if to_come(meeting.body).exists() else ()
    return action_registry.possible("meeting", meeting, by, names=(*in_the_diary, "relist-anew"), in_place=True)


def _open_actions(meeting: Meeting, by: Person | None) -> list[tuple[MeetingAction, Sequence[Possibility]]]:
    """What earlier meetings asked for and nobody has closed: it comes first at the next one."""
    found = work_programme.open_actions(meeting.body).select_related("body", "owner", "agenda_item__meeting")
    return [(each, action_registry.possible("action", each, by, names=meetings.ACTION)) for each in found]


def _minutes_acts(meeting: Meeting, by: Person | None) -> Iterator[Possibility]:
    yield from action_registry.possible("meeting", meeting, by, names=("minutes",))
    written: Minutes | None = minutes_actions.latest(meeting)
    if written:
        yield from action_registry.possible("minutes", written, by)
