"""The demo data loads when the `TODAY` setting overrides the date."""

from datetime import timedelta

import pytest
from django.utils import timezone

from cms.launch.demo.loader import load
from governance import bootstrap
from governance.models import Decision

pytestmark = pytest.mark.only_on("sqlite")


@pytest.mark.parametrize("days", [-100, 200])
def test_the_demonstration_loads_on_whatever_day_is_set(committed, settings, days):
    bootstrap.set_up()
    settings.TODAY = timezone.localdate() + timedelta(days=days)

    assert load(lambda step: None)
    assert Decision.records.exists()
