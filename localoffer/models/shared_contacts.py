"""A team's or service's contact details, which any page can show."""

from typing import Any
from uuid import uuid4

from django.db import models


class SharedContact(models.Model):
    """Pages and guide files refer to a contact by its `key`, which stays the same if it is renamed."""

    key = models.SlugField(primary_key=True, editable=False)
    name = models.CharField(max_length=100)
    phone = models.CharField("phone number", max_length=60, blank=True)
    hours = models.CharField("opening hours", max_length=120, blank=True)
    email = models.EmailField("email address", blank=True)
    url = models.URLField("website", max_length=500, blank=True)
    address = models.TextField("postal address", max_length=300, blank=True)
    crisis_contact = models.ForeignKey(
        "search.CrisisContact",
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="+",
        help_text="If the number is already a crisis contact, choose it instead of typing the number and hours again.",
    )

    class Meta:
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name

    def save(self, *args: Any, **kwargs: Any) -> None:
        if not self.key:
            self.key = uuid4().hex  # not from the name, which may be a person's and have to be erased
        super().save(*args, **kwargs)

    @property
    def has_details(self) -> bool:
        return any((self.phone, self.email, self.url, self.address, self.crisis_contact_id))
