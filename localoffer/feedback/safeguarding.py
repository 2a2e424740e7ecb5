"""Notify staff of a flagged message from the public, and remind them until somebody has read it."""

from datetime import datetime, timedelta

from django.conf import settings
from django.contrib.auth.backends import ModelBackend
from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.db.models import Q
from django.dispatch import Signal
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils.text import Truncator, get_text_list
from wagtail.log_actions import log

from localoffer.emails import notify
from localoffer.lib.screening.flag_reasons import FlagReason
from localoffer.lib.screening.messages import Screening, screen_message
from localoffer.models import Comment, OfferSettings, SafeguardingAlert
from localoffer.models.feedback import READ_TODAY, READ_TODAY_STATUSES
from localoffer.permissions import users_with_permission
from signpost.inputs.limits import MAX_LONG_TEXT
from signpost.mail import send_notification

READ_DISCLOSURE = "read_disclosure"
NO_MAILBOX = "This site has no safeguarding mailbox, so you must pass any concern to the safeguarding team yourself."

# Sent with `alert` and `by`, in the transaction in which a moderator refers an alert or undoes that.
alert_referred = Signal()
referral_undone = Signal()


@transaction.atomic
def raise_alert(*, text: str, source: str, contact: str, flag_reason: str = "") -> None:
    """Save an alert and email staff. While it is unread, the same text raises no second one but can make it urgent."""
    text = text[:MAX_LONG_TEXT]  # It may come from a form that was refused for its length.
    fields = {"text": text, "source": Truncator(source).chars(SafeguardingAlert.SOURCE_LENGTH), "contact": contact}
    alert = SafeguardingAlert.objects.filter(**fields).first()
    if alert is None:
        alert = SafeguardingAlert(**fields)
    elif alert.is_urgent or flag_reason in READ_TODAY_STATUSES:
        return
    alert.flag_reason = flag_reason
    alert.save()
    _notify_alert(alert)


def alert_if_flagged(*, text: str, source: str, contact: str) -> Screening:
    """Screen the free text of a form other than a comment, and raise an alert if staff must read it."""
    screening = screen_message(text)
    if screening.flag_reason:
        raise_alert(text=text, source=source, contact=contact, flag_reason=screening.flag_reason)
    return screening


@transaction.atomic
def refer_alert(*, alert: SafeguardingAlert, by: AbstractBaseUser) -> None:
    """Make the alert urgent and email the safeguarding team. Does nothing if it is already urgent."""
    changed = SafeguardingAlert.objects.filter(READ_TODAY, pk=alert.pk).update(flag_reason=FlagReason.REFERRED)
    if not changed:
        return
    alert.refresh_from_db()
    log(instance=alert, action="localoffer.safeguarding_alert.refer", user=by)
    alert_referred.send(sender=SafeguardingAlert, alert=alert, by=by)
    _notify_alert(alert)


@transaction.atomic
def undo_referral(*, alert: SafeguardingAlert, by: AbstractBaseUser) -> None:
    """Return an alert that staff referred to the moderators, and tell the safeguarding team."""
    referred = SafeguardingAlert.objects.filter(pk=alert.pk, flag_reason=FlagReason.REFERRED)
    changed = referred.update(flag_reason=FlagReason.REFERRAL_UNDONE)
    if not changed:
        return
    alert.refresh_from_db()
    log(instance=alert, action="localoffer.safeguarding_alert.undo_referral", user=by)
    referral_undone.send(sender=SafeguardingAlert, alert=alert, by=by)
    message = "A moderator has undone the referral of one message. Any alert that is still marked urgent needs reading:"
    _email_undone(message, reverse("safeguarding-alerts"))


def notify_comment_returned(comment: Comment) -> None:
    """Tell those who were asked to read a referred comment that it is no longer referred."""
    message = (
        f"A moderator has ended the referral of comment {comment.pk}. Any comment on this list still needs reading:"
    )
    _email_undone(message, "/admin/comment/?to_do=unread")


def _email_undone(message: str, path: str) -> None:
    for address in _get_safeguarding_emails(OfferSettings.load()):
        notify(address, "A safeguarding referral was undone", message, path)


@transaction.atomic
def acknowledge_alert(*, alert: SafeguardingAlert, by: AbstractBaseUser) -> None:
    """Record who read the alert, then delete it so that its copy of the text is not retained."""
    log(instance=alert, action="localoffer.safeguarding_alert.acknowledge", user=by, deleted=True)
    alert.delete()


def notify_flagged_comment(comment: Comment, rules: OfferSettings) -> None:
    """Ask the moderators to read a comment today, and say why."""
    message = _build_request_to_read(comment.get_flag_reason_display(), rules)
    _email_moderators("Please read a comment today", message, f"/admin/comment/{comment.pk}/")


def notify_safeguarding(comment: Comment, rules: OfferSettings) -> None:
    """Email the safeguarding mailbox or, if there is none, everyone who can read disclosures."""
    instruction = f"Read it within {rules.hours_to_acknowledge} hours and mark it as read:"
    for address in _get_safeguarding_emails(rules):
        _email_comment(address, comment, f"A comment may be a safeguarding concern. {instruction}")


def send_safeguarding_reminders(*, now: datetime) -> int:
    """Remind the moderators of the comments and alerts that are unread after the time allowed, and return how many.

    The safeguarding mailbox is reminded only of the urgent ones. A second person is told if reminders are ignored.
    """
    rules = OfferSettings.load()
    deadline = now - timedelta(hours=rules.hours_to_acknowledge)
    referred = Comment.objects.unread_disclosures().filter(referred_on__lte=deadline)
    flagged = Comment.objects.unread_flagged().filter(flagged_at__lte=deadline)
    alerts = SafeguardingAlert.objects.filter(raised_at__lte=deadline)

    urgent_comments = [*referred, *flagged.exclude(READ_TODAY)]
    has_urgent_alerts = alerts.exclude(READ_TODAY).exists()
    for address in dict.fromkeys([*_get_team_emails(), rules.safeguarding_email]):
        for comment in urgent_comments:
            _email_comment(
                address,
                comment,
                "A comment may be a safeguarding concern, and nobody has marked it as read. Read it now:",
            )
        if has_urgent_alerts:
            _email_alert(address, "Nobody has marked it as read. Read it now:")

    if count := flagged.filter(READ_TODAY).count():
        _remind_to_read_today(count, "comment", "/admin/comment/?to_do=flagged")
    if count := alerts.filter(READ_TODAY).count():
        _remind_to_read_today(count, "message", reverse("safeguarding-alerts"))
    if count := _count_ignored(rules, now):
        _escalate(count, rules)
    return referred.count() + flagged.count() + alerts.count()


def _count_ignored(rules: OfferSettings, now: datetime) -> int:
    """Count what is still unread after twice the time allowed. Anything that is not urgent has at least a day."""
    allowed = timedelta(hours=2 * rules.hours_to_acknowledge)
    urgent_deadline = now - allowed
    other_deadline = now - max(allowed, timedelta(days=1))

    def match_ignored(field: str) -> Q:
        is_urgent_and_late = ~READ_TODAY & Q(**{f"{field}__lte": urgent_deadline})
        return is_urgent_and_late | Q(**{f"{field}__lte": other_deadline})

    referred = Comment.objects.unread_disclosures().filter(referred_on__lte=urgent_deadline)
    flagged = Comment.objects.unread_flagged().filter(match_ignored("flagged_at"))
    alerts = SafeguardingAlert.objects.filter(match_ignored("raised_at"))
    return referred.count() + flagged.count() + alerts.count()


def _escalate(count: int, rules: OfferSettings) -> None:
    """Ask a second person to chase the moderators. The email has no link, because they may not read the messages."""
    moderators = _get_team_emails()
    if moderators:
        request = f"Our reminders have not been answered. Please phone a moderator now: {get_text_list([*moderators])}."
    else:
        request = "Nobody has the Moderator role, so nobody can read them."
    body = (
        f"{count} message{pluralize(count)} sent through {settings.SITE_URL} may be a safeguarding concern, and "
        f"{pluralize(count, 'is,are')} still unread.\n\n"
        f"{request}\n\n"
        "An administrator can give someone else the Moderator role, under Settings > Users.\n"
    )
    for address in _get_second_contacts(rules, reminded={*moderators, rules.safeguarding_email}):
        send_notification(address, "Urgent: nobody has read a possible safeguarding concern", body)


def _get_second_contacts(rules: OfferSettings, *, reminded: set[str]) -> list[str]:
    """Return the chosen contact, or else the first of administrators, editors and operators to add someone new."""
    if rules.escalation_email:
        return [rules.escalation_email]
    administrators = ModelBackend().with_perm("cms.change_user").values_list("email", flat=True)
    editors = users_with_permission("change_service").values_list("email", flat=True)
    for addresses in (administrators, editors, settings.OPERATOR_EMAIL):
        if others := sorted(set(addresses) - reminded):
            return others
    return []


def _notify_alert(alert: SafeguardingAlert) -> None:
    rules = OfferSettings.load()
    if alert.is_urgent:
        for address in _get_safeguarding_emails(rules):
            _email_alert(address, f"Read it within {rules.hours_to_acknowledge} hours and mark it as read:")
    else:
        message = _build_request_to_read(alert.get_flag_reason_display(), rules)
        _email_moderators("Please read a message today", message, reverse("safeguarding-alerts"))


def _build_request_to_read(reason: str, rules: OfferSettings) -> str:
    hours = rules.hours_to_acknowledge
    return (
        f"Someone has sent a message through the website. {reason}\n\n"
        f"It has not been referred to safeguarding. We will remind you if it is unread after {hours} "
        f"hour{pluralize(hours)}.\n\n"
        "Read it today, then mark it as read or refer it:"
    )


def _remind_to_read_today(count: int, noun: str, path: str) -> None:
    """Send one email for all the items, so that these reminders do not bury the urgent ones."""
    items = f"{count} {noun}{pluralize(count)}"
    message = (
        f"You have {items} to read, in case someone needs help. "
        "Reminders stop when you mark each one as read or refer it to safeguarding:"
    )
    _email_moderators(f"Reminder: please read {items} today", message, path)


def _email_moderators(subject: str, message: str, path: str) -> None:
    for address in _get_team_emails():
        notify(address, subject, message, path)


def _email_alert(address: str, instruction: str) -> None:
    message = f"A message sent through the website may be a safeguarding concern. {instruction}"
    _email_urgently(address, "Urgent: please read a safeguarding alert", message, reverse("safeguarding-alerts"))


def has_safeguarding_mailbox() -> bool:
    return OfferSettings.objects.exclude(safeguarding_email="").exists()


def get_mailbox_warning() -> str:
    return "" if has_safeguarding_mailbox() else NO_MAILBOX


def _email_urgently(address: str, subject: str, message: str, path: str) -> None:
    if not has_safeguarding_mailbox():
        message = f"{NO_MAILBOX}\n\n{message}"
    elif (moderators := _get_team_emails()) and address not in moderators:
        contacts = get_text_list([*moderators])
        message = f"You need a Moderator account to read this. If you have none, contact {contacts} now.\n\n{message}"
    notify(address, subject, message, path)


def _get_safeguarding_emails(rules: OfferSettings) -> list[str]:
    return [rules.safeguarding_email] if rules.safeguarding_email else _get_team_emails()


def _get_team_emails() -> list[str]:
    return [user.email for user in users_with_permission(READ_DISCLOSURE).order_by("pk")]


def _email_comment(address: str, comment: Comment, message: str) -> None:
    _email_urgently(address, "Urgent: please read a comment", message, f"/admin/comment/{comment.pk}/")
