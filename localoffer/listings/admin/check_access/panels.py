"""Links to the access grid from the listing and venue forms."""

from typing import Any

from wagtail.admin.panels import Panel

from localoffer.listings.admin.queues import ACCESS
from localoffer.models import Location


class AccessLinksPanel(Panel):
    class BoundPanel(Panel.BoundPanel):
        template_name = "localoffer/admin/listings/check_access/links.html"

        def is_shown(self) -> bool:
            return not self.instance._state.adding and self.request.user.has_perm(ACCESS.permission)

        def get_context_data(self, parent_context: Any = None) -> dict[str, Any]:
            venues = [self.instance]
            if not isinstance(self.instance, Location):
                venues = list(Location.objects.physical().filter(services__service=self.instance).distinct())
            return {"venues": venues, "back_url": self.request.path}
