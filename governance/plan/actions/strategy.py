"""Link a plan to its strategy, and choose the main plan. Neither is approved text, so both can change at any time.

The strategy and the choice are stored on the plan's document, so they apply to all its years and editions.
"""

from collections.abc import Mapping
from typing import Any

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.exceptions import raise_if_errors
from governance.models import Document, PlanYear, Priority
from governance.plan import selectors
from governance.plan.permissions import validate_plan_lead
from governance.plan.strategy import find_public_strategy, list_strategies, section_key
from signpost.errors import ErrorDetail


def link_plan(
    *, year: PlanYear, strategy: Document | None, sections: Mapping[int, str], is_main: bool, by: Actor
) -> PlanYear:
    """Save a plan's links. `sections` maps a priority's ID to a `section_key`, or to "" for no match."""
    with chain.write_transaction():
        document = Document.objects.get(pk=year.edition.document_id)
        # A match to a draft of the same strategy can stay.
        matches = selectors.priorities(year).values_list("strategy_section", flat=True)
        kept = set(matches) if document.delivers == strategy else set()
        changed = {pk: key for pk, key in sections.items() if key not in kept}
        raise_if_errors(validate_plan_lead(year=year, by=by) or validate_strategy(strategy, changed))
        _set_strategy(document, strategy, by)
        # A plan and its successor can both be chosen, so only a new choice clears the others.
        if is_main and not document.is_main_plan:
            for other in Document.objects.filter(is_main_plan=True).exclude(pk=document.pk):
                _set_main(other, is_main=False, by=by)
        _set_main(document, is_main=is_main, by=by)
        for priority in selectors.priorities(year).filter(pk__in=sections):
            _match_with_copies(priority, sections[priority.pk], by)
        return year


def match_by_title(*, year: PlanYear, strategy: Document, by: Actor) -> None:
    """Link a plan that took its priorities from a strategy. A draft's matches show once it is in force."""
    with chain.write_transaction():
        raise_if_errors(validate_plan_lead(year=year, by=by) or validate_strategy(strategy, {}))
        _set_strategy(Document.objects.get(pk=year.edition.document_id), strategy, by)
        for priority in selectors.priorities(year):
            _match(priority, section_key(priority.title), by)


def copy_links(*, source: Priority, copy: Priority, by: Actor, **kwargs: Any) -> None:
    """Receive `priority_copied`. A plan with its own dates has its own document, so copy the document's links too."""
    _match(copy, source.strategy_section, by)
    old_id = source.year.edition.document_id
    new_id = copy.year.edition.document_id
    if old_id != new_id:
        old = Document.objects.get(pk=old_id)
        new = Document.objects.get(pk=new_id)
        _set_strategy(new, new.delivers or old.delivers, by)
        _set_main(new, is_main=new.is_main_plan or old.is_main_plan, by=by)


def _match(priority: Priority, section: str, by: Actor) -> None:
    if priority.strategy_section != section:
        priority.strategy_section = section
        chain.save_with_entry(priority, action="priority.matched", by=by)


def validate_strategy(strategy: Document | None, sections: Mapping[int, str]) -> list[str]:
    if strategy and strategy not in list_strategies():
        return [ErrorDetail("Choose a strategy from the list.", code="not_a_strategy")]
    public = find_public_strategy(strategy.pk) if strategy else None
    known = public.sections if public else {}
    if any(key and key not in known for key in sections.values()):
        message = "Choose the strategy that the matched sections belong to, or change them to “Not matched”."
        return [ErrorDetail(message, code="section_not_in_strategy")]
    return []


def _set_strategy(document: Document, strategy: Document | None, by: Actor) -> None:
    if document.delivers != strategy:
        document.delivers = strategy
        chain.save_with_entry(document, action="document.strategy_linked", by=by)


def _set_main(document: Document, *, is_main: bool, by: Actor) -> None:
    if document.is_main_plan != is_main:
        document.is_main_plan = is_main
        chain.save_with_entry(document, action="document.main_plan_changed", by=by)


def _match_with_copies(priority: Priority, section: str, by: Actor) -> None:
    """Include its other editions, and next year's copy unless that has been given a match of its own."""
    versions = list(priority.versions())
    retained = Priority.objects.filter(retained_from__in=versions, strategy_section=priority.strategy_section)
    for matched in (*versions, *retained):
        _match(matched, section, by)
