"""Notification emails. They link to the item and never include what a family wrote."""

from django.conf import settings
from django.contrib.auth.base_user import AbstractBaseUser

from localoffer.permissions import users_with_permission
from signpost.mail import send_notification


def notify(address: str, subject: str, message: str, path: str) -> None:
    """Email `message` and a link to `path`. Does nothing if `address` is empty."""
    if address:
        send_notification(address, subject, f"{message}\n\n{settings.WAGTAILADMIN_BASE_URL}{path}\n")


def notify_staff(owner: AbstractBaseUser | None, codename: str, subject: str, message: str, path: str) -> None:
    """Email `owner`, or everyone with the permission if there is no owner or the owner has lost it."""
    users = users_with_permission(codename).order_by("pk")
    for user in users.filter(pk=owner.pk if owner else None) or users:
        notify(user.email, subject, message, path)
