"""The marker that a public site has launched."""

from django.db import models


class SiteLaunch(models.Model):
    """Records that the public site has gone live. Start-up checks only block a site that has no such row."""

    recorded_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"Live since {self.recorded_at:%Y-%m-%d}"
