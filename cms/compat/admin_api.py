"""The read-only lists under /admin/api/main/, which Wagtail itself no longer serves."""

from typing import Any

from django.db.models import Q, QuerySet
from django.urls import URLResolver, path
from wagtail.api.v2.router import WagtailAPIRouter
from wagtail.documents.api.v2.views import DocumentsAPIViewSet
from wagtail.images.api.fields import ImageRenditionField
from wagtail.images.api.v2.serializers import ImageSerializer
from wagtail.images.api.v2.views import ImagesAPIViewSet
from wagtail.permissions import policy_registry

from cms.compat.admin_pages import ExplorablePagesAPIViewSet
from governance.documents.attachments import get_ids_on_public_pages


def _filter_visible(files: QuerySet, user: Any) -> QuerySet:
    """Filter to the files on public pages, and those that the admin's library shows the user."""
    policy = policy_registry.get_by_type(files.model)
    in_library = policy.instances_user_has_any_permission_for(user, ["choose", "change"])
    return files.filter(Q(pk__in=in_library) | Q(pk__in=get_ids_on_public_pages(files.model)))


class RestrictedDocumentsAdminAPIViewSet(DocumentsAPIViewSet):
    def get_queryset(self) -> QuerySet:
        return _filter_visible(super().get_queryset(), self.request.user)


class _ThumbnailSerializer(ImageSerializer):
    thumbnail = ImageRenditionField("max-165x165", source="*", read_only=True)


class RestrictedImagesAdminAPIViewSet(ImagesAPIViewSet):
    base_serializer_class = _ThumbnailSerializer
    body_fields = [*ImagesAPIViewSet.body_fields, "thumbnail"]
    listing_default_fields = [*ImagesAPIViewSet.listing_default_fields, "width", "height", "thumbnail"]

    def get_queryset(self) -> QuerySet:
        return _filter_visible(super().get_queryset(), self.request.user)


def register_documents_endpoint(router: WagtailAPIRouter) -> None:
    router.register_endpoint("documents", RestrictedDocumentsAdminAPIViewSet)


def register_images_endpoint(router: WagtailAPIRouter) -> None:
    router.register_endpoint("images", RestrictedImagesAdminAPIViewSet)


def get_admin_urls() -> list[URLResolver]:
    router = WagtailAPIRouter("files_api")
    router.register_endpoint("pages", ExplorablePagesAPIViewSet)
    register_documents_endpoint(router)
    register_images_endpoint(router)
    return [path("api/main/", router.urls)]
