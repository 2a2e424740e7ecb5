"""The offer in a strategy's editor."""

from functools import cached_property

from wagtail.admin.panels import Panel

from governance.plan.priority_offers import actions, selectors


class PriorityOffersPanel(Panel):
    class BoundPanel(Panel.BoundPanel):
        template_name = "governance/admin/plan/priority_offers/draft.html"

        @cached_property
        def offers(self) -> list[selectors.Offer]:
            edition = self.instance.edition if self.instance.pk else None
            if edition is None or actions.validate_draft(edition=edition, user=self.request.user):
                return []
            return selectors.list_draft_offers(edition, self.request.user)

        def is_shown(self) -> bool:
            return bool(self.offers)
