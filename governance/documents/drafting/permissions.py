"""Permission to start a draft. A lead officer's comes from their post, and an editor's from the page tree."""

from typing import Any

from django.db.models import QuerySet
from django.utils import timezone
from wagtail.models import Page

from governance.core.permissions import PERMISSION
from governance.core.redaction.permissions import redactor_for
from governance.models import Appointment, Body, Document, Edition, Post


def get_led_bodies(user: Any = None) -> QuerySet[Body]:
    """Return the bodies that `user` leads today or, by default, that anyone does."""
    posts = Appointment.objects.on(timezone.localdate()).filter(post=Post.LEAD_OFFICER)
    if user is not None:
        posts = posts.filter(person__user=user.pk)
    return Body.objects.filter(pk__in=posts.values("body"))


def is_editor(user: Any, index_page: Page | None) -> bool:
    """Return whether the user can draft for any board.

    A lead officer can also add pages under `index_page`, so an officer counts only if they edit the site above it.
    """
    if index_page is None:
        return False
    if user.has_perm(PERMISSION):
        return bool(index_page.get_parent().permissions_for_user(user).can_add_subpage())
    return bool(index_page.permissions_for_user(user).can_add_subpage())


def writes_for_lead(user: Any, edition: Edition) -> bool:
    """Return whether the user can edit the edition's page but needs its lead officer to submit it."""
    if edition.page is None or get_led_bodies(user).filter(documents=edition.document_id).exists():
        return False
    return bool(edition.page.specific.permissions_for_user(user).can_edit())


def get_readable_documents(user: Any) -> QuerySet[Document]:
    return Document.objects.exclude(redactor_for(user).kept_back("document"))
