"""Save a table of local figures: all of it, or none."""

import difflib
from collections import defaultdict
from collections.abc import Callable, Collection
from dataclasses import dataclass

from django.db import transaction
from django.db.models import Max
from django.utils import timezone

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.exceptions import ActionError, raise_if_errors
from governance.indicators import actions
from governance.indicators.areas import get_council, list_codes
from governance.indicators.imports import cells
from governance.indicators.imports.dfe import MAX_ERRORS
from governance.indicators.imports.table import FigureRow
from governance.indicators.periods import Period
from governance.indicators.selectors import get_cycle
from governance.indicators.values import LOCAL_RELEASE
from governance.models import Indicator, Reading
from signpost.errors import ErrorDetail
from signpost.tables.headings import normalise_heading
from signpost.tables.reader import format_lines

FIGURES_CHANGED = ErrorDetail(
    "Nothing was saved, because an indicator or figure changed after your preview. Check the preview again.",
    code="figures_changed",
)


@dataclass(frozen=True, slots=True)
class SavedFigure:
    line: int
    indicator: Indicator
    period: Period
    old: Reading | None
    new: Reading

    @property
    def is_changed(self) -> bool:
        return self.old is not None and (self.old.value, self.old.label) != (self.new.value, self.new.label)

    @property
    def ends_private_forecast(self) -> bool:
        return self.old is not None and self.old.is_private and not self.new.is_private

    @property
    def replaces_national_figure(self) -> bool:
        return self.old is not None and self.is_changed and not self.old.release.startswith(LOCAL_RELEASE)


def import_figures(
    *, rows: list[FigureRow], by: Actor, warn: Callable[[str], None], keep: Collection[int] = (), dry_run: bool = False
) -> list[SavedFigure]:
    """A dry run saves the figures and rolls back, so that its preview cannot differ from the import.

    `keep` has the lines whose stored figure stays as it is.
    """
    saved = []
    errors: list[str] = []
    with chain.write_transaction():
        raise_if_errors(validate_upload(by=by))
        importer = _Importer(by, warn)
        for row in rows:
            try:
                if figure := importer.save(row, keep_stored=row.line in keep):
                    saved.append(figure)
            except (ValueError, ActionError) as error:
                errors.append(ErrorDetail(f"Line {row.line}: {error}", code="invalid_row"))
            if len(errors) == MAX_ERRORS:
                break
        if not (saved or errors):
            errors.append(ErrorDetail("The file has no figures. Fill in its Value column.", code="no_figures"))
        raise_if_errors(errors)
        if dry_run:
            transaction.set_rollback(True)
    if importer.symbol_lines:
        warn(f"These lines have no figure and are ignored: {format_lines(importer.symbol_lines)}.")
    return saved


def get_latest_version() -> int:
    """Each change to a reading also saves a version of its indicator."""
    return Indicator.history.aggregate(latest=Max("history_id", default=0))["latest"]


def validate_unchanged(version: int) -> list[str]:
    """Check that no figure was saved since a preview. The write lock lasts until the caller's transaction ends."""
    with chain.write_transaction():
        return [] if get_latest_version() == version else [FIGURES_CHANGED]


def validate_upload(*, by: Actor) -> list[str]:
    """Return why this person cannot upload figures. Each row is checked as it is saved."""
    return actions.validate_release_importer(by)


class _Importer:
    def __init__(self, by: Actor, warn: Callable[[str], None]) -> None:
        self.by = by
        self.warn = warn
        self.symbol_lines: list[int] = []
        self.first_lines: dict[tuple[int, Period], int] = {}
        self.by_title: dict[str, set[Indicator]] = defaultdict(set)
        self.by_slug: dict[str, Indicator] = {}
        for indicator in Indicator.objects.all():
            self.by_title[normalise_heading(indicator.title)].add(indicator)
            self.by_slug[indicator.slug] = indicator
        council = get_council()
        assert council is not None
        own = Reading.objects.filter(area_code__in=list_codes(council.code))
        self.stored = {(reading.indicator_id, Period(reading.period_start, reading.period)): reading for reading in own}

    def save(self, row: FigureRow, *, keep_stored: bool) -> SavedFigure | None:
        """Return None for a row with no figure, such as one of the template's that was not filled in."""
        if not row.value:
            return None
        indicator = self._find_indicator(row.indicator)
        value = cells.read_value(row.value, indicator.unit)
        if value is None:
            self.symbol_lines.append(row.line)
            return None
        period = self._read_period(row, indicator)
        old = self.stored.get((indicator.pk, period))
        kind = cells.read_kind(row.kind)
        if old and keep_stored:
            return SavedFigure(row.line, indicator, period, old, old)
        # Otherwise last year's forecast, left in the spreadsheet, would be published as the actual.
        if old and old.value == value and not kind:
            if old.kind != Reading.Kind.ACTUAL and period.end < timezone.localdate():
                self.warn(f"Line {row.line} repeats the {old.label}. If it is final, give its Type as Actual.")
            return SavedFigure(row.line, indicator, period, old, old)
        new = actions.save_figure(indicator=indicator, period=period, value=value, kind=kind, by=self.by)
        return SavedFigure(row.line, indicator, period, old, new)

    def _find_indicator(self, name: str) -> Indicator:
        slug = name.rstrip("/").rpartition("/indicators/")[2]
        if slug in self.by_slug:
            return self.by_slug[slug]
        key = normalise_heading(name)
        found = list(self.by_title.get(key, ()))
        if len(found) > 1:
            raise ValueError(f"More than one indicator is called “{name}”. Give its web address instead.")
        if found:
            return found[0]
        if not name:
            raise ValueError("The indicator is empty.")
        titles = [indicator.title for indicator in self.by_slug.values()]
        similar = difflib.get_close_matches(name[:200], titles, n=1)
        advice = f"Did you mean “{similar[0]}”?" if similar else "Add it under Indicators first."
        raise ValueError(f"There is no indicator called “{name[:200]}”. {advice}")

    def _read_period(self, row: FigureRow, indicator: Indicator) -> Period:
        is_first = not indicator.frequency and not indicator.readings.exists()
        period = cells.read_period(row.period, get_cycle(indicator), is_first=is_first)
        first_line = self.first_lines.setdefault((indicator.pk, period), row.line)
        if first_line != row.line:
            raise ValueError(f"Line {first_line} is also for {period.label}. Rows are never added up, so remove one.")
        if is_first and "/" in period.label and not any(map(str.isalpha, row.period)):
            self.warn(
                f"“{indicator}” has no figures yet, so it will use {period.kind}. To choose, write "
                f"“{period.label} financial year” or “{period.label} academic year” on line {row.line}."
            )
        return period
