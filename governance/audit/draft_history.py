"""Timeline lines from Wagtail's log of an edition's draft page."""

from dataclasses import dataclass
from itertools import groupby

from django.utils.text import get_text_list
from wagtail.models import PageLogEntry

from governance.audit.field_changes import Line
from governance.audit.record_history import name_user
from governance.models import Edition
from signpost.dates import format_date_time

# The ledger records these events itself.
_LEFT_OUT = ("wagtail.publish", "wagtail.workflow")


@dataclass(frozen=True, slots=True)
class DraftSave(Line):
    author: str = ""


def lines(edition: Edition) -> list[Line]:
    """Return a line for each log entry, oldest first."""
    if edition.page_id is None:
        return []
    log = PageLogEntry.objects.filter(page_id=edition.page_id).select_related("user").order_by("timestamp")
    return [_line(entry) for entry in log if not entry.action.startswith(_LEFT_OUT)]


def fold_saves(history: list[Line]) -> list[Line]:
    """Replace each unbroken run of draft saves with one line, dated at the last save."""
    folded: list[Line] = []
    for _, group in groupby(history, key=type):
        run = list(group)
        authors = [line.author for line in run if isinstance(line, DraftSave)]
        if len(authors) < 2:
            folded += run
            continue
        names = get_text_list(list(dict.fromkeys(authors)), "and")
        since = format_date_time(run[0].at)
        folded.append(Line(0, run[-1].at, f"{names} saved the draft {len(run)} times since {since}."))
    return folded


def _line(entry: PageLogEntry) -> Line:
    who = name_user(entry.user)
    if entry.action == "wagtail.edit":
        return DraftSave(0, entry.timestamp, f"{who} saved the draft.", author=who)
    if entry.action == "wagtail.create":
        return Line(0, entry.timestamp, f"{who} created the draft page.")
    # Wagtail's own message quotes page titles, which may have been redacted since.
    action = entry.formatter.label if entry.formatter else entry.action
    return Line(0, entry.timestamp, f"{who} updated the draft page ({str(action).lower()}).", entry.comment)
