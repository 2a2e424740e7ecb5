"""Publish several pages at once, leaving out those that are not ready."""

from typing import Any

from wagtail.admin import messages
from wagtail.admin.views.pages import bulk_actions
from wagtail.models import Page

from signpost.pages.publishing import validate_publish


class PublishBulkAction(bulk_actions.PublishBulkAction):
    """Wagtail's action would stop at the first page that is refused, and publish nothing."""

    def execute_action(self, objects: list[Page], include_descendants: bool = False, **kwargs: Any) -> tuple[int, int]:
        selected = self._publish_ready(objects)
        if not include_descendants:
            return selected, 0
        return selected, self._publish_ready(self._find_draft_descendants(objects))

    def _find_draft_descendants(self, parents: list[Page]) -> list[Page]:
        drafts: dict[int, Page] = {}
        for parent in parents:
            drafts |= parent.get_descendants().not_live().in_bulk()
        for parent in parents:
            drafts.pop(parent.pk, None)
        return [page for page in drafts.values() if self.check_perm(page)]

    def _publish_ready(self, pages: list[Page]) -> int:
        """Return the number published. Each of the others gets a warning."""
        ready = []
        for page in pages:
            if errors := validate_publish(page.specific.get_latest_revision_as_object()):
                messages.warning(self.request, f"Left out: {errors[0].message}")
            else:
                ready.append(page)
        super().execute_action(ready, user=self.request.user)
        return len(ready)

    def get_success_message(self, num_parent_objects: int, num_child_objects: int) -> str | None:
        if not num_parent_objects and not num_child_objects:
            return None
        return str(super().get_success_message(num_parent_objects, num_child_objects))
