"""Editors and a document's lead officer can add, edit and publish its Easy Reads and translations."""

from datetime import date
from typing import Any

from django.utils import timezone

from governance.models import Appointment, Edition, Post
from governance.privacy.redaction.permissions import redactor_for
from signpost.caching.lookups import cache_until_changed
from signpost.pages.approval import ApprovalPermissions


def is_editor(user: Any) -> bool:
    return bool(user.has_perm("simple_translation.submit_translation"))


def can_add(user: Any, edition_id: int) -> bool:
    return is_editor(user) or edition_id in get_led_edition_ids(user)


def get_led_edition_ids(user: Any) -> frozenset[int]:
    return _load_led_edition_ids(user.pk, timezone.localdate())


@cache_until_changed
def _load_led_edition_ids(user_id: int, today: date) -> frozenset[int]:
    posts = Appointment.objects.on(today).filter(post=Post.LEAD_OFFICER, person__user=user_id)
    editions = Edition.objects.filter(document__overseen_by__in=posts.values("body"))
    return frozenset(editions.values_list("pk", flat=True))


def is_hidden(edition: Edition, user: Any) -> bool:
    """Return whether the user may not know of the edition, such as one that a board took only in private."""
    return edition.page_id in redactor_for(user).rights.unlisted


class VersionPermissions(ApprovalPermissions):
    """Permissions for a page that belongs to an edition."""

    def __init__(self, user: Any, page: Any) -> None:
        super().__init__(user, page)
        has_role_permissions = user.is_active and not user.is_superuser
        if has_role_permissions and page.edition_id in get_led_edition_ids(user):
            self.permissions |= {"change", "publish"}

    def can_edit(self) -> bool:
        return super().can_edit() and not is_hidden(self.page.edition, self.user)

    def can_copy(self, recursive: bool = False) -> bool:
        return super().can_copy(recursive) and not is_hidden(self.page.edition, self.user)
