"""The "Strategies" screen, where an editor finds each document's version in force and its drafts."""

from collections import defaultdict
from typing import Any

from django.contrib.auth import get_user_model
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe
from wagtail.admin.auth import user_passes_test

from governance.core.redaction.permissions import can_read_draft, redactor_for
from governance.documents.actions.editions import get_page_models
from governance.documents.drafting import actions, permissions, selectors
from governance.documents.review_dates import UNDER_WAY
from governance.models import Document, Edition
from governance.states import EditionState
from governance.ui.base import render_admin
from signpost.caching.lookups import cache_until_changed


def is_in_menu(user: Any) -> bool:
    """A superuser has the tracker, which lists the same documents."""
    return not user.is_superuser and is_editor(user)


def is_editor(user: Any) -> bool:
    return _is_editor(user.pk)


@cache_until_changed
def _is_editor(user_id: int) -> bool:
    """Cached, because the sidebar asks on every screen."""
    user = get_user_model().objects.get(pk=user_id)
    return permissions.is_editor(user, actions.get_index_page())


@require_safe
@user_passes_test(is_editor)
def index(request: HttpRequest) -> HttpResponse:
    documents = permissions.get_readable_documents(request.user).filter(kind__in=get_page_models())
    editions = Edition.objects.filter(document__in=documents, state__in=(EditionState.IN_FORCE, *UNDER_WAY))
    editions = editions.exclude(redactor_for(request.user).kept_back("edition")).order_by("pk")
    readable = [edition for edition in editions if can_read_draft(edition, request.user)]
    versions = defaultdict(list)
    for edition, status in selectors.describe_statuses(readable).items():
        versions[edition.document_id].append((edition, status))
    strategies_first = sorted(documents, key=lambda document: document.kind != Document.Kind.STRATEGY)
    rows = [(document, versions[document.pk]) for document in strategies_first]
    return render_admin(request, "governance/admin/overview/editions/editor_list.html", "Strategies", rows=rows)
