"""Access control for Wagtail documents.

A Wagtail document is public only if a published ordinary page links to it and it is not withheld. For a governed
page, the public gets the snapshot's copy instead. Documents in exempt text are restricted in the admin too.
"""

from collections.abc import Collection, Iterable, Iterator
from typing import Any
from weakref import WeakKeyDictionary

from django.contrib.contenttypes.models import ContentType
from django.db.models import IntegerField, QuerySet
from django.db.models.functions import Cast
from django.http import Http404, HttpRequest
from wagtail.documents import get_document_model, get_document_model_string
from wagtail.documents.api.admin.views import DocumentsAdminAPIViewSet
from wagtail.documents.models import AbstractDocument
from wagtail.models import Page, ReferenceIndex, Revision
from wagtail.permission_policies.collections import CollectionOwnershipPermissionPolicy
from wagtail.query import PageQuerySet

from governance.documents import serializers
from governance.documents.pages import GovernedPage
from governance.models import Edition
from governance.models.redaction.reader import is_file_withheld
from governance.redaction import permissions as redaction_permissions


def check_document_access(document: AbstractDocument, request: HttpRequest) -> None:
    """Raise Http404 if the user may not open the document. Called before Wagtail serves it."""
    if request.user.has_perm("wagtailadmin.access_admin"):
        may_open = document.pk not in get_hidden_document_ids(request.user)
    else:
        may_open = is_shown(document, request) and not _is_withheld(document)
    if not may_open:
        raise Http404


class DocumentPolicy(CollectionOwnershipPermissionPolicy):
    """Wagtail's document permission policy, excluding documents that are private to other users."""

    def instances_user_has_any_permission_for(self, user: Any, actions: Collection[str]) -> QuerySet:
        return (
            super().instances_user_has_any_permission_for(user, actions).exclude(pk__in=get_hidden_document_ids(user))
        )

    def user_has_any_permission_for_instance(
        self, user: Any, actions: Collection[str], instance: AbstractDocument
    ) -> bool:
        allowed = super().user_has_any_permission_for_instance(user, actions, instance)
        return allowed and instance.pk not in get_hidden_document_ids(user)


class RestrictedDocumentsAdminAPIViewSet(DocumentsAdminAPIViewSet):
    """The admin API for documents, excluding those that the user may not read."""

    def get_queryset(self) -> QuerySet:
        return super().get_queryset().exclude(pk__in=get_hidden_document_ids(self.request.user))


def policy() -> DocumentPolicy:
    return DocumentPolicy(
        get_document_model_string(), auth_model="wagtaildocs.Document", owner_field_name="uploaded_by_user"
    )


def is_shown(document: AbstractDocument, request: HttpRequest | None = None) -> bool:
    """Return whether a published ordinary page links to the document.

    A page with a privacy setting counts only if `request` is allowed to view it.
    """
    return any(
        all(request is not None and restriction.accept_request(request) for restriction in page.get_view_restrictions())
        for page in ordinary_pages_linking_to(document).live()
    )


def ordinary_pages_linking_to(document: AbstractDocument) -> PageQuerySet:
    """Return the pages that link to the document, published or not, other than governed pages."""
    references = ReferenceIndex.get_references_to(document).filter(
        base_content_type=ContentType.objects.get_for_model(Page)
    )
    ids = references.annotate(page_id=Cast("object_id", IntegerField())).values("page_id")
    return Page.objects.filter(pk__in=ids).not_type(GovernedPage)


def get_hidden_document_ids(user: Any) -> set[int]:
    """Return the IDs of documents in exempt or withheld text that `user` may not read, including earlier drafts."""
    reading = redaction_permissions.redactor_for(user)
    if reading not in _private:
        documents = {item.pk: item for item in documents_of(Edition.objects.filter(page__in=reading.rights.pages))}
        _private[reading] = {pk for pk, document in documents.items() if not is_shown(document)}
    return _private[reading]


# Cached per request, because a listing checks every document in it.
_private: WeakKeyDictionary[redaction_permissions.OfficerRedactor, set[int]] = WeakKeyDictionary()


def documents_of(editions: Iterable[Edition]) -> Iterator[AbstractDocument]:
    """Yield every document that any revision of these editions refers to."""
    pages = [str(edition.page_id) for edition in editions if edition.page_id]
    for draft in Revision.page_revisions.filter(object_id__in=pages).iterator(chunk_size=50):
        for stream in draft.as_object().pinned_streams():
            yield from serializers.documents(stream.stream_block, stream)


def find_documents_by_hash(sha256: str) -> list[AbstractDocument]:
    """Return the Wagtail documents with this content: the uploads from which a snapshot's file was copied."""
    return [document for document in get_document_model().objects.all() if _sha256(document) == sha256]


def _is_withheld(document: AbstractDocument) -> bool:
    try:
        return is_file_withheld(serializers.attachment(document))
    except FileNotFoundError:
        return False


def _sha256(document: AbstractDocument) -> str:
    try:
        return serializers.attachment(document).sha256
    except FileNotFoundError:
        return ""
