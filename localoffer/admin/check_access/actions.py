"""Save a venue's grid."""

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction

from localoffer.admin.check_access.forms import AccessForm, Row
from localoffer.models import Service
from localoffer.models.base import Tracked
from localoffer.models.services.place_topics import build_missing_topic

_REASON = "Access checked"


@transaction.atomic
def save_access(*, form: AccessForm, by: AbstractBaseUser) -> None:
    """Write only what the editor changed, as ordinary edits, which later imports do not overwrite."""
    for row in form.rows:
        _save_row(row, form.cleaned_data[row.field.name], by)

    for text in form.other_texts:
        if not text.changed_text:
            continue
        if any(text.cleaned_data.values()):
            _save(text.instance, by)
        else:
            _sign(text.instance, by)
            text.instance.delete()

    for listing in form.possible_places:
        _save_type(listing, form.get_chosen_type(listing), by)

    if form.venue.access_read != form.evidence.keys:
        form.venue.access_read = form.evidence.keys
        _save(form.venue, by, update_fields=["access_read"])


def _save_type(listing: Service, code: str, by: AbstractBaseUser) -> None:
    changes = listing.get_type_changes(code)
    for name, value in changes.items():
        setattr(listing, name, value)
    if changes:
        _save(listing, by, update_fields=list(changes))
    if topic := build_missing_topic(listing):
        _save(topic, by)


def _save_row(row: Row, answer: str, by: AbstractBaseUser) -> None:
    for text in row.texts:
        fact = text.instance
        if answer != row.saved:
            fact.answer = answer
            fact.checked_on = None  # the confirmation was of the old answer
        if answer != row.saved or text.changed_text:
            _save(fact, by)


def _sign(record: Tracked, by: AbstractBaseUser) -> None:
    record._history_user = by
    record._change_reason = _REASON


def _save(record: Tracked, by: AbstractBaseUser, update_fields: list[str] | None = None) -> None:
    _sign(record, by)
    record.save(update_fields=update_fields)
