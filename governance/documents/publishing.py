"""Publish a governed page only when its text has been adopted.

Imports are inside the functions because Wagtail loads this module while its own models are loading.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from governance.models import Edition


def publish_adopted(workflow_state: Any, user: Any = None) -> None:
    """Finish a Wagtail workflow. Ordinary pages are published as usual.

    For a governed page, raise PermissionDenied (rolling back the finish) unless every body has adopted the text.
    Adopted text goes live on its effective date.
    """
    from django.core.exceptions import PermissionDenied

    from governance.documents import approval_status
    from governance.documents.pages import GovernedPage
    from governance.models import Edition
    from signpost.pages.approval import is_approval_required

    page = workflow_state.content_object
    if not issubclass(workflow_state.content_type.model_class(), GovernedPage):
        # While approval is required, nobody has permission to publish directly.
        page.get_latest_revision().publish(user=user, skip_permission_checks=is_approval_required())
        return
    edition = Edition.objects.filter(page_id=page.pk).first()
    if edition is None or approval_status.adopted_pin(edition) is None:
        raise PermissionDenied(
            "This draft cannot be published until it has been approved at every stage of its approval route."
        )
    publish_edition(edition)


def publish_edition(edition: Edition) -> None:
    """Publish the adopted revision if the edition is public, and unpublish the page otherwise.

    This keeps the page explorer accurate, and emails the editors the first time. The public is served the snapshot.
    """
    from django.utils import timezone
    from wagtail.actions.unpublish_page import UnpublishPageAction
    from wagtail.models import Page

    from governance.documents import approval_status
    from governance.documents.drafting import emails

    if edition.page is None:
        return
    pin = approval_status.public_pin(edition)
    if pin is None:
        UnpublishPageAction(edition.page).execute(skip_permission_checks=True)
        return
    never_published = Page.objects.filter(pk=edition.page_id, first_published_at=None)
    if never_published.update(first_published_at=timezone.now()):
        emails.notify_published(edition, pin)
    if pin.revision is None:
        return
    page = pin.revision.content_object
    if page.live and page.live_revision_id == pin.revision_id:
        return
    if approval_status.validate_publish(pin.revision):
        return  # a file has been replaced since; the snapshot is still served
    page.publish(pin.revision, skip_permission_checks=True)
