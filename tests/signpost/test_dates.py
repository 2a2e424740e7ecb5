import re
from datetime import UTC, datetime, time

import pytest
from django.template import engines

from signpost.dates import format_hours, format_time
from tests.architecture.packages import PACKAGES
from tests.databases import ROOT

pytestmark = pytest.mark.everyday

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


@pytest.mark.parametrize(
    ("source", "text"),
    [
        ("{{ at|clock }}", "12:30am"),
        ("{{ at|date_time }}", "2 July 2026 at 12:30am"),
        ("{{ '14:30'|clock }}", "2:30pm"),
        ("{{ missing|clock }}{{ None|date_time }}", ""),
        ("{{ at }}", "2 Jul 2026, 12:30am"),
        ("{{ opens }}", "2:30pm"),
    ],
)
def test_admin_templates_show_local_twelve_hour_times(source, text):
    context = {"at": datetime(2026, 7, 1, 23, 30, tzinfo=UTC), "opens": time(14, 30)}
    assert engines["django"].from_string(source).render(context) == text


def test_no_template_shows_a_24_hour_time():
    for package in PACKAGES:
        for path in (ROOT / package).glob("**/templates/**/*.*"):
            assert b"H:i" not in path.read_bytes(), path


@pytest.mark.parametrize(
    ("opens", "closes", "text"),
    [
        (time(16), time(18), "4pm to 6pm"),
        (time(19), time(0), "7pm to midnight"),
        (time(18), time(8), "6pm to 8am the next morning"),
        (time(16), time(16), "4pm to 4pm the next day"),
        (time(0), time(23, 59, 59), "all day"),
        (time(0), None, "midnight"),
        (None, time(18), "until 6pm"),
    ],
)
def test_hours(opens, closes, text):
    assert format_hours(opens, closes) == text
