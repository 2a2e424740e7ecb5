"""Phone numbers, however they are written.

The `phonenumbers` library is not used: its matcher misreads a number followed by other digits, as in
"024 7600 0000 9am to 5pm", and a personal number that is not recognised here is not masked in public text."""

import re

# What stands between two figures of a number. A bracket does only around figures alone, as in "(024) 7600 0000": what
# begins with another one, as in "(9 to 5)" or "(option 2)", is about the number.
_GAP = r"(?:[\s.\-–/)]|\((?=[0-9]+\))){0,4}"


def _figures(first: str, fewest: int, most: int) -> str:
    """A pattern for `first` and so many figures after it."""
    return rf"{first}(?:{_GAP}[0-9]){{{fewest},{most}}}"


# A last figure that stands alone and goes on in words is about the number too: "9am to 5pm", "7 days a week".
_ALONE = r"(?<=[\s.\-–/)][0-9])[\s:.\-–/]*\w"
_WHOLE = re.compile(
    rf"""(?<![0-9])(?:
    (?P<short>0800{_GAP}1111|0845{_GAP}46{_GAP}4[0-9])
    |(?:(?P<code>(?:\+|00){_GAP}44){_GAP}0?|0){_GAP}(?P<home>{_figures("[1-9]", 8, 9)})
    |(?:\+|00){_GAP}(?!44)(?P<abroad>{_figures("[1-9]", 6, 14)})
    |(?P<without_0>{_figures("[1-9]", 9, 9)})
    )(?![0-9]|{_ALONE})""",
    re.VERBOSE,
)
# 999, 111, 116 123, 85258: only where there is no longer one.
_SHORT = re.compile(rf"(?<![0-9])(?P<short>11[68]{_GAP}[0-9]{{3}}|[1-9][0-9]{{2}}|[1-9][0-9]{{4}})(?![0-9])")
_EXTENSION = re.compile(r"[\s,(]*(?:ext(?:ension|n)?\.?|x)[\s:]*([0-9]{1,6})(?![0-9])", re.IGNORECASE)


def dialled(text: str) -> str:
    """The first whole number in `text` as a phone dials it, and after a pause (a comma: Android takes “;ext=” for figures) its
    extension: “+442476000000”, “01632960111,77”, “999”. Empty where there is none."""
    found = _WHOLE.search(text) or _SHORT.search(text)
    if not found:
        return ""
    parts = found.groupdict()
    if parts.get("abroad"):
        before = "+"
    elif parts.get("short"):
        before = ""
    else:
        before = "+44" if parts["code"] else "0"
    inside = extension(text)
    return before + _plain(found) + (f",{inside}" if inside else "")


def extension(text: str) -> str:
    """What is dialled once somebody answers: “77” of “01632 960111 ext. 77”; mostly nothing."""
    number = _WHOLE.search(text)
    found = _EXTENSION.match(text, number.end()) if number else None
    return found[1] if found else ""


def subscribers(text: str) -> frozenset[str]:
    """The figures of each whole number in `text` without 0 or +44 before them, by which two ways of writing it are told to be
    the same one. Where there is none, all figures."""
    return frozenset(map(_plain, _WHOLE.finditer(text))) or frozenset({re.sub(r"\D", "", text)})


def _plain(found: re.Match[str]) -> str:
    number = next(filter(None, (found[name] for name in found.re.groupindex if name != "code")))
    return re.sub(r"[^0-9]", "", number)
