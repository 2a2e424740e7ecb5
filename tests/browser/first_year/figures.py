"""Check that every page and report gives the same figures for the main plan, its last outturn and the scorecard."""

import re
from collections import defaultdict

from bs4 import BeautifulSoup

from tests.browser.first_year.steps import control, fill, menu, save, select

BOARD = "SEND Partnership Board"
PLAN_COUNTS = ("actions", "complete", "late", "carried")
# The figures that each place must give, so that new wording cannot quietly take it out of the comparison.
REQUIRED = {
    "public plan": PLAN_COUNTS,
    "tracker": ("late",),
    "highlight report": (*PLAN_COUNTS, "scorecard"),
    "briefing note": ("scorecard",),
    "briefing note's appendix": PLAN_COUNTS,
    "inspection summary": ("actions", "complete", "late", "scorecard"),
    "scorecard": ("scorecard",),
}
SCORECARD_COLUMNS = ("Latest", "Change", "Target", "Similar councils", "England")
SCORECARD_FACT = re.compile(r"\d+(?:[,.]\d+)*%?|better|worse|(?:on|off) course|old figure")
LATE = r"(\d+|No) actions? (?:is|are) late"
SENTENCES = {
    "age of statuses": r"Unfinished actions were last updated[^.]*\.",
    "outturn's actions": r"The plan had \d+ action[^.]*\.",
    "outturn's measures": r"The plan had \d+ measure[^.]*\.",
}


def check(council, *, actions, complete, late, carried):
    """Assert that each figure is the same wherever it appears today, and that the counts are these."""
    places = _read_places(council)
    places["expected"] = {"actions": actions, "complete": complete, "late": late, "carried": carried}
    by_figure = defaultdict(dict)
    for place, figures in places.items():
        for name in REQUIRED.get(place, ()):
            assert figures.get(name) is not None, f"{council.now:%F}: the {place} does not give “{name}”"
        for name, value in figures.items():
            if value is not None:
                by_figure[name][place] = value

    disagreements = []
    for name, values in by_figure.items():
        first, *others = values.values()
        if any(value != first for value in others):
            disagreements.append(f"{name}: {values}")
    assert not disagreements, "\n".join([f"{council.now:%F}", *disagreements])


def _read_places(council):
    phone = council.visitor("/plan/")
    plan = _parse(phone.content())
    label = re.search(r"\d{4}/\d\d", plan.h1.get_text())[0]
    places = {
        "public plan": _read_public_plan(plan),
        "scorecard": {"scorecard": _read_scorecard(_fetch(phone, "/plan/indicators/"))},
    }
    if link := plan.select_one("a[href$='/outturn/']"):
        places["outturn"] = _read_outturn(_text(_fetch(phone, link["href"])))
        assert places["outturn"]["outturn's actions"]

    page = council.sign_in("lead")
    menu(page, "Governance > Strategies and plans")
    tracker = _text(_parse(page.content()))
    places["tracker"] = _find_sentences(tracker) | {"late": _count(LATE, tracker)}

    menu(page, "Delivery > Board reports")
    summary = _fetch(page, control(page, "Prepare inspection pack").get_attribute("href"))
    places["inspection summary"] = _read_report(summary)
    today = f"?as_at={council.now:%F}"
    highlight = _fetch(page, _find_or_write_report(page, "highlight report", label) + today)
    places["highlight report"] = _read_report(highlight) | {"carried": _count_carried_rows(highlight)}
    note = _fetch(page, _find_or_write_report(page, "briefing note", label) + today)
    places["briefing note"] = _read_report(note)
    places["briefing note's appendix"] = _read_appendix(note)
    return places


def _find_or_write_report(page, kind, label):
    """Return the URL of a report on the plan that can be read as at any date."""
    title = f"Position of {label} ({kind})"
    if not control(page, title).count():
        select(page, f"Write {kind}")
        fill(page, {"Subject": title, "To": BOARD, "Recommendations": "Note the position."})
        page.fill("[name=purpose]", "To give the position today.")
        scope = page.locator("[name=scope] option[value^=plan-]", has_text=label)
        page.select_option("[name=scope]", scope.get_attribute("value"))
        if kind == "briefing note":
            fill(page, {"Strategy or document that the note is about": "SEND action plan"})
            fill(page, {"Health inequalities impact": "No impact."})
        save(page, "Save report")
        menu(page, "Delivery > Board reports")
    return control(page, title).get_attribute("href")


def _read_public_plan(main):
    position = _text(main.select_one(".plan-position"))
    return _find_sentences(position) | {
        "actions": _find_number(r"(?:of our|have|planned) (\d+) action", position),
        "complete": _count(r"We have completed (\d+)", position),
        "late": _find_number(LATE, position),
        "carried": _count(r"We carried over (\d+)", _text(main)),
    }


def _read_outturn(text):
    """What the last plan carried over is what this plan took on."""
    sentences = _find_sentences(text)
    if totals := sentences["outturn's actions"]:
        return sentences | {"carried": _count(r"(\d+) carried over", totals)}
    return sentences


def _read_report(main):
    """A report on several plans gives the main one first."""
    report = main.select_one(".governance-outline")
    text = _text(report)
    figures = _read_outturn(text) | {"late": _find_number(LATE, text) or 0, "scorecard": _read_scorecard(report)}
    if totals := re.search(r"The plan has (\d+) action[^.]*\.", text):
        figures["actions"] = int(totals[1])
        figures["complete"] = _count(r"(\d+) complete", totals[0])
    return figures


def _count_carried_rows(main):
    """Count the actions that a report's tables mark as carried over. One may be in several tables."""
    rows = [row for row in _list_rows(main) if "Action" in row]
    return len({row["Action"].split()[0] for row in rows if "carried over from" in " ".join(row.values()).lower()})


def _read_appendix(main):
    rows = [row for row in _list_rows(main) if {"Action", "Due", "Status"} <= row.keys()]
    return {
        "actions": len(rows),
        "complete": sum(row["Status"] == "Complete" for row in rows),
        "late": sum(row["Due"].startswith("Late") for row in rows),
        "carried": _count_carried_rows(main),
    }


def _read_scorecard(main):
    """Return each indicator's figures and verdicts, without the words that join them, or None if there are none."""
    scorecard = {}
    for row in _list_rows(main):
        if "Similar councils" in row:
            scorecard[row["Indicator"]] = [
                sorted(SCORECARD_FACT.findall(row[column].lower())) for column in SCORECARD_COLUMNS
            ]
    return scorecard if any(any(cells) for cells in scorecard.values()) else None


def _list_rows(main):
    for table in main.select("table"):
        headings = [_text(heading) for heading in table.select("thead th")]
        for row in table.select("tbody tr"):
            yield dict(zip(headings, map(_text, row.select("th, td")), strict=True))


def _find_sentences(text):
    found = {name: re.search(pattern, text) for name, pattern in SENTENCES.items()}
    return {name: match and match[0] for name, match in found.items()}


def _find_number(pattern, text):
    """Return the first number that matches, or None."""
    match = re.search(pattern, text)
    return _count(pattern, match[0]) if match else None


def _count(pattern, text):
    """Add up the numbers that match. A page that does not mention a count gives 0."""
    return sum(int(number) for number in re.findall(pattern, text) if number != "No")


def _fetch(page, url):
    response = page.request.get(url)
    assert response.ok, url
    return _parse(response.text())


def _parse(html):
    return BeautifulSoup(html, "html.parser").main


def _text(element):
    return " ".join(element.get_text(" ").split())
