"""The marker that a public site has launched."""

from django.conf import settings
from django.db import models


class SiteLaunch(models.Model):
    """Records that the public site has gone live. Start-up checks only block a site that has no such row."""

    recorded_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"Live since {self.recorded_at:%Y-%m-%d}"


def has_launched() -> bool:
    """Return whether this is a public (https) site that has started before."""
    return bool(settings.IS_HTTPS) and SiteLaunch.objects.exists()
