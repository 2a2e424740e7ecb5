"""Private indicators and small counts stay hidden in the charts of old snapshots and new ones."""

import pytest

from cms.models import StrategyPage
from governance.indicators.actions import save_indicator
from governance.models.hiding.indicators import PRIVATE_NOTICE, hide_indicators, hide_small_counts
from tests.governance.indicators.tables import BY, load, row, set_council

TITLE = "Young people who start a supported internship"
RELEASE_8 = """<div class="live-block">
  <p class="live-block__title"><strong><a href="/plan/indicators/supported-internships/" rel="noopener noreferrer">\
Young people who start a supported internship</a></strong></p>
<p><span data-image="0389d3354763ebde3102a9ae1cfbfb2cc57ab0600d273421343af63e8b4f89a0" class="indicator-chart">Image: \
Line chart: Young people who start a supported internship. Coventry: 3 in 2023/24 to 58 in 2024/25.</span></p>  \
<details class="govuk-details">
    <summary class="govuk-details__summary"><span class="govuk-details__summary-text">Figures as a table</span></summary>
    <div class="scrolls" tabindex="0">
      <table>
        <thead><tr><th scope="col">Period</th><th scope="col">Coventry</th></tr></thead>
        <tbody>
          <tr><th scope="row">2024/25</th><td>58</td></tr>
          <tr><th scope="row">2023/24</th><td>3</td></tr>
        </tbody>
      </table>
    </div>
  </details>
<p class="govuk-body-s">These figures are invented. Source: Invented for the demonstration.</p></div>"""


@pytest.fixture(params=["release 8", "today"])
def markup(request, db):
    if request.param == "release 8":
        return RELEASE_8
    set_council("E08000026")
    indicator, _ = load(row(2023, 3), row(2024, 58), unit="number")
    indicator.title = TITLE
    save_indicator(indicator=indicator, by=BY)
    page = StrategyPage(title="Strategy", body=[("indicator_chart", {"indicator": str(indicator.pk)})])
    return str(page.readable_html()).strip()


def test_a_private_indicator_loses_its_chart_and_table(markup):
    assert "data-image" in markup
    assert hide_indicators(markup, {"Another": PRIVATE_NOTICE}) == markup
    assert hide_indicators(markup, {TITLE: PRIVATE_NOTICE}) == f"<p>{PRIVATE_NOTICE}</p>"


def test_a_small_count_loses_its_chart_and_table(markup):
    notice = "<p>This chart is not public, because it has a number that is too small to publish.</p>"

    assert hide_small_counts(markup, {"Another"}) == markup
    assert hide_small_counts(markup, {TITLE}) == notice
