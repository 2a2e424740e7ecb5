"""When a "We will" answer is due and whether it is late, for the public page, the tracker and the lead's tasks."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from django.db.models import Q, QuerySet

from governance.models import Edition, FeedbackTheme
from governance.plan import selectors as plan_selectors
from signpost.database.erasure import ERASED


@dataclass(frozen=True, slots=True)
class Promise:
    """An answer that still says "We will" after its date."""

    theme: FeedbackTheme
    # Its own date or, if it has none, the date promised for its plan action.
    due_on: date
    # False if its action is ongoing or was completed, although the answer may still need updating.
    is_late: bool


def find_possibly_due(on: date) -> QuerySet[FeedbackTheme]:
    """Return the promises whose own date has passed, and those that take their date from an action."""
    return FeedbackTheme.objects.filter(
        Q(due_on__lt=on) | Q(due_on=None, action__isnull=False),
        response_type=FeedbackTheme.ResponseType.WILL,
        is_removed=False,
        edition__in=Edition.objects.all(),
    ).exclude(response=ERASED)


def list_past_due(themes: QuerySet[FeedbackTheme], on: date) -> list[Promise]:
    """Return those of `find_possibly_due()` that still say "We will" after their date, in a fixed number of queries."""
    promises = _build_promises(themes.select_related("edition__document__overseen_by", "action"), on)
    return [promise for promise in promises if promise.due_on < on]


def _build_promises(themes: QuerySet[FeedbackTheme], on: date) -> Iterator[Promise]:
    keys = {theme.action.key for theme in themes if theme.action and not theme.due_on}
    actions = plan_selectors.progress_by_key(keys, on) if keys else {}
    for theme in themes:
        if theme.due_on:
            yield Promise(theme, theme.due_on, is_late=True)
        elif theme.action and (progress := actions.get(theme.action.key)):
            yield Promise(theme, progress.promised_on, is_late=not (progress.is_delivered or progress.is_ongoing))
        elif theme.action:  # it was removed from a draft plan
            yield Promise(theme, theme.action.due_on, is_late=True)
