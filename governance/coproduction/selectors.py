"""Read a draft's co-production record: who took part, feedback themes, promises and groups not yet engaged."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Prefetch, Q, QuerySet
from django.utils import timezone

from governance.core.ledger import visibility
from governance.documents import approval_status
from governance.models import (
    CLOSED,
    Consultation,
    Document,
    Edition,
    Engagement,
    EngagementGap,
    FeedbackTheme,
    StakeholderGroup,
    Submission,
    ThemeSource,
    Workshop,
)
from governance.plan import selectors as plan_selectors
from signpost.database.erasure import ERASED

Event = Workshop | Consultation


@dataclass(frozen=True, slots=True)
class CoproductionRecord:
    """One edition's engagements and themes, and the latest reason given for groups that were not engaged."""

    edition: Edition
    engagements: list[Engagement]
    themes: list[FeedbackTheme]
    gap: EngagementGap | None

    def __bool__(self) -> bool:
        return bool(self.engagements or self.themes or self.gap)

    @property
    def number_reached(self) -> int:
        """The sum of the public numbers, so that it gives no small one away. Taking part twice counts twice."""
        return sum(engagement.public_number or 0 for engagement in self.engagements)

    @property
    def total_display(self) -> str:
        """The number reached, marked as a minimum if some engagements have no public number."""
        if any(engagement.public_number is None for engagement in self.engagements):
            return f"at least {self.number_reached:,}"
        return f"{self.number_reached:,}"

    @property
    def activity_count(self) -> int:
        """The number of activities. A workshop or consultation counts once, however many groups took part."""
        events = {
            (engagement.workshop_id, engagement.consultation_id)
            for engagement in self.engagements
            if engagement.is_linked
        }
        others = [engagement for engagement in self.engagements if not engagement.is_linked]
        return len(events) + len(others)

    @property
    def groups(self) -> list[StakeholderGroup]:
        return sorted({engagement.group for engagement in self.engagements}, key=lambda group: group.pk)

    @property
    def answered_themes(self) -> list[FeedbackTheme]:
        return [theme for theme in self.themes if theme.response_type]


def get_record(edition: Edition, *, as_at: date | None = None, with_private: bool = False) -> CoproductionRecord:
    """Return the edition's record. The caller checks that the reader may see the edition.

    With `as_at`, it has only the engagements held, themes answered and published, and reason given by that date.
    """
    return list_records([edition], as_at=as_at, with_private=with_private)[0]


def list_records(
    editions: Sequence[Edition], *, as_at: date | None = None, with_private: bool = False
) -> list[CoproductionRecord]:
    """Return `get_record()` for each edition, in a fixed number of queries."""
    engagements = Engagement.objects.filter(edition__in=editions, is_removed=False).select_related("group")
    themes = current_themes().filter(edition__in=editions)
    gaps = EngagementGap.objects.filter(edition__in=editions)
    if not with_private:
        themes = themes.filter(is_private=False)
    if as_at:
        engagements = engagements.filter(held_on__lte=as_at)
        themes = themes.filter(responded_on__lte=as_at).exclude(published_on__gt=as_at)
        gaps = gaps.filter(recorded_on__lte=as_at)

    held = defaultdict(list)
    for engagement in engagements:
        held[engagement.edition_id].append(engagement)
    raised = defaultdict(list)
    for theme in themes:
        raised[theme.edition_id].append(theme)
    latest_gaps = {gap.edition_id: gap for gap in gaps}
    group_history = StakeholderGroup.history.all()
    for gap in latest_gaps.values():
        gap.names_not_engaged = gap.list_not_engaged(held[gap.edition_id], group_history)
    return [
        CoproductionRecord(edition, held[edition.pk], raised[edition.pk], _drop_if_empty(latest_gaps.get(edition.pk)))
        for edition in editions
    ]


def list_engagements(edition: Edition, as_at: date | None = None) -> list[Engagement]:
    held = edition.engagements.filter(is_removed=False, held_on__lte=as_at or date.max)
    return list(held.select_related("group"))


def _drop_if_empty(gap: EngagementGap | None) -> EngagementGap | None:
    """Return None if every group in the gap turned out to have taken part in time."""
    if gap and gap.names_not_engaged:
        return gap
    return None


def get_themes(edition: Edition, *, with_private: bool = False) -> QuerySet[FeedbackTheme]:
    """Return the edition's published themes. `with_private` is for the lead officer and reviewers only."""
    themes = current_themes().filter(edition=edition)
    return themes if with_private else themes.filter(is_private=False)


def current_themes() -> QuerySet[FeedbackTheme]:
    """Return every edition's themes, private ones included, with their plan action and current sources loaded."""
    sources = ThemeSource.objects.filter(is_removed=False, engagement__is_removed=False)
    return (
        FeedbackTheme.objects.filter(is_removed=False)
        .select_related("action__priority__year__edition")
        .prefetch_related(Prefetch("sources", sources.select_related("engagement__group")))
    )


def reportable_editions() -> QuerySet[Edition]:
    """Return the editions that a report may describe.

    The edition has had a workshop, consultation, submission or approval, and no board has taken it in private.
    """
    is_known = (
        Q(state__in=approval_status.BEGUN)
        | Q(passages__isnull=False)
        | Q(pk__in=Consultation.objects.public().values("edition"))
        | Q(workshops__state__in=(Workshop.State.PLANNED, Workshop.State.COMPLETED))
    )
    known = Edition.objects.filter(is_known).values("pk")
    return Edition.objects.filter(pk__in=known).exclude(passages__submissions__access__in=CLOSED)


def public_editions() -> QuerySet[Edition]:
    """Return the editions whose record is on the website, which needs a consultation or a document's public page."""
    # As a subquery, it would be too deep for older SQLite.
    has_public_page = Q(document__in=list(visibility.public_documents().values_list("pk", flat=True)))
    is_consulted_on = Q(pk__in=Consultation.objects.public().values("edition"))
    return reportable_editions().filter(has_public_page | is_consulted_on)


def editions_with_public_record() -> QuerySet[Edition]:
    """Return the public editions that have something to show."""
    answers = FeedbackTheme.objects.filter(is_removed=False, is_private=False).exclude(response_type="")
    has_record = (
        Q(pk__in=Engagement.objects.filter(is_removed=False).values("edition"))
        | Q(pk__in=answers.values("edition"))
        | Q(pk__in=EngagementGap.objects.values("edition"))
    )
    return public_editions().filter(has_record).select_related("document")


def has_public_record(edition: Edition) -> bool:
    return editions_with_public_record().filter(pk=edition.pk).exists()


def groups_not_engaged(edition: Edition) -> list[StakeholderGroup]:
    """Return the groups that a strategy has yet to engage. Other kinds of document need not engage any."""
    return groups_not_engaged_by_edition([edition])[edition.pk]


def groups_not_engaged_by_edition(editions: Iterable[Edition]) -> dict[int, list[StakeholderGroup]]:
    """Return `groups_not_engaged` for each edition ID, in two queries."""
    required = {edition.pk: edition.document.kind == Document.Kind.STRATEGY for edition in editions}
    groups = list(StakeholderGroup.objects.filter(is_active=True)) if any(required.values()) else []
    engagements = Engagement.objects.filter(edition__in=required, is_removed=False)
    engaged = set(engagements.values_list("edition", "group")) if groups else set()
    return {
        pk: [group for group in groups if is_required and (pk, group.pk) not in engaged]
        for pk, is_required in required.items()
    }


def get_gap(submission: Submission) -> EngagementGap | None:
    """Return the reason for groups not engaged that was given when this version of the draft was submitted."""
    gaps = list(EngagementGap.objects.filter(edition=submission.passage.edition_id).order_by("-pk").for_the_public())
    if not gaps:
        return None
    submitted_at = min(passage.started_at for passage in approval_status.get_continuous_passages(submission.passage))
    given = next((gap for gap in gaps if gap.recorded_on == timezone.localdate(submitted_at)), None)
    return _drop_if_empty(given)


def get_event_groups(event: Event) -> list[StakeholderGroup]:
    if event.pk is None:
        return []
    engagements = event.engagements.filter(is_removed=False)
    return list(StakeholderGroup.objects.filter(pk__in=engagements.values("group")))


def get_event_method(event: Event) -> str:
    if isinstance(event, Workshop):
        return Engagement.Method.WORKSHOP
    if event.is_private:
        return Engagement.Method.WRITTEN
    return Engagement.Method.SURVEY


def get_event_date(event: Event) -> date:
    """Return the date of a workshop, of a circulation's latest comment, or of the last day for comments so far."""
    if isinstance(event, Workshop):
        return event.held_on
    if event.is_private and (comment := event.comments.counted().last()):
        return comment.received_on
    return min(event.closes_on, event.cancelled_on or timezone.localdate())


@dataclass(frozen=True, slots=True)
class Promise:
    """An answer that still says "We will" after its date."""

    theme: FeedbackTheme
    # Its own date or, if it has none, the date promised for its plan action.
    due_on: date
    # False if its action is ongoing or was completed, although the answer may still need updating.
    is_late: bool


def find_possibly_due_promises(on: date) -> QuerySet[FeedbackTheme]:
    """Return the promises whose own date has passed, and those that take their date from an action."""
    return FeedbackTheme.objects.filter(
        Q(due_on__lt=on) | Q(due_on=None, action__isnull=False),
        response_type=FeedbackTheme.ResponseType.WILL,
        is_removed=False,
        edition__in=Edition.objects.all(),
    ).exclude(response=ERASED)


def list_overdue_promises(themes: QuerySet[FeedbackTheme], on: date) -> list[Promise]:
    """Return those of `find_possibly_due_promises()` that still say "We will" after their date, in a fixed number of queries."""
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
