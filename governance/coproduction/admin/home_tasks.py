"""The lead officer's tasks to answer comments, and to keep the date of a "We will" answer."""

from collections import Counter
from collections.abc import Iterator
from datetime import date

from django.db.models import Q
from django.template.defaultfilters import pluralize
from django.urls import reverse

from governance.coproduction import selectors
from governance.coproduction.comments import count_open_comments
from governance.coproduction.consultations.actions.consultations import DRAFT_STATES
from governance.models import Body, ConsultationComment, Edition
from governance.models.hiding.reader import unredacted
from governance.ui.home_tasks import Officer, Task
from signpost.caching.lookups import cache_until_changed
from signpost.home.tasks import Group


def get_tasks(officer: Officer) -> Iterator[Task]:
    if officer.led:
        yield from comment_tasks(officer.led, officer.on)
        yield from missed_promise_tasks(officer.led, officer.on)


def comment_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    jobs = _describe_comment_jobs(frozenset(body.pk for body in bodies))
    for draft in Edition.objects.filter(pk__in=jobs).order_by("pk"):
        url = reverse("governance_admin:edition-people", args=[draft.pk])
        yield Task(on, "Answer comments on a draft", "View comments", draft, url, f"{draft} ({jobs[draft.pk]})")


@cache_until_changed
@unredacted()
def _describe_comment_jobs(body_ids: frozenset[int]) -> dict[int, str]:
    """Say how many comments each draft has to answer or moderate. A consultation can outlast its draft's approval."""
    pending = ConsultationComment.objects.pending().filter(consultation__is_private=False)
    to_moderate = Counter(pending.values_list("consultation__edition", flat=True))
    is_draft = Q(state__in=DRAFT_STATES)
    has_pending = Q(pk__in=to_moderate)
    drafts = Edition.objects.filter(is_draft | has_pending, document__overseen_by__in=body_ids)
    descriptions = {}
    for draft_id, to_answer in count_open_comments(drafts).items():
        counts = {"answer": to_answer, "moderate": to_moderate[draft_id]}
        if jobs := [f"{count} comment{pluralize(count)} to {job}" for job, count in counts.items() if count]:
            descriptions[draft_id] = ", ".join(jobs)
    return descriptions


def missed_promise_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    """Find the answers that still say "We will" after their own date or, if they have none, their plan action's."""
    themes = selectors.find_possibly_due_promises(on).filter(edition__document__overseen_by__in=bodies)
    for promise in selectors.list_overdue_promises(themes, on):
        theme = promise.theme
        yield Task(
            promise.due_on,
            "A “We will” answer is overdue" if promise.is_late else "Say what was done for a “We will” answer",
            "Update answer",
            theme.edition,
            reverse("themes_admin:change", args=[theme.pk]),
            context=f"{theme} ({theme.edition})",
            is_deadline=promise.is_late,
            group=None if promise.is_late else Group.HOUSEKEEPING,
        )
