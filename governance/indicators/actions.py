"""Create and edit indicators, and import or enter their readings. Each change is recorded against the indicator."""

from collections import Counter
from collections.abc import Iterable, Iterator
from copy import copy
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from itertools import islice
from typing import Any

from django.core.exceptions import ValidationError
from django.template.defaultfilters import pluralize
from django.utils import timezone

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.core.redaction.actions import send_changed_signals
from governance.exceptions import ActionError, raise_if_errors
from governance.indicators import budgets, forecasts
from governance.indicators.areas import NO_COUNCIL, Area, get_council, list_codes
from governance.indicators.defaults import DEFAULT_INDICATORS
from governance.indicators.imports.dfe import MAX_ERRORS, Extract
from governance.indicators.imports.release import Release
from governance.indicators.periods import START_MONTHS, Period, list_periods
from governance.indicators.permissions import validate_editor, validate_reporter
from governance.indicators.selectors import list_revisions, set_import_dates, validate_release_date
from governance.indicators.values import LOCAL_RELEASE, add_label, format_reading, is_small_count, validate_value
from governance.models import Indicator, Reading
from governance.models.hiding.reader import unredacted
from signpost.errors import ErrorDetail

DFE = "Department for Education"
BATCH_SIZE = 500
MAX_LISTED_REVISIONS = 50
IMPORTED_FIELDS = [
    "level",
    "area_name",
    "region_code",
    "dfe_code",
    "value",
    "kind",
    "is_private",
    "symbol",
    "footnotes",
    "release",
    "release_period_start",
]


@dataclass(slots=True)
class ImportResult:
    new: int = 0
    revised: int = 0
    unchanged: int = 0
    # Left alone because they came from a later release than this file.
    kept: int = 0
    # How many of the new and revised readings are private forecasts.
    forecasts: int = 0
    revisions: list[str] = field(default_factory=list)
    skipped: Counter[str] = field(default_factory=Counter)
    # Why this indicator was left out of a release.
    errors: list[str] = field(default_factory=list)

    def __str__(self) -> str:
        parts = [f"{self.new:,} new", f"{self.revised:,} revised", f"{self.unchanged:,} unchanged"]
        if self.kept:
            parts.append(f"{self.kept:,} kept from a later release")
        if self.forecasts:
            parts.append(
                f"{self.forecasts:,} saved as {pluralize(self.forecasts, 'a private forecast,private forecasts')}"
            )
        parts += [f"skipped {count:,} row{pluralize(count)} {reason}" for reason, count in self.skipped.items()]
        return ", ".join(parts)


def validate_indicator(*, indicator: Indicator, by: Actor) -> list[str]:
    errors = validate_editor(indicator, by=by)
    try:
        indicator.full_clean()
    except ValidationError as error:
        errors += [
            ErrorDetail(f"{name}: {message}", code="invalid_field")
            for name, messages in error.message_dict.items()
            for message in messages
        ]
    errors += validate_unit(indicator) + validate_frequency(indicator)
    return errors + validate_comparison(indicator)


def validate_unit(indicator: Indicator) -> list[str]:
    """Check that the unit suits the existing readings, and the indicators that are compared with this one."""
    if indicator.pk is None:
        return []
    if other := Indicator.objects.filter(compare_with=indicator).exclude(unit=indicator.unit).first():
        message = f"“{other}” is compared with this indicator, so they must have the same unit."
        return [ErrorDetail(message, code="comparison_unit_mismatch")]
    with unredacted():
        stored = list(indicator.readings.values_list("value", flat=True))
    for value in stored:
        if errors := validate_value(value, indicator.unit):
            message = f"This unit does not suit the existing readings. {errors[0]}"
            return [ErrorDetail(message, code="unit_conflicts_with_readings")]
    return []


def validate_frequency(indicator: Indicator) -> list[str]:
    if misfit := _find_misfit(indicator, _list_stored_periods(indicator)):
        message = f"There is already a reading for {misfit.label}. Use a separate indicator for this frequency."
        return [ErrorDetail(message, code="frequency_conflicts_with_readings")]
    if indicator.pk is None or _is_stored(indicator, "frequency"):
        return []
    all_spending = Indicator.objects.filter(compare_with=indicator, is_compared_with_budget=True)
    if spending := all_spending.exclude(frequency=indicator.frequency).first():
        message = f"This is the budget for “{spending}”, so they must have the same frequency."
        return [ErrorDetail(message, code="budget_period_mismatch")]
    return []


def validate_comparison(indicator: Indicator) -> list[str]:
    other = indicator.compare_with
    if other and (other.pk == indicator.pk or other.unit != indicator.unit):
        return [ErrorDetail("Choose a different indicator with the same unit.", code="invalid_comparison")]
    if indicator.is_compared_with_budget and (other is None or other.unit != Indicator.Unit.POUNDS):
        return [ErrorDetail("Choose the budget. Both indicators must be in pounds.", code="invalid_budget")]
    if indicator.is_compared_with_budget and indicator.pk and forecasts.is_budget(indicator):
        return [ErrorDetail("This indicator is a budget, so it cannot also be spending.", code="invalid_budget")]
    # The scorecard explains a stored link that does not work. It must not block other changes, such as a new owner.
    is_unchanged = _is_stored(indicator, "compare_with_id", "is_compared_with_budget", "frequency")
    if other and indicator.is_compared_with_budget and not is_unchanged:
        return _validate_budget_periods(indicator, other)
    return []


def _validate_budget_periods(spending: Indicator, budget: Indicator) -> list[str]:
    if spending.frequency != budget.frequency:
        message = budgets.describe_frequencies(spending, budget)
        if budget.frequency == Indicator.Frequency.YEARLY:
            message += " Use a yearly indicator for the spending, and enter the year’s total as a “Figure so far”."
    else:
        message = budgets.describe_period_kinds(_list_stored_periods(spending), _list_stored_periods(budget))
    return [ErrorDetail(message, code="budget_period_mismatch")] if message else []


def _is_stored(indicator: Indicator, *names: str) -> bool:
    """Return whether the database already has these fields' values."""
    values = {name: getattr(indicator, name) for name in names}
    return Indicator.objects.filter(pk=indicator.pk, **values).exists()


def save_indicator(*, indicator: Indicator, by: Actor) -> Indicator:
    """Create or update an indicator."""
    with chain.write_transaction():
        raise_if_errors(validate_indicator(indicator=indicator, by=by))
        before = Indicator.objects.filter(pk=indicator.pk).values_list("is_public", "unit").first()
        chain.save_with_entry(indicator, action="indicator.updated" if indicator.pk else "indicator.created", by=by)
        if before not in (None, (indicator.is_public, indicator.unit)):  # search holds the text of snapshots
            send_changed_signals(indicator)
        return indicator


def create_default_indicators(*, by: Actor) -> None:
    """Create the usual SEND indicators, unless the site already has an indicator."""
    with chain.write_transaction():
        if not Indicator.objects.exists():
            for default in DEFAULT_INDICATORS:
                save_indicator(indicator=default.build(), by=by)


def validate_periods(indicator: Indicator, periods: Iterable[Period]) -> list[str]:
    """Check that an indicator would have one type of period: 2022 and 2021/22 can be the same count."""
    periods = list(periods)
    if misfit := _find_misfit(indicator, periods):
        message = f"This indicator is {indicator.frequency}, so it cannot have a reading for {misfit.label}."
        return [ErrorDetail(message, code="wrong_period_type")]
    existing = {period.kind for period in _list_stored_periods(indicator)}
    kinds = {period.kind for period in periods}
    if len(kinds) > 1:
        message = f"The table mixes {' and '.join(sorted(kinds))}. Filter on time_identifier."
        return [ErrorDetail(message, code="mixed_period_types")]
    if existing and kinds - existing:
        message = f"This indicator uses {existing.pop()}. Use a separate indicator for {kinds.pop()}."
        return [ErrorDetail(message, code="wrong_period_type")]
    return []


def validate_new_period(*, indicator: Indicator, area: Area, period: Period) -> list[str]:
    if errors := validate_periods(indicator, [period]):
        return errors
    if indicator.readings.filter(area_code__in=list_codes(area.code), period=period.label).exists():
        message = f"{area.name} already has a reading for {period.label}. Edit that reading instead."
        return [ErrorDetail(message, code="duplicate_reading")]
    return []


def save_figure(
    *, indicator: Indicator, period: Period, value: Decimal, by: Actor, kind: str = "", entered_on: date | None = None
) -> Reading:
    """Add the council's reading for a period, or replace it if there is one.

    Without a `kind`, a figure for a period that had not ended by `entered_on` is a private forecast, unless it
    repeats the stored figure or corrects an actual.
    """
    entered_on = entered_on or timezone.localdate()
    with chain.write_transaction():
        council = get_council()
        if council is None:
            raise ActionError([ErrorDetail(NO_COUNCIL, code="no_council")])
        readings = indicator.readings.filter(area_code__in=list_codes(council.code))
        reading = readings.filter(period=period.label, period_start=period.start).first()
        kind = kind or choose_kind(indicator, period, value, stored=reading, entered_on=entered_on)
        if reading is None:
            return add_reading(indicator=indicator, area=council, period=period, value=value, kind=kind, by=by)
        publish = stays_published(reading, value, kind)
        return correct_reading(reading=reading, value=value, kind=kind, publish=publish, by=by)


def choose_kind(
    indicator: Indicator, period: Period, value: Decimal, *, stored: Reading | None, entered_on: date
) -> str:
    default_kind = forecasts.get_default_kind(indicator, period, entered_on)
    if stored is None or default_kind != Reading.Kind.FORECAST:
        return default_kind
    return stored.kind if value == stored.value or stored.kind == Reading.Kind.ACTUAL else default_kind


def stays_published(stored: Reading, value: Decimal, kind: str) -> bool:
    """Return whether a figure only repeats a public one. A changed forecast must be published again."""
    return (stored.value, stored.kind) == (value, kind) and not stored.is_private


def add_reading(
    *,
    indicator: Indicator,
    area: Area,
    period: Period,
    value: Decimal,
    by: Actor,
    source: str = "",
    kind: str = "",
    publish: bool = False,
) -> Reading:
    """Without a `kind`, a period that has not ended gets a forecast. A forecast is private unless `publish` is set."""
    today = timezone.localdate()
    with chain.write_transaction():
        kind = kind or forecasts.get_default_kind(indicator, period, today)
        raise_if_errors(
            validate_reporter(indicator, by)
            + validate_new_period(indicator=indicator, area=area, period=period)
            + validate_value(value, indicator.unit)
            + forecasts.validate_kind(kind, indicator, period)
        )
        reading = indicator.readings.create(
            level=area.level,
            area_code=area.code,
            area_name=area.name,
            region_code=area.region_code,
            period=period.label,
            period_start=period.start,
            value=value,
            kind=kind,
            is_private=kind == Reading.Kind.FORECAST and not publish,
            release=f"{LOCAL_RELEASE} from {source}" if source else LOCAL_RELEASE,
            published_on=today,
        )
        why = f"{reading}: {_describe(reading, indicator)}"
        action = "indicator.forecast_added" if reading.is_private else "indicator.reading_added"
        chain.save_with_entry(_reload(indicator), action=action, by=by, why=why)
    return reading


def correct_reading(*, reading: Reading, value: Decimal, by: Actor, kind: str = "", publish: bool = False) -> Reading:
    """Change a reading's value or kind. A forecast is private afterwards unless `publish` is set."""
    today = timezone.localdate()
    with chain.write_transaction():
        reading.refresh_from_db()
        indicator = _reload(reading.indicator)
        old = copy(reading)
        reading.kind = kind or old.kind
        reading.is_private = reading.kind == Reading.Kind.FORECAST and not publish
        errors = validate_reporter(indicator, by) + validate_value(value, indicator.unit)
        if reading.kind != old.kind:
            errors += forecasts.validate_kind(reading.kind, indicator, Period(reading.period_start, reading.period))
        raise_if_errors(errors)
        if (value, reading.label) == (old.value, old.label):
            return reading
        if value != old.value:
            reading.previous_value = old.value
            reading.value = value
            reading.symbol = ""
            reading.footnotes = ""
            reading.release = LOCAL_RELEASE
            reading.revised_on = today
            reading.earlier_revisions = list_revisions(old)
        if reading.label != old.label:
            forecasts.start_afresh(reading, today)
        reading.save()
        why = f"{reading}: from {_describe(old, indicator)} to {_describe(reading, indicator)}"
        action = "indicator.forecast_changed" if old.is_private or reading.is_private else "indicator.reading_changed"
        chain.save_with_entry(indicator, action=action, by=by, why=why)
    return reading


def delete_reading(*, reading: Reading, by: Actor) -> None:
    with chain.write_transaction():
        raise_if_errors(validate_editor(reading.indicator, by=by))
        why = f"{reading}: {_describe(reading, reading.indicator)}"
        action = "indicator.forecast_deleted" if reading.is_private else "indicator.reading_deleted"
        reading.delete()
        chain.save_with_entry(_reload(reading.indicator), action=action, by=by, why=why)


def validate_import(*, indicator: Indicator, extract: Extract, release: str, by: Actor) -> list[str]:
    errors = validate_editor(indicator, by=by) if indicator.pk else validate_indicator(indicator=indicator, by=by)
    if max(len(release), len(extract.column)) > 200:
        message = "The release and the column name must each be 200 characters or fewer."
        errors.append(ErrorDetail(message, code="too_long"))
    errors += validate_periods(indicator, {observation.period for observation in extract.observations})
    bad_values = (
        ErrorDetail(f"Line {observation.line}: {error}", code="invalid_value")
        for observation in extract.observations
        for error in validate_value(observation.value, indicator.unit)
    )
    if listed := list(islice(bad_values, MAX_ERRORS)):
        errors += [*listed, ErrorDetail("Check the column, and the unit of the indicator.", code="invalid_value")]
    return errors


def import_readings(
    *,
    indicator: Indicator,
    extract: Extract,
    by: Actor,
    release: str = "",
    dry_run: bool = False,
    published_on: date | None = None,
) -> ImportResult:
    """Store all of an extract or none of it, creating `indicator` if it is unsaved. The later release wins."""
    latest = max(observation.period for observation in extract.observations)
    result = ImportResult(skipped=extract.skipped)
    with unredacted() if dry_run else chain.write_transaction():
        indicator = _reload(indicator) if indicator.pk else indicator
        raise_if_errors(validate_import(indicator=indicator, extract=extract, release=release, by=by))
        raise_if_errors(validate_release_date(published_on, latest))
        if indicator.pk is None and not dry_run:
            chain.save_with_entry(indicator, action="indicator.created", by=by)
        readings = _merge(indicator, extract, release, latest, result, published_on)
        written = 0
        while batch := list(islice(readings, BATCH_SIZE)):
            if not dry_run:
                written += len(batch)
                Reading.objects.bulk_create(
                    batch,
                    update_conflicts=True,
                    unique_fields=["indicator", "area_code", "period"],
                    update_fields=[
                        *IMPORTED_FIELDS,
                        "previous_value",
                        "published_on",
                        "revised_on",
                        "earlier_revisions",
                    ],
                )
        if written:
            indicator.import_column = extract.column
            indicator.import_filters = extract.filters
            why = f"{release or extract.column}: {result}"
            chain.save_with_entry(indicator, action="indicator.imported", by=by, why=why)
    return result


def validate_release_importer(by: Actor) -> list[str]:
    return validate_editor(by=by) or ([] if get_council() else [ErrorDetail(NO_COUNCIL, code="no_council")])


def validate_release(*, release: Release, by: Actor, published_on: date | None) -> list[str]:
    errors = validate_release_importer(by)
    council = get_council()
    if errors or council is None:
        return errors
    codes = {observation.area_code for _, extract in release.extracts for observation in extract.observations}
    if codes.isdisjoint(list_codes(council.code)):
        message = (
            f"This file has no figures for the area code {council.code}. "
            "Ask an administrator to check the council’s ONS code under Settings."
        )
        return [ErrorDetail(message, code="council_not_in_release")]
    return validate_release_date(published_on, release.latest)


def import_release(
    *, release: Release, by: Actor, dry_run: bool = False, published_on: date | None = None
) -> list[ImportResult]:
    """Store each of a release's extracts that is valid, and return a result for every one."""
    name = release.name
    results = []
    with unredacted() if dry_run else chain.write_transaction():
        raise_if_errors(validate_release(release=release, by=by, published_on=published_on))
        for indicator, extract in release.extracts:
            try:
                result = import_readings(
                    indicator=indicator,
                    extract=extract,
                    release=name,
                    published_on=published_on,
                    dry_run=dry_run,
                    by=by,
                )
            except ActionError as error:
                result = ImportResult(errors=list(error.reasons))
            results.append(result)
    return results


def _merge(
    indicator: Indicator,
    extract: Extract,
    release: str,
    latest: Period,
    result: ImportResult,
    published_on: date | None,
) -> Iterator[Reading]:
    """Yield the readings to write, and count them in `result`. Stored readings are loaded a batch at a time."""
    observations = sorted(extract.observations, key=lambda observation: observation.area_code)
    released_on = published_on or timezone.localdate()
    is_spending = indicator.unit == Indicator.Unit.POUNDS and not forecasts.is_budget(indicator)
    for start in range(0, len(observations), BATCH_SIZE):
        batch = observations[start : start + BATCH_SIZE]
        matching = Reading.objects.filter(indicator_id=indicator.pk or 0, area_code__in={o.area_code for o in batch})
        stored = {(reading.area_code, reading.period): reading for reading in matching}
        for observation in batch:
            old = stored.get((observation.area_code, observation.period.label))
            kind = forecasts.get_imported_kind(observation.period, released_on, is_spending=is_spending)
            reading = Reading(
                indicator_id=indicator.pk,
                level=observation.level,
                area_code=observation.area_code,
                area_name=observation.area_name,
                region_code=observation.region_code,
                dfe_code=observation.dfe_code or (old.dfe_code if old else ""),
                period=observation.period.label,
                period_start=observation.period.start,
                value=observation.value,
                kind=kind,
                is_private=kind == Reading.Kind.FORECAST,
                symbol=observation.symbol,
                footnotes=(extract.footnotes or {}).get(observation.area_name, ""),
                release=release or f"Data to {latest.label}",
                release_period_start=latest.start,
            )
            set_import_dates(reading, old, latest, published_on)
            if old is None:
                result.new += 1
            elif old.release_period_start and old.release_period_start > latest.start:
                result.kept += 1
                continue
            elif (old.value, old.symbol, old.kind) != (reading.value, reading.symbol, reading.kind):
                result.revised += 1
                _revise(reading, old, released_on)
                if len(result.revisions) < MAX_LISTED_REVISIONS:
                    before, after = (format_reading(r, indicator.unit) for r in (old, reading))
                    result.revisions.append(f"{reading}: from {before} to {after}")
            else:
                result.unchanged += 1
                reading.is_private = old.is_private
                reading.previous_value = old.previous_value
                if extract.footnotes is None:
                    reading.footnotes = old.footnotes
                if not release and old.release_period_start == latest.start:
                    reading.release = old.release
                if _get_imported_values(old) == _get_imported_values(reading):
                    continue
            result.forecasts += reading.is_private
            yield reading


def _revise(reading: Reading, old: Reading, released_on: date) -> None:
    if reading.label == old.label:
        reading.previous_value = old.value
    else:
        forecasts.start_afresh(reading, released_on)


def _list_stored_periods(indicator: Indicator) -> list[Period]:
    stored = indicator.readings.order_by().values_list("period_start", "period").distinct() if indicator.pk else []
    return [Period(start, label) for start, label in stored]


def _find_misfit(indicator: Indicator, periods: Iterable[Period]) -> Period | None:
    """Return a period that is not one of a monthly, quarterly or termly indicator's."""
    cycle = indicator.frequency
    if cycle not in START_MONTHS:
        return None
    return next((period for period in periods if period not in list_periods(cycle, period.start, period.start)), None)


def _get_imported_values(reading: Reading) -> list[Any]:
    return [getattr(reading, name) for name in (*IMPORTED_FIELDS, "published_on")]


def _reload(indicator: Indicator) -> Indicator:
    """Fetch the indicator inside the transaction, so that recording a reading cannot undo someone else's edit."""
    return Indicator.objects.get(pk=indicator.pk)


def _describe(reading: Reading, indicator: Indicator) -> str:
    """Format a reading for the ledger, which can be exported and so must not hold small counts."""
    if is_small_count(reading.value, indicator.unit):
        return add_label("fewer than 5", reading.label)
    return format_reading(reading, indicator.unit)
