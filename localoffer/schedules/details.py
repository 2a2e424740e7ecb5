"""A session's own ages and price, and whether it is online."""

from collections.abc import Iterable
from decimal import Decimal
from typing import Any, NamedTuple

from localoffer.lib.formatting import format_age_range, format_price
from localoffer.lib.values.prices import FREE_FOR_ALL, separate_amount
from search.query import oldest_at

AGES_PREFIX = "Ages: "
COST_PREFIX = "Cost: "
_OR = " or "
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
        if self.price == 0:
            return format_price(self.price)
        return f"{format_price(self.price)} {self.price_description}".strip()

    @property
    def is_free(self) -> bool:
        return bool(FREE_FOR_ALL.match(self.cost))

    @property
    def cost_line(self) -> str:
        return COST_PREFIX + self.cost if self.cost else ""

    def separate_price(self) -> "SessionDetails":
        """Return the details as they are stored, with the amount in `price` and not in its words."""
        price, words = separate_amount(self.price, self.price_description)
        return self._replace(price=price, price_description=words)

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


def separate_price(values: dict[str, Any]) -> dict[str, Any]:
    """Return a schedule's values as `Schedule.save()` would store them, for code that writes in bulk."""
    if not values.get("price_description"):
        return values
    price, words = separate_amount(values.get("price"), values["price_description"])
    return values | {"price": price, "price_description": words}


def join_costs(costs: Iterable[str]) -> str:
    """Return alternative prices as “£3 or £4”, or an empty string if any of them is unknown."""
    distinct = dict.fromkeys(costs)
    return "" if "" in distinct else _OR.join(distinct)


def list_costs(schedules: Iterable[Any]) -> list[str]:
    """Return each different price among a listing's sessions. An empty string stands for the listing's."""
    return list(dict.fromkeys(get_details(schedule).cost for schedule in schedules if not schedule.is_offer))


def only_repeats_costs(text: str, costs: list[str]) -> bool:
    """Return whether a listing's price in words only lists its sessions' different prices, as “£3 or £4” may."""
    return len(costs) > 1 and _split_costs(text) == _split_costs(join_costs(costs))


def _split_costs(text: str) -> set[str]:
    alternatives = text.replace("\n", _OR).split(_OR)
    return {SessionDetails(price_description=words).separate_price().cost for words in alternatives}


def includes_age(limits: AgeLimits, age: float) -> bool:
    """A maximum in whole years lasts until the next birthday."""
    lowest, highest = limits
    is_young_enough = highest is None or age <= highest or int(age) == highest
    return is_young_enough and (lowest or 0) <= oldest_at(age)
