"""Suggest a new edition's title and period from the last one's."""

import re
from datetime import date

from governance.models import Edition

# A year, with the next one's last two digits if it is written like 2026/27.
_YEAR = re.compile(r"\b((?:19|20)\d\d)(?:([/–-])(\d\d))?\b")


def suggest_details(last: Edition, today: date) -> dict[str, str]:
    """Return the title and period that follow on. If that period would be over already, it starts this year."""
    years = _list_years(last.period)
    if not years:
        return {"title": last.document.title, "period": ""}
    step = max(years[-1] - years[0], 1)
    if years[-1] + step < today.year:
        step = today.year - years[0]

    def advance(match: re.Match[str]) -> str:
        year, separator, short_year = match.groups()
        if int(year) not in years:  # such as the year of an Act
            return match[0]
        text = str(int(year) + step)
        if short_year:
            text += f"{separator}{(int(short_year) + step) % 100:02}"
        return text

    period = _YEAR.sub(advance, last.period)
    title = _YEAR.sub(advance, last.title)
    if title == last.title:
        title = f"{title} {period}"
    return {"title": title, "period": period}


def remove_years(title: str) -> str:
    """Return the words before a title's first year, or the whole title if it starts with one."""
    words = _YEAR.split(title)[0]
    return words.rstrip(" ,:(–-") or title


def _list_years(period: str) -> list[int]:
    years = []
    for year, _, short_year in _YEAR.findall(period):
        years.append(int(year))
        if short_year:
            years.append(int(year[:2] + short_year))
    return years
