"""Choose the urgent contacts that suit a crisis theme."""

from collections.abc import Collection, Sequence
from itertools import chain

MAX_HELPLINES = 2
# The slugs of the best two contacts for each theme, with the most pressing theme first.
CONTACTS_BY_THEME = {
    "suicide": ("nhs-111", "samaritans"),
    "self-harm": ("nhs-111", "shout"),
    "abuse": ("childline", "domestic-abuse"),
    "assault": ("childline", "domestic-abuse"),
    "terminal illness": ("samaritans", "nhs-111"),
}
# When the kind of danger is unknown: one for a child with any worry, and one for all ages.
GENERAL_CONTACTS = ("childline", "nhs-111")


def choose_helplines(themes: Collection[str], available: Sequence[str]) -> list[str]:
    """Return up to two slugs from `available`. With several themes, each one's first choice comes first.

    If a council has removed a contact, the first of its other contacts takes that place.
    """
    choices = [slugs for theme, slugs in CONTACTS_BY_THEME.items() if theme in themes] or [GENERAL_CONTACTS]
    ranked = dict.fromkeys(chain(*zip(*choices, strict=True), available))
    return [slug for slug in ranked if slug in available][:MAX_HELPLINES]
