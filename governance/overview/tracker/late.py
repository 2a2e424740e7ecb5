"""The conditions, confirmations, meeting actions, promises and plan actions that are late."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum
from typing import Any

from django.db.models import Model
from django.urls import reverse
from django.utils import timezone
from django.utils.text import capfirst

from governance.coproduction import selectors
from governance.core.ledger.serializers import subject_of
from governance.core.redaction.permissions import redactor_for, rights_of
from governance.decisions import selectors as decision_selectors
from governance.decisions import sign_off
from governance.meetings import work_programme
from governance.models import Condition, Decision, Edition, MeetingAction, PlanAction
from governance.models.work_programme import FROM_SCRUTINY
from governance.plan import selectors as plan_selectors
from governance.plan.admin.navigation import detail_url
from governance.plan.lateness import Lateness, count_late
from governance.plan.progress import ActionProgress
from governance.states import EditionState
from governance.ui.record_urls import get_detail_url
from signpost.database.erasure import ERASED


class Kind(StrEnum):
    STEP = "Next step"
    CONDITION = "Condition"
    CONFIRMATION = "Decision to confirm"
    RESPONSE = "Response to scrutiny"
    MEETING_ACTION = "Meeting action"
    PROMISE = "“We will” promise"
    ACTION = "Plan action"


@dataclass(frozen=True, slots=True, kw_only=True)
class LateItem:
    kind: Kind
    what: str
    who: str
    # `who` without anybody's name, if it is known.
    role: str = ""
    days: int
    url: str
    note: str = ""
    edition: Edition | None = None
    # The IDs of the boards that set it or must answer it.
    boards: tuple[int | None, ...] = ()
    # The records that its line reveals. Only someone who may read them all sees it.
    records: tuple[Model, ...] = ()
    is_exempt: bool = False
    # For a plan action: the count for its whole plan, as other pages give it.
    lateness: Lateness | None = None

    @property
    def record(self) -> Model | None:
        """The record that is late. A step has none."""
        return self.records[0] if self.records else None


def list_late_items(user: Any, today: date) -> list[LateItem]:
    """Return the items that the user may see, longest late first. More items take no more queries."""
    private = redactor_for(user).rights.private
    exempt = rights_of(frozenset()).private
    items = []
    for find in (_find_conditions, _find_confirmations, _find_meeting_actions, _find_promises, _find_actions):
        for item in find(today):
            subjects = [subject_of(record) for record in (*item.records, item.edition) if record]
            if private.keys().isdisjoint(subjects):
                items.append(replace(item, is_exempt=not exempt.keys().isdisjoint(subjects)))
    return sorted(items, key=lambda item: -item.days)


def _find_conditions(today: date) -> Iterator[LateItem]:
    for condition in decision_selectors.confirmed_conditions().filter(discharge=None):
        decision = condition.decision
        if condition.is_overdue(today) and condition.due_on:
            yield LateItem(
                kind=Kind.CONDITION,
                what=condition.text,
                who=describe_owner(condition),
                days=(today - condition.due_on).days,
                url=get_detail_url(condition),
                note=f"Set by the {decision.body}",
                edition=_get_edition(decision),
                boards=(decision.body_id,),
                records=(condition, decision),
            )


def _find_confirmations(today: date) -> Iterator[LateItem]:
    overdue = decision_selectors.confirmations_overdue(on=today).select_related(
        "decided_by", "submission__passage__edition", "concerns__submission__passage__edition"
    )
    ready_ids = set(sign_off.get_waiting().values_list("pk", flat=True))
    for decision in overdue:
        due_on = timezone.localdate(decision.recorded_at) + decision_selectors.CONFIRM_WITHIN
        if decision.pk not in ready_ids:
            who = f"Clerk, {decision.body}"
        elif decision.decided_by:
            who = decision.decided_by.name
        else:
            who = f"Chair, {decision.body}"
        yield LateItem(
            kind=Kind.CONFIRMATION,
            what=decision.title,
            who=who,
            days=(today - due_on).days,
            url=get_detail_url(decision),
            edition=_get_edition(decision.concerns or decision),
            boards=(decision.body_id,),
            records=(decision,),
        )


def _find_meeting_actions(today: date) -> Iterator[LateItem]:
    """An erased action no longer says what was promised."""
    overdue = work_programme.overdue(today).exclude(text=ERASED)
    overdue = overdue.select_related("body", "asked_of", "owner", "agenda_item")
    for action in overdue.annotate(is_response=FROM_SCRUTINY):
        if action.due_on:
            yield LateItem(
                kind=Kind.RESPONSE if action.is_response else Kind.MEETING_ACTION,
                what=action.text,
                who=str(action.asked_of or describe_owner(action)),
                days=(today - action.due_on).days,
                url=get_detail_url(action),
                note=f"Asked by the {action.body}",
                boards=(action.body_id, action.asked_of_id),
                records=(action,),
            )


def _find_promises(today: date) -> Iterator[LateItem]:
    for promise in selectors.list_overdue_promises(selectors.find_possibly_due_promises(today), today):
        theme = promise.theme
        board = theme.edition.document.overseen_by
        if promise.is_late:
            yield LateItem(
                kind=Kind.PROMISE,
                what="A private answer to a reviewer" if theme.is_private else theme.response,
                who=f"Lead officer, {board}",
                role=f"Lead officer, {board}",
                days=(today - promise.due_on).days,
                url=reverse("governance_admin:edition-people", args=[theme.edition_id]),
                edition=theme.edition,
                boards=(board.pk,),
                records=(theme,),
            )


def _find_actions(today: date) -> Iterator[LateItem]:
    years = [year for year in plan_selectors.list_years() if year.edition.state == EditionState.IN_FORCE]
    plans: dict[int, list[ActionProgress]] = defaultdict(list)
    for progress in plan_selectors.latest_progress_in(years, today):
        plans[progress.action.priority.year_id].append(progress)
    for actions in plans.values():
        lateness = count_late(actions)
        for progress in lateness.actions:
            action = progress.action
            yield LateItem(
                kind=Kind.ACTION,
                what=f"{action.reference} {action.title}",
                who=describe_owner(action),
                days=(today - progress.promised_on).days,
                url=detail_url(action),
                note=capfirst(progress.promise_text),
                edition=action.priority.year.edition,
                records=(action,),
                lateness=lateness,
            )


def _get_edition(decision: Decision) -> Edition | None:
    return decision.submission.passage.edition if decision.submission else None


def describe_owner(record: Condition | MeetingAction | PlanAction) -> str:
    name = record.owner.name if record.owner else ""
    return ", ".join(filter(None, [name, record.owner_title])) or "No owner"
