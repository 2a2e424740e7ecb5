"""Engagement with stakeholder groups on a draft, and the response to their feedback."""

from collections.abc import Iterable
from functools import cached_property
from typing import Any

from django.db import models
from django.db.models.functions import Lower

from governance.models.base import Ledgered
from governance.models.documents import Edition
from governance.models.hiding.small_counts import SMALLEST_PUBLIC_COUNT, is_small
from signpost.database.history import History
from signpost.dates import format_date


class StakeholderGroup(Ledgered):
    """A group that the partnership engages when it writes a strategy, such as families."""

    name = models.CharField(max_length=100)
    is_active = models.BooleanField("in use", default=True)

    history = History()

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(Lower("name"), name="unique_stakeholder_group_name")]

    def __str__(self) -> str:
        return self.name


class Engagement(Ledgered):
    """One event or exercise in which a stakeholder group gave its views on a draft."""

    class Method(models.TextChoices):
        WORKSHOP = "workshop", "Workshop"
        MEETING = "meeting", "Meeting"
        FOCUS_GROUP = "focus_group", "Focus group"
        SURVEY = "survey", "Survey"
        INTERVIEWS = "interviews", "Interviews"
        DROP_IN = "drop_in", "Drop-in session"
        WRITTEN = "written", "Written responses"
        OTHER = "other", "Other"

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="engagements", verbose_name="document version"
    )
    group = models.ForeignKey(StakeholderGroup, on_delete=models.PROTECT, related_name="engagements")
    method = models.CharField(max_length=20, choices=Method)
    held_on = models.DateField("date")
    number_reached = models.PositiveIntegerField(null=True, blank=True)
    summary = models.TextField(blank=True)
    workshop = models.ForeignKey(
        "governance.Workshop", null=True, blank=True, on_delete=models.PROTECT, related_name="engagements"
    )
    consultation = models.ForeignKey(
        "governance.Consultation", null=True, blank=True, on_delete=models.PROTECT, related_name="engagements"
    )
    is_closed = models.BooleanField("closed without an answer", default=False)
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        ordering = ["held_on", "pk"]

    def __str__(self) -> str:
        return f"{self.group}: {self.get_method_display().lower()} on {format_date(self.held_on)}"

    @property
    def is_linked(self) -> bool:
        """Whether its group, method and date come from a workshop, consultation or circulation."""
        return bool(self.workshop_id or self.consultation_id)

    @property
    def public_number(self) -> int | None:
        """The number reached, or None if nobody counted or it is too small to publish."""
        return None if is_small(self.number_reached) else self.number_reached

    @property
    def number_display(self) -> str:
        if self.number_reached is None:
            return "Not counted"
        if self.public_number is None:
            return f"Fewer than {SMALLEST_PUBLIC_COUNT}"
        return f"{self.number_reached:,}"


class FeedbackTheme(Ledgered):
    """Feedback on one subject, with the partnership's "You said, we did" response."""

    class ResponseType(models.TextChoices):
        DID = "did", "We did"
        WILL = "will", "We will"
        WILL_NOT = "will_not", "We will not, because"

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="feedback_themes", verbose_name="document version"
    )
    title = models.CharField(max_length=200)
    you_said = models.TextField()
    response_type = models.CharField(max_length=10, choices=ResponseType, blank=True)
    response = models.TextField(blank=True)
    responded_on = models.DateField(null=True, blank=True)
    section = models.CharField(max_length=255, blank=True, help_text="The heading of the section that changed.")
    action = models.ForeignKey(
        "governance.PlanAction", null=True, blank=True, on_delete=models.PROTECT, related_name="feedback_themes"
    )
    due_on = models.DateField("due by", null=True, blank=True)
    # The numbers, from 1, of the workshop's priorities that it answers.
    priorities = models.JSONField("workshop priorities", default=list, blank=True)
    # An answer to a circulated comment is private until the lead officer publishes it, on `published_on`.
    is_private = models.BooleanField("private", default=False)
    published_on = models.DateField(null=True, blank=True)
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        verbose_name = "comment and answer"
        verbose_name_plural = "comments and answers"
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title

    @property
    def engagements(self) -> list[Engagement]:
        """The engagements at which it was raised."""
        linked = [source.engagement for source in self.sources.all() if not source.is_removed]
        return [engagement for engagement in linked if not engagement.is_removed]

    @property
    def raised_by(self) -> list[str]:
        """The names of the groups that raised it."""
        return list(dict.fromkeys(engagement.group.name for engagement in self.engagements))


class ThemeSource(Ledgered):
    """An engagement at which a theme was raised."""

    theme = models.ForeignKey(
        FeedbackTheme, on_delete=models.PROTECT, related_name="sources", verbose_name="comment and answer"
    )
    engagement = models.ForeignKey(Engagement, on_delete=models.PROTECT, related_name="theme_sources")
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        verbose_name = "comment source"
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["theme", "engagement"], name="unique_theme_source")]

    def __str__(self) -> str:
        return f"{self.theme} ({self.engagement})"


class EngagementGap(Ledgered):
    """The lead officer's reason for sending a draft to a board before every group had been engaged."""

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="engagement_gaps", verbose_name="document version"
    )
    # Names are copied, so that renaming a group does not change what the board was told.
    group_names = models.JSONField()
    reason = models.TextField()
    recorded_on = models.DateField()

    history = History()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"Groups not engaged on {self.edition}"

    @cached_property
    def names_not_engaged(self) -> list[str]:
        """`group_names`, without the groups since recorded as having taken part by `recorded_on`."""
        engagements = Engagement.objects.filter(edition=self.edition_id, is_removed=False)
        return self.list_not_engaged(engagements, StakeholderGroup.history.all())

    def list_not_engaged(self, engagements: Iterable[Engagement], group_history: Iterable[Any]) -> list[str]:
        """Work out `names_not_engaged` from loaded rows. A group may have been renamed since its name was copied."""
        in_time = {engagement.group_id for engagement in engagements if engagement.held_on <= self.recorded_on}
        engaged = {version.name for version in group_history if version.id in in_time}
        return [name for name in self.group_names if name not in engaged]

    @property
    def summary(self) -> str:
        names = "; ".join(self.names_not_engaged) or "none"
        summary = f"Not engaged by {format_date(self.recorded_on)}: {names}."
        if self.names_not_engaged != self.group_names:
            summary += " This list was corrected after the draft was submitted."
        return summary
