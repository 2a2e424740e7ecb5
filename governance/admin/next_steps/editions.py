"""Work out an edition's next step, for its page, the home page's tasks and the tracker."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, datetime

from django.utils import timezone

from governance.admin.documents.page.facts import SharedFacts
from governance.admin.next_steps import approved, boards, decisions, drafts, plans
from governance.admin.next_steps.edition_step import EditionStep
from governance.admin.next_steps.jobs import Job
from governance.models import Edition, Meeting
from governance.models.redaction.reader import unredacted
from governance.states import EditionState
from signpost.caching.lookups import cache_until_changed


def iter_steps(facts: SharedFacts, today: date) -> Iterator[EditionStep]:
    """Yield the next step, then any that other people can take meanwhile. There is always at least one."""
    edition = facts.edition
    if facts.is_draft:
        yield drafts.get_step(facts, today)
        return
    if call_in := decisions.find_call_in_step(edition, today):
        yield call_in
        return
    yield from approved.iter_correction_steps(edition, today)
    if edition.state == EditionState.ADOPTED:
        yield approved.get_start_step(edition, today)
    elif edition.state == EditionState.IN_FORCE:
        yield plans.find_step(edition, today) or approved.get_review_step(edition, today)
    elif facts.open_submission:
        yield from boards.iter_steps(facts, facts.open_submission, today)
    elif facts.submission:
        yield from decisions.iter_steps(edition, facts.submission, today)
    else:
        yield EditionStep(job=Job.NOTHING, detail=f"This version is {edition.get_state_display().lower()}.")


def get_step(edition: Edition) -> EditionStep:
    """Return the first of `list_steps()`."""
    return list_steps(edition, timezone.localdate())[0]


def list_steps(edition: Edition, today: date) -> tuple[EditionStep, ...]:
    """Return the steps for a list. All readers share them, so they hold none of the record's text."""
    now = timezone.now()
    meetings_started = sum(starts_at <= now for starts_at in _list_meeting_times(timezone.localdate()))
    return _list_steps(edition.pk, today, meetings_started)


@cache_until_changed
def _list_steps(edition_id: int, today: date, meetings_started: int) -> tuple[EditionStep, ...]:
    """`meetings_started` is only a cache key: a step changes when its meeting starts, although no table does."""
    with unredacted():
        edition = Edition.objects.select_related("document__overseen_by", "page").get(pk=edition_id)
        return tuple(replace(step, detail="", subject=None) for step in iter_steps(SharedFacts(edition), today))


@cache_until_changed
def _list_meeting_times(day: date) -> tuple[datetime, ...]:
    return tuple(Meeting.objects.filter(starts_at__date=day).values_list("starts_at", flat=True))
