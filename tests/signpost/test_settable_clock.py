from datetime import UTC, date, datetime

import pytest

from signpost import settable_clock

pytestmark = pytest.mark.everyday


def test_today_setting_overrides_the_date(settings):
    settings.TODAY = date(2026, 3, 29)

    assert settable_clock.today() == date(2026, 3, 29)
    assert settable_clock.now() == datetime(2026, 3, 29, tzinfo=settable_clock.LONDON)


@pytest.mark.parametrize(
    ("moment", "day"),
    [
        (datetime(2026, 7, 1, 23, 30, tzinfo=UTC), date(2026, 7, 2)),
        (datetime(2026, 1, 1, 23, 30, tzinfo=UTC), date(2026, 1, 1)),
    ],
)
def test_today_is_the_day_in_london(settings, monkeypatch, moment, day):
    class Clock(datetime):
        @classmethod
        def now(cls, tz=None):
            return moment.astimezone(tz)

    settings.TODAY = None
    monkeypatch.setattr(settable_clock, "datetime", Clock)

    assert settable_clock.today() == day
    assert settable_clock.now() == moment
