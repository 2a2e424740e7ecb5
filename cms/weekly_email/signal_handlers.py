"""Delete a person's weekly email preference when they are erased."""

from typing import Any

from django.db.models.signals import post_save

from cms.models import WeeklyEmailPreference
from governance.models import Erasure, Person


def connect() -> None:
    post_save.connect(_delete_preference, sender=Erasure)


def _delete_preference(sender: type[Erasure], instance: Erasure, **kwargs: Any) -> None:
    kind, _, pk = instance.subject.partition(":")
    if kind == Person._meta.model_name:
        WeeklyEmailPreference.objects.filter(person=int(pk)).delete()
