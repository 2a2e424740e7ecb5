"""Recognise what a spreadsheet leaves in a cell in place of a value."""

import re

# Excel's, Google Sheets' and LibreOffice's. A row of hashes is a number or date too wide for its column.
ERROR_VALUE = re.compile(
    r"#(N/A|NAME\?|GETTING_DATA|#{2,}|(REF|VALUE|DIV/0|NUM|NULL|SPILL|CALC|FIELD|BLOCKED|CONNECT|BUSY|UNKNOWN|ERROR)!)"
    r"|Err:\d{3}",
    re.IGNORECASE,
)
CONTROL_CHARACTER = re.compile(r"[\x00-\x08\x0e-\x1f\x7f-\x9f]")


def is_error_value(text: str) -> bool:
    """Return whether the whole cell is a spreadsheet error, such as #DIV/0! or #N/A."""
    return ERROR_VALUE.fullmatch(text.strip()) is not None
