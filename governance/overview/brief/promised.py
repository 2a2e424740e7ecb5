"""The board's recent decisions, its open actions and conditions, and the late work outside its plans."""

from dataclasses import replace
from datetime import date
from typing import NamedTuple

from django.db.models import Model, Q
from django.urls import reverse

from governance.coproduction.selectors import editions_with_public_record, reportable_editions
from governance.decisions import selectors as decision_selectors
from governance.meetings import work_programme
from governance.models import Decision, FeedbackTheme, MeetingAction
from governance.models.decisions.decision import LATEST_FIRST, DecisionQuerySet
from governance.overview.brief.lines import Group, Line, Section, describe_days_late
from governance.overview.brief.reader import Reader
from governance.overview.tracker.late import Kind, LateItem
from governance.rules.attendance import day_of
from governance.ui.record_urls import get_detail_url
from signpost.database.erasure import ERASED
from signpost.dates import format_date


class Promise(NamedTuple):
    line: Line
    due_on: date | None


def build_section(reader: Reader) -> Section:
    promises = _load_conditions(reader) | _load_actions(reader)
    late_records = {item.record for item in reader.other_late_items}
    in_time = [promise for record, promise in promises.items() if record not in late_records]
    in_time.sort(key=lambda promise: promise.due_on or date.max)
    if_empty = "No other action or condition is open." if promises else "No action or condition is open."
    late = _list_late_work(reader, promises)
    room_left = max(6 - len(late), 2)
    groups = [
        Group("Late work", late, 6),
        Group("Open actions and conditions", [promise.line for promise in in_time], room_left, if_empty),
        *_group_decisions(reader),
    ]
    return Section("We promised", groups, "There is no recent decision, open action or open condition.")


def _list_late_work(reader: Reader, promises: dict[Model, Promise]) -> list[Line]:
    """Return a line for each of the tracker's late items that is not listed with the plan's actions."""
    named_ids = set(reportable_editions().values_list("pk", flat=True))
    answered_ids = set(editions_with_public_record().values_list("pk", flat=True))
    lines = []
    for item in reader.other_late_items:
        if item.record in promises:
            line = promises[item.record].line
        elif reader.is_officer:
            line = _describe_for_officer(item)
        else:
            line = _describe_for_member(item, named_ids, answered_ids)
        lines.append(replace(line, status=describe_days_late(item.days), is_concern=True))
    return lines


def _describe_for_officer(item: LateItem) -> Line:
    context = f"{item.kind} for “{item.edition.title}”." if item.edition else f"{item.kind}."
    return Line(what=item.what, url=item.url, who=item.who, context=context, is_private=item.is_exempt)


def _describe_for_member(item: LateItem, named_ids: set[int], answered_ids: set[int]) -> Line:
    """A member has only the public pages, so anything that is not on them is given by its kind alone."""
    edition = item.edition
    if edition is None or edition.pk not in named_ids:
        return Line(what=item.kind, url="", who=item.role, is_private=item.is_exempt)
    is_public_answer = isinstance(item.record, FeedbackTheme) and edition.pk in answered_ids
    can_quote = item.kind == Kind.STEP or is_public_answer
    return Line(
        what=item.what if can_quote else item.kind,
        url="",
        who=item.role,
        context=f"{item.kind} for “{edition.title}”." if can_quote else f"For “{edition.title}”.",
        is_private=item.is_exempt,
    )


def _group_decisions(reader: Reader) -> list[Group]:
    decisions = Decision.objects.filter(body=reader.meeting.body_id)
    decisions = decisions.exclude_text_corrections().order_by(*LATEST_FIRST)
    if not reader.is_officer:
        decisions = decisions.published()
    between_meetings = decisions.filter(agenda_item=None)
    last = reader.last_meeting
    if last is None:
        return [Group("Decided so far", _list_decisions(reader, between_meetings), 3, "The board has not met before.")]
    day = day_of(last)
    at_last = _list_decisions(reader, decisions.filter(agenda_item__meeting=last).order_by("agenda_item__number"))
    since = _list_decisions(reader, between_meetings.filter(current__original_date__gte=day))
    verb = "recorded" if reader.is_officer else "published"
    return [
        Group(
            f"Decided at the last meeting, {format_date(day)}",
            at_last,
            4,
            f"No decision of the last meeting has been {verb}.",
        ),
        Group("Decided since", since, 2, f"No decision between meetings has been {verb} since {format_date(day)}."),
    ]


def _list_decisions(reader: Reader, decisions: DecisionQuerySet) -> list[Line]:
    rows = decisions.select_related("confirmation", "concerns__concerns", "agenda_item")
    readable = [decision for decision in rows if reader.can_read(decision)]
    urls = _get_decision_urls(reader, readable)
    return [
        Line(
            what=decision.title,
            url=urls[decision.pk],
            who="" if decision.agenda_item else decision.get_basis_display(),
            detail=decision.wording,
            status=_describe_outcome(decision),
            is_private=reader.is_private(decision),
        )
        for decision in readable
    ]


def _describe_outcome(decision: Decision) -> str:
    caveat = decision.taken_back if decision.is_settled else "not confirmed yet"
    return ", ".join(filter(None, [decision.get_outcome_display(), caveat]))


def _get_decision_urls(reader: Reader, decisions: list[Decision]) -> dict[int, str]:
    if reader.is_officer:
        return {decision.pk: get_detail_url(decision) for decision in decisions}
    among = Decision.records.filter(pk__in=[decision.pk for decision in decisions])
    with_page = {*among.open().values_list("pk", flat=True), *among.open_in_part().values_list("pk", flat=True)}
    return {decision.pk: decision.get_absolute_url() if decision.pk in with_page else "" for decision in decisions}


def _load_conditions(reader: Reader) -> dict[Model, Promise]:
    """Return the conditions that the board set, or that another set on a document that it oversees or considers."""
    is_own = Q(decision__body=reader.meeting.body_id) | Q(decision__submission__passage__edition__in=reader.edition_ids)
    conditions = list(filter(reader.can_read, decision_selectors.confirmed_conditions().filter(is_own)))
    urls = _get_decision_urls(reader, [condition.decision for condition in conditions])
    promises: dict[Model, Promise] = {}
    for condition in conditions:
        line = Line(
            what=condition.text,
            url=urls[condition.decision_id],
            who=reader.describe_owner(condition),
            detail=f"Condition set by the {condition.decision.body} on “{condition.decision.title}”",
            status=condition.standing if condition.discharge_id else _describe_due(condition.due_on),
            is_private=reader.is_private(condition),
        )
        promises[condition] = Promise(line, condition.due_on)
    return promises


def _load_actions(reader: Reader) -> dict[Model, Promise]:
    """Return the actions that the board set or must answer. An erased one no longer says what was promised."""
    body = reader.meeting.body
    actions = work_programme.open_actions(None).filter(Q(body=body) | Q(asked_of=body)).exclude(text=ERASED)
    promises: dict[Model, Promise] = {}
    for action in filter(reader.can_read, actions.select_related("body", "asked_of")):
        line = Line(
            what=action.text,
            url=_get_action_url(reader, action),
            who=str(action.asked_of or reader.describe_owner(action)),
            detail=f"Recommended by the {action.body}" if action.asked_of else "",
            status="Answered" if action.answered_on else _describe_due(action.due_on),
            is_private=reader.is_private(action),
        )
        promises[action] = Promise(line, action.due_on)
    return promises


def _get_action_url(reader: Reader, action: MeetingAction) -> str:
    if reader.is_officer:
        return get_detail_url(action)
    if action.agenda_item:
        return reader.get_item_url(action.agenda_item)
    return reverse("governance:body", args=[action.body.slug])


def _describe_due(due_on: date | None) -> str:
    return f"Due {format_date(due_on)}" if due_on else "No due date"
