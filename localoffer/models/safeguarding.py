"""Safeguarding alerts raised by forms other than the comment form. A comment holds its own safeguarding status."""

from django.db import models
from django.utils import timezone


class SafeguardingAlert(models.Model):
    """A copy of submitted text that the danger detector matched. It is deleted when a moderator marks it as read."""

    source = models.CharField(max_length=100)
    text = models.TextField()
    contact = models.TextField("sent by", blank=True)
    is_phrase_match = models.BooleanField(default=False)
    raised_at = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["-is_phrase_match", "raised_at", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Safeguarding alert {self.pk}: {self.source}"
