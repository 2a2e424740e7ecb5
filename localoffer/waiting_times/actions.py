"""Save an editor's update to a service's waiting time."""

from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from wagtail.log_actions import log

from localoffer.models import Service
from localoffer.models.services.availability import get_wait_changes
from signpost import settable_clock


@transaction.atomic
def update_waiting_time(*, service: Service, values: dict[str, Any], by: AbstractBaseUser) -> Service:
    """Set the fields named in `values`, and return the listing. It does not confirm the rest of the listing."""
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    changes = values | get_wait_changes(locked, values, settable_clock.today())
    for name, value in changes.items():
        setattr(locked, name, value)
    locked.save_as(by, "Waiting time updated")
    log(locked, "wagtail.edit", user=by, content_changed=True)
    return locked
