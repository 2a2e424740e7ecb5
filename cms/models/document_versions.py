"""The permissions and editor's panel of a standard page that is an Easy Read or translation of an edition."""

from datetime import date
from typing import Any

from django.utils import timezone
from wagtail.admin.panels import Panel

from governance.core.redaction.permissions import redactor_for
from governance.models import Appointment, Edition, Post
from signpost.caching.lookups import cache_until_changed
from signpost.pages.approval import ApprovalPermissions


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
    """The document's lead officer can edit and publish the page, as well as editors."""

    def __init__(self, user: Any, page: Any) -> None:
        super().__init__(user, page)
        has_role_permissions = user.is_active and not user.is_superuser
        if has_role_permissions and page.edition_id in get_led_edition_ids(user):
            self.permissions |= {"change", "publish"}

    def can_edit(self) -> bool:
        return super().can_edit() and not is_hidden(self.page.edition, self.user)

    def can_publish(self) -> bool:
        """Wagtail shows a draft to those who can publish it, even if they cannot edit it."""
        return super().can_publish() and not is_hidden(self.page.edition, self.user)

    def can_copy(self, recursive: bool = False) -> bool:
        return super().can_copy(recursive) and not is_hidden(self.page.edition, self.user)


class VersionPanel(Panel):
    class BoundPanel(Panel.BoundPanel):
        template_name = "wagtailadmin/translations/version_panel.html"

        def is_shown(self) -> bool:
            return bool(self.instance.is_document_version)
