"""Wagtail's comments on a draft, and the subscriptions that decide who is emailed about them."""

from typing import Any

from wagtail.models import Comment, Page, PageSubscription
from wagtail.users.models import UserProfile

from governance.models import Edition


def subscribe(page: Page, user: Any) -> None:
    """Turn on the user's comment notifications for the page, unless they have turned them off."""
    if user is not None:
        PageSubscription.objects.get_or_create(page_id=page.pk, user=user, defaults={"comment_notifications": True})


def has_opted_out(edition: Edition, user: Any) -> bool:
    """Return whether the user has turned off comment notifications, for this draft or for their account."""
    if not UserProfile.get_for_user(user).updated_comments_notifications:
        return True
    return PageSubscription.objects.filter(page_id=edition.page_id, user=user, comment_notifications=False).exists()


def list_subscribers(page: Page) -> list[Any]:
    """Return the subscribers who can still open the page. It may have become exempt, or their role may have ended."""
    subscriptions = PageSubscription.objects.filter(page_id=page.pk, comment_notifications=True)
    users = [subscription.user for subscription in subscriptions.select_related("user")]
    return [user for user in users if page.specific.permissions_for_user(user).can_edit()]


def list_open(edition: Edition) -> list[Comment]:
    """Return the unresolved comments that the page editor shows, newest first. The caller checks who may read them."""
    unresolved = Comment.objects.filter(page_id=edition.page_id, resolved_at=None)
    comments = list(unresolved.select_related("user").order_by("-pk"))
    if not comments or edition.page is None:
        return []
    draft = edition.page.specific.get_latest_revision_as_object()
    return [comment for comment in comments if comment.has_valid_contentpath(draft)]
