"""The record of the starter pages that a site has been given."""

from django.db import models
from wagtail.models import Page, Revision


class StarterRecord(models.Model):
    """Links a starter file to its page. It outlives the page, so that a deleted page is not added again."""

    key = models.CharField(max_length=255, unique=True)
    page = models.ForeignKey(Page, null=True, on_delete=models.SET_NULL, related_name="+")
    # The latest revision that holds nothing but starter text, local details and documents attached by a website import.
    revision = models.ForeignKey(Revision, null=True, on_delete=models.SET_NULL, related_name="+")
    # The file as it was when the page was added or last updated, and a later version that the editor turned down.
    text = models.TextField(blank=True)
    declined_text = models.TextField(blank=True)
    # Links to the page are added once, so that an editor can remove them.
    is_linked = models.BooleanField(default=False)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return self.key
