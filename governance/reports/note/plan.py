"""Paragraphs on the action plan's priorities, ambitions and progress, and on the outturn of the last plan to end."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from django.contrib.humanize.templatetags.humanize import apnumber
from django.template.defaultfilters import pluralize

from governance.core.ledger import corrections
from governance.models import Citation, Outturn, PlanYear, Priority
from governance.models.hiding.matching import ORIGIN_OPENING
from governance.models.hiding.reader import stored_value
from governance.plan import selectors as plan_selectors
from governance.plan.outturn import selectors as outturns
from governance.plan.outturn.presenters import load_results
from governance.plan.progress import ActionProgress, Status
from governance.reports import attention, plan_sections, sections, selectors
from governance.reports.note.paragraphs import GeneratedParagraph
from signpost.exports.outline import Table

Outcome = Outturn.Outcome


def summarise(year: PlanYear, as_at: date) -> GeneratedParagraph:
    """Give the plan's priorities and progress in one paragraph, for a note about a strategy."""
    paragraph = _introduce(year, list(plan_selectors.priorities(year)), as_at)
    totals = sections.describe_totals(_list_actions(year, as_at))
    return replace(paragraph, text=sections.sentences(paragraph.text, totals))


def _introduce(year: PlanYear, priorities: Sequence[Priority], as_at: date) -> GeneratedParagraph:
    name = f"action plan for the academic year {year.label}" if year.is_annual else str(year).removeprefix("The ")
    number = apnumber(len(priorities)) if priorities else "no"
    text = sections.sentences(
        f"The {name} has {number} priorit{pluralize(priorities, 'y,ies')}{_basis(year)}.",
        sections.approvals(year.edition, as_at, "This revised plan" if year.original_id else "It"),
    )
    rows = tuple((str(priority.number), sections.priority_title(priority)) for priority in priorities)
    table = Table(f"Priorities for {year.label}", ("Number", "Priority"), rows)
    return GeneratedParagraph(
        "local-plan", "Action plan and priorities", text, {name: sections.url_of(year)}, (table,) if rows else ()
    )


def _list_actions(year: PlanYear, as_at: date) -> list[ActionProgress]:
    priorities = plan_selectors.priorities_with_progress(year, as_at)
    return [action for priority in priorities for action in priority.actions]


def describe(year: PlanYear, as_at: date) -> Iterator[GeneratedParagraph]:
    priorities = list(plan_selectors.priorities(year).prefetch_related("retained_from__year"))
    yield _introduce(year, priorities, as_at)
    if origins := sections.sentences(*_origins(priorities)):
        yield GeneratedParagraph("local-origins", "Reasons for the priorities", origins)
    if cited := selectors.national_documents(year, as_at):
        titles = sections.join(f"“{finding.title}” ({finding.published_year})" for finding in cited)
        # A URL often spells out the title, so a redacted title has no link.
        links = {
            finding.title: finding.source_url for finding in cited if finding.title == stored_value(finding, "title")
        }
        yield GeneratedParagraph(
            "local-policy",
            "National policy",
            f"The plan takes account of national policy, as set out in {titles}.",
            links,
        )
    if ambitions := [ambition.text for ambition in plan_selectors.ambitions(year)]:
        lead = f"The plan sets out {pluralize(ambitions, 'this ambition,these ambitions')}:"
        yield GeneratedParagraph("local-ambitions", "Ambitions", sections.bulleted(lead, ambitions))


def progress(year: PlanYear, as_at: date) -> Iterator[GeneratedParagraph]:
    if actions := _list_actions(year, as_at):
        if any(action.updates or action.is_late for action in actions):
            yield GeneratedParagraph("local-position", "Progress and off-track actions", _describe_position(actions))
        table = sections.actions_table("Progress on the action plan", actions)
        yield GeneratedParagraph("appendix-progress", "Appendix: progress on each action", exhibits=(table,))


def _describe_position(actions: Sequence[ActionProgress]) -> str:
    totals = sections.describe_totals(actions)
    behind = [progress for progress in actions if attention.is_off_track_or_late(progress)]
    if not behind:
        return totals
    names = [
        corrections.add_note(f"Action {progress.action.reference}: {progress.action.title}", progress.corrected_on)
        for progress in behind
    ]
    if len(behind) == len(actions):
        return sections.bulleted(f"{totals} The {pluralize(actions, 'action is,actions are')}:", names)
    subject = pluralize(behind, "This action is,These actions are")
    are_all_off_track = all(progress.status == Status.RED for progress in behind)
    problem = "off track" if are_all_off_track else "late or off track"
    return sections.bulleted(f"{totals} {subject} {problem}:", names)


def _basis(year: PlanYear) -> str:
    cited = Citation.objects.filter(priority__year=year, priority__is_removed=False, is_removed=False)
    sources = {
        "the needs assessment": cited.filter(finding__is_removed=False),
        "the self-evaluation": cited.filter(judgement__is_removed=False),
    }
    names = sections.join(name for name, citations in sources.items() if citations.exists())
    return f", drawn from {names}" if names else ""


def _origins(priorities: Sequence[Priority]) -> Iterator[str]:
    """Yield each origin once, naming the priorities that share it."""
    groups = defaultdict(list)
    for priority in priorities:
        if origin := sections.sentences(priority.origin).rstrip("."):
            groups[origin].append(priority.number)
    for origin, numbers in groups.items():
        is_run = len(numbers) > 2 and numbers[-1] - numbers[0] == len(numbers) - 1
        listed = f"{numbers[0]} to {numbers[-1]}" if is_run else sections.join(map(str, numbers))
        if (predicate := origin.removeprefix(ORIGIN_OPENING)) != origin:
            yield f"{pluralize(numbers, 'Priority,Each of priorities')} {listed} {predicate}."
        else:
            yield f"{pluralize(numbers, 'Priority,Priorities')} {listed}: {origin}."


def describe_outturn(year: PlanYear, as_at: date) -> Iterator[GeneratedParagraph]:
    results = plan_sections.load_outturn_as_at(year, as_at)
    links = {"outturn": sections.url_of(results.outturn)} if results.published_on else {}
    summary = plan_sections.summarise_outturn(results)
    if results.actions:
        summary += " The appendix says what happened to each action."
    yield GeneratedParagraph("local-outturn", "Outturn of the last plan", summary, links)
    if late := list(_describe_late_actions(year, as_at)):
        lead = f"Of its actions, {len(late)} {pluralize(late, 'is,are')} still late:"
        yield GeneratedParagraph("local-late", "Actions that are still late", sections.bulleted(lead, late))
    elif results.by_outcome.keys() & {Outcome.CARRIED, Outcome.UNFINISHED}:
        yield GeneratedParagraph("local-late", "Actions that are still late", "None of its actions is still late.")
    if tables := tuple(plan_sections.build_outturn_tables(results)):
        sources = sections.list_figure_sources(progress.indicator.pk for progress in results.measures)
        yield GeneratedParagraph(
            "appendix-outturn", "Appendix: outturn of the last plan", exhibits=tables, sources=sources
        )


def _describe_late_actions(year: PlanYear, as_at: date) -> Iterator[str]:
    """Give the position on the note's date, because work goes on after the outturn is frozen."""
    for result in load_results(outturns.draft_outturn(year, as_at)).actions:
        progress = result.progress
        if result.outcome == Outcome.DROPPED or not progress.is_late:
            continue
        promise = f"Action {sections.action_name(progress)}, first due {progress.first_due_text}."
        current = progress.continued_as
        if current is None:
            yield f"{promise} It is not recorded as carried over. Its last status was “{progress.status_label}”."
        else:
            position = f"It is now action {current.action.reference} (due: {current.due_text})."
            yield f"{promise} {position} Its status is “{current.status_label}”."
