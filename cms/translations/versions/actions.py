"""Create an Easy Read or translation, and change the edition that one belongs to."""

from io import BytesIO
from typing import Any

from django.core.files.images import ImageFile
from django.db import transaction
from django.utils.html import format_html
from django.utils.text import Truncator, slugify
from wagtail.coreutils import find_available_slug, get_content_languages
from wagtail.images.models import Image
from wagtail.log_actions import log
from wagtail.models import Locale, Page

from cms.models import StandardPage
from cms.translations.versions.publishing import take_down_private_versions
from governance.documents import approval_status
from governance.documents.priorities import Priority, list_priorities, read_priorities_blocks
from governance.models import Edition
from governance.models.hiding.reader import Redactor, as_the_public, unredacted
from signpost.caching.sites import get_home_page
from signpost.resources import package_path

_FOLDER = package_path("cms", "data/drawings")
EASY_READ = "easy-read"
# These leave room for the format's name, and for a number after the slug.
_MAX_TITLE_LENGTH = 200
_MAX_SLUG_LENGTH = 240


@transaction.atomic
def add_version(*, edition: Edition, version: str, is_empty: bool = False, by: Any) -> StandardPage:
    """Create a draft that starts from the edition's priorities. `version` is `EASY_READ` or a language's code."""
    priorities = [] if is_empty else _list_priorities(edition)
    if version == EASY_READ:
        add_drawings()
        name = "Easy Read"
        parent = get_home_page().specific
        body = _start_easy_read(priorities)
    else:
        name = get_content_languages()[version]
        parent = _get_or_create_home(version)
        body = _start_translation(priorities)
    title = f"{Truncator(edition.title).chars(_MAX_TITLE_LENGTH)}: {name}"
    page = StandardPage(
        title=title,
        slug=find_available_slug(parent, slugify(title)[:_MAX_SLUG_LENGTH]),
        live=False,
        owner=by,
        edition_id=edition.pk,
        is_easy_read=version == EASY_READ,
        body=body,
    )
    parent.add_child(instance=page)
    page.save_revision(user=by)
    return page


def _list_priorities(edition: Edition) -> list[Priority]:
    """Read approved text as the public does, so that nothing redacted is copied to a page that they will read."""
    with unredacted(), as_the_public(Redactor()):
        if pin := approval_status.adopted_pin(edition):
            return list_priorities(pin)
    if edition.page is None:
        return []
    draft = edition.page.specific.get_latest_revision_as_object()
    return read_priorities_blocks(draft.readable_html())


def _start_easy_read(priorities: list[Priority]) -> list[dict[str, Any]]:
    """Leave each picture for the author to choose. The page cannot be published without them."""
    if not priorities:
        return []
    rows = [{"image": None, "text": priority.title} for priority in priorities]
    return [{"type": "heading", "value": "What we want to do"}, {"type": "easy_read", "value": rows}]


def _start_translation(priorities: list[Priority]) -> list[dict[str, Any]]:
    blocks = []
    for priority in priorities:
        blocks.append({"type": "heading", "value": priority.title})
        if priority.text:
            blocks.append({"type": "paragraph", "value": format_html("<p>{}</p>", priority.text)})
    return blocks


def _get_or_create_home(language_code: str) -> Page:
    home = get_home_page().specific
    locale, _ = Locale.objects.get_or_create(language_code=language_code)
    return home.get_translation_or_none(locale) or home.copy_for_translation(locale, alias=True)


@transaction.atomic
def set_edition(*, page: StandardPage, edition_id: int | None, is_easy_read: bool, by: Any) -> None:
    """Link the page to an edition, or to none. It is unpublished if the public cannot read that edition."""
    pages = StandardPage.objects.filter(pk__in=[page.pk, *page.aliases.values_list("pk", flat=True)])
    pages.update(edition=edition_id, version_of=None, is_easy_read=is_easy_read)
    log(page, "wagtail.edit", user=by)
    take_down_private_versions()


def add_drawings() -> dict[str, Image]:
    """Add any that the image library lacks, and return them all by their files' names."""
    drawings = {}
    for path in sorted(_FOLDER.glob("*.png"), reverse=True):  # the chooser shows the newest first
        title = f"Drawing: {path.stem.replace('-', ' ')}"
        image = Image.objects.filter(title=title).first()
        if image is None:
            file = ImageFile(BytesIO(path.read_bytes()), name=path.name)
            image = Image.objects.create(title=title, file=file)
        drawings[path.stem] = image
    return drawings
