"""Keep an Easy Read or translation unpublished unless the public can read its edition.

Search, menus, lists and the sitemap leave out every unpublished page, so none of them needs to know about editions.
"""

from django.core.exceptions import ValidationError
from django.db import transaction
from wagtail.actions.unpublish_page import UnpublishPageAction
from wagtail.models import Page

from cms.models import StandardPage
from cms.translations.versions.public_text import find_public_text
from governance.models import Edition
from signpost.caching.lookups import cache_until_changed

_NOT_PUBLIC = (
    "This page cannot be published yet, because its version’s text is not public. "
    "Save it as a draft. Your home page will tell you when you can publish it."
)
_IN_DOUBT = "Choose which version this page is about before you publish it."


def validate_publish(page: Page) -> list[ValidationError]:
    if not isinstance(page, StandardPage):
        return []
    if page.edition_id and not find_public_text(page.edition_id):
        return [ValidationError(_NOT_PUBLIC, code="version_not_public")]
    if page.version_of_id and not _can_stay_published(page):
        return [ValidationError(_IN_DOUBT, code="version_in_doubt")]
    return []


def _can_stay_published(page: StandardPage) -> bool:
    """A page whose edition is in doubt keeps its address, as long as it could be about a public one."""
    if not Page.objects.live().filter(pk=page.pk).exists():
        return False
    edition_ids = Edition.objects.filter(document=page.version_of_id).values_list("pk", flat=True)
    return any(find_public_text(pk) for pk in edition_ids)


def take_down_private_versions() -> None:
    """Unpublish and unschedule the pages that could not be published now. They are marked as expired."""
    for page in _list_published_or_scheduled():
        if validate_publish(page):
            _take_down(page.pk)


@cache_until_changed
def _list_published_or_scheduled() -> list[StandardPage]:
    versions = StandardPage.objects.exclude(edition=None, version_of=None)
    return [page for page in versions.defer_streamfields() if page.live or page.approved_schedule]


@transaction.atomic
def _take_down(page_id: int) -> None:
    page = StandardPage.objects.get(pk=page_id)
    page.revisions.update(approved_go_live_at=None)
    UnpublishPageAction(page, set_expired=True).execute(skip_permission_checks=True)
