"""List the erasures that have been made, and track the officers' task to check the earlier ones."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.urls import reverse
from django.utils import timezone
from wagtail.log_actions import log
from wagtail.models import ModelLogEntry, Site

from cms.integrations.personal_data.places import Places
from governance.core.permissions import validate_officer
from governance.models import ErasureRequest
from governance.privacy.erasure.governed import describe_record
from governance.privacy.erasure.mentions import Record
from governance.privacy.erasure.scope import row_of
from governance.ui.base import get_person
from signpost.caching.lookups import cache_until_changed
from signpost.home.tasks import Group, TaskRow

# A migration logs the first, if the site had erasures that may have missed a name.
CHECK_NEEDED_ACTION = "cms.recheck.ask"
CHECKED_ACTION = "cms.recheck.confirm"


@dataclass(frozen=True, slots=True)
class PastErasure:
    at: datetime
    by: str
    what: str
    records: list[Record]


def list_past_erasures() -> list[PastErasure]:
    """Return every erasure apart from disposals, newest first. None says whose name it was."""
    places = Places()
    erasures = []
    entries = ModelLogEntry.objects.filter(action__in=("cms.erase_name", "cms.erase_contact"), data__has_key="records")
    for entry in entries.select_related("user"):
        records = [places.find_labelled(label) for label in entry.data["records"]]
        erasures.append(PastErasure(entry.timestamp, entry.user_display_name, "A name or contact", records))
    done = ErasureRequest.objects.filter(state=ErasureRequest.State.DONE).exclude(basis=ErasureRequest.Basis.RETENTION)
    for request in done.select_related("asked_by", "answered_by").prefetch_related("erasures"):
        rows = filter(None, (row_of(receipt.subject) for receipt in request.erasures.all()))
        officers = f"{request.asked_by} and {request.answered_by}"
        records = list(dict.fromkeys(map(describe_record, rows)))
        erasures.append(PastErasure(request.answered_at or request.asked_at, officers, request.reason, records))
    return sorted(erasures, key=lambda erasure: erasure.at, reverse=True)


@cache_until_changed
def get_check_needed_at() -> datetime | None:
    """Return the time before which erasures need checking, or None if none does."""
    latest = ModelLogEntry.objects.filter(action__in=(CHECK_NEEDED_ACTION, CHECKED_ACTION)).order_by("pk").last()
    return latest.timestamp if latest and latest.action == CHECK_NEEDED_ACTION else None


def record_check(user: Any) -> None:
    log(Site.objects.get(is_default_site=True), CHECKED_ACTION, user=user)


def get_tasks(user: Any) -> Iterator[TaskRow]:
    needed_at = get_check_needed_at()
    person = needed_at and get_person(user)
    if needed_at and person and not validate_officer(person):
        yield TaskRow(
            Group.URGENT,
            "Search again for the names in past erasures",
            "Earlier erasures could leave a name in drafts, their history and imported data",
            "See past erasures",
            reverse("past-erasures"),
            can_email_context=True,
            since=timezone.localdate(needed_at),
        )
