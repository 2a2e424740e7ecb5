"""Publish an import's drafts, local text and redirects."""

from typing import Any

from django.core.exceptions import ValidationError
from wagtail.models import Page

from cms.launch.site_import import local_text, redirects, selectors
from cms.launch.site_import.progress import Progress
from cms.models import OldPage, SiteImport
from signpost.pages.indexing import skip_wagtail_indexing
from signpost.transactions import batch_transaction


def publish_pages(site_import: SiteImport, progress: Progress, by: Any) -> None:
    """Record the reason for each page that stays a draft."""
    site_import.pages.update(publish_note="")
    local_text.add_to_guides(site_import, progress, by)
    old_pages = [page for page, _ in selectors.get_tree(site_import) if page.choice != OldPage.Choice.SKIP]
    progress.start(len(old_pages))
    # A redirect may lead to one of the drafts, so those go first.
    for old_page in sorted(old_pages, key=lambda page: not page.is_to_import):
        try:
            with batch_transaction():
                _publish(old_page, by)
        except ValidationError as error:
            old_page.publish_note = old_page.publish_note or " ".join(error.messages)
            old_page.save(update_fields=["publish_note"])
        progress.advance()
    redirects.answer_remaining(site_import, progress)


def _publish(old_page: OldPage, by: Any) -> None:
    if old_page.error or old_page.destination is None:
        return
    # Read it again, in case someone has edited it since the step began.
    model = old_page.destination.specific_class
    page = model.objects.select_for_update().filter(pk=old_page.destination.pk).first()
    if page is None:
        return
    if old_page.is_to_import:
        old_page.page = page

    if old_page.has_draft:
        if reason := selectors.explain_unpublishable(old_page):
            raise ValidationError(f"{reason} Open it in the page editor.", code="protected")
        _publish_or_submit(page, by)
    elif page.live:
        redirects.validate_file_permission(old_page, page, by)
        redirects.add_redirects(old_page, page)
    else:
        raise ValidationError(f"The old address will lead to “{page.title}” when that is published.", code="not_live")


def _publish_or_submit(page: Page, by: Any) -> None:
    workflow = page.get_workflow()
    if by is None:
        is_allowed = workflow is None
    elif workflow:
        is_allowed = page.permissions_for_user(by).can_edit()
    else:
        is_allowed = page.permissions_for_user(by).can_publish()
    if not is_allowed:
        raise ValidationError("You do not have permission to publish this page.", code="permission")

    if workflow:
        workflow.start(page, by)
    elif page.live or page.aliases.exists():
        page.publish(page.latest_revision, user=by)
    else:
        with skip_wagtail_indexing():  # the draft was indexed with the same content
            page.publish(page.latest_revision, user=by)
