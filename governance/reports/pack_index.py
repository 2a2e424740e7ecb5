"""The front page of an inspection pack, and the summary that an officer reads before downloading it."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from django.template.defaultfilters import pluralize
from django.utils.text import capfirst

from governance.models.hiding.reader import as_the_public
from governance.plan import measures
from governance.plan.scorecard import Scorecard, get_scorecard
from governance.plan.selectors import priorities_with_progress
from governance.reports import outturn, pack_contents, scorecard, sections, selectors
from governance.reports.pack_contents import Contents, Item
from governance.verify import PACK_FILE_LIST
from signpost.dates import format_date
from signpost.exports.outline import Heading, Outline, Paragraph, Part, Table

OTHER_TARGETS = "Each of the other plans is judged against its own targets, so its page may give a different verdict."


def build_front_page(contents: Contents) -> Outline:
    """Return the front page without its list of items, which the pack adds as links. Call it `as_the_public()`."""
    figures = get_scorecard(contents.as_at)
    parts = (*_introduce(contents), *_describe_position(contents, figures), *_describe_ledger(contents))
    return Outline(
        "Inspection pack", f"As at {format_date(contents.as_at)}", parts, sources=scorecard.list_sources(figures)
    )


def build_summary(as_at: date) -> Outline:
    """Return the front page, with a table in place of the links."""
    with as_the_public():
        contents = pack_contents.load(as_at)
        front = build_front_page(contents)
    held = [item for items in contents.sections.values() for item in items if item.build]
    rows = tuple((item.title, capfirst(item.date_text)) for item in held)
    return replace(front, parts=(*front.parts, Heading("Contents"), Table("Items in the pack", ("Item", "Date"), rows)))


def _introduce(contents: Contents) -> Iterator[Part]:
    year_before = pack_contents.get_year_before(contents.as_at)
    yield Paragraph("This pack holds only what the public may read. Exempt and withheld text is left out.")
    yield Paragraph(
        f"Its board papers are for meetings from {format_date(year_before)} onwards, as published by "
        f"{format_date(contents.as_at)}. Earlier papers are on the website. Decisions and minutes cover every year."
    )
    yield Heading("Missing or over a year old")
    rows = tuple(
        (item.title, gap)
        for items in contents.sections.values()
        for item in items
        if (gap := _describe_gap(item, year_before))
    )
    yield Table("Items to check", ("Item", "Why"), rows) if rows else Paragraph("Nothing.")


def _describe_gap(item: Item, year_before: date) -> str:
    if item.build is None:
        return f"Missing. {item.problem}"
    if not item.should_be_recent:
        return item.problem
    if item.dated is None:
        return item.problem or "No date is recorded."
    if item.dated < year_before:
        return sections.sentences(f"Over a year old: {item.date_text}.", item.problem)
    return item.problem


def _describe_position(contents: Contents, figures: Scorecard) -> Iterator[Part]:
    as_at = contents.as_at
    if figures.groups and len(contents.plans) > 1:
        yield from scorecard.build_section(figures, heading=f"Scorecard, with the targets of “{figures.plan}”")
        yield Paragraph(OTHER_TARGETS)
    else:
        yield from scorecard.build_section(figures)
    yield Heading("Documents in force")
    editions = [shelf.in_force for shelf in contents.shelves if shelf.in_force]
    rows = tuple((edition.title, sections.approvals(edition, as_at, "This")) for edition in editions)
    yield Table("Documents and approvals", ("Document", "Approval"), rows) if rows else Paragraph("None.")
    for year in contents.plans:
        progress = priorities_with_progress(year, as_at)
        yield Heading(str(year))
        yield sections.overall_position(progress)
        yield sections.status_table(progress, measures.for_plan(year, as_at, approved=contents.plans))
    if not contents.plans:
        yield Heading("Action plan")
        yield Paragraph(sections.NO_PLAN)
    for results in contents.outturns:
        yield Heading(outturn.get_title(results))
        yield Paragraph(outturn.summarise(results))


def _describe_ledger(contents: Contents) -> Iterator[Part]:
    yield Heading("Decisions, minutes and ledger")
    decisions = len(contents.decisions)
    meetings = selectors.meetings_with_minutes(contents.as_at).count()
    yield Paragraph(
        f"The pack has {decisions:,} decision{pluralize(decisions)} and the published minutes of "
        f"{meetings:,} meeting{pluralize(meetings)}."
    )
    yield Paragraph(
        "The ledger export lists every entry up to the day the pack was made. It has the contents of an entry only "
        "where that is a public decision or an approved text in this pack."
    )
    yield Paragraph(
        "To check the pack, unzip it into an empty folder and run “python verify.py ledger.jsonl” there. This checks "
        f"that the ledger’s entries form an unbroken chain, that the last one records the list in {PACK_FILE_LIST}, "
        "and that no file has been changed, added or removed."
    )
    yield Paragraph(
        "The script prints the pack’s fingerprint. Ask the council to confirm it from its audit trail. To check that "
        "earlier entries have not been rewritten, add “--checkpoint” and, in quotation marks, the audit trail "
        "checkpoint from a copy of any minutes that was downloaded before the pack was made."
    )
