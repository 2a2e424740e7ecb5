"""Read a council's table of local place names."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from django.core.exceptions import ValidationError

from search.lib.analysis import plain
from search.models import KnownPlace
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.accents import refuse_doubtful_encodings
from signpost.tables.reader import Row, format_lines, open_table

REQUIRED = ("name", "postcode")
COLUMNS = (*REQUIRED, "other_names", "type")
MAX_NAME_LENGTH = 100


@dataclass(frozen=True, slots=True)
class PlaceName:
    """A place at a postcode, a postcode sector ("BS3 1") or a postcode district."""

    line: int
    name: str
    other_names: tuple[str, ...]
    kind: str
    postcode: str

    @property
    def keys(self) -> list[str]:
        """Each name as a search would spell it, with and without spaces."""
        return [between.join(plain(name)) for name in (self.name, *self.other_names) for between in (" ", "")]


def read_place_names(path: Path, *, say: Callable[[str], None] = lambda line: None) -> list[PlaceName]:
    """Read a CSV file or a workbook, and report ignored columns to `say`.

    Raises ValidationError with a message for each line that is wrong.
    """
    try:
        with refuse_doubtful_encodings(warn=say), path.open("rb") as file, open_table(file, expected=REQUIRED) as table:
            if missing := [column for column in REQUIRED if column not in table.columns]:
                raise ValidationError(f"{path.name} has no “{missing[0]}” column.", code="missing_column")
            if repeated := [column for column in COLUMNS if column in table.repeated]:
                raise ValidationError(f"{path.name} has more than one “{repeated[0]}” column.", code="repeated_column")
            ignored = [
                f"“{heading}”"
                for heading, column in zip(table.headings, table.columns, strict=True)
                if heading and column not in COLUMNS
            ]
            places = [_read_row(row) for row in table]
    except OSError as error:
        raise ValidationError(f"Cannot read {path}: {error.strerror}.", code="unreadable") from error
    except UnreadableInputError as error:
        raise ValidationError(f"{path.name}: {error}", code="unreadable") from error
    if table.hidden_lines:
        raise ValidationError(
            f"These rows of {path.name} are crossed out, hidden or filtered out: {format_lines(table.hidden_lines)}. "
            "The file replaces all place names, so restore or delete them.",
            code="hidden_rows",
        )
    if errors := [problem for place in places if (problem := _find_error(place))]:
        raise ValidationError(errors)
    if not places:
        raise ValidationError(f"{path.name} has headings but no place names.", code="empty")
    for warning in table.warnings:
        say(warning)
    if ignored:
        say(f"Ignored columns in {path.name}: {', '.join(ignored)}.")
    return places


def _read_row(row: Row) -> PlaceName:
    postcode = " ".join(row.get("postcode").upper().split())
    if " " not in postcode and len(postcode) > 4:
        postcode = f"{postcode[:-3]} {postcode[-3:]}"
    return PlaceName(
        line=row.line,
        name=" ".join(row.get("name").split()),
        other_names=tuple(
            " ".join(name.split()) for name in re.split(r"[;|\n]", row.get("other_names")) if name.strip()
        ),
        kind=row.get("type").lower() or KnownPlace.Kind.DISTRICT,
        postcode=postcode,
    )


def _find_error(place: PlaceName) -> ValidationError | None:
    if not all(0 < len(text) <= MAX_NAME_LENGTH for text in (place.name, *place.keys)):
        message = f"Line {place.line}: enter a name of up to {MAX_NAME_LENGTH} characters."
        return ValidationError(message, code="invalid_name")
    if place.kind not in KnownPlace.NAMED_KINDS:
        return ValidationError(f"Line {place.line}: the type must be “district” or “landmark”.", code="invalid_type")
    return None
