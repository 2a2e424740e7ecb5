"""The types of a `Record`'s fields. Missing text is empty, a missing list is empty, and anything else is None."""

import re
from collections.abc import Iterable
from contextlib import suppress
from datetime import UTC, date, datetime, time
from decimal import Decimal
from typing import Annotated, Any, TypeVar
from urllib.parse import urlsplit
from uuid import UUID

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from pydantic import AfterValidator, BeforeValidator, Field, ValidateAs
from pydantic_core import PydanticCustomError, PydanticKnownError

from localoffer.imports.formats.record import Record, Unusable
from localoffer.imports.values.contacts import correct_phones
from localoffer.imports.values.text import collapse_whitespace, strip_markup
from localoffer.lib.values.ages import MAX_AGE
from localoffer.listing_fields import ListingField
from signpost.inputs.limits import MAX_LONG_TEXT

_MAX_NAME_LENGTH = 255
_MAX_PHONE_LENGTH = 100
_DATE = re.compile(r"(\d{4}-\d{2}-\d{2}|\d{8})(?:[T ]|$)")  # iCalendar omits the hyphens
_TIME = re.compile(r"^(\d{1,2}):(\d{2})(?::(\d{2})(?:\.\d+)?)?(?:Z|[+-]\d{2}:?\d{2})?$")


def refuse(code: str, reason: str) -> PydanticCustomError:
    """Return the error with which a validator refuses its row."""
    return PydanticCustomError(code, "{reason}", {"reason": reason})


def line(longest: int) -> AfterValidator:
    """Put text on one line. Longer text is unusable."""

    def check(text: str) -> str | Unusable:
        text = collapse_whitespace(text)
        return text if len(text) <= longest else Unusable("")

    return AfterValidator(check)


def web_address(longest: int) -> AfterValidator:
    """Accept an HTTP(S) URL. Anything else, such as `javascript:`, is unusable."""

    def check(text: str) -> str | Unusable:
        url = text if "//" in text else f"https://{text}"
        with suppress(ValueError):
            parts = urlsplit(url)
            # An email address would pass as a URL with a user name.
            is_web = parts.scheme in ("http", "https") and "." in (parts.hostname or "") and "@" not in parts.netloc
            if is_web and len(url) <= longest and not re.search(r"[\s<>\"]", url):
                return url
        return text and Unusable("")

    return AfterValidator(check)


def one_of(choices: Iterable[str]) -> AfterValidator:
    """Accept a choice in any case."""
    codes = {choice.casefold(): str(choice) for choice in choices}

    def check(text: str) -> str:
        if text and text.casefold() not in codes:
            raise refuse("invalid_choice", f"“{text[:40]}” is not one of {', '.join(codes.values())}")
        return codes.get(text.casefold(), "")

    return AfterValidator(check)


def plausible(lowest: float, highest: float) -> AfterValidator:
    """Make a number that is out of range unusable, such as an age of 999 for “no limit”."""
    return AfterValidator(lambda number: number if number is None or lowest <= number <= highest else Unusable(None))


def _check_length(text: str) -> str:
    if len(text) > MAX_LONG_TEXT:
        raise refuse("too_long", f"is longer than {MAX_LONG_TEXT:,} characters")
    return text


def _check_texts(texts: list[str]) -> list[str]:
    _check_length("".join(texts))
    return [text for text in texts if text]


def _check_name(text: str) -> str:
    name = collapse_whitespace(text)
    if not name:
        raise PydanticKnownError("missing")
    if not any(map(str.isalnum, name)):
        raise refuse("not_a_name", "has no letter or digit")
    if len(name) > _MAX_NAME_LENGTH:
        raise refuse("too_long", f"is longer than {_MAX_NAME_LENGTH} characters")
    return name


def _check_email(text: str) -> str | Unusable:
    with suppress(ValidationError):
        validate_email(text)
        if len(text) <= 254:
            return text
    return text and Unusable("")


def _check_phone(text: str) -> str | Unusable:
    if not text:
        return ""
    if len(text) > _MAX_PHONE_LENGTH:
        return Unusable("")
    number, rejected = correct_phones(text)
    if not number or len(number) > _MAX_PHONE_LENGTH:  # restoring area codes can make it too long to store
        return Unusable("", "is not a phone number that can be dialled")
    if rejected:
        return Unusable(number, f"includes {', '.join(rejected)}, which cannot be dialled")
    return number


def _digits_as_text(value: Any) -> Any:
    return str(value) if type(value) is int else value


def _blank_as_none(value: Any) -> Any:
    return (value.strip() or None) if isinstance(value, str) else value


def _refuse_boolean(value: Any) -> Any:
    if isinstance(value, bool):
        raise PydanticKnownError("float_type")
    return _blank_as_none(value)


def _round_to_pence(amount: float | None) -> Decimal | None:
    return None if amount is None else Decimal(str(amount)).quantize(Decimal("0.01"))


def _parse_day(text: str) -> date | None:
    if not text:
        return None
    with suppress(ValueError):
        if match := _DATE.match(text):
            return date.fromisoformat(match[1])
    raise refuse("invalid_date", f"“{text[:40]}” is not a date")


def _parse_moment(text: str) -> datetime | None:
    if not text:
        return None
    with suppress(ValueError, OverflowError):
        moment = datetime.fromisoformat(text)
        return (moment if moment.tzinfo else moment.replace(tzinfo=UTC)).astimezone(UTC)
    raise refuse("invalid_date", f"“{text[:40]}” is not a date and time")


def _parse_clock(text: str) -> time | None:
    """Any offset is ignored, because times are local."""
    if not text:
        return None
    with suppress(ValueError):
        if match := _TIME.match(text):
            return time(int(match[1]), int(match[2]), int(match[3] or 0))
    raise refuse("invalid_time", f"“{text[:40]}” is not a time")


def _parse_identifier(value: Any) -> UUID | str | None:
    """Return a UUID if it is one, otherwise text, so that 7 and "7" are the same."""
    if type(value) not in (str, int, float):
        raise refuse("wrong_type", "must be a number or text")
    text = value.strip() if isinstance(value, str) else str(value).removesuffix(".0")
    with suppress(ValueError):
        if len(text) == 36:
            return UUID(text)
    return text or None


_R = TypeVar("_R", bound=Record)
_OPTIONAL = Field(default=None)
_AS_NUMBER = BeforeValidator(_refuse_boolean)
_PlainText = Annotated[str, AfterValidator(strip_markup), AfterValidator(_check_length)]
_Price = Annotated[float | None, Field(ge=0, le=10_000_000), _AS_NUMBER]

Name = Annotated[_PlainText, AfterValidator(_check_name)]
Text = Annotated[_PlainText, Field(default="")]
Texts = Annotated[list[_PlainText], AfterValidator(_check_texts), Field(default_factory=list)]
Line = Annotated[Text, line(255)]
# Text that can be all digits, which some publishers then send as a number.
Digits = Annotated[Text, BeforeValidator(_digits_as_text)]
Url = Annotated[Text, web_address(500)]
Email = Annotated[Text, AfterValidator(_check_email)]
PhoneNumber = Annotated[Digits, AfterValidator(collapse_whitespace), AfterValidator(_check_phone)]
Boolean = Annotated[bool | None, BeforeValidator(_blank_as_none), _OPTIONAL]
Number = Annotated[float | None, _AS_NUMBER, _OPTIONAL]
Count = Annotated[int | None, Field(ge=0, le=1_000_000), _AS_NUMBER, _OPTIONAL]
Interval = Annotated[int | None, Field(ge=0, le=1000), _AS_NUMBER, _OPTIONAL]
Age = Annotated[Number, plausible(0, MAX_AGE)]
Latitude = Annotated[Number, plausible(-90, 90)]
Longitude = Annotated[Number, plausible(-180, 180)]
Pounds = Annotated[Decimal | None, ValidateAs(_Price, _round_to_pence), _OPTIONAL]
Day = Annotated[date | None, ValidateAs(_PlainText, _parse_day), _OPTIONAL]
IsoDays = Annotated[Texts, AfterValidator(lambda texts: [str(_parse_day(text)) for text in texts])]
Moment = Annotated[datetime | None, ValidateAs(_PlainText, _parse_moment), _OPTIONAL]
Clock = Annotated[time | None, ValidateAs(_PlainText, _parse_clock), _OPTIONAL]
Identifier = Annotated[UUID | str | None, ValidateAs(Any, _parse_identifier), _OPTIONAL]
Items = Annotated[list[_R], Field(default_factory=list)]
# An object whose fields are all optional, and which is empty if it is missing.
Group = Annotated[_R, Field(default_factory=dict, validate_default=True)]


def get_type(field: ListingField) -> Any:
    """Return the type that reads one of `listing_fields`."""
    match field.type:
        case "choice":
            return Annotated[Text, one_of(field.choices)]
        case "choices":
            check: Any = one_of(field.choices).func
            return Annotated[Texts, AfterValidator(lambda texts: list(dict.fromkeys(map(check, texts))))]
        case "integer":
            return Annotated[int | None, Field(ge=field.limits[0], le=field.limits[1]), _AS_NUMBER, _OPTIONAL]
        case "text" | "long_text" if field.model_field.max_length:
            return Annotated[Text, line(field.model_field.max_length)]
        case "url":
            return Annotated[Text, web_address(field.model_field.max_length)]
    return {"long_text": Text, "email": Email, "boolean": Boolean, "age": Age, "date": Day, "lines": Texts}[field.type]
