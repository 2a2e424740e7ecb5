"""The provider's calendar that a session follows."""

from urllib.parse import urlsplit

from django.db import models

from localoffer.models.schedules import Schedule
from localoffer.models.services.listing import Service


class CalendarFeed(models.Model):
    """An iCalendar feed. It changes nothing until an editor approves it."""

    session = models.OneToOneField(Schedule, on_delete=models.CASCADE, related_name="feed")
    # It may be the secret key to a whole calendar, so screens show only `host`.
    address = models.URLField(max_length=1000)
    words = models.CharField("words in the title", max_length=100, blank=True)
    # The dates to approve, in the form of `Schedule.calendar_dates`.
    preview = models.JSONField(default=list)
    added_on = models.DateField()
    approved_on = models.DateField(null=True)
    # The session's own days and times, which return when it stops following.
    typed_times = models.JSONField(default=dict)
    problem = models.CharField(max_length=200, blank=True)

    class Meta:
        verbose_name = "calendar"
        ordering = ["-pk"]
        default_permissions = ("view", "change")

    def __str__(self) -> str:
        return f"Calendar for {self.service}"

    @property
    def service(self) -> Service:
        owner = self.session.service_at_location or self.session
        assert owner.service is not None
        return owner.service

    @property
    def host(self) -> str:
        return urlsplit(self.address).hostname or ""

    @property
    def status(self) -> str:
        if self.approved_on is None:
            return "Awaiting approval"
        return f"Not updating. {self.problem}" if self.problem else "Updated every night"
