"""Daily totals of the public site's use."""

from django.db import models


class Measure(models.TextChoices):
    VIEWS = "views"
    SEARCHES = "searches"
    GUIDE = "guide"  # the key is the guide's translation key
    PAGE = "page"  # the key is any other page's translation key, or a section's URL name
    LISTING = "listing"  # the key is the listing's ID
    NOT_FOUND = "not_found"  # the key is the name of a topic or activity


class DailyTotal(models.Model):
    """One day's count. It has no time, text or other detail that could identify a visitor."""

    day = models.DateField()
    measure = models.CharField(max_length=10, choices=Measure)
    key = models.CharField(max_length=255, blank=True)
    count = models.PositiveIntegerField(default=0)

    class Meta:
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["day", "measure", "key"], name="one_total_for_a_day")]

    def __str__(self) -> str:
        return f"{self.day}: {self.measure} {self.key}"
