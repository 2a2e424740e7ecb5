"""Screen text from the public for signs of danger, notify staff, and remind them until somebody has read it."""

from datetime import datetime, timedelta
from enum import Enum, auto

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.urls import reverse
from django.utils.text import Truncator
from wagtail.log_actions import log

from localoffer.emails import notify
from localoffer.models import Comment, OfferSettings, SafeguardingAlert
from localoffer.permissions import users_with_permission
from search.crisis import detection as crisis_detection

READ_DISCLOSURE = "read_disclosure"
# The query parameter that makes a confirmation page show the urgent contacts.
HELP_NOW = "help-now"


class Concern(Enum):
    """The detector that matched. A phrase is strong evidence; a classifier alone is often a false alarm."""

    PHRASE = auto()
    CLASSIFIER = auto()


def screen_text(text: str) -> Concern | None:
    """Run the full detector on `text`. A failure counts as a match; never raises."""
    if crisis_detection.is_named(text):
        return Concern.PHRASE
    return Concern.CLASSIFIER if crisis_detection.is_detected(text) else None


def screen_submission(*, text: str, source: str, contact: str) -> Concern | None:
    """Screen the free text of a form other than a comment, and raise an alert for the moderators if it matches."""
    concern = screen_text(text)
    if concern is not None:
        raise_alert(text=text, source=source, contact=contact, is_phrase_match=concern == Concern.PHRASE)
    return concern


def raise_alert(*, text: str, source: str, contact: str, is_phrase_match: bool) -> None:
    """Save an alert and email the team. The same text raises no second alert while the first is unread."""
    alert = {"text": text, "source": Truncator(source).chars(SafeguardingAlert.SOURCE_LENGTH), "contact": contact}
    if not SafeguardingAlert.objects.filter(**alert).exists():
        SafeguardingAlert.objects.create(**alert, is_phrase_match=is_phrase_match)
        rules = OfferSettings.load()
        for address in (
            [rules.safeguarding_email] if is_phrase_match and rules.safeguarding_email else _get_team_emails()
        ):
            _email_alert(address, f"Read it within {rules.hours_to_acknowledge} hours and mark it as read:")


@transaction.atomic
def acknowledge_alert(*, alert: SafeguardingAlert, by: AbstractBaseUser) -> None:
    """Record who read the alert, then delete it so that its copy of the text is not retained."""
    log(instance=alert, action="localoffer.safeguarding_alert.acknowledge", user=by, deleted=True)
    alert.delete()


def notify_flagged_comment(comment: Comment, rules: OfferSettings) -> None:
    """Email the moderators about a comment that only a classifier flagged."""
    message = (
        "An automatic check flagged a comment as a possible safeguarding concern. Read it within "
        f"{rules.hours_to_acknowledge} hours, then mark it as read or refer it to safeguarding:"
    )
    for address in _get_team_emails():
        _email_comment(address, comment, message)


def notify_safeguarding(comment: Comment, rules: OfferSettings) -> None:
    """Email the safeguarding mailbox or, if there is none, everyone who can read disclosures."""
    instruction = f"Read it within {rules.hours_to_acknowledge} hours and mark it as read:"
    for address in [rules.safeguarding_email] if rules.safeguarding_email else _get_team_emails():
        _email_comment(address, comment, f"A comment may be a safeguarding concern. {instruction}")


def send_safeguarding_reminders(*, now: datetime) -> int:
    """Remind the moderators and the safeguarding mailbox of each referred comment, flagged comment and alert that is
    still unread after the time allowed. Returns how many there are."""
    rules = OfferSettings.load()
    deadline = now - timedelta(hours=rules.hours_to_acknowledge)
    comments = [
        *Comment.objects.unread_disclosures().filter(referred_on__lte=deadline),
        *Comment.objects.unread_flagged().filter(flagged_at__lte=deadline),
    ]
    alert_count = SafeguardingAlert.objects.filter(raised_at__lte=deadline).count()
    for address in dict.fromkeys([*_get_team_emails(), rules.safeguarding_email]):
        for comment in comments:
            _email_comment(
                address,
                comment,
                "A comment may be a safeguarding concern, and nobody has marked it as read. Read it now:",
            )
        if alert_count:
            _email_alert(address, "Nobody has marked it as read. Read it now:")
    return len(comments) + alert_count


def _email_alert(address: str, instruction: str) -> None:
    message = f"A message sent through the website may be a safeguarding concern. {instruction}"
    notify(address, "Urgent: please read a safeguarding alert", message, reverse("safeguarding-alerts"))


def _get_team_emails() -> list[str]:
    return [user.email for user in users_with_permission(READ_DISCLOSURE).order_by("pk")]


def _email_comment(address: str, comment: Comment, message: str) -> None:
    notify(address, "Urgent: please read a comment", message, f"/admin/comment/{comment.pk}/")
