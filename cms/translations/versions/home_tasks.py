"""Tasks to choose the edition of an Easy Read or translation, and to publish one whose edition is public."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Q
from django.urls import reverse

from cms.models import StandardPage
from cms.translations.versions import permissions
from cms.translations.versions.public_text import find_public_text, get_edit_url
from signpost.caching.lookups import cache_until_changed
from signpost.home.tasks import Group, TaskRow


def get_tasks(user: Any) -> Iterator[TaskRow]:
    for page in _list_waiting_pages():
        if page.edition_id is None:
            if permissions.is_editor(user):
                yield _ask_for_edition(page)
        elif _should_publish(page, page.edition_id, user):
            url = get_edit_url(page.pk, page.edition_id)
            yield TaskRow(Group.DUE_SOON, "Publish an Easy Read or translation", page.draft_title, "Edit page", url)


@cache_until_changed
def _list_waiting_pages() -> list[StandardPage]:
    """Leave out pages that someone chose to unpublish, or gave an expiry date."""
    never_published = Q(first_published_at=None)
    taken_down = Q(expired=True, expire_at=None)
    is_waiting = Q(edition__isnull=False, live=False) & (never_published | taken_down)
    pages = StandardPage.objects.filter(is_waiting | Q(version_of__isnull=False), alias_of=None)
    return list(pages.defer_streamfields())


def _ask_for_edition(page: StandardPage) -> TaskRow:
    title = "Say which version an Easy Read or translation is about"
    url = reverse("choose-document-version", args=[page.pk])
    return TaskRow(Group.DUE_SOON, title, page.draft_title, "Choose version", url)


def _should_publish(page: StandardPage, edition_id: int, user: Any) -> bool:
    """Ask whoever added the page, or the editors if it was taken down."""
    is_theirs = page.owner_id == user.pk or (page.expired and permissions.is_editor(user))
    if not (is_theirs and permissions.can_add(user, edition_id) and find_public_text(edition_id)):
        return False
    current = StandardPage.objects.get(pk=page.pk)  # other requests share `page`, which would keep the answers
    return not (current.workflow_in_progress or current.approved_schedule)
