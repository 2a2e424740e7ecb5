"""The read-only pages under /admin/api/main/, with the fields and filters that release 4 had."""

from typing import Any

from django.db.models import QuerySet
from rest_framework.filters import BaseFilterBackend
from rest_framework.request import Request
from rest_framework.response import Response
from rest_framework.serializers import ReadOnlyField, SerializerMethodField
from wagtail.api.v2.serializers import PageSerializer, get_serializer_class
from wagtail.api.v2.utils import BadRequestError, get_full_url, parse_boolean
from wagtail.api.v2.views import PagesAPIViewSet
from wagtail.models import Page
from wagtail.permissions import policy_registry
from wagtail.query import PageQuerySet

_SUMMARY_META_FIELDS = ["type", "detail_url", "html_url", "locale"]
_SUMMARY_FIELDS = ["id", *_SUMMARY_META_FIELDS, "title", "admin_display_title"]


class _PageSerializer(PageSerializer):
    """Each related page and count comes from `base_queryset`, so that a hidden page is never named or counted."""

    admin_display_title = ReadOnlyField(source="get_admin_display_title")
    status = SerializerMethodField()
    children = SerializerMethodField()
    descendants = SerializerMethodField()
    ancestors = SerializerMethodField()
    translations = SerializerMethodField()

    def get_status(self, page: Page) -> dict[str, Any]:
        return {
            "status": page.status_string,
            "live": page.live,
            "has_unpublished_changes": page.has_unpublished_changes,
        }

    def get_children(self, page: Page) -> dict[str, Any]:
        return self._count(self.context["base_queryset"].child_of(page), f"child_of={page.pk}")

    def get_descendants(self, page: Page) -> dict[str, Any]:
        return self._count(self.context["base_queryset"].descendant_of(page), f"descendant_of={page.pk}")

    def get_ancestors(self, page: Page) -> list[dict[str, Any]]:
        return self._summarize(self.context["base_queryset"].ancestor_of(page).order_by("depth"))

    def get_translations(self, page: Page) -> list[dict[str, Any]]:
        return self._summarize(self.context["base_queryset"].translation_of(page))

    def _count(self, pages: QuerySet, query: str) -> dict[str, Any]:
        path = self.context["router"].get_model_listing_urlpath(Page)
        return {"count": pages.count(), "listing_url": get_full_url(self.context["request"], f"{path}?{query}")}

    def _summarize(self, pages: QuerySet) -> list[dict[str, Any]]:
        serializer = get_serializer_class(Page, _SUMMARY_FIELDS, _SUMMARY_META_FIELDS, base=_PageSerializer)
        return list(serializer(pages, context=self.context, many=True).data)


class _HasChildrenFilter(BaseFilterBackend):
    def filter_queryset(self, request: Request, queryset: QuerySet, view: Any) -> QuerySet:
        if "has_children" not in request.GET:
            return queryset
        try:
            has_children = parse_boolean(request.GET["has_children"])
        except ValueError as error:
            raise BadRequestError("has_children must be 'true' or 'false'") from error
        if has_children:
            return queryset.exclude(numchild=0)
        return queryset.filter(numchild=0)


class ExplorablePagesAPIViewSet(PagesAPIViewSet):
    """The pages that the explorer shows the user, including drafts."""

    base_serializer_class = _PageSerializer
    filter_backends = [_HasChildrenFilter, *PagesAPIViewSet.filter_backends]
    # Every list is limited to the explorer's pages, so the last two change nothing.
    known_query_parameters = PagesAPIViewSet.known_query_parameters | {"has_children", "for_explorer", "include_root"}
    body_fields = [*PagesAPIViewSet.body_fields, "admin_display_title"]
    meta_fields = [
        *PagesAPIViewSet.meta_fields,
        *("latest_revision_created_at", "status", "children", "descendants", "ancestors", "translations"),
    ]
    listing_default_fields = [
        *PagesAPIViewSet.listing_default_fields,
        *("latest_revision_created_at", "status", "children", "admin_display_title", "parent"),
    ]
    detail_only_fields: list[str] = []

    def get_root_page(self) -> Page:
        return Page.get_first_root_node()

    def get_base_queryset(self) -> PageQuerySet:
        return policy_registry.get_by_type(Page).explorable_instances(self.request.user)

    def get_queryset(self) -> QuerySet:
        return self.get_base_queryset().exclude(depth=1).defer_streamfields().specific()

    def get_serializer_class(self) -> type[PageSerializer]:
        """Ignore the `fields` parameter, so that no page's content can be requested."""
        is_detail = self.action != "listing_view"
        return self._get_serializer_class(self.request.wagtailapi_router, Page, [], show_details=is_detail)

    def listing_view(self, request: Request) -> Response:
        return self._add_type_names(super().listing_view(request))

    def detail_view(self, request: Request, pk: int) -> Response:
        return self._add_type_names(super().detail_view(request, pk))

    def _add_type_names(self, response: Response) -> Response:
        response.data["__types"] = {
            name: {"verbose_name": model._meta.verbose_name, "verbose_name_plural": model._meta.verbose_name_plural}
            for name, model in self.seen_types.items()
        }
        return response
