import re
from datetime import time

import pytest

from signpost.dates import format_time
from tests.architecture.test_folder_sizes import PACKAGES
from tests.databases import ROOT

# Windows rejects a padding flag, such as a hyphen between the % and the d, and these four letters.
NON_PORTABLE_CODE = re.compile(
    r"""(?:\{[^{}\n]+:|strftime\(["']|format\(.*, ["'])[^{}"'\n]*%(?:[-_0^][a-zA-Z]|[klsP])"""
)


@pytest.mark.parametrize(
    ("value", "text"),
    [
        (time(10), "10am"),
        (time(14, 30), "2:30pm"),
        (time(12), "midday"),
        (time(0), "midnight"),
        (time(0, 5), "12:05am"),
    ],
)
def test_times_are_in_govuk_style(value, text):
    assert format_time(value) == text


def test_strftime_codes_work_on_every_platform():
    """Use `signpost.dates` for a day without a leading zero."""
    found = [
        f"{path.relative_to(ROOT)}: {match[0]}"
        for folder in (*PACKAGES, "benchmarks", "templates", "tests")
        for path in (ROOT / folder).rglob("*")
        if path.suffix in (".py", ".html", ".txt", ".xml")
        for match in NON_PORTABLE_CODE.finditer(path.read_text(encoding="utf-8", errors="replace"))
    ]

    assert found == []
