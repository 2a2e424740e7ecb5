"""Check a table of local figures without writing anything, then save all of it or none."""

import difflib
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from decimal import Decimal

from django.db.models import Max
from django.utils import timezone

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.exceptions import ActionError, raise_if_errors
from governance.indicators import actions, forecasts
from governance.indicators.areas import get_council, list_codes
from governance.indicators.imports import table
from governance.indicators.imports.dfe import MAX_ERRORS
from governance.indicators.imports.table import FigureRow
from governance.indicators.periods import Period
from governance.indicators.permissions import validate_reporter
from governance.indicators.selectors import choose_cycle, get_cycle
from governance.indicators.values import LOCAL_RELEASE, validate_value
from governance.models import Indicator, Reading
from governance.models.hiding.reader import unredacted
from signpost.errors import ErrorDetail
from signpost.tables.headings import name_key
from signpost.tables.reader import format_lines

FIGURES_CHANGED = ErrorDetail(
    "Nothing was saved, because an indicator or figure changed after your preview. Check the preview again.",
    code="figures_changed",
)


@dataclass(slots=True)
class Figure:
    """A row of the file. `new` is the reading as it would be saved, and `doubt` says why its size looks wrong."""

    line: int
    indicator: Indicator
    period: Period
    old: Reading | None
    new: Reading
    doubt: str = ""

    @property
    def is_changed(self) -> bool:
        return self.old is not None and (self.old.value, self.old.label) != (self.new.value, self.new.label)

    @property
    def ends_private_forecast(self) -> bool:
        return self.old is not None and self.old.is_private and not self.new.is_private

    @property
    def replaces_national_figure(self) -> bool:
        return self.old is not None and self.is_changed and not self.old.release.startswith(LOCAL_RELEASE)


def check_figures(*, rows: list[FigureRow], by: Actor, warn: Callable[[str], None]) -> list[Figure]:
    """Return what the rows would change. This only reads, so it never takes the write lock. Raises ActionError."""
    figures = []
    errors: list[str] = []
    with unredacted():
        raise_if_errors(validate_upload(by=by))
        checker = _Checker(by, warn)
        for row in rows:
            try:
                if figure := checker.read(row):
                    figures.append(figure)
            except (ValueError, ActionError) as error:
                errors.append(ErrorDetail(f"Line {row.line}: {error}", code="invalid_row"))
            if len(errors) == MAX_ERRORS:
                break
        if not (figures or errors):
            errors.append(ErrorDetail("The file has no figures. Fill in its Value column.", code="no_figures"))
        raise_if_errors(errors)
        for figure in figures:
            figure.doubt = checker.describe_doubt(figure)
    if checker.symbol_lines:
        warn(f"These lines have no figure and are ignored: {format_lines(checker.symbol_lines)}.")
    return figures


def save_figures(*, figures: list[Figure], by: Actor) -> None:
    with chain.write_transaction():
        raise_if_errors(validate_upload(by=by))
        for figure in figures:
            new = figure.new
            if figure.old is None or figure.is_changed:
                assert new.value is not None
                actions.save_figure(
                    indicator=figure.indicator, period=figure.period, value=new.value, kind=new.kind, by=by
                )


def get_latest_version() -> int:
    """Each change to a reading also saves a version of its indicator."""
    return Indicator.history.aggregate(latest=Max("history_id", default=0))["latest"]


def validate_unchanged(version: int) -> list[str]:
    """Check that no figure was saved since a preview. The write lock lasts until the caller's transaction ends."""
    with chain.write_transaction():
        return [] if get_latest_version() == version else [FIGURES_CHANGED]


def validate_upload(*, by: Actor) -> list[str]:
    """Return why this person cannot upload figures. Each row has its own checks."""
    return actions.validate_release_importer(by)


class _Checker:
    def __init__(self, by: Actor, warn: Callable[[str], None]) -> None:
        self.by = by
        self.warn = warn
        self.today = timezone.localdate()
        self.symbol_lines: list[int] = []
        self.first_lines: dict[tuple[int, Period], int] = {}
        self.by_title: dict[str, set[Indicator]] = defaultdict(set)
        self.by_slug: dict[str, Indicator] = {}
        for indicator in Indicator.objects.all():
            self.by_title[name_key(indicator.title)].add(indicator)
            self.by_slug[indicator.slug] = indicator
        # The council's readings by indicator ID: those that are stored, and those that the file would save.
        self.stored: dict[int, dict[Period, Reading]] = defaultdict(dict)
        self.uploaded: dict[int, dict[Period, Reading]] = defaultdict(dict)
        council = get_council()
        assert council is not None
        for reading in Reading.objects.filter(area_code__in=list_codes(council.code)).prefetch_related("indicator"):
            self.stored[reading.indicator_id][Period(reading.period_start, reading.period)] = reading

    def read(self, row: FigureRow) -> Figure | None:
        """Return None for a row with no figure, such as one of the template's that was not filled in."""
        if not row.value:
            return None
        indicator = self._find_indicator(row.indicator)
        value = table.read_value(row.value, indicator.unit)
        if value is None:
            self.symbol_lines.append(row.line)
            return None
        period = self._read_period(row, indicator)
        old = self.stored[indicator.pk].get(period)
        kind = table.read_kind(row.kind)
        # Otherwise last year's forecast, left in the spreadsheet, would be published as the actual.
        if old and old.value == value and not kind:
            if old.kind != Reading.Kind.ACTUAL and period.end < self.today:
                self.warn(f"Line {row.line} repeats the {old.label}. If it is final, give its Type as Actual.")
            return Figure(row.line, indicator, period, old, old)
        new = self._build_reading(indicator, period, value, kind, old)
        self.uploaded[indicator.pk][period] = new
        return Figure(row.line, indicator, period, old, new)

    def describe_doubt(self, figure: Figure) -> str:
        """Compare a new value with its own indicator's figures, then with those of its budget or spending."""
        if figure.old and figure.old.value == figure.new.value:
            return ""
        for indicator in [figure.indicator, *self._list_linked(figure.indicator)]:
            # The stored figures come first, because a whole file can be in thousands.
            others = self.stored[indicator.pk] or self.uploaded[indicator.pk]
            if doubt := table.describe_scale_doubt(figure.new, others.values()):
                return doubt
        return ""

    def _list_linked(self, indicator: Indicator) -> list[Indicator]:
        """Return the indicator's budget or spending. A doubt quotes their figures, which may be private."""
        linked = []
        for other in self.by_slug.values():
            is_its_budget = indicator.is_compared_with_budget and indicator.compare_with_id == other.pk
            is_its_spending = other.is_compared_with_budget and other.compare_with_id == indicator.pk
            if is_its_budget or is_its_spending:
                linked.append(other)
        return [other for other in linked if not validate_reporter(other, self.by)]

    def _build_reading(
        self, indicator: Indicator, period: Period, value: Decimal, kind: str, old: Reading | None
    ) -> Reading:
        """Return the unsaved reading that `save_figure` would store. Raises ActionError if it would refuse."""
        kind = kind or actions.choose_kind(indicator, period, value, stored=old, entered_on=self.today)
        errors = validate_reporter(indicator, self.by) + validate_value(value, indicator.unit)
        if old is None:
            errors += actions.validate_periods(indicator, [period])
        if old is None or old.kind != kind:
            errors += forecasts.validate_kind(kind, indicator, period)
        raise_if_errors(errors)
        stays_published = old is not None and actions.stays_published(old, value, kind)
        return Reading(
            indicator=indicator,
            period=period.label,
            period_start=period.start,
            value=value,
            kind=kind,
            is_private=kind == Reading.Kind.FORECAST and not stays_published,
        )

    def _find_indicator(self, name: str) -> Indicator:
        slug = name.rstrip("/").rpartition("/indicators/")[2]
        if slug in self.by_slug:
            return self.by_slug[slug]
        key = name_key(name)
        found = list(self.by_title.get(key, ()))
        if len(found) > 1:
            raise ValueError(f"More than one indicator is called “{name}”. Give its web address instead.")
        if found:
            return found[0]
        if not name:
            raise ValueError("The indicator is empty.")
        titles = [indicator.title for indicator in self.by_slug.values()]
        similar = difflib.get_close_matches(name[:200], titles, n=1)
        advice = (
            f"Did you mean “{similar[0]}”? If not, add it under Indicators."
            if similar
            else "Add it under Indicators first."
        )
        raise ValueError(f"There is no indicator called “{name[:200]}”. {advice}")

    def _read_period(self, row: FigureRow, indicator: Indicator) -> Period:
        earlier = next(iter(self.uploaded[indicator.pk]), None)
        is_first = not (earlier or indicator.frequency or indicator.readings.exists())
        cycle = choose_cycle(indicator, earlier) if earlier else get_cycle(indicator)
        period = table.read_period(row.period, cycle, is_first=is_first)
        if earlier and earlier.kind != period.kind:
            raise ValueError(f"This indicator uses {earlier.kind}. Use a separate indicator for {period.kind}.")
        first_line = self.first_lines.setdefault((indicator.pk, period), row.line)
        if first_line != row.line:
            raise ValueError(f"Line {first_line} is also for {period.label}. Rows are never added up, so remove one.")
        if is_first and "/" in period.label and not any(map(str.isalpha, row.period)):
            self.warn(
                f"“{indicator}” has no figures yet, so it will use {period.kind}. To choose, write "
                f"“{period.label} financial year” or “{period.label} academic year” on line {row.line}."
            )
        return period
