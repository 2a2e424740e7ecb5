"""Write files to import. Each function's `scale` multiplies the size of its file."""

import csv
import json
import random
from pathlib import Path

import docx

from benchmarks.support.demo_site import ROOT
from search.models import Postcode

UNTIDY_DIRECTORY = ROOT / "tests/localoffer/data/messy_directory/table.csv"
SCHOOLS = ROOT / "tests/localoffer/schools/imports/invented-schools.csv"
VOCABULARY = "children families support schools health plan review early needs the and will with for local"

_random = random.Random(1)


def write_spreadsheet(folder: Path, scale: int) -> Path:
    """A directory as a council keeps it: with postcodes but no coordinates, and times in words."""
    examples = _read_table(UNTIDY_DIRECTORY)
    postcodes = list(Postcode.objects.all())
    rows = []
    for number in range(50 * scale):
        row = _random.choice(examples).copy()
        row["id"] = str(number)
        row["name"] += f" {number}"
        row["description"] += f". {_make_words(20)}."
        row["venue"] = f"Hall {number}, Sample Street"
        row["postcode"] = str(_random.choice(postcodes))
        rows.append(row)
    return _write_table(folder / "directory.csv", rows)


def write_feed(folder: Path, scale: int) -> Path:
    """Open Referral UK services."""
    services = [
        {
            "id": f"service-{number}",
            "name": f"{_make_words(4)} {number}",
            "status": "active",
            "description": _make_words(100),
            "organization": {"id": f"club-{number}", "name": f"Club {number}"},
            "schedules": [{"freq": "WEEKLY", "byday": "SA", "opens_at": "10:00", "closes_at": "11:00"}],
            "cost_options": [{"option": "Child", "amount": 3}],
            "service_at_locations": [{"location": {"name": f"Hall {number}", "latitude": 52.4, "longitude": -1.5}}],
        }
        for number in range(50 * scale)
    ]
    path = folder / "feed.json"
    path.write_text(json.dumps({"contents": services}))
    return path


def write_schools(folder: Path, scale: int) -> Path:
    """A national file, in which one school in 65 is the demo council's."""
    examples = _read_table(SCHOOLS)
    rows = []
    for number in range(1300 * scale):
        row = examples[number % len(examples)].copy()
        row["URN"] = str(100_000 + number)
        row["LA (code)"] = str(300 + number % 65)
        row["EstablishmentNumber"] = str(1000 + number // 65)
        row["EstablishmentName"] = f"{_make_words(3)} School {number}"
        rows.append(row)
    return _write_table(folder / "schools.csv", rows)


def write_statistics(folder: Path, scale: int) -> Path:
    """A Department for Education table of 160 councils and 10 years, with a breakdown that grows."""
    rows = [
        {
            "time_period": str(year),
            "time_identifier": "Calendar year",
            "geographic_level": "Local authority",
            "region_code": "E12000005",
            "new_la_code": f"E08{council:06}",
            "la_name": f"Council {council}",
            "breakdown": f"Group {group}" if group else "Total",
            "plans": str(_random.randrange(100, 5000)),
        }
        for group in range(2 * scale)
        for council in range(160)
        for year in range(2015, 2025)
    ]
    return _write_table(folder / "statistics.csv", rows)


def write_decisions(folder: Path, scale: int) -> Path:
    rows = [
        {
            "Body": "Schools Forum",
            "Outcome": "Approved",
            "Source": f"https://example.org/decisions/{number}",
            "Title": f"{_make_words(4)} {number}",
            "Wording": _make_words(30),
            "Date": "2024-03-04",
        }
        for number in range(20 * scale)
    ]
    return _write_table(folder / "decisions.csv", rows)


def write_meeting(folder: Path, scale: int) -> Path:
    """A meeting from Modern.gov."""
    items = "".join(
        f"<agendaitem><agendaitemid>{number}</agendaitemid><agendaitemnumber>{number}</agendaitemnumber>"
        f"<agendaitemtitle>{_make_words(4)}</agendaitemtitle><minutesnonemptyhtmlbody><p>{_make_words(80)}.</p>"
        "<p>RESOLVED that the plan be approved.</p></minutesnonemptyhtmlbody></agendaitem>"
        for number in range(1, 4 * scale + 1)
    )
    path = folder / "meeting.xml"
    path.write_text(
        "<meeting><meetingid>9101</meetingid><meetingdate>04/03/2024</meetingdate><meetingtime>14:00</meetingtime>"
        f"<meetingstatus>Confirmed</meetingstatus><agendaitems>{items}</agendaitems></meeting>"
    )
    return path


def write_guides(folder: Path, scale: int) -> Path:
    for number in range(3 * scale):
        sections = "".join(f"## {_make_words(4)}\n\n{_make_words(150)}.\n\n" for _ in range(4))
        front_matter = f"title: {_make_words(3)} {number}\nsummary: {_make_words(15)}.\n"
        (folder / f"guide-{number}.md").write_text(f"---\n{front_matter}---\n\n{sections}")
    return folder


def write_word_file(folder: Path, scale: int) -> Path:
    """A document with a heading, numbered paragraphs and a table on each page."""
    document = docx.Document()
    for _ in range(10 * scale):
        document.add_heading(_make_words(4))
        for _ in range(6):
            document.add_paragraph(f"{_make_words(50)}.", style="List Number")
        for row in document.add_table(4, 4).rows:
            for cell in row.cells:
                cell.text = _make_words(2)
    path = folder / "strategy.docx"
    document.save(path)
    return path


def write_website(folder: Path, scale: int) -> Path:
    """Saved pages that link to each other, each with a long menu."""
    pages = 5 * scale
    site = folder / "old-site"
    site.mkdir()
    menu = "".join(f'<li><a href="/service-{number}/">{_make_words(2)}</a></li>' for number in range(100))
    for number in range(pages):
        sections = "".join(
            f"<h2>{_make_words(4)}</h2><p>{_make_words(150)}."
            f' <a href="/page-{_random.randrange(pages)}.html">{_make_words(3)}</a></p>'
            for _ in range(3)
        )
        (site / f"page-{number}.html").write_text(
            f'<!DOCTYPE html><head><link rel="canonical" href="https://www.example.org/page-{number}.html"></head>'
            f"<nav><ul>{menu}</ul></nav><main><h1>{_make_words(3)} {number}</h1>{sections}</main>"
        )
    return site


def _make_words(count: int) -> str:
    return " ".join(_random.choices(VOCABULARY.split(), k=count)).capitalize()


def _read_table(path: Path) -> list[dict[str, str]]:
    return list(csv.DictReader(path.read_text(encoding="utf-8-sig").splitlines()))


def _write_table(path: Path, rows: list[dict[str, str]]) -> Path:
    with path.open("w", encoding="utf-8", newline="") as file:
        table = csv.DictWriter(file, rows[0])
        table.writeheader()
        table.writerows(rows)
    return path
