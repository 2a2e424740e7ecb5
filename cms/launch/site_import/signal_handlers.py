"""Give an imported page its redirects and its old date when it is published, and move the redirects when it goes."""

from datetime import datetime, time
from typing import Any

from django.db.models import Q
from django.db.models.signals import post_delete
from django.utils import timezone
from wagtail.models import Page, Revision
from wagtail.signals import page_published, page_unpublished

from cms.models import OldPage, SiteImport


def connect() -> None:
    page_published.connect(_redirect_to_page)
    page_published.connect(_keep_old_date)
    page_unpublished.connect(_redirect_elsewhere)
    post_delete.connect(_redirect_elsewhere, sender=Page)


def _keep_old_date(instance: Page, revision: Revision | None = None, **kwargs: Any) -> None:
    """Moving a page does not update it. Until someone edits it, it has the old site's date or none."""
    if revision is None:
        return
    old_page = OldPage.objects.filter(page=instance, revision=revision, error="").only("updated_on").last()
    if old_page is None:
        return
    updated_at = None
    if old_page.updated_on:
        # Midday is on the same date in UTC, which the sitemap uses.
        updated_at = timezone.make_aware(datetime.combine(old_page.updated_on, time(12)))
    instance.last_published_at = updated_at
    Page.objects.filter(pk=instance.pk).update(last_published_at=updated_at)


def _redirect_to_page(instance: Page, **kwargs: Any) -> None:
    is_chosen = Q(choice=OldPage.Choice.REDIRECT, redirect_to=instance, site_import__status=SiteImport.Status.DONE)
    is_added = Q(choice=OldPage.Choice.ADD, redirect_to=instance, added_to=instance)
    old_pages = OldPage.objects.filter(Q(page=instance) | is_chosen | is_added)
    # A default takes effect only once the import has been published.
    for old_page in old_pages.exclude(needs_decision=True, redirects={}).defer("compressed_html"):
        from cms.launch.site_import.redirects import add_redirects  # noqa: PLC0415 (slow to import)

        add_redirects(old_page, instance)


def _redirect_elsewhere(instance: Page, **kwargs: Any) -> None:
    # Wagtail also announces an unpublishing just before a deletion, without saving it.
    if Page.objects.live().filter(pk=instance.pk).exists():
        return
    redirected = OldPage.objects.exclude(redirects={}).values_list("pk", "redirects")
    if old_page_ids := [pk for pk, targets in redirected if instance.pk in targets.values()]:
        from cms.launch.site_import.redirects import answer_lost  # noqa: PLC0415 (slow to import)

        answer_lost(old_page_ids)
