"""The reasons for flagging a message from the public."""

from django.db import models


class FlagReason(models.TextChoices):
    """The reason that staff must read a message. A flagged row with no reason counts as urgent."""

    EMERGENCY = "emergency", "The message says or strongly suggests that someone is in danger."
    REFERRED = "referred", "A member of staff referred the message to safeguarding."
    REFERRAL_UNDONE = "referral_undone", "The message was referred to safeguarding, and a moderator undid that."
    POSSIBLE = "possible", "An automatic check found a weak sign that someone may need help."
    NOT_ENGLISH = (
        "not_english",
        "The message does not seem to be in English, so the automatic check could miss a danger. Have it translated.",
    )
    POSSIBLE_NOT_ENGLISH = (
        "possible_not_english",
        "The message does not seem to be in English, and has a weak sign that someone may need help. "
        "Have it translated.",
    )
