"""Bring a plan's rows up to date with the editor's answers, without reading the source again."""

from contextlib import suppress

from localoffer.imports.actions.plan import set_facts
from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.preview.categories import load_answered_terms
from localoffer.imports.preview.facts import FactFinder
from localoffer.imports.reader import BATCH_SIZE, parse_listing
from localoffer.imports.writer.batch import Batch
from localoffer.imports.writer.results import ComparisonResult
from localoffer.models import ImportPlan, PlanRow, PlanState, RowKind
from localoffer.suggestions.suggester import Suggester
from signpost.caching.table_versions import ignore_other_writers
from signpost.transactions import batch_transaction, batched


@ignore_other_writers()
def refresh_plan(plan: ImportPlan) -> None:
    source = plan.source.name
    terms = load_answered_terms(plan)
    suggester = Suggester() if plan.accepts_suggestions else None
    fact_finder = FactFinder(terms)
    stored_plan = ImportPlan.objects.filter(pk=plan.pk)
    keys = list(plan.rows.filter(kind__in=(RowKind.ADD, RowKind.CHANGE)).values_list("pk", flat=True))
    rows_read = 0
    for batch_keys in batched(keys, BATCH_SIZE):
        rows = {row.source_id: row for row in plan.rows.filter(pk__in=batch_keys)}
        listings = []
        for row in rows.values():
            with suppress(InvalidRowError):  # applying the row reports it
                listings.append(parse_listing(row.row or {}, terms=terms, source=source))
        batch = Batch(listings, source, terms, lock=False, suggester=suggester)
        batch.compare()
        for result in batch.results:
            row = rows[result.listing.source_id]
            _replace_differences(row, result)
            set_facts(row, result.listing, fact_finder)
        rows_read += len(rows)
        with batch_transaction():
            PlanRow.objects.bulk_update(rows.values(), ["differences", "is_guarded", "facts", "problems"])
            stored_plan.update(rows_read=rows_read)
    stored_plan.filter(state=PlanState.READING).update(state=PlanState.WAITING)


def _replace_differences(row: PlanRow, result: ComparisonResult) -> None:
    """Keep the editor's choice for each field, unless it was edited here after they chose."""
    chosen = {
        (difference["key"], difference["old"], difference["guard"]): difference["taken"]
        for difference in row.differences
    }
    row.differences = [difference.to_json() for difference in result.differences]
    for stored in row.differences:
        stored["taken"] = chosen.get((stored["key"], stored["old"], stored["guard"]), stored["taken"])
    row.is_guarded = any(difference.guard for difference in result.differences)
