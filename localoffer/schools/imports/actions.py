"""Build the plan for a schools import. It is reviewed, applied and undone like any other."""

from collections import Counter
from collections.abc import Iterator

from django.contrib.auth.base_user import AbstractBaseUser

from localoffer.imports.actions.plan import build_error_row, build_gone_row, build_plan_row, create_plan
from localoffer.imports.exceptions import BrokenRow
from localoffer.imports.formats.warnings import WarningLog
from localoffer.imports.reader import BATCH_SIZE, ListingReader
from localoffer.imports.term_mapping import Terms
from localoffer.imports.writer.batch import Batch
from localoffer.models import ImportPlan, PlanRow, PlanState, RowKind, SchoolImport, Source
from localoffer.models.imports import NEW_URN, SCHOOLS_SOURCE
from localoffer.schools.imports import columns
from localoffer.schools.imports.extract import Extract
from localoffer.schools.imports.matching import Matches, SchoolMatcher, match_existing_listings
from signpost import settable_clock
from signpost.caching.table_versions import ignore_other_writers
from signpost.dates import format_date
from signpost.tables.reader import describe_hidden
from signpost.transactions import batch_transaction

ATTRIBUTION = {
    "title": "Get Information About Schools (Department for Education)",
    "url": "https://get-information-schools.service.gov.uk/",
    "licence": "Open Government Licence v3.0",
    "licence_url": "https://www.nationalarchives.gov.uk/doc/open-government-licence/version/3/",
}
MAX_NAMED = 5


@ignore_other_writers()
def plan_school_import(
    *, extract: Extract, is_complete: bool = False, by: AbstractBaseUser | None = None
) -> ImportPlan:
    """Return a plan that awaits review. `is_complete` says that a smaller file has all of the council's schools.

    A school is closed only if its own row says so.
    """
    read = {"last_read_on": settable_clock.today()}
    source, _ = Source.objects.update_or_create(name=SCHOOLS_SOURCE, defaults=read, create_defaults=ATTRIBUTION | read)
    authorities = sorted({f"{row.get('LA') or 'local authority'} ({row['LA (code)']})" for row in extract.rows})
    plan = create_plan(source=source, place=f"{extract.file_name} for {', '.join(authorities)}", by=by)
    matches = SchoolMatcher(extract).match()
    warnings = WarningLog()
    warnings.source_lines += _describe_gaps(extract, matches)
    rows = _compare(plan, extract, matches, warnings)
    match_existing_listings([row for row in rows if row.kind == RowKind.ADD])
    rows += [build_gone_row(plan, record) for record in matches.closed]
    counts = Counter(row.kind for row in rows)
    plan.added = counts[RowKind.ADD]
    plan.changed = counts[RowKind.CHANGE]
    plan.gone = counts[RowKind.GONE]
    plan.refused = counts[RowKind.REFUSED]
    plan.state = PlanState.WAITING
    plan.trouble = str(warnings)
    has_gaps = (
        plan.refused or matches.unmentioned or matches.has_hidden or set(extract.missing_columns) & set(columns.PLACES)
    )
    with batch_transaction():
        plan.save()
        PlanRow.objects.bulk_create(sorted(rows, key=lambda row: row.name), batch_size=BATCH_SIZE)
        if extract.own_authority:
            SchoolImport.objects.create(
                plan=plan,
                authority=extract.own_authority,
                as_of=extract.as_of,
                is_complete=(is_complete or extract.is_national) and not has_gaps,
            )
    return plan


def _compare(plan: ImportPlan, extract: Extract, matches: Matches, warnings: WarningLog) -> list[PlanRow]:
    """Return unsaved rows for the errors and the new and changed schools, and count the unchanged ones in `plan`."""
    rows: list[PlanRow] = []
    terms = Terms(source=SCHOOLS_SOURCE)
    reader = ListingReader(
        [*matches.open, *(BrokenRow(reason, line=line) for line, reason in extract.bad_lines)],
        source=SCHOOLS_SOURCE,
        terms=terms,
        refuse=lambda name, error: rows.append(build_error_row(plan, name, error)),
        warn=warnings.add,
    )
    for parsed in reader.batches():
        listings = [listing for _, listing in parsed]
        batch = Batch(listings, SCHOOLS_SOURCE, terms, lock=False)
        batch.compare()
        for (value, _), result in zip(parsed, batch.results, strict=True):
            result.differences.sort(key=lambda difference: difference.key != NEW_URN)
            if row := build_plan_row(result, plan, None, row=value):
                rows.append(row)
            else:
                plan.unchanged += 1
    return rows


def _describe_gaps(extract: Extract, matches: Matches) -> Iterator[str]:
    previous = SchoolImport.objects.current()
    if previous and extract.own_authority and extract.as_of < previous.as_of:
        yield (
            f"This file may be out of date. Its data is from {format_date(extract.as_of)}, and the last import’s was "
            f"from {format_date(previous.as_of)}."
        )
    if extract.hidden:
        yield describe_hidden(extract.hidden)
    if extract.missing_columns:
        yield f"These columns are missing, so their details are not imported: {', '.join(extract.missing_columns)}."
    yield from extract.warnings
    if names := sorted(record.service.name for record in matches.unmentioned):
        more = f" and {len(names) - MAX_NAMED} more" if len(names) > MAX_NAMED else ""
        yield f"These schools are not in the file, and stay as they are: {', '.join(names[:MAX_NAMED])}{more}."
    for row in matches.outdated:
        yield f"{row['EstablishmentName']} ({row['URN']}) is left out, because it is already listed with a newer URN."
