"""Make a listing's addresses confidential when its text says that they are, or that it is a refuge or a home."""

import re

from localoffer.imports.formats.table.entry import Entry

ADDRESS = r"(?<!mail )(?<!web )(?<!your )(?<!your home )(?<!name and )\b(?:address(?:es)?|locations?|venue)"
_LINKING_WORD = r"(?:is|are|kept|strictly|remains?|must|will|to|be)"
_END_OR_REASON = r" *(?:$|[^\w ]|(?:for|to|so|because|please)\b)"
_WITHHELD = rf"(?:confidential|secret|private)(?={_END_OR_REASON})|withheld|undisclosed"
_NOT_PUBLISHED = r"(?:not|never|cannot) (?:to |be )*(?:published|disclosed|public|for publication)"
_ADDRESS_WITHHELD = rf"{ADDRESS}[ :(–-]+(?:{_LINKING_WORD} )*(?:{_WITHHELD}|{_NOT_PUBLISHED})\b"
_ADDRESS_IS_HIDDEN = rf"{ADDRESS} (?:is|are) (?:kept |strictly )*(?:confidential|secret)\b"
_HIDDEN_ADDRESS = r"\b(?:confidential|secret|undisclosed) (?:address|location)\b"
_DO_NOT_PUBLISH = (
    r"\b(?:not|never|don['’]t) (?:publish|show|share|disclose|give out) (?:the |this |our )?(?:address|location)\b"
)
STATEMENT = re.compile(rf"{_ADDRESS_WITHHELD}|{_ADDRESS_IS_HIDDEN}|{_HIDDEN_ADDRESS}|{_DO_NOT_PUBLISH}", re.IGNORECASE)
SAFE_HOUSE = r"(?:safe[ -]?house|(?:women['’]?s|domestic (?:abuse|violence)) (?:refuge|shelter))\b"
REFUGE_NAME = re.compile(rf"\b{SAFE_HOUSE}|(?<!animal )(?<!wildlife )\brefuge$", re.IGNORECASE)
# Only the opening words count, because an advice service may mention refuges that it refers people to.
REFUGE_DESCRIPTION = re.compile(
    r"(?:(?:we|this|are|is|run|provide|an?|our|emergency|safe) )*"
    rf"(?:{SAFE_HOUSE}|refuge\b[^.]*\b(?:women|abuse|violence|fleeing)\b)",
    re.IGNORECASE,
)
HOME = re.compile(r"\b(?:at|in|from) my (?:own |family )?(?:home|house)\b", re.IGNORECASE)


def mark_confidential(entries: list[Entry]) -> None:
    """Mark all the rows of one listing if any of them calls for it, and warn."""
    evidence = next(filter(None, map(_find_evidence, entries)), None)
    if evidence is None:
        return
    for entry in entries:
        if any(entry.values(("place", "address", "postcode"))) and not entry.is_confidential:
            entry.fields["secret"] = "yes"  # noqa: S105 (not a password)
            entry.warn(
                "Address",
                f"is kept confidential, because the listing says “{evidence[0][:60]}”. To publish it, edit the venue",
            )


def suggests_confidential(*, name: str, description: str, place: str) -> bool:
    return _find_evidence(Entry(0, {"name": name, "description": description, "place": place})) is not None


def _find_evidence(entry: Entry) -> re.Match[str] | None:
    for text in (*entry.fields.values(), *entry.rest.values()):
        if statement := STATEMENT.search(text):
            return statement
    # An answer under “Confidential address” counts for more than a guess.
    if "secret" in entry.fields:
        return None
    return (
        REFUGE_NAME.search(entry.fields.get("place", ""))
        or REFUGE_NAME.search(entry.fields.get("name", ""))
        or REFUGE_DESCRIPTION.match(entry.fields.get("description", ""))
        or HOME.search(entry.fields.get("description", ""))
    )
