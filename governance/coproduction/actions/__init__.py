"""Maintain stakeholder groups, and record a draft's engagements, feedback themes and responses."""

from collections.abc import Collection
from datetime import date
from typing import Any

from django.utils import timezone

from governance.coproduction import quoting, selectors
from governance.core import permissions
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.core.permissions import validate_document_lead
from governance.exceptions import raise_if_errors
from governance.models import (
    Edition,
    Engagement,
    EngagementGap,
    FeedbackTheme,
    Person,
    PlanAction,
    StakeholderGroup,
    ThemeSource,
    Workshop,
)
from governance.models.hiding.context import unredacted
from signpost.errors import ErrorDetail

DEFAULT_GROUPS = ("Children and young people", "Families", "Education", "Health", "Care", "Voluntary sector")
# The parts of an answer that a reviewer reads.
WORDING = ("title", "you_said", "response_type", "response", "section", "action", "due_on")
LINKED_ENGAGEMENT = ErrorDetail(
    "The group, method and date come from the workshop, consultation or circulation, so you cannot change them here.",
    code="engagement_linked",
)


def create_default_groups(*, by: Actor) -> None:
    """Create the standard groups, unless the site already has a list of its own."""
    with chain.write_transaction():
        if not StakeholderGroup.objects.exists():
            for name in DEFAULT_GROUPS:
                save_group(name=name, by=by)


def save_group(
    *, name: str, by: Actor, is_active: bool = True, group: StakeholderGroup | None = None
) -> StakeholderGroup:
    """Add a group, or edit `group`."""
    with chain.write_transaction():
        raise_if_errors(permissions.validate_partnership_officer(by) + validate_group_name(name=name, group=group))
        row = StakeholderGroup.objects.get(pk=group.pk) if group else StakeholderGroup()
        row.name = name.strip()
        row.is_active = is_active
        return chain.save_with_entry(
            row, action="stakeholdergroup.updated" if group else "stakeholdergroup.created", by=by
        )


def validate_group_name(*, name: str, group: StakeholderGroup | None = None) -> list[str]:
    if not name.strip():
        return [ErrorDetail("Enter a name.", code="name_required")]
    others = StakeholderGroup.objects.exclude(pk__in=[group.pk] if group else [])
    if name.strip().casefold() in {other.name.casefold() for other in others}:
        return [ErrorDetail("There is already a group with this name.", code="name_taken")]
    return []


def save_engagement(
    *,
    edition: Edition,
    group: StakeholderGroup,
    method: str,
    held_on: date,
    number_reached: int | None,
    by: Person,
    summary: str = "",
    engagement: Engagement | None = None,
) -> Engagement:
    """Log an engagement, or edit `engagement`."""
    with chain.write_transaction():
        errors = validate_document_lead(edition.document, by) + validate_engagement_date(held_on=held_on)
        if method not in Engagement.Method.values:
            errors.append(ErrorDetail("Select a method.", code="invalid_method"))
        if number_reached is not None and number_reached < 1:
            errors.append(ErrorDetail("The number reached must be 1 or more.", code="invalid_number_reached"))
        row = edition.engagements.get(pk=engagement.pk) if engagement else Engagement(edition=edition)
        if row.is_linked and (group, method, held_on) != (row.group, row.method, row.held_on):
            errors.append(LINKED_ENGAGEMENT)
        raise_if_errors(errors)
        row.group = group
        row.method = method
        row.held_on = held_on
        row.number_reached = number_reached
        row.summary = summary.strip()
        return chain.save_with_entry(row, action="engagement.updated" if engagement else "engagement.logged", by=by)


def record_groups(*, event: selectors.Event, groups: Collection[StakeholderGroup], by: Person) -> None:
    """Give a workshop, consultation or circulation one engagement for each of `groups`, and remove its others."""
    with chain.write_transaction():
        raise_if_errors(validate_document_lead(event.edition.document, by))
        for row in event.engagements.filter(is_removed=False).select_related("group"):
            if row.group not in groups:
                remove_engagement(engagement=row, reason="", by=by)
            elif isinstance(event, Workshop) and row.held_on != event.held_on:
                row.held_on = event.held_on
                chain.save_with_entry(row, action="engagement.updated", by=by)
        added = set(groups) - set(selectors.get_event_groups(event))
        for group in sorted(added, key=lambda group: group.pk):
            _link_engagement(event, group, by)


def _link_engagement(event: selectors.Event, group: StakeholderGroup, by: Person) -> None:
    """Log that the group took part. If the lead officer has already logged the same thing, use that engagement."""
    details = {
        "edition": event.edition,
        "group": group,
        "method": selectors.get_event_method(event),
        "held_on": selectors.get_event_date(event),
    }
    logged = Engagement.objects.filter(is_removed=False, workshop=None, consultation=None, **details).first()
    row = logged or Engagement(**details)
    if isinstance(event, Workshop):
        row.workshop = event
    else:
        row.consultation = event
    chain.save_with_entry(row, action="engagement.updated" if logged else "engagement.logged", by=by)


def validate_engagement_date(*, held_on: date) -> list[str]:
    if held_on > timezone.localdate():
        return [ErrorDetail("The date must be today or in the past.", code="date_in_future")]
    return []


def remove_engagement(*, engagement: Engagement, reason: str, by: Person) -> Engagement:
    with chain.write_transaction():
        row = Engagement.objects.get(pk=engagement.pk)
        raise_if_errors(validate_document_lead(row.edition.document, by))
        row.is_removed = True
        return chain.save_with_entry(row, action="engagement.removed", by=by, why=reason)


def save_theme(
    *,
    edition: Edition,
    title: str,
    you_said: str,
    by: Person,
    engagements: Collection[Engagement] = (),
    theme: FeedbackTheme | None = None,
) -> FeedbackTheme:
    """Add a theme, or edit `theme`. `engagements` are all those at which it was raised."""
    with chain.write_transaction():
        row = edition.feedback_themes.get(pk=theme.pk) if theme else FeedbackTheme(edition=edition)
        return write_theme(row=row, title=title, you_said=you_said, engagements=engagements, by=by)


def write_theme(
    *, row: FeedbackTheme, title: str, you_said: str, engagements: Collection[Engagement], by: Person
) -> FeedbackTheme:
    """Validate and save a new or freshly loaded theme, inside the caller's transaction."""
    errors = validate_document_lead(row.edition.document, by)
    if not title.strip() or not you_said.strip():
        errors.append(ErrorDetail("Enter the subject and what people said.", code="theme_required"))
    if any(engagement.edition_id != row.edition_id for engagement in engagements):
        message = "Select only engagements that were logged for this draft."
        errors.append(ErrorDetail(message, code="engagement_of_other_edition"))
    raise_if_errors(errors)
    changed = {title.strip(), you_said.strip()} - {row.title, row.you_said}
    raise_if_errors(quoting.validate_own_words(edition=row.edition, texts=changed))
    row.title = title.strip()
    row.you_said = you_said.strip()
    save_wording(row=row, action="feedbacktheme.updated" if row.pk else "feedbacktheme.created", by=by)
    set_sources(theme=row, engagement_ids={engagement.pk for engagement in engagements}, by=by)
    return row


def save_wording(*, row: FeedbackTheme, action: str, by: Person, fields: Collection[str] = WORDING) -> FeedbackTheme:
    """Save a theme, inside the caller's transaction. If any of `fields` changed, reviewers must be sent it again."""
    before = _read_stored(row, fields)
    chain.save_with_entry(row, action=action, by=by)
    if _read_stored(row, fields) != before:
        row.sent_to_comments.clear()
    return row


@unredacted()
def _read_stored(row: FeedbackTheme, fields: Collection[str]) -> tuple[Any, ...] | None:
    return FeedbackTheme.objects.filter(pk=row.pk).values_list(*fields).first()


def set_sources(*, theme: FeedbackTheme, engagement_ids: set[int], by: Person) -> None:
    """Link the theme to these engagements and no others, inside the caller's transaction."""
    existing = {source.engagement_id: source for source in theme.sources.all()}
    linked = {pk for pk, source in existing.items() if not source.is_removed}
    for pk in sorted(linked ^ engagement_ids):
        source = existing.get(pk) or ThemeSource(theme=theme, engagement_id=pk)
        source.is_removed = pk in linked
        chain.save_with_entry(
            source, action="themesource.unlinked" if source.is_removed else "themesource.linked", by=by
        )


def respond_to_theme(
    *,
    theme: FeedbackTheme,
    response_type: str,
    response: str,
    by: Person,
    section: str = "",
    action: PlanAction | None = None,
    due_on: date | None = None,
) -> FeedbackTheme:
    """Record the "You said, we did" response, replacing any earlier one.

    Only "We will" has a date. It keeps its earlier one unless `due_on` or `action` is given.
    """
    with chain.write_transaction():
        row = FeedbackTheme.objects.get(pk=theme.pk)
        errors = validate_document_lead(row.edition.document, by)
        if response_type not in FeedbackTheme.ResponseType.values or not response.strip():
            errors.append(ErrorDetail("Select a type of response and enter the response.", code="response_required"))
        raise_if_errors(errors + validate_response_link(response_type=response_type, section=section, action=action))
        raise_if_errors(quoting.validate_own_words(edition=row.edition, texts=[response]))
        if response_type != FeedbackTheme.ResponseType.WILL:
            row.due_on = None
        elif due_on or action:
            row.due_on = due_on
        row.response_type = response_type
        row.response = response.strip()
        row.responded_on = timezone.localdate()
        row.section = section.strip()
        row.action = action
        return save_wording(row=row, action="feedbacktheme.responded", by=by)


def validate_response_link(*, response_type: str, section: str, action: PlanAction | None) -> list[str]:
    """Check that a "We did" response says where the change can be seen."""
    if response_type == FeedbackTheme.ResponseType.DID and not section.strip() and action is None:
        return [ErrorDetail("Select the section or the plan action that changed.", code="response_link_required")]
    return []


def remove_theme(*, theme: FeedbackTheme, reason: str, by: Person) -> FeedbackTheme:
    with chain.write_transaction():
        row = FeedbackTheme.objects.get(pk=theme.pk)
        raise_if_errors(validate_document_lead(row.edition.document, by))
        row.is_removed = True
        return chain.save_with_entry(row, action="feedbacktheme.removed", by=by, why=reason)


def explain_gap(*, edition: Edition, reason: str, by: Person) -> EngagementGap | None:
    """Record why a draft is going to a board with groups not yet engaged. Returns None if there are none."""
    with chain.write_transaction():
        raise_if_errors(
            validate_document_lead(edition.document, by) + validate_gap_reason(edition=edition, reason=reason)
        )
        names = [group.name for group in selectors.groups_not_engaged(edition)]
        if not names:
            return None
        gap = EngagementGap(edition=edition, group_names=names, reason=reason.strip(), recorded_on=timezone.localdate())
        return chain.save_with_entry(gap, action="engagementgap.explained", by=by)


def validate_gap_reason(*, edition: Edition, reason: str) -> list[str]:
    if not reason.strip() and selectors.groups_not_engaged(edition):
        message = "Enter the reason for submitting before these groups have been engaged."
        return [ErrorDetail(message, code="gap_reason_required")]
    return []
