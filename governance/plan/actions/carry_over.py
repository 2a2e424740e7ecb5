"""Copy priorities, actions, measures and risks into the next plan, linked to their originals."""

from typing import Any

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.exceptions import raise_if_errors
from governance.models import Measure, PlanAction, PlanYear, Priority
from governance.models.delivery.due_dates import Due
from governance.plan import selectors, validators
from governance.plan.actions import content
from governance.plan.carry_over import Choices, Copies, Figures, move_into, propose_due
from governance.plan.permissions import validate_plan_editor
from governance.plan.progress import ActionProgress, PriorityProgress
from governance.plan.risks.actions import carry_risks
from governance.signals import priority_copied
from signpost.errors import ErrorDetail


def apply_choices(*, year: PlanYear, choices: Choices, by: Actor) -> PlanYear:
    """Make a draft hold the chosen items of the plan that it follows. Those it has already keep their wording."""
    with chain.write_transaction():
        year = PlanYear.objects.get(pk=year.pk)
        raise_if_errors(validate_carry_over(year=year, by=by))
        assert year.follows is not None
        copies = Copies(year)
        for group in selectors.priorities_with_progress(selectors.version_in_force(year.follows)):
            priority = copies.priorities.get(group.priority.key)
            if group.priority.key in choices.priorities:
                priority = priority or carry_priority(source=group.priority, year=year, by=by)
                _apply_to_priority(group, priority, choices, copies, by)
            elif priority:
                content.remove_item(item=priority, by=by)
        carry_risks(previous=year.follows, year=year, risk_ids=choices.risks, by=by)
        return year


def validate_carry_over(*, year: PlanYear, by: Actor) -> list[str]:
    if year.follows_id is None:
        return [ErrorDetail("This plan was not started from an earlier one.", code="no_previous_plan")]
    return validate_plan_editor(edition=year.edition, by=by)


def carry_priority(*, source: Priority, year: PlanYear, by: Actor, **changes: Any) -> Priority:
    """Retain a priority with its evidence, but not its actions or measures. It keeps its number if that is free."""
    with chain.write_transaction():
        values = _read_values(source)
        if validators.validate_priority_number(source.number, year):
            values["number"] = content.next_number(year.priorities.all())
        priority = content.save_item(item=Priority(year=year, retained_from_id=source.key, **values | changes), by=by)
        priority_copied.send(Priority, source=source, copy=priority, by=by)
        return priority


def carry_action(*, source: ActionProgress, priority: Priority, by: Actor, **changes: Any) -> PlanAction:
    """Carry an action over with its unfinished milestones. One that is complete is repeated from the start."""
    with chain.write_transaction():
        old = source.action
        values = _read_values(old) | propose_due(source.due, priority.year)._asdict()
        values |= {"number": content.next_action_number(priority), "own_reference": ""}
        action = PlanAction(priority=priority, carried_from_id=old.key, **values | changes)
        is_repeat = source.is_complete or source.is_completed_earlier
        if not is_repeat:
            first = PlanAction.objects.get(pk=old.key) if old.original_id else old
            action.first_due_on = old.first_due_on or first.due_on
            action.first_due_period = old.first_due_period if old.is_carried else first.due_period
        content.save_item(item=action, by=by)
        for milestone in source.milestones:
            if is_repeat or milestone.completed_on is None:
                due_on = min(move_into(priority.year, milestone.due_on), action.due_on)
                content.add_milestone(action=action, title=milestone.title, due_on=due_on, by=by)
        return action


def _apply_to_priority(
    source: PriorityProgress, priority: Priority, choices: Choices, copies: Copies, by: Actor
) -> None:
    for measure in selectors.measures(source.priority):
        figures = choices.measures.get(measure.pk)
        if copy := copies.find_measure(measure):
            _update_or_remove(copy, figures, by)
        elif figures:
            _carry_measure(measure, priority, figures, by)
    for progress in source.all_actions:
        due = choices.actions.get(progress.action.key)
        if action := copies.actions.get(progress.action.key):
            _update_or_remove(action, due, by)
        elif due:
            carry_action(source=progress, priority=priority, by=by, **due._asdict())


def _carry_measure(source: Measure, priority: Priority, figures: Figures, by: Actor) -> None:
    """An annual plan's interim targets move on a year, if they still lie between the baseline and the target."""
    year = priority.year
    interim = {}
    if year.is_annual and source.priority.year.is_annual:
        for due_on, value in source.dated_targets:
            if min(figures) <= value <= max(figures):
                interim[move_into(year, due_on)] = value
    values = _read_values(source) | figures._asdict()
    values["interim_targets"] = Measure.serialize_targets(interim.items())
    content.add_measure(priority=priority, by=by, **values)


def _update_or_remove(item: PlanAction | Measure, choice: Due | Figures | None, by: Actor) -> None:
    if choice is None:
        content.remove_item(item=item, by=by)
    elif any(getattr(item, name) != value for name, value in choice._asdict().items()):
        content.edit_item(item=item, changes=choice._asdict(), by=by)


def _read_values(item: content.PlanItem) -> dict[str, Any]:
    return {name: getattr(item, name) for name in content.EDITABLE_FIELDS[type(item)]}
