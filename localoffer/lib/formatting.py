"""Format times, prices and ages for public pages."""

from datetime import date, time
from decimal import Decimal

from signpost.dates import format_date


def format_time(at: time) -> str:
    """Format a time: `10am`, `2:30pm`, `midday`, `midnight`."""
    if (at.hour, at.minute) in ((0, 0), (12, 0)):
        return "midday" if at.hour else "midnight"
    minutes = f":{at.minute:02}" if at.minute else ""
    return f"{at.hour % 12 or 12}{minutes}{'am' if at.hour < 12 else 'pm'}"


def format_price(amount: float | Decimal | None) -> str:
    """Format a price: `£4`, `£4.50`, `Free`, or an empty string if unknown."""
    if amount is None:
        return ""
    return f"£{amount:,.2f}".removesuffix(".00") if amount else "Free"


def format_age_range(lowest: float | None, highest: float | None, with_plan: float | None = None) -> str:
    """Format an age range: `Ages 5 to 11`, `Age 16 and over`, `Up to age 4`, or an empty string if unknown."""
    if highest is None:
        return f"Age {lowest:g} and over" if lowest else ""
    if not lowest:
        text = f"Up to age {highest:g}"
    else:
        text = f"Age {lowest:g}" if lowest == highest else f"Ages {lowest:g} to {highest:g}"
    return f"{text}, or {with_plan:g} with an EHC plan" if with_plan and with_plan > highest else text


def format_waiting(is_open: bool | None, weeks: int | None, as_of: date | None) -> str:
    """Format the waiting list status, or return an empty string if unknown."""
    known = f" (as of {format_date(as_of)})" if as_of else ""
    about = f"waiting about {weeks} week{'' if weeks == 1 else 's'}" if weeks else ""
    if is_open is None:
        return f"{about.capitalize()}{known}" if about else ""
    if is_open:
        return f"List open: {about}{known}" if about else f"Places now{known}"
    return f"Full: {about}{known}" if about else f"Full now{known}"


def format_price_label(payer: str, option: str) -> str:
    """Combine payer and option without repetition: “Parent or carer (who helps in the water)”."""
    if not payer or not option or option.lower() in f"{payer.lower()} free":
        return payer or option
    return option if payer.lower() in option.lower() else f"{payer} ({option})"
