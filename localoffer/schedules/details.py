"""A session's own ages and price, and whether it is online."""

from decimal import Decimal
from typing import Any, NamedTuple

from localoffer.lib.formatting import format_age_range, format_price
from search.query import oldest_at

AGES_PREFIX = "Ages: "
COST_PREFIX = "Cost: "
AgeLimits = tuple[float | None, float | None]


class SessionDetails(NamedTuple):
    """The `Schedule` fields of the same names. Where one is empty, the listing's value applies."""

    minimum_age: float | None = None
    maximum_age: float | None = None
    age_description: str = ""
    price: Decimal | None = None
    price_description: str = ""
    is_online: bool = False

    @property
    def has_age_limits(self) -> bool:
        return self.minimum_age is not None or self.maximum_age is not None

    @property
    def ages(self) -> str:
        if self.age_description:
            return AGES_PREFIX + self.age_description
        return format_age_range(self.minimum_age, self.maximum_age)

    @property
    def cost(self) -> str:
        return self.price_description or format_price(self.price)

    @property
    def cost_line(self) -> str:
        return COST_PREFIX + self.cost if self.cost else ""

    def remove_repeats(self, note: str) -> str:
        """Return a note without the lines that only repeat the ages or cost."""
        shown = {self.ages, self.cost, self.cost_line} - {""}
        return "\n".join(line for line in note.splitlines() if line.rstrip(".") not in shown)

    def get_age_limits(self, lowest: float | None, highest: float | None) -> AgeLimits:
        """Return the session's limits, given its listing's."""
        if self.minimum_age is not None:
            lowest = self.minimum_age
        if self.maximum_age is not None:
            highest = self.maximum_age
        return lowest, highest


DETAIL_FIELDS = SessionDetails._fields
NO_DETAILS = SessionDetails()


def get_details(schedule: Any) -> SessionDetails:
    """Return the details of a `Schedule`, or of a row with its columns."""
    return SessionDetails(*(getattr(schedule, name) for name in DETAIL_FIELDS))


def includes_age(limits: AgeLimits, age: float) -> bool:
    """A maximum in whole years lasts until the next birthday."""
    lowest, highest = limits
    is_young_enough = highest is None or age <= highest or int(age) == highest
    return is_young_enough and (lowest or 0) <= oldest_at(age)
