"""Find the restrictions in a text that a guess at its sessions leaves out."""

from collections.abc import Iterable, Sequence

from localoffer.when.claims import Claim, find_claims
from localoffer.when.fitting import Values, fits, get_days
from localoffer.when.reader import read_when
from localoffer.when.types import Doubt, Kind

# These say when a session is, and not when it is off.
_NOT_RESTRICTIONS = (Kind.DAY, Kind.DAYS, Kind.HOURS, Kind.DATES, Kind.WORD)
# “Usually Thursdays” is fairly shown as every Thursday, unlike “some Thursdays”.
_MILD_HEDGES = ("usually", "normally", "most")


def find_unused_restrictions(texts: Iterable[str], guesses: Sequence[Values]) -> list[str]:
    days = get_days(*guesses)
    unused = []
    for text in texts:
        for claim in filter(_is_restriction, find_claims(text)):
            if _has_unclear_subject(claim, text) or not any(fits(claim, guess, days) for guess in guesses):
                unused.append(claim.words)
    return list(dict.fromkeys(unused))


def _is_restriction(claim: Claim) -> bool:
    return claim.kind not in _NOT_RESTRICTIONS and not claim.words.lower().startswith(_MILD_HEDGES)


def _has_unclear_subject(claim: Claim, text: str) -> bool:
    """Detect “outdoors April to October”, where the guess may have given the months to the wrong thing."""
    return claim.kind == Kind.MONTH_RANGE and bool({Doubt.UNREAD, Doubt.WHICH_SESSION} & set(read_when(text).doubts))
