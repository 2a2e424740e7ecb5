"""Format prices and ages for public pages."""

from decimal import Decimal

from django.template.defaultfilters import pluralize


def format_price(amount: float | Decimal | None) -> str:
    """Format a price: `£4`, `£4.50`, `Free`, or an empty string if unknown."""
    if amount is None:
        return ""
    return f"£{amount:,.2f}".removesuffix(".00") if amount else "Free"


def format_age_range(lowest: float | None, highest: float | None, with_plan: float | None = None) -> str:
    """Format an age range: `Ages 5 to 11`, `Age 16 and over`, `Up to age 4`, `Ages 6 to 18 months`, or an empty
    string if unknown.
    """
    has_fraction = any(age % 1 for age in (lowest, highest) if age)
    start, end = (_format_age(age or 0) if has_fraction else f"{age or 0:g}" for age in (lowest, highest))
    if highest is None:
        return f"Age {start} and over" if lowest else ""
    if not lowest:
        text = f"Up to {end}" if has_fraction else f"Up to age {end}"
    elif start == end:
        text = f"Age {start}"
    else:
        number, _, unit = start.partition(" ")
        text = f"Ages {number if unit == end.partition(' ')[2] and ' ' not in unit else start} to {end}"
    return f"{text}, or {with_plan:g} with an EHC plan" if with_plan and with_plan > highest else text


def _format_age(age: float) -> str:
    """Format an age with its unit: `6 weeks`, `18 months`, `2 years 6 months`, `5 years`."""
    if age < 0.5 and abs(age * 12 - round(age * 12)) > 0.05:
        return _count(round(age * 52), "week")
    # 4.99 means “under 5”, so it must not round up to 5 years.
    years = int(age)
    months = min(round(age % 1 * 12), 11)
    if years < 2:
        return _count(years * 12 + months, "month")
    return f"{years} years {_count(months, 'month')}" if months else f"{years} years"


def _count(number: int, unit: str) -> str:
    return f"{number} {unit}{pluralize(number)}"


def format_price_label(payer: str, option: str) -> str:
    """Combine payer and option without repetition: “Parent or carer (who helps in the water)”."""
    if not payer or not option or option.lower() in f"{payer.lower()} free":
        return payer or option
    names_payer = payer.lower() in option.lower() or option.lower().partition(" ")[0] in payer.lower().split(" or ")
    return option if names_payer else f"{payer} ({option})"
