"""Each person's choice about the weekly email, and when it was last sent."""

import secrets

from django.conf import settings
from django.db import models
from django.urls import reverse


class WeeklyEmailPreference(models.Model):
    """The preference of an account, or of a person who has none. It holds no name or address of its own."""

    user = models.OneToOneField(settings.AUTH_USER_MODEL, null=True, on_delete=models.CASCADE, related_name="+")
    person = models.OneToOneField("governance.Person", null=True, on_delete=models.CASCADE, related_name="+")
    is_on = models.BooleanField(default=True)
    last_sent_on = models.DateField(null=True)
    # Signed when it is put in a URL. See `signpost.private_links`.
    token = models.CharField(max_length=64, unique=True, editable=False, default=secrets.token_hex)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return f"Weekly email preference {self.pk}"

    def get_private_url(self) -> str:
        return reverse("weekly-email", args=[self.token])
