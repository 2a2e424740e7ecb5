"""Whether those to whom we send people in danger can be relied on: somebody of the council has to have checked their
numbers within half a year, and none may be a placeholder."""

import re
from collections.abc import Iterable, Iterator
from datetime import date, timedelta
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from search.models import CrisisContact

GOOD_FOR = timedelta(days=183)
# So long before it is too late, editors are told.
NOTICE = timedelta(days=31)

_NUMBER = re.compile(r"\+?[0-9][0-9 ()-]*")
# Numbers that Ofcom keeps for drama reach nobody, and nobody can own the addresses of RFC 2606.
_OF_DRAMA = re.compile(
    r"(?:\+?44|0)0?(?:1(?:1[3-8]|[2-6]1)4960|2079460|1914980|2896496|2920180|1632960|7700900|8081570|9098790|3069990)"
)
_OF_NOBODY = re.compile(r"\bexample\.(?:org|com|net)\b|\.(?:example|test|invalid|localhost)(?![\w.-])", re.IGNORECASE)


def placeholder(text: str) -> str:
    """The number or address in `text` that reaches nobody; empty when there is none."""
    numbers = (found[0].strip() for found in _NUMBER.finditer(text))
    invented = (number for number in numbers if _OF_DRAMA.match(re.sub(r"[ ()-]", "", number)))
    address = _OF_NOBODY.search(text)
    return next(invented, "") or (address[0] if address else "")


def refusals(contacts: Iterable["CrisisContact"], *, on: date) -> Iterator[str]:
    """Why people in danger should not be sent to these on that day: a sentence for each that is not right."""
    contacts = list(contacts)
    if not contacts:
        yield "There is nobody to send people in danger to. `manage.py set_up` loads the national numbers."
    for each in contacts:
        if not_real := placeholder(f"{each.phone}\n{each.text}\n{each.url}"):
            yield f"{each.name}: {not_real} is a placeholder."
        elif each.confirmed_on is None:
            yield f"{each.name}: nobody has confirmed this number yet."
        elif on - each.confirmed_on > GOOD_FOR:
            yield f"{each.name}: nobody has confirmed this number since {each.confirmed_on:%-d %B %Y}."
