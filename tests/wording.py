"""Phrases that a test in one file must find, and a test in another must not.

Sharing a phrase makes rewording fail the first test, instead of leaving the second to pass for ever.
"""

BANK_HOLIDAY_HOURS = "Bank holiday hours may differ"
CORRECTED_ON = "Corrected on"
DOES_NOT_MATCH = "Does not match"
HAS_CHANGED = "has changed"
IN_DEVELOPMENT = "In development"
NOT_COUNTED = "Not counted"
NO_LONGER_MANAGES = "no longer manages this listing"
REVIEWED_BEFORE_PUBLICATION = "before it is published"
TO_FOLLOW = "to follow"
USUAL_PROCEDURE = "usual procedure"
