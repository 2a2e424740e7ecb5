"""List, add, edit and delete promoted results."""

from wagtail.admin.panels import FieldPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import Column

from cms.integrations.promoted_results.forms import PromotedResultForm
from cms.integrations.promoted_results.selectors import find_public_result
from localoffer.models import PromotedResult
from search.synonyms.admin import SearchWordsViewSetGroup
from signpost.screens.viewsets import StaffModelViewSet


def _describe_result(promotion: PromotedResult) -> str:
    if hit := find_public_result(promotion):
        return hit.title
    return f"Not shown: “{promotion.page or promotion.listing}” is closed or not public"


class PromotedResultViewSet(StaffModelViewSet):
    model = PromotedResult
    icon = "pick"
    menu_label = "Promoted results"
    menu_hook = SearchWordsViewSetGroup.submenu_hook
    copy_view_enabled = False
    list_display = ["search_list", Column("first_result", accessor=_describe_result)]
    search_fields = ["searches"]
    search_backend_name = None
    edit_handler = ObjectList(
        [
            FieldPanel("searches"),
            MultiFieldPanel(
                ["page", "listing"],
                "First result",
                help_text="Choose either a page or a listing. Urgent help always stays above it.",
            ),
        ],
        base_form_class=PromotedResultForm,
    )
