"""Save a venue's grid."""

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction

from localoffer.admin.check_access.forms import AccessForm, Row
from localoffer.models.base import Tracked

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

    for listing, tick in zip(form.possible_places, form.place_fields, strict=True):
        if tick.name in form.changed_data:
            listing.is_place_to_go = form.cleaned_data[tick.name]
            _save(listing, by, update_fields=["is_place_to_go"])

    if form.venue.access_read != form.evidence.keys:
        form.venue.access_read = form.evidence.keys
        _save(form.venue, by, update_fields=["access_read"])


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
