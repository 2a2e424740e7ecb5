"""Save a venue's grid, and a listing's booking, spaces and referral."""

from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction

from localoffer.lib.values.waits import WAITING_LIST_TEXT
from localoffer.listings.access.joining import AVAILABLE, BOOKING, FULL, REFERRAL, WAITING_LIST
from localoffer.listings.admin.check_access.forms import AccessForm, Row
from localoffer.listings.admin.check_access.joining_forms import JoiningForm
from localoffer.models import Service
from localoffer.models.services.availability import Availability, get_wait_changes, read_availability
from localoffer.models.services.place_topics import build_missing_topic
from signpost import settable_clock

_REASON = "Access and booking checked"
_HAS_SPACES = {AVAILABLE: True, FULL: False}


@transaction.atomic
def save_access(*, form: AccessForm, by: AbstractBaseUser) -> None:
    """Write only what the editor changed, as ordinary edits, which later imports do not overwrite."""
    for row in form.rows:
        _save_row(row, form.cleaned_data[row.field.name], by)

    for text in form.other_texts:
        if not text.changed_text:
            continue
        if any(text.cleaned_data.values()):
            text.instance.save_as(by, _REASON)
        else:
            text.instance.delete_as(by, _REASON)

    for listing in form.possible_places:
        _save_type(listing, form.get_chosen_type(listing), by)

    for joining_form in form.joining_forms:
        # The history copies the whole listing, whose type may just have changed.
        joining_form.listing.refresh_from_db()
        save_joining(form=joining_form, by=by)

    if form.venue.access_read != form.evidence.keys:
        form.venue.access_read = form.evidence.keys
        form.venue.save_as(by, _REASON, update_fields=["access_read"])


def save_joining(*, form: JoiningForm, by: AbstractBaseUser) -> None:
    """Write the answers that changed, and remember the sentences so that they are not asked about again."""
    listing = form.listing
    changes: dict[str, Any] = {}
    for row in form.rows:
        if row.answer != row.question.saved:
            changes |= _convert_answer(listing, row.question.code, row.answer)
    read = {row.question.code: row.question.keys for row in form.rows}
    if read and read != listing.joining_read:
        changes["joining_read"] = read
    _save_changes(listing, changes, by)


def _save_type(listing: Service, code: str, by: AbstractBaseUser) -> None:
    changes = listing.get_type_changes(code)
    _save_changes(listing, changes, by)
    if topic := build_missing_topic(listing):
        topic.save_as(by, _REASON)


def _save_changes(listing: Service, changes: dict[str, Any], by: AbstractBaseUser) -> None:
    for name, value in changes.items():
        setattr(listing, name, value)
    if changes:
        listing.save_as(by, _REASON, update_fields=list(changes))


def _convert_answer(listing: Service, question: str, answer: tuple[str, ...]) -> dict[str, Any]:
    """Return the listing's values for an answer."""
    if question == REFERRAL:
        return {"referral": list(answer)}
    choice = next(iter(answer), "")
    if question == BOOKING:
        return {"booking": choice}
    return _convert_spaces(listing, choice)


def _convert_spaces(listing: Service, choice: str) -> dict[str, Any]:
    """A known length stays unless the answer says that there is no wait, or that it is not known."""
    old = read_availability(listing)
    new = Availability(note=old.note)
    if choice in (FULL, WAITING_LIST) and (old.weeks or old.words not in ("", WAITING_LIST_TEXT)):
        new = old
    elif choice == WAITING_LIST:
        new = Availability(words=WAITING_LIST_TEXT, note=old.note)
    entered = {"waiting_open": _HAS_SPACES.get(choice), "waiting_weeks": new.weeks, "wait_time": new.text}
    today = settable_clock.today()
    return get_wait_changes(listing, entered, today) | {"waiting_as_of": today if choice else None}


def _save_row(row: Row, answer: str, by: AbstractBaseUser) -> None:
    for text in row.texts:
        fact = text.instance
        if answer != row.saved:
            fact.answer = answer
            fact.checked_on = None  # the confirmation was of the old answer
        if answer != row.saved or text.changed_text:
            fact.save_as(by, _REASON)
