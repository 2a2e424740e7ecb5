"""Detect placeholder phone numbers and domains, which must not appear in a crisis contact."""

import re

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
