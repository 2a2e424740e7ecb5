"""Crawl the demo site from the home page, checking for broken links, private text and the rules of every page."""

import re
from collections import Counter
from html import unescape

from governance.indicators.actions import save_indicator
from governance.models import Indicator, Reading, Risk, SubmittedUpdate
from tests.answers import response_text
from tests.crawler import crawl
from tests.factories.governance import BY

BANNER = "Demonstration, not Coventry City Council. Services, people, meetings, votes, decisions and figures"
MAX_QUERIES = 60
# This page shows every live block, and each one reads its own data.
MAX_QUERIES_BY_PATH = {"/start-here/": 75}
# An agenda pack holds several papers. A plan's cover report also reads its targets and the plan before it.
MAX_PACK_QUERIES = 80


def test_every_linked_page(demonstration, client):
    private_texts = _list_private_texts()
    problems = {}
    for path, response, html, queries in crawl(client):
        problems[path] = _find_problems(response, html, queries) + _find_leaks(response, private_texts)

    assert {path: errors for path, errors in problems.items() if errors} == {}
    assert len(problems) > 150
    assert any(path.endswith("/pack.pdf") for path in problems)


def _list_private_texts():
    """Return the demo's risks, private notes and unpublished forecasts, and a private figure that this adds."""
    indicator = Indicator(slug="tribunal-costs", title="Cost of tribunal appeals", unit="pounds", is_public=False)
    forecasts = list(Reading.objects.filter(is_private=True).order_by("pk"))
    figure = Reading.objects.filter(indicator=forecasts[0].indicator, kind=Reading.Kind.ACTUAL).last()
    figure.pk = None
    figure.indicator = save_indicator(indicator=indicator, by=BY)
    figure.value = 731_942
    figure.save()
    values = [*(int(forecast.value) for forecast in forecasts), 731_942]
    figures = [f"{value:{style}}" for value in values for style in ("d", ",d")]
    risks = [text for risk in Risk.objects.all() for text in (risk.description, risk.mitigation)]
    notes = [update.private_note for update in SubmittedUpdate.objects.exclude(private_note="")]
    assert risks
    assert notes
    return [indicator.title, *figures, "£6.5m", "£18m", *risks, *notes]


def _find_leaks(response, private_texts):
    text = " ".join(unescape(response_text(response)).split())
    return [f"reveals “{private}”" for private in private_texts if private in text]


def _find_problems(response, text, queries):
    if response.status_code != 200:
        return [f"returned {response.status_code}"]
    if not text:
        return []
    problems = []
    if BANNER not in text:
        problems.append("has no demo banner")
    if len(re.findall("<h1[ >]", text)) != 1:
        problems.append("does not have exactly one h1")
    if not re.search(r"<title>\s*\S.* - Coventry SEND</title>", text):
        problems.append("has no title of its own")
    problems += [
        f"has the id {name} twice" for name, times in Counter(re.findall(r' id="([^"]+)"', text)).items() if times > 1
    ]
    if re.search(r'<script(?![^>]* src=)(?![^>]*application/(?:ld\+)?json)|<style| style="| on[a-z]+="', text):
        problems.append("has an inline script or style")
    path = response.request["PATH_INFO"]
    usual_limit = MAX_PACK_QUERIES if path.endswith("/pack/") else MAX_QUERIES
    if queries > MAX_QUERIES_BY_PATH.get(path, usual_limit):
        problems.append(f"makes {queries} queries")
    return problems
