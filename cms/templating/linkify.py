"""Phone numbers and e-mail addresses that somebody wrote in a text become links: most families read it on the phone that
they would call with."""

import re

from django.utils.safestring import SafeString, mark_safe

from localoffer.lib.phone_numbers import to_dial_string

# Links stay as they are, and so do tags.
_KEPT = re.compile(r"(<a\b.*?</a>|<[^>]*>)", re.DOTALL | re.IGNORECASE)
_EMAIL = r"(?P<email>[\w.+-]+@[\w-]+(?:\.[\w-]+)+)"
# As Ofcom writes them: an area code and a number in groups, or one of the helplines that all of Europe has (116 123).
_NUMBER = r"(?P<number>(?<![\w£.,/+-])(?:0\d{2,4}(?: ?\d{2,4}){1,3}|116 ?\d{3})(?![\w£/-]|[.,]\d))"
_SHORT = r"(?P<short>(?<![\w£.,/+-])(?:999|111|101)(?![\w£%/-]|[.,]\d))"
_WAYS = re.compile(f"{_EMAIL}|{_NUMBER}|{_SHORT}")
# 999 may count people as well: these words before it say that it is called.
_CALLED = ("call", "ring", "dial", "on")


def with_ways_to_reach(html: str) -> SafeString:
    """`html` (rendered, and safe) with a link at each number and address that has none."""
    parts, said = [], ""
    for part in _KEPT.split(str(html)):
        if part.startswith("<"):
            parts.append(part)
        else:
            parts.append(_linked(part, said))
            said = part if part.strip() else said
    return mark_safe("".join(parts))  # noqa: S308 (it was safe before; only links to its own figures are added)


def _linked(text: str, said: str) -> str:
    """The text between two tags; `said` stands before them."""

    def link(found: re.Match[str]) -> str:
        way = found.group()
        if found["email"]:
            return f'<a class="govuk-link" href="mailto:{way}">{way}</a>'
        before = (text[: found.start()].strip() or said).split()
        if found["short"] and (not before or before[-1].lower() not in _CALLED):
            return way
        number = to_dial_string(way)
        return f'<a class="govuk-link" href="tel:{number}">{way}</a>' if number else way

    return _WAYS.sub(link, text)
