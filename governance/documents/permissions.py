"""Page permissions for governed pages, used by the admin, bulk actions and the API. They apply to superusers too."""

from collections.abc import Collection
from typing import Any

from django.db.models import QuerySet
from wagtail.models import Page
from wagtail.permission_policies.pages import PagePermissionPolicy

from governance.core.redaction import permissions as redaction_permissions
from governance.documents import approval_status
from governance.models import Edition
from signpost.caching.lookups import cache_until_changed
from signpost.pages.permissions import BasePagePermissions


class GovernedPagePermissions(BasePagePermissions):
    """Permissions for a governed page.

    Exempt or withheld text needs read access through a body. Nobody can publish or lock the page by hand, or move or
    delete one that has an edition. The page's lock, not this class, restricts editing to drafts.
    """

    def can_edit(self) -> bool:
        return self._can_read() and super().can_edit()

    def can_copy(self, recursive: bool = False) -> bool:
        # A copy has no edition, so anyone with access to the index page could read it.
        return self.page.pk not in redaction_permissions.restricted_pages() and super().can_copy(recursive)

    def can_publish(self) -> bool:
        return False

    def can_publish_subpage(self) -> bool:
        return False

    def can_unpublish(self) -> bool:
        return False

    def can_submit_for_moderation(self) -> bool:
        return False

    def can_lock(self) -> bool:
        return False

    def can_unlock(self) -> bool:
        return not approval_status.is_locked_for_approval(self.page) and super().can_unlock()

    def can_delete(self, ignore_bulk: bool = False) -> bool:
        return not _contains_editions(self.page) and super().can_delete(ignore_bulk)

    def can_move(self) -> bool:
        return not _contains_editions(self.page) and super().can_move()

    def can_move_to(self, destination: Page) -> bool:
        return not _contains_editions(self.page) and super().can_move_to(destination)

    def _can_read(self) -> bool:
        if self.page.pk in redaction_permissions.discarded_pages():
            return False
        return self.page.pk not in redaction_permissions.redactor_for(self.user).rights.pages


class PagePolicy(PagePermissionPolicy):
    """Wagtail's page permission policy, hiding pages that the user may not read from lists, searches, reports and
    logs.
    """

    def explorable_instances(self, user: Any) -> QuerySet:
        return super().explorable_instances(user).exclude(pk__in=redaction_permissions.private_pages(user))

    def instances_user_has_any_permission_for(self, user: Any, actions: Collection[str]) -> QuerySet:
        pages = super().instances_user_has_any_permission_for(user, actions)
        return pages.exclude(pk__in=redaction_permissions.private_pages(user))


class GovernedIndexPermissions(BasePagePermissions):
    """Permissions for the parent of governed pages. Children cannot be created or copied as live pages."""

    def can_publish_subpage(self) -> bool:
        return False

    def can_delete(self, ignore_bulk: bool = False) -> bool:
        return not _contains_editions(self.page) and super().can_delete(ignore_bulk)


def _contains_editions(page: Page) -> bool:
    """Return whether `page` or a descendant has an edition."""
    return any(path.startswith(page.path) for path in _list_edition_paths())


@cache_until_changed
def _list_edition_paths() -> list[str]:
    """Cached, because the page explorer asks twice for each row."""
    return list(Edition._base_manager.filter(page__isnull=False).values_list("page__path", flat=True))
