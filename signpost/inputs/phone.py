"""Refuse text that cannot be a UK phone number."""

import re

from django.core.exceptions import ValidationError
from django.forms import BaseForm

from signpost.phones.recogniser import Kind, find_main_number

_PUNCTUATION = re.compile(r"[\s().,:\-–]")
_OPTIONS = re.compile(
    r"(?:(?:then|and|choose|select|press|option|opt|extension|extn|ext|x)+[0-9]{1,6})*", re.IGNORECASE
)


def validate_phone(text: str) -> None:
    """Accept one number, which may be followed by an extension or menu options."""
    if not _is_one_uk_number(text):
        message = "Enter one full UK phone number. You can add an extension or option, like ‘ext 12’ or ‘option 2’."
        raise ValidationError(message, code="invalid")


def _is_one_uk_number(text: str) -> bool:
    number = find_main_number(text)
    if number is None or number.kind not in (Kind.UK, Kind.SHORT_CODE):
        return False
    before = _PUNCTUATION.sub("", text[: number.start])
    after = _PUNCTUATION.sub("", text[number.end :])
    return number.is_valid and not before and bool(_OPTIONS.fullmatch(after))


def clean_phone_field(form: BaseForm, name: str) -> str:
    """Validate only a changed number, so that a stored one does not block other edits."""
    phone: str = form.cleaned_data[name]
    if phone and name in form.changed_data:
        validate_phone(phone)
    return phone
