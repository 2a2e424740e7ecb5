"""The results that editors put first for given searches."""

from django.contrib.admin import display
from django.db import models

from localoffer.models.services.listing import Service
from search.models import lines


class PromotedResult(models.Model):
    searches = models.TextField(
        max_length=2000,
        help_text="One on each line. The whole search must match, apart from capitals, punctuation and word endings.",
    )
    page = models.ForeignKey("wagtailcore.Page", null=True, blank=True, on_delete=models.CASCADE, related_name="+")
    listing = models.ForeignKey(Service, null=True, blank=True, on_delete=models.CASCADE, related_name="+")

    class Meta:
        ordering = ["searches"]

    def __str__(self) -> str:
        return self.search_list()

    @display(description="Searches", ordering="searches")
    def search_list(self) -> str:
        return ", ".join(lines(self.searches))
