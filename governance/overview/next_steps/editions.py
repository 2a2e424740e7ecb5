"""Work out an edition's next step, for its page, the home page's tasks and the tracker."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date

from governance.core import permissions
from governance.models.hiding.reader import unredacted
from governance.overview.editions.admin.facts import SharedFacts
from governance.overview.next_steps import approved, boards, decisions, drafts
from governance.overview.next_steps import call_in as call_in_steps
from governance.overview.next_steps.edition_step import EditionStep
from governance.overview.next_steps.jobs import Job
from governance.states import EditionState
from governance.ui.home_tasks import Officer


def iter_steps(facts: SharedFacts, today: date, *, officer: Officer | None = None) -> Iterator[EditionStep]:
    """Yield the next step, then any that other people can take meanwhile.

    There is at least one unless `officer` is given. That leaves out the slow steps that cannot be their tasks: those
    that are already a meeting's, and the implications that another lead officer owes.
    """
    edition = facts.edition
    if facts.is_draft:
        yield approved.find_import_step(facts, today) or drafts.get_step(facts, today)
        return
    if call_in := call_in_steps.find_call_in_step(facts, today):
        yield call_in
        return
    yield from approved.iter_correction_steps(facts, today)
    if edition.state == EditionState.ADOPTED:
        yield approved.get_start_step(edition, today)
    elif edition.state == EditionState.IN_FORCE:
        yield approved.find_plan_step(edition, today) or approved.get_review_step(facts, today)
        if facts.offers_renaming:
            yield approved.get_rename_step(edition, today)
    elif facts.open_submission:
        yield from boards.iter_steps(facts, facts.open_submission, today, officer=officer)
    elif facts.submission:
        yield from decisions.iter_steps(facts, facts.submission, today, officer=officer)
    else:
        yield EditionStep(job=Job.NOTHING, detail=f"This version is {edition.get_state_display().lower()}.")


def get_steps_by_edition(
    all_facts: Iterable[SharedFacts], today: date, *, officer: Officer | None = None
) -> dict[int, list[EditionStep]]:
    """Map each edition's ID to its steps, for a list page. They come from unredacted rows, so their text is removed."""
    steps = {}
    with unredacted(), permissions.cache_lookups():
        for facts in all_facts:
            own_steps = iter_steps(facts, today, officer=officer)
            steps[facts.edition.pk] = [replace(step, detail="", subject=None) for step in own_steps]
    return steps
