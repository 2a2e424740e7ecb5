"""Hide an indicator's target and chart in snapshots, when the indicator is private or its title is redacted.

Text matching cannot do this. A chart is an image with the title drawn in it, and a private indicator's title, such as
"Specialist places", may also be ordinary wording that must stay.

A snapshot also shows small counts in full if it was taken before the indicator's unit was corrected to a count.
"""

import html
import re
from collections.abc import Collection, Mapping
from typing import Any

from django.apps import apps
from django.db.models import Q

from governance.models.hiding.context import unredacted
from governance.models.hiding.small_counts import SMALLEST_PUBLIC_COUNT

PRIVATE_NOTICE = "This measure is not public."
_SMALL_COUNT_NOTICE = "This chart is not public, because it has a number that is too small to publish."

# The markup of `governance/snapshots/plan.html` and `blocks/indicator_chart.html`, as snapshots have stored it.
_TARGET = re.compile(r"<li>([^<]*): baseline [^<]*</li>")
_BLOCK_START = '<div class="live-block">'
_BLOCK = re.compile(rf"{_BLOCK_START}(?:[^<]|<(?!/?div\b)|<div\b(?:[^<]|<(?!/div>))*</div>)*</div>")
# A chart's title, and its column headings, which name any indicator that it is compared with.
_CHART_TITLES = re.compile(r'<(?:a href="/plan/indicators/[^>]*|th scope="col")>([^<]*)<')
_IMAGE = re.compile(r'data-image="([0-9a-f]{64})"')
# A small count in a target's wording (see `plan.trajectory`), and in a chart's table.
_SMALL = rf"[1-{SMALLEST_PUBLIC_COUNT - 1}](?![,.]?[0-9])"
_SMALL_TARGET = re.compile(rf"\b(baseline|target|then|from|as|of) {_SMALL}")
_SMALL_CELL = re.compile(rf"<td>{_SMALL}")


def private_titles() -> frozenset[str]:
    """Return the current and earlier titles of private indicators, unless a public one has the same title."""
    indicators = _model("Indicator")._base_manager
    private = indicators.filter(is_public=False).values("pk")
    public = indicators.filter(is_public=True).values("title")
    return frozenset(titles_of(Q(id__in=private) & ~Q(title__in=public)))


def list_late_count_titles() -> frozenset[str]:
    """Return the titles that counts had while they had another unit."""
    model = _model("Indicator")
    counts = model._base_manager.filter(unit=model.Unit.COUNT).values("pk")
    return frozenset(titles_of(Q(id__in=counts) & ~Q(unit=model.Unit.COUNT)))


def titles_of(condition: Q) -> set[str]:
    """Return every title that the matching indicators have had."""
    return set(_model("Indicator").history.filter(condition).order_by().values_list("title", flat=True).distinct())


def hide_indicators(markup: str, notices: Mapping[str, str]) -> str:
    """Replace the targets and charts in a snapshot's HTML with the notices for their titles."""

    def hide_target(match: re.Match[str]) -> str:
        notice = notices.get(html.unescape(match[1]))
        return f"<li>{notice}</li>" if notice else match[0]

    def hide_chart(match: re.Match[str]) -> str:
        hidden = sorted(_chart_titles(match[0]) & notices.keys())
        return f"<p>{notices[hidden[0]]}</p>" if hidden else match[0]

    return _BLOCK.sub(hide_chart, _TARGET.sub(hide_target, markup)) if notices else markup


def hide_small_counts(markup: str, titles: Collection[str]) -> str:
    """Suppress the small counts of these indicators in a snapshot's HTML."""

    def suppress_target(match: re.Match[str]) -> str:
        if html.unescape(match[1]) not in titles:
            return match[0]
        start = f"<li>{match[1]}"
        return start + _SMALL_TARGET.sub(r"\1 Suppressed", match[0].removeprefix(start))

    def hide_chart(match: re.Match[str]) -> str:
        return f"<p>{_SMALL_COUNT_NOTICE}</p>" if _has_small_count(match[0], titles) else match[0]

    return _BLOCK.sub(hide_chart, _TARGET.sub(suppress_target, markup)) if titles else markup


@unredacted()
def chart_hashes(titles: Collection[str], count_titles: Collection[str] = ()) -> set[str]:
    """Return the SHA-256 of each snapshot image that charts one of `titles`, or a small count of `count_titles`."""
    pins = _model("Pin")._base_manager.filter(html__contains=_BLOCK_START)
    hashes = set()
    for markup in pins.values_list("html", flat=True).iterator() if titles or count_titles else ():
        for block in _BLOCK.findall(markup):
            if not _chart_titles(block).isdisjoint(titles) or _has_small_count(block, count_titles):
                hashes.update(_IMAGE.findall(block))
    return hashes


def _has_small_count(block: str, titles: Collection[str]) -> bool:
    return bool(_SMALL_CELL.search(block)) and not _chart_titles(block).isdisjoint(titles)


def _chart_titles(block: str) -> set[str]:
    return set(map(html.unescape, _CHART_TITLES.findall(block)))


def _model(name: str) -> Any:
    return apps.get_model("governance", name)
