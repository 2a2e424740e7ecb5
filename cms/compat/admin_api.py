"""The viewsets that Wagtail's admin API served until Wagtail 8.1 removed it. Signpost gives them no URL."""

from django.db.models import QuerySet
from wagtail.documents.api.v2.views import DocumentsAPIViewSet
from wagtail.images.api.v2.views import ImagesAPIViewSet

from cms.media.permissions import get_hidden_image_ids
from governance.documents.attachments import get_hidden_document_ids


class RestrictedDocumentsAdminAPIViewSet(DocumentsAPIViewSet):
    def get_queryset(self) -> QuerySet:
        return super().get_queryset().exclude(pk__in=get_hidden_document_ids(self.request.user))


class RestrictedImagesAdminAPIViewSet(ImagesAPIViewSet):
    def get_queryset(self) -> QuerySet:
        return super().get_queryset().exclude(pk__in=get_hidden_image_ids(self.request.user))
