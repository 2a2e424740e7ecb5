"""The base of every page type's permissions."""

from wagtail.models.pages import PagePermissionTester


class BasePagePermissions(PagePermissionTester):
    def can_view_revisions(self) -> bool:
        """Link to a page's history only for its editors. Wagtail links for everyone, and then refuses them."""
        return bool(self.can_edit())
