"""Mail about the directory. Sent once the change is committed; a message says that something waits and where, never
what a family wrote."""

from django.conf import settings
from django.contrib.auth.base_user import AbstractBaseUser

from localoffer.permissions import who_may
from signpost.mail import send_notification


def tell(address: str, subject: str, message: str, path: str) -> None:
    """One message to `address` once the change is committed, with the link to `path` under it; none to nobody."""
    if address:
        send_notification(address, subject, f"{message}\n\n{settings.WAGTAILADMIN_BASE_URL}{path}\n")


def tell_staff(owner: AbstractBaseUser | None, codename: str, subject: str, message: str, path: str) -> None:
    """The same to `owner`, who does this work; where that is nobody, or they cannot do it any more, to everybody who
    holds the permission, so that nothing waits unseen."""
    may = who_may(codename).order_by("pk")
    for each in may.filter(pk=owner.pk if owner else None) or may:
        tell(each.email, subject, message, path)
