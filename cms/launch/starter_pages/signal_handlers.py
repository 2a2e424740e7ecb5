"""Link to “Start here” and the language help page when they are published, from whichever screen."""

from typing import Any

from wagtail.signals import page_published

from cms.models import FooterSettings, HomePage, StandardPage, StarterRecord
from cms.starter.files import LANGUAGE_HELP, START_HERE
from cms.starter.selectors import get_progress


def connect() -> None:
    page_published.connect(_link_page, sender=StandardPage)


def _link_page(instance: StandardPage, **kwargs: Any) -> None:
    record = StarterRecord.objects.filter(page=instance, key__in=(START_HERE, LANGUAGE_HELP), is_linked=False).first()
    if record is None:
        return
    record.is_linked = True
    record.save()
    _add_footer_link(instance, is_first=record.key == START_HERE)
    if record.key == START_HERE:
        _set_start_page(instance)
    else:
        _publish_translations()


def _add_footer_link(page: StandardPage, *, is_first: bool) -> None:
    footer = FooterSettings.load()
    if any(link.value.get("page") and link.value["page"].pk == page.pk for link in footer.links):
        return
    position = 0 if is_first else len(footer.links)
    footer.links.insert(position, ("page", {"page": page, "text": ""}))
    footer.save()


def _set_start_page(page: StandardPage) -> None:
    """Keep a page that the editor chose. A draft of the home page gets the link too, and stays a draft."""
    home = HomePage.objects.get(alias_of=None)
    if home.start_page_id:
        return
    home.start_page = page
    if not home.has_unpublished_changes:
        home.save_revision(log_action=True).publish()
        return
    home.save(update_fields=["start_page"])
    # A new revision would not be the one that is scheduled or awaiting approval.
    draft = home.latest_revision
    if draft and not draft.content.get("start_page"):
        draft.content["start_page"] = page.pk
        draft.save(update_fields=["content"])


def _publish_translations() -> None:
    for translation in get_progress().translations:
        if not (translation.page.live or translation.is_edited or translation.page.locked):
            translation.page.latest_revision.publish()
