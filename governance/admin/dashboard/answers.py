"""The lead officer's tasks to answer comments, and to keep the date of a "We will" answer."""

from collections import Counter
from collections.abc import Iterator
from datetime import date

from django.db.models import Q
from django.template.defaultfilters import pluralize
from django.urls import reverse

from governance.admin.dashboard.base import Task, TaskSource
from governance.coproduction.comments import count_open_comments
from governance.models import Body, ConsultationComment, Edition, FeedbackTheme
from governance.models.redaction.columns import ERASED
from governance.plan import selectors as plan_selectors
from governance.states import EditionState


def comment_tasks(bodies: list[Body], on: date) -> TaskSource:
    """Find the drafts with comments to answer or moderate. A consultation can outlast its draft's approval."""
    pending = ConsultationComment.objects.pending().filter(consultation__is_private=False)
    is_draft = Q(state__in=(EditionState.DRAFTING, EditionState.IN_GOVERNANCE))
    has_pending = Q(pk__in=pending.values("consultation__edition"))
    editions = Edition.objects.filter(is_draft | has_pending, document__overseen_by__in=bodies)

    def build() -> Iterator[Task]:
        drafts = list(editions.order_by("pk"))
        to_answer = count_open_comments(drafts)
        to_moderate = Counter(pending.values_list("consultation__edition", flat=True))
        for draft in drafts:
            counts = {"answer": to_answer[draft.pk], "moderate": to_moderate[draft.pk]}
            jobs = [f"{count} comment{pluralize(count)} to {job}" for job, count in counts.items() if count]
            if jobs:
                url = reverse("governance_admin:edition-people", args=[draft.pk])
                context = f"{draft} ({', '.join(jobs)})"
                yield Task(on, "Answer comments on a draft", "View comments", draft, url, context)

    return TaskSource(editions, build)


def missed_promise_tasks(bodies: list[Body], on: date) -> TaskSource:
    """Find the answers that still say "We will" after their own date or, if they have none, their plan action's."""
    promises = FeedbackTheme.objects.filter(
        Q(due_on__lt=on) | Q(due_on=None, action__isnull=False),
        response_type=FeedbackTheme.ResponseType.WILL,
        is_removed=False,
        edition__in=Edition.objects.filter(document__overseen_by__in=bodies),
    ).exclude(response=ERASED)

    def build() -> Iterator[Task]:
        for theme in promises.select_related("edition", "action__priority__year"):
            due_on = theme.due_on or _get_action_date(theme)
            if due_on and due_on < on:
                yield Task(
                    due_on,
                    "A “We will” answer is overdue",
                    "Update answer",
                    theme.edition,
                    reverse("themes_admin:change", args=[theme.pk]),
                    context=f"{theme} ({theme.edition})",
                    is_deadline=True,
                )

    return TaskSource(promises, build)


def _get_action_date(theme: FeedbackTheme) -> date | None:
    """Return the plan action's due date, allowing for revisions of the plan and rescheduling."""
    if theme.action is None:
        return None
    year = plan_selectors.version_in_force(theme.action.priority.year)
    for progress in plan_selectors.progress_of_actions(year, [theme.action.key]):
        return progress.due_on
    return theme.action.due_on
