"""What was decided elsewhere is taken in by upload: a meeting as Modern.gov published it, past decisions from a
table. What would happen is shown first; only then is it taken in, as it was tried."""

import io
from collections.abc import Callable, Sequence
from functools import partial
from http import HTTPStatus
from typing import Any, NamedTuple

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.formats import date_format
from wagtail.admin import messages

from governance.admin.base import READS_ONLY, form, show
from governance.admin.forms.imports import ImportForm, ImportMeetingForm
from governance.admin.views.meetings.context import crumb
from governance.admin.views.meetings.views import clerked
from governance.exceptions import ActionError
from governance.imports import moderngov
from governance.imports.actions import decisions_csv, meetings
from governance.models import Body, Person
from signpost.inputs.exceptions import UnreadableInputError


class Taken(NamedTuple):
    """What was taken in, in a sentence and line by line, and where it stands now."""

    said: str
    address: str
    lines: Sequence[object]


# Takes in what was typed, or only tries to (`dry_run`); gives what a person must see to to `say`.
Takes = Callable[..., Taken]


@form
def meeting(request: HttpRequest, by: Person | None) -> HttpResponse:
    """A meeting from Modern.gov's saved XML, of a body whose official record is there."""
    bodies = clerked(by).filter(official_record=Body.OfficialRecord.ELSEWHERE)
    refusals = [] if bodies else ["You must be the clerk of a body whose official record is held in another system."]
    typed = ImportMeetingForm(*_sent(request), bodies=bodies)
    about = "Upload the XML file from Modern.gov’s GetMeeting service, without editing it."
    return _import(request, by, typed, _take_in_meeting, "Import from Modern.gov", about, refusals)


@form
def decisions(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Past decisions from a CSV table."""
    refusals = [] if clerked(by) else ["You must be the clerk of a committee or board to import its decisions."]
    about = f"Upload a CSV file (UTF-8) with these column headings: {', '.join(decisions_csv.HEADINGS)}."
    return _import(
        request, by, ImportForm(*_sent(request)), _take_in_decisions, "Import past decisions", about, refusals
    )


def _sent(request: HttpRequest) -> tuple[Any, ...]:
    return (request.POST, request.FILES) if request.method == "POST" else ()


def _take_in_meeting(*, text: str, body: Body, **how: Any) -> Taken:
    published = moderngov.read(text.encode())
    done = meetings.import_meeting(published=published, body=body, **how)
    day = date_format(done.meeting.starts_at, "j F Y")
    return Taken(
        f"The meeting of {day}: {done}.", reverse("governance_admin:meeting", args=[done.meeting.pk]), done.agenda
    )


def _take_in_decisions(*, text: str, **how: Any) -> Taken:
    table = decisions_csv.read(io.StringIO(text, newline=""))
    done = decisions_csv.import_decisions(table=table, **how)
    return Taken(f"{done}.", reverse("governance_decisions_modeladmin_index"), done.new)


def _import(
    request: HttpRequest,
    by: Person | None,
    typed: ImportForm,
    takes: Takes,
    title: str,
    about: str,
    refusals: list[str],
) -> HttpResponse:
    said: list[str] = []
    done, is_trial = None, "take-in" not in request.POST
    if by and not refusals and typed.is_valid():
        done = _done(typed, partial(takes, by=by, dry_run=is_trial, say=said.append))
    if done and not is_trial:
        messages.success(request, f"Imported. {done.said}")
    status = HTTPStatus.UNPROCESSABLE_ENTITY if typed.errors else HTTPStatus.OK
    return show(
        request,
        "imports/upload",
        title,
        crumb(),
        status=status,
        form=typed.carried() if done and is_trial else typed,
        about=about,
        refusals=refusals if by else [READS_ONLY],
        done=done,
        is_trial=is_trial,
        said=said,
    )


def _done(typed: ImportForm, takes: Takes) -> Taken | None:
    """What was done; None, with the reason beside the file, when nothing was."""
    try:
        return takes(**typed.cleaned_data)
    except (ActionError, UnreadableInputError) as error:
        typed.add_error(None, str(error))
        return None
