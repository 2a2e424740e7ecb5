"""Add the total of the council's specialist places to its indicator."""

from dataclasses import dataclass
from decimal import Decimal

from django.template.defaultfilters import pluralize

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.exceptions import raise_if_errors
from governance.indicators import actions
from governance.indicators.areas import NO_COUNCIL, get_council
from governance.indicators.periods import PART_YEARS, Period, list_periods
from governance.indicators.permissions import validate_reporter
from governance.indicators.selectors import get_cycle
from governance.models import Indicator, Reading
from localoffer.models import SchoolImport
from localoffer.schools.sufficiency import add_up, list_specialist_schools
from signpost.dates import format_date
from signpost.errors import ErrorDetail

SLUG = "specialist-places"
TITLE = "Specialist places"
SOURCE = "Get Information About Schools"
DEFINITION = (
    "Places in local special schools (including independent ones), specialist bases, alternative provision and "
    "specialist colleges."
)


@dataclass(frozen=True, slots=True)
class ProposedReading:
    """The reading that an import supports. `indicator` is unsaved if the site does not have one yet."""

    indicator: Indicator
    period: Period
    places: int | None
    source: str
    is_complete: bool

    @property
    def summary(self) -> str:
        return "" if self.places is None else f"{self.places:,} place{pluralize(self.places)} for {self.period.label}"


def propose_reading(school_import: SchoolImport) -> ProposedReading:
    indicator = _find_indicator()
    day = school_import.as_of
    total = add_up(list_specialist_schools(school_import.authority))
    source = f"{SOURCE}, {format_date(day)}"
    if missing := total.without_places:
        source += f" (no figure for {missing} school{pluralize(missing)})"
    cycle = get_cycle(indicator)
    [period] = list_periods("monthly" if cycle == PART_YEARS else cycle, day, day)
    return ProposedReading(indicator, period, total.places, source, school_import.is_complete)


def validate_reading(*, proposal: ProposedReading, by: Actor) -> list[str]:
    indicator = proposal.indicator
    council = get_council()
    errors = validate_reporter(indicator, by)
    if not proposal.is_complete:
        message = (
            "The last import did not bring in all of the council’s schools. Ask an editor to import the full file."
        )
        errors.append(ErrorDetail(message, code="incomplete_import"))
    if proposal.places is None:
        errors.append(ErrorDetail("No school gives its number of specialist places.", code="no_places"))
    if indicator.unit != Indicator.Unit.COUNT:
        errors.append(ErrorDetail(f"The unit of “{indicator}” must be a count.", code="wrong_unit"))
    if council is None:
        errors.append(ErrorDetail(NO_COUNCIL, code="no_council"))
    elif indicator.pk:
        errors += actions.validate_new_period(indicator=indicator, area=council, period=proposal.period)
    return errors


def record_places(*, school_import: SchoolImport, shown: str, by: Actor) -> Reading:
    """Add the reading, and the indicator if needed. `shown` is the `summary` that the officer agreed to."""
    with chain.write_transaction():
        proposal = propose_reading(school_import)
        council = get_council()
        errors = validate_reading(proposal=proposal, by=by)
        if shown != proposal.summary:
            errors.append(ErrorDetail("The figures have changed. Check them and try again.", code="figures_changed"))
        raise_if_errors(errors)
        assert council is not None
        assert proposal.places is not None
        if proposal.indicator.pk is None:
            actions.save_indicator(indicator=proposal.indicator, by=by)
        return actions.add_reading(
            indicator=proposal.indicator,
            area=council,
            period=proposal.period,
            value=Decimal(proposal.places),
            source=proposal.source,
            kind=Reading.Kind.ACTUAL,  # a count on one day
            by=by,
        )


def _find_indicator() -> Indicator:
    existing = Indicator.objects.filter(slug=SLUG).first() or Indicator.objects.filter(title__iexact=TITLE).first()
    return existing or Indicator(
        slug=SLUG,
        title=TITLE,
        definition=DEFINITION,
        source=f"{actions.DFE}, {SOURCE}",
        frequency=Indicator.Frequency.TERMLY,
        is_public=False,
    )
