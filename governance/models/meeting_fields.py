"""A meeting's plain text fields, declared once for its forms, actions, pages, papers, emails and redaction."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class MeetingField:
    # An optional text or URL field of `Meeting`, which has its label and help text.
    name: str
    # Whether it still matters afterwards. If so, it is in the minutes and search, and a correction is announced.
    is_minuted: bool = False
    # Whether it lets its reader into the meeting. If so, it is published only if the meeting is open to the public.
    gives_entry: bool = False


FIELDS = (
    MeetingField("place", is_minuted=True),
    MeetingField("access_arrangements"),
    MeetingField("join_url", gives_entry=True),
)

DETAIL_FIELDS = tuple(field.name for field in FIELDS)
MINUTED_FIELDS = tuple(field.name for field in FIELDS if field.is_minuted)
ENTRY_FIELDS = tuple(field.name for field in FIELDS if field.gives_entry)
