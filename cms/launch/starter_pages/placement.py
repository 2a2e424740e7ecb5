"""Find the place for a starter file's page, and add it there."""

from django.conf import settings
from django.db.models import Q
from wagtail.models import Locale, Page

from cms.models import HomePage, StandardPage
from cms.starter.builder import read_subject, read_values
from cms.starter.files import LANGUAGE_HELP, StarterFile
from cms.starter.selectors import find_page
from localoffer.imports.term_mapping import Terms
from localoffer.models import GuideIndexPage, GuidePage, TopicIndexPage, TopicPage
from signpost.pages.indexing import skip_wagtail_indexing

# The types of a page and of its parent.
_TYPES: dict[str, tuple[type[Page], type[Page]]] = {
    "guides": (GuidePage, GuideIndexPage),
    "topics": (TopicPage, TopicIndexPage),
    "pages": (StandardPage, HomePage),
}


def create_page(file: StarterFile, terms: Terms) -> Page | None:
    """Add an unpublished page for the caller to save a revision of. Return None if there is no free place for it."""
    base = find_base_page(file)
    if base is None or find_clash(file, base):
        return None
    if file.kind == "translations":
        return _create_translation(file, base, terms)
    page_type, _ = _TYPES[file.kind]
    page = page_type(slug=file.name, live=False, **read_values(file, terms))
    with skip_wagtail_indexing():  # saving its first revision indexes it
        return base.add_child(instance=page)


def find_base_page(file: StarterFile) -> Page | None:
    """Return the page's parent or, for a translation, the English page."""
    if file.kind == "translations":
        return find_page(LANGUAGE_HELP)
    _, parent_type = _TYPES[file.kind]
    return parent_type.objects.filter(locale__language_code=settings.LANGUAGE_CODE).first()


def find_clash(file: StarterFile, base: Page) -> Page | None:
    """Return any page that already has this page's slug or topic, or is the same translation."""
    if file.kind == "translations":
        is_same = Q(translation_key=base.translation_key) | Q(slug=base.slug)
        return Page.objects.filter(is_same, locale__language_code=file.name).first()
    clash = base.get_children().filter(slug=file.name).first()
    if clash is None and file.kind == "topics":
        return TopicPage.objects.exact_type(TopicPage).filter(**read_subject(file.fields)).first()
    return clash


def _create_translation(file: StarterFile, english: Page, terms: Terms) -> Page:
    locale, _ = Locale.objects.get_or_create(language_code=file.name)
    page = english.specific.copy_for_translation(locale, copy_parents=True)
    for name, value in read_values(file, terms).items():
        setattr(page, name, value)
    page.save()
    return page
