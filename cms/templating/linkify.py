"""Turn phone numbers and email addresses in text into links, because most families read on a phone."""

import re

from django.utils.safestring import SafeString, mark_safe

from signpost.phones.recogniser import Kind, Number, find_numbers

# Existing links and HTML tags are left unchanged.
_MARKUP = re.compile(r"(<a\b.*?</a>|<[^>]*>)", re.DOTALL | re.IGNORECASE)
_EMAIL = re.compile(r"([\w.+-]+@[\w-]+(?:\.[\w-]+)+)")
# Digits that touch these are part of a price, date, reference or URL.
_JOINED_BEFORE = re.compile(r"(?<=[\w£.,/+-])")
_JOINED_AFTER = re.compile(r"[\w£%/-]|[.,]\d")
_HELPLINE_PREFIX = "116"
_URGENT_CODES = ("999", "111", "101")
# 999 could also be a quantity, so those codes are linked only after one of these words.
_CALL_WORDS = ("call", "ring", "dial", "on")


def linkify_contacts(html: str) -> SafeString:
    """Link each unlinked phone number and email address in `html`, which must already be safe."""
    parts = []
    previous_text = ""
    for part in _MARKUP.split(str(html)):
        if part.startswith("<"):
            parts.append(part)
        else:
            parts.append(_linkify_text(part, previous_text))
            previous_text = part if part.strip() else previous_text
    return mark_safe("".join(parts))  # noqa: S308 (the input is safe, and links contain only matched text)


def _linkify_text(text: str, previous_text: str) -> str:
    """Linkify one text node. `previous_text` is the last non-empty text node before it."""
    parts = []
    for part in _EMAIL.split(text):
        if _EMAIL.fullmatch(part):
            parts.append(f'<a class="govuk-link" href="mailto:{part}">{part}</a>')
        else:
            parts.append(_linkify_numbers(part, previous_text))
        previous_text = part
    return "".join(parts)


def _linkify_numbers(text: str, previous_text: str) -> str:
    parts = []
    position = 0
    for number in find_numbers(text):
        if _should_link(number, text, previous_text):
            parts.append(text[position : number.start])
            parts.append(f'<a class="govuk-link" href="tel:{number.dial_string}">{text[number.start : number.end]}</a>')
            position = number.end
    parts.append(text[position:])
    return "".join(parts)


def _should_link(number: Number, text: str, previous_text: str) -> bool:
    if _JOINED_BEFORE.match(text, number.start) or _JOINED_AFTER.match(text, number.end):
        return False
    if number.digits in _URGENT_CODES:
        before = (text[: number.start].strip() or previous_text).split()
        return bool(before) and before[-1].lower() in _CALL_WORDS
    if number.kind is Kind.SHORT_CODE:
        return number.digits.startswith(_HELPLINE_PREFIX)
    has_time_or_date = re.search(r"[./]", text[number.start : number.end])
    return number.kind is Kind.UK and number.is_valid and not has_time_or_date
