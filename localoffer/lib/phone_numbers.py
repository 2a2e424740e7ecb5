"""Phone numbers, however they are written.

The `phonenumbers` library is not used: its matcher misreads a number followed by other digits, as in
"024 7600 0000 9am to 5pm", and a personal number that is not recognised here is not masked in public text."""

import re

# Separators between digits. A bracket counts only around digits, as in "(024) 7600 0000", not in "(9 to 5)" or
# "(option 2)".
_GAP = r"(?:[\s.\-–/)]|\((?=[0-9]+\))){0,4}"


def _digits(first: str, minimum: int, maximum: int) -> str:
    """Return a pattern for `first` followed by a range of digits."""
    return rf"{first}(?:{_GAP}[0-9]){{{minimum},{maximum}}}"


# A lone final digit followed by a word is not part of the number: "9am to 5pm", "7 days a week".
_ALONE = r"(?<=[\s.\-–/)][0-9])[\s:.\-–/]*\w"
_WHOLE = re.compile(
    rf"""(?<![0-9])(?:
    (?P<short>0800{_GAP}1111|0845{_GAP}46{_GAP}4[0-9])
    |(?:(?P<code>(?:\+|00){_GAP}44){_GAP}0?|0){_GAP}(?P<home>{_digits("[1-9]", 8, 9)})
    |(?:\+|00){_GAP}(?!44)(?P<abroad>{_digits("[1-9]", 6, 14)})
    |(?P<without_0>{_digits("[1-9]", 9, 9)})
    )(?![0-9]|{_ALONE})""",
    re.VERBOSE,
)
# Short codes such as 999, 111, 116 123 and 85258. Used only if there is no full number.
_SHORT = re.compile(rf"(?<![0-9])(?P<short>11[68]{_GAP}[0-9]{{3}}|[1-9][0-9]{{2}}|[1-9][0-9]{{4}})(?![0-9])")
_EXTENSION = re.compile(r"[\s,(]*(?:ext(?:ension|n)?\.?|x)[\s:]*([0-9]{1,6})(?![0-9])", re.IGNORECASE)


def to_dial_string(text: str) -> str:
    """Return the first number in `text` for a tel: link, or an empty string: “+442476000000”, “01632960111,77”,
    “999”.

    An extension follows a comma (a pause), because Android dials “;ext=” as digits.
    """
    match = _WHOLE.search(text) or _SHORT.search(text)
    if not match:
        return ""
    parts = match.groupdict()
    if parts.get("abroad"):
        prefix = "+"
    elif parts.get("short"):
        prefix = ""
    else:
        prefix = "+44" if parts["code"] else "0"
    extension_digits = extension(text)
    return prefix + _plain(match) + (f",{extension_digits}" if extension_digits else "")


def extension(text: str) -> str:
    """Return the extension, if any: “77” for “01632 960111 ext. 77”."""
    number = _WHOLE.search(text)
    match = _EXTENSION.match(text, number.end()) if number else None
    return match[1] if match else ""


def normalize_numbers(text: str) -> frozenset[str]:
    """Return the digits of each full number without the leading 0 or +44, for comparison. If there is none, return
    all the digits.
    """
    return frozenset(map(_plain, _WHOLE.finditer(text))) or frozenset({re.sub(r"\D", "", text)})


def _plain(match: re.Match[str]) -> str:
    number = next(filter(None, (match[name] for name in match.re.groupindex if name != "code")))
    return re.sub(r"[^0-9]", "", number)
