"""List, add, edit and delete promoted results."""

from typing import Any

from django.core.exceptions import ValidationError
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import Column

from cms.integrations.promoted_results.selectors import find_public_result, get_promotions_by_search
from localoffer.models import PromotedResult
from search.models import lines
from search.pipeline.pins import normalize_search
from search.synonyms.admin import SearchWordsViewSetGroup
from signpost.screens.viewsets import StaffModelViewSet


def _describe_result(promotion: PromotedResult) -> str:
    if hit := find_public_result(promotion):
        return hit.title
    return f"Not shown: “{promotion.page or promotion.listing}” is closed or not public"


class PromotedResultForm(WagtailAdminModelForm):
    def clean_searches(self) -> str:
        searches = lines(self.cleaned_data["searches"])
        promotions = get_promotions_by_search()
        for search in searches:
            normalized = normalize_search(search)
            if not normalized:
                raise ValidationError(f"“{search}” has no words to search for.", code="no_words")
            other = promotions.get(normalized)
            if other and other != self.instance:
                message = f"“{search}” already has a promoted result. Remove it from that one first."
                raise ValidationError(message, code="already_promoted")
        return "\n".join(searches)

    def clean(self) -> dict[str, Any]:
        values: dict[str, Any] = super().clean()
        page = values.get("page")
        listing = values.get("listing")
        if bool(page) == bool(listing):
            raise ValidationError("Choose either a page or a listing.", code="one_result")
        field = "page" if page else "listing"
        if field in self.changed_data and not find_public_result(PromotedResult(page=page, listing=listing)):
            message = f"Choose a {field} that families can find in search. It must be public, and not closed."
            self.add_error(field, ValidationError(message, code="not_in_search"))
        return values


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
