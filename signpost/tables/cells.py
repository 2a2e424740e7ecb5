"""Recognise what a spreadsheet leaves in a cell in place of a value."""

import re
import unicodedata

# Excel's, Google Sheets' and LibreOffice's. A row of hashes is a number or date too wide for its column.
ERROR_VALUE = re.compile(
    r"#(N/A|NAME\?|GETTING_DATA|#{2,}|(REF|VALUE|DIV/0|NUM|NULL|SPILL|CALC|FIELD|BLOCKED|CONNECT|BUSY|UNKNOWN|ERROR)!)"
    r"|Err:\d{3}",
    re.IGNORECASE,
)
CONTROL_CHARACTER = re.compile(r"[\x00-\x08\x0e-\x1f\x7f-\x9f]")
TOTAL = re.compile(
    r"(?:grand |sub[- ]?)?totals?(?: (?:number of )?(?:services|listings|clubs|actions|rows|records))?[\W\d]*",
    re.IGNORECASE,
)
FIGURE = re.compile(r"[\W\d]*(?:services|listings|clubs|actions|rows|records)?", re.IGNORECASE)
FOOTNOTE = re.compile(r"(?:source|notes?) ?:|\* |(?:exported|generated|printed|last updated)\b.*\d", re.IGNORECASE)
_MEASURE = r"(?:in )?(?:years|yrs|months|weeks|days|hours|minutes|degrees|pounds)|gbp|[£$€%-]"
_FORMAT_HINT = r"hh:mm|dd/mm/yyyy|24 ?h|y/n|yes/no|text|number|units?|required|optional"
UNIT = re.compile(rf"[(\[]?(?:{_MEASURE}|{_FORMAT_HINT})[)\]]?", re.IGNORECASE)


def normalise_text(cell: str) -> str:
    return cell if cell.isascii() else unicodedata.normalize("NFC", cell.replace("\N{NO-BREAK SPACE}", " "))


def is_error_value(text: str) -> bool:
    """Return whether the whole cell is a spreadsheet error, such as #DIV/0! or #N/A."""
    return ERROR_VALUE.fullmatch(text.strip()) is not None
