"""The indicator and plan priority blocks show only public data, and render the same from a stored snapshot."""

import json

import pytest
from wagtail.models import Site

from cms.models import SiteSettings
from governance.indicators.actions import save_indicator
from governance.plan.public.blocks import IndicatorChartBlock, PlanPriorityBlock
from tests.governance.indicators.tables import BY, COVENTRY, load, row
from tests.governance.support import approval_rounds, plans

pytestmark = pytest.mark.django_db


def test_an_indicator_is_shown_only_while_it_is_public(django_assert_num_queries):
    site = SiteSettings.for_site(Site.objects.get(is_default_site=True))
    site.council_area_code = "E08000026"
    site.save()
    indicator, _ = load(row(2023, 10, COVENTRY), row(2024, 15, COVENTRY))
    block, value = IndicatorChartBlock(), {"indicator": str(indicator.pk)}

    stored = json.loads(json.dumps(block.snapshot_value(value)))

    assert stored["rows"] == [["2024", "15"], ["2023", "10"]]
    with django_assert_num_queries(0):
        html = block.render_snapshot(stored)
    assert html == block.render(value)
    assert 'src="data:image/png;base64,' in html
    indicator.is_public = False
    save_indicator(indicator=indicator, by=BY)
    assert block.render(value) == ""


def test_a_priority_is_shown_only_once_its_plan_is_approved():
    cast = approval_rounds.boards()
    plan = plans.draft_plan(cast)
    block, value = PlanPriorityBlock(), {"priority": str(plan.priority.pk)}
    assert block.render(value) == ""

    approval_rounds.adopt(cast, plan.year.edition)

    html = block.render_snapshot(json.loads(json.dumps(block.snapshot_value(value))))
    assert plan.priority.title in html
    assert plan.action.title in html
    assert "No update yet" in html
