"""Access control for Wagtail documents, and the rules that images share with them.

A Wagtail document is public only if a published ordinary page links to it and it is not withheld. For a governed
page, the public gets the snapshot's copy instead. Any other file is for those who may read a draft that has it, and
for the library's editors unless it is in exempt text or on a private page.

A page that replaced one on the old website counts as linking to that page's documents.
"""

from collections.abc import Collection, Iterator
from typing import Any

from django.contrib.contenttypes.models import ContentType
from django.db.models import CharField, IntegerField, Model, QuerySet
from django.db.models.functions import Cast
from django.http import Http404, HttpRequest
from wagtail import hooks
from wagtail.documents import get_document_model, get_document_model_string
from wagtail.documents.models import AbstractDocument
from wagtail.fields import RichTextField, StreamField
from wagtail.images.models import AbstractImage
from wagtail.models import Page, ReferenceIndex, Revision
from wagtail.permission_policies.collections import CollectionOwnershipPermissionPolicy
from wagtail.permissions import policy_registry
from wagtail.query import PageQuerySet

from governance.core.permissions import PERMISSION, holds_information_post
from governance.core.redaction import permissions as redaction_permissions
from governance.documents import serializers
from governance.documents.pages import GovernedPage
from governance.models.hiding.reader import current_officer, is_file_withheld
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import filter_public, get_restricted_page_ids, private_pages_q
from signpost.pages.privacy import get_editable_pages, get_viewable_pages

# Each hook takes a document, and returns live pages whose readers may open it although they do not link to it.
DOCUMENT_PAGES_HOOK = "register_document_pages"


def check_document_access(document: AbstractDocument, request: HttpRequest) -> None:
    """Raise Http404 if the user may not open the document. Called before Wagtail serves it."""
    if can_open_unpublished(get_document_model(), document.pk, request.user):
        return
    if not is_shown(document, request) or _is_withheld(document):
        raise Http404


def can_open_unpublished(model: type[Model], pk: int, user: Any) -> bool:
    """Return whether the user may open an image or document that no published page shows them."""
    if not user.has_perm("wagtailadmin.access_admin") or pk in get_hidden_file_ids(model, user):
        return False
    library = policy_registry.get_by_type(model)
    if library.instances_user_has_any_permission_for(user, ["choose", "change"]).filter(pk=pk).exists():
        return True
    if holds_information_post(user):  # a subject access search covers the whole library
        return True
    return pk in _get_ids_in_history(model, _get_readable_drafts(user))


def _get_readable_drafts(user: Any) -> frozenset[int]:
    """Return the IDs of the pages that the user can edit, and of governed pages that they read as an officer."""
    pages = set(get_editable_pages(user).values_list("pk", flat=True))
    if user.has_perm(PERMISSION):
        pages.update(Page.objects.type(GovernedPage).values_list("pk", flat=True))
    closed = redaction_permissions.redactor_for(user).rights.pages | redaction_permissions.discarded_pages()
    return frozenset(pages - closed)


class FilePolicy(CollectionOwnershipPermissionPolicy):
    """Wagtail's permission policy for images and documents, excluding files that are private to other users."""

    def get_hidden_ids(self, user: Any) -> Collection[int]:
        raise NotImplementedError

    def instances_user_has_any_permission_for(self, user: Any, actions: Collection[str]) -> QuerySet:
        return super().instances_user_has_any_permission_for(user, actions).exclude(pk__in=self.get_hidden_ids(user))

    def user_has_any_permission_for_instance(self, user: Any, actions: Collection[str], instance: Model) -> bool:
        allowed = super().user_has_any_permission_for_instance(user, actions, instance)
        return allowed and instance.pk not in self.get_hidden_ids(user)


class DocumentPolicy(FilePolicy):
    def get_hidden_ids(self, user: Any) -> Collection[int]:
        return get_hidden_file_ids(get_document_model(), user)


def is_hidden_from_current_user(model: type[Model], pk: int) -> bool:
    """Return whether this is an admin request by a user who may not read the image or document."""
    officer = current_officer()
    model_policy = policy_registry.get_by_type(model, fallback=False)
    return (
        officer is not None and isinstance(model_policy, FilePolicy) and pk in model_policy.get_hidden_ids(officer.user)
    )


def policy() -> DocumentPolicy:
    return DocumentPolicy(
        get_document_model_string(), auth_model="wagtaildocs.Document", owner_field_name="uploaded_by_user"
    )


def is_shown(document: AbstractDocument | AbstractImage, request: HttpRequest | None = None) -> bool:
    """Return whether a published ordinary page links to the document, or shows the image.

    A page with a privacy setting counts only if `request` is allowed to view it.
    """
    return any(
        all(request is not None and restriction.accept_request(request) for restriction in page.get_view_restrictions())
        for page in _iter_live_pages(document)
    )


def _iter_live_pages(document: AbstractDocument | AbstractImage) -> Iterator[Page]:
    yield from ordinary_pages_linking_to(document).live()
    if isinstance(document, AbstractDocument):
        for get_pages in hooks.get_hooks(DOCUMENT_PAGES_HOOK):
            yield from get_pages(document)


def ordinary_pages_linking_to(document: AbstractDocument | AbstractImage) -> PageQuerySet:
    """Return the pages that link to the document, published or not, other than governed pages."""
    references = ReferenceIndex.get_references_to(document).filter(
        base_content_type=ContentType.objects.get_for_model(Page)
    )
    ids = references.annotate(page_id=Cast("object_id", IntegerField())).values("page_id")
    return Page.objects.filter(pk__in=ids).not_type(GovernedPage)


@cache_until_changed
def get_ids_on_public_pages(model: type[Model]) -> frozenset[int]:
    """Return the IDs of the images or documents on published ordinary pages that anyone may view."""
    return get_ids_on(model, filter_public(Page.objects.not_type(GovernedPage)))


def get_ids_in_governed_pages(model: type[Model]) -> frozenset[int]:
    """Return the IDs of the images or documents in any version of a governed page."""
    pages = Page.objects.type(GovernedPage)
    return get_ids_on(model, pages) | _get_ids_in_history(model, frozenset(pages.values_list("pk", flat=True)))


def get_hidden_file_ids(model: type[Model], user: Any) -> frozenset[int]:
    """Return the IDs of the images or documents on pages that `user` may not read, unless a public page has them."""
    hidden = _get_ids_on_closed_pages(model, user)
    if drafts := redaction_permissions.redactor_for(user).rights.pages:
        hidden |= _get_unpublished_ids(model, drafts)
    return hidden


def _get_ids_on_closed_pages(model: type[Model], user: Any) -> frozenset[int]:
    """Return the IDs of the files in any revision of a private page, unless the user can open a page that has them."""
    if user.is_superuser or not get_restricted_page_ids():
        return frozenset()
    editable = get_editable_pages(user)
    private = Page.objects.filter(private_pages_q()).not_type(GovernedPage).exclude(pk__in=editable)
    private_ids = frozenset(private.values_list("pk", flat=True))
    if not private_ids:
        return frozenset()
    hidden = get_ids_on(model, private) | _get_ids_in_history(model, private_ids)
    hidden -= get_ids_on(model, get_viewable_pages(user))
    return hidden - _get_ids_in_drafts(model, frozenset(editable.values_list("pk", flat=True)))


@cache_until_changed
def _get_ids_in_history(model: type[Model], pages: frozenset[int]) -> frozenset[int]:
    revisions = Revision.page_revisions.filter(object_id__in=[str(pk) for pk in pages])
    return _get_ids_in_revisions(model, revisions)


@cache_until_changed
def _get_ids_in_drafts(model: type[Model], pages: frozenset[int]) -> frozenset[int]:
    latest = Page.objects.filter(pk__in=pages).values("latest_revision")
    return _get_ids_in_revisions(model, Revision.objects.filter(pk__in=latest))


def _get_ids_in_revisions(model: type[Model], revisions: QuerySet) -> frozenset[int]:
    """Read the files' IDs from the revisions themselves, which Wagtail's reference index does not cover."""
    ids: set[int] = set()
    for revision in revisions.iterator(chunk_size=50):
        page_type = ContentType.objects.get_for_id(revision.content_type_id).model_class() or Page
        for field in page_type._meta.fields:
            value = revision.content.get(field.name)
            if not value:
                continue
            if field.related_model is model:
                ids.add(value)
            elif isinstance(field, StreamField | RichTextField):
                references = field.extract_references(field.to_python(value))
                ids.update(int(pk) for target, pk, *_ in references if target is model and str(pk).isdecimal())
    return frozenset(ids)


@cache_until_changed
def _get_unpublished_ids(model: type[Model], pages: frozenset[int]) -> frozenset[int]:
    """Return the IDs of the files that any revision of these pages refers to, and that are not public elsewhere."""
    drafted = _get_ids_in_history(model, pages)
    # A new edition starts with the files of the one in force, which stay public if the new one is exempt.
    in_force = Page.objects.live().type(GovernedPage).exclude(pk__in=redaction_permissions.restricted_pages())
    return drafted - get_ids_on_public_pages(model) - get_ids_on(model, in_force)


def get_ids_on(model: type[Model], pages: PageQuerySet) -> frozenset[int]:
    references = ReferenceIndex.objects.filter(
        to_content_type=ContentType.objects.get_for_model(model),
        base_content_type=ContentType.objects.get_for_model(Page),
        object_id__in=pages.values_list(Cast("pk", CharField())),
    )
    return frozenset(int(pk) for pk in references.values_list("to_object_id", flat=True) if pk.isdecimal())


def find_documents(hashes: Collection[str]) -> list[AbstractDocument]:
    """Return the Wagtail documents whose content has one of these SHA-256 hashes."""
    if not hashes:
        return []
    return [document for document in get_document_model().objects.all() if _sha256(document) in hashes]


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
