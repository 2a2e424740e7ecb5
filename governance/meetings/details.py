"""Show, compare and validate the fields that `governance.models.meeting_fields` declares."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import cast

from django.core.exceptions import ValidationError
from django.db.models import Field
from django.utils import timezone
from django.utils.text import capfirst

from governance.core.ledger.corrections import is_different
from governance.models import CLOSED, Erasure, LedgerEntry, Meeting
from governance.models.meeting_fields import DETAIL_FIELDS, ENTRY_FIELDS, MINUTED_FIELDS
from governance.rules import attendance, terms_of_reference
from governance.states import CALLED_OFF
from signpost.caching.lookups import cache_until_changed
from signpost.database.erasure import ERASED
from signpost.dates import format_date
from signpost.errors import ErrorDetail

_WEB_URL = re.compile(r"https?://\S+", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Detail:
    name: str
    text: str

    @property
    def label(self) -> str:
        return str(capfirst(get_label(self.name)))

    @property
    def is_link(self) -> bool:
        """Whether the text is a URL. A URL field holds a notice instead once it is redacted."""
        return bool(_WEB_URL.fullmatch(self.text))

    def __str__(self) -> str:
        return f"{self.label}: {self.text}"


def list_details(meeting: Meeting, *, for_members: bool = False, is_over: bool = False) -> list[Detail]:
    """Return the details that are filled in, for the public by default. `is_over` leaves only the minuted ones."""
    names = MINUTED_FIELDS if is_over else DETAIL_FIELDS
    details = []
    for name in names:
        text = getattr(meeting, name)
        if not text:
            continue
        if for_members or name not in ENTRY_FIELDS or _is_open_to_public(meeting):
            details.append(Detail(name, text))
    return details


def _is_open_to_public(meeting: Meeting) -> bool:
    """Return whether anyone may attend the whole meeting. That is not known until its agenda is published."""
    if not meeting.has_public_agenda or meeting.state in CALLED_OFF:
        return False
    powers = terms_of_reference.powers(meeting.body, attendance.day_of(meeting))
    return powers.public_access and not meeting.agenda.filter(access__in=CLOSED).exists()


def get_label(name: str) -> str:
    """Return a field's label as it reads inside a sentence."""
    return str(_get_field(name).verbose_name)


def find_changes(meeting: Meeting, details: Mapping[str, str | None]) -> dict[str, str]:
    """Return the details that differ from the meeting's. None means that a detail was not given."""
    _check_names(details)
    changes = {}
    for name, text in details.items():
        if text is not None and is_different(getattr(meeting, name), text):
            changes[name] = text
    return changes


def carry_details(meeting: Meeting, details: Mapping[str, str]) -> dict[str, str]:
    """Return the details for a new date: those given, and otherwise the meeting's. A blank venue is not a change."""
    carried = dict(details)
    if not carried.get("place"):
        carried.pop("place", None)
    for name in DETAIL_FIELDS:
        text = getattr(meeting, name)
        if ERASED not in text:
            carried.setdefault(name, text)
    return carried


def validate_details(details: Mapping[str, str]) -> list[str]:
    _check_names(details)
    errors: list[str] = []
    for name, text in details.items():
        try:
            _get_field(name).run_validators(text)
        except ValidationError as error:
            errors.append(ErrorDetail(f"Check the {get_label(name)}. {error.messages[0]}", code="invalid_detail"))
    return errors


def _check_names(names: Iterable[str]) -> None:
    for name in names:
        if name not in DETAIL_FIELDS:
            raise TypeError(f"{name} is not one of a meeting's details: {', '.join(DETAIL_FIELDS)}.")


def _get_field(name: str) -> Field:
    return cast("Field", Meeting._meta.get_field(name))


def removed_attendance(meeting: Meeting) -> str:
    """Return a notice if any of the meeting's attendance was disposed of, or ""."""
    return _describe_removed_attendance(meeting.pk)


@cache_until_changed
def _describe_removed_attendance(meeting_id: int) -> str:
    erased = LedgerEntry.objects.filter(subject__in=Erasure.objects.values("subject"), action="attendance.erased")
    last = erased.filter(payload__canonical__contains=f'"meeting_id":{meeting_id},').order_by("-seq").first()
    if last is None:
        return ""
    day = format_date(timezone.localtime(datetime.fromisoformat(last.at)))
    return f"The attendance record was removed on {day}, at the end of its retention period."
