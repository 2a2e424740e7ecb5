"""Whether those to whom we send people in danger can be relied on: somebody of the council has to have checked their
numbers within half a year, and none may be a placeholder."""

from collections.abc import Iterable, Iterator
from datetime import date, timedelta

from search.lib.placeholders import placeholder
from search.models import CrisisContact

GOOD_FOR = timedelta(days=183)
# So long before it is too late, editors are told.
NOTICE = timedelta(days=31)


def refusals(contacts: Iterable[CrisisContact], *, on: date) -> Iterator[str]:
    """Why people in danger should not be sent to these on that day: a sentence for each that is not right."""
    contacts = list(contacts)
    if not contacts:
        yield "There are no crisis contacts. `manage.py set_up` loads the national numbers."
    for each in contacts:
        if not_real := placeholder(f"{each.phone}\n{each.text}\n{each.url}"):
            yield f"{each.name}: {not_real} is a placeholder."
        elif each.confirmed_on is None:
            yield f"{each.name}: nobody has confirmed this number yet."
        elif on - each.confirmed_on > GOOD_FOR:
            yield f"{each.name}: nobody has confirmed this number since {each.confirmed_on:%-d %B %Y}."
