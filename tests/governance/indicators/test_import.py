"""Storing imported readings, and the import_indicator command."""

import pytest
from django.core.management import call_command

from governance.audit import timeline
from governance.exceptions import ActionError
from governance.indicators import selectors
from governance.models import Indicator, LedgerEntry, Reading
from tests.errors import raises_code
from tests.governance.indicators.tables import INVENTED, load, row

pytestmark = pytest.mark.django_db

COMMAND = ["import_indicator", str(INVENTED / "caseload.csv"), "--indicator", "plans", "--column", "ehcplans"]
TOTAL = ["--where", "breakdown=All EHC plans"]


@pytest.mark.everyday
def test_the_command_creates_a_public_indicator_and_is_safe_to_run_twice(client, capsys):
    call_command(*COMMAND, *TOTAL, "--title", "EHC plans")
    entries = LedgerEntry.objects.count()
    call_command(*COMMAND, *TOTAL)

    data = client.get("/plan/indicators/plans.json").json()
    assert {"area": "E08000026", "period": "2024/25", "value": 1250} in data.pop("readings")
    assert data == {"slug": "plans", "title": "EHC plans", "unit": "count", "source": "Department for Education"}
    assert "0 new, 0 revised, 9 unchanged" in capsys.readouterr().out
    assert LedgerEntry.objects.count() == entries


def test_a_dry_run_changes_nothing(capsys):
    call_command(*COMMAND, *TOTAL, "--dry-run")

    assert "9 new" in capsys.readouterr().out
    assert not Indicator.objects.exists()


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ([], "breakdown_topic"),
        (["--where", "breakdown"], "COLUMN=VALUE"),
        ([*TOTAL, "--where", "breakdown=Male"], "one value"),
        ([*TOTAL, "--unit", "percent"], "between 0 and 100"),
        ([*TOTAL, "--indicator", "two words"], "slug"),
    ],
)
def test_a_refused_import_exits_with_2_and_changes_nothing(capsys, arguments, message):
    with pytest.raises(SystemExit, match="2"):
        call_command(*COMMAND, *arguments)

    assert message in capsys.readouterr().err
    assert not Indicator.objects.exists()


def test_the_later_release_wins_in_either_order_and_shows_what_changed():
    load(row(2022, 80), row(2023, 100), release="2024 release")
    indicator, later = load(row(2023, 110), row(2024, 120), release="2025 release")
    _, earlier = load(row(2022, 80), row(2023, 100), release="2024 release")

    assert later.revisions == ["Coventry, 2023: from 100 to 110"]
    assert (earlier.kept, earlier.revised) == (1, 0)
    assert [(p.text, p.release, p.revised_from) for p in selectors.get_series(indicator).council.points] == [
        ("80", "2024 release", ""),
        ("110", "2025 release", "100"),
        ("120", "2025 release", ""),
    ]
    assert timeline.of_record(indicator)[-1].why == "2025 release: 1 new, 1 revised, 0 unchanged"


@pytest.mark.parametrize(
    ("rows", "code"),
    [
        ([row(2023, 60), row(2024, 140)], "invalid_value"),
        ([row(202122, 50, identifier="Academic year")], "wrong_period_type"),
        ([row(2023, 60), row(202122, 50, identifier="Academic year")], "mixed_period_types"),
    ],
)
def test_a_bad_row_leaves_existing_readings_alone(rows, code):
    load(row(2023, 50), unit="percent")

    with raises_code(ActionError, code) as raised:
        load(*rows)

    assert ("Line 3: " in str(raised.value)) == (code == "invalid_value")

    assert list(Reading.objects.values_list("value", flat=True)) == [50]
