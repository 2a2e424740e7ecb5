"""Find the public pages that no chain of links leads to from the home page."""

from collections import defaultdict
from collections.abc import Iterator

from django.http import HttpRequest
from wagtail.models import Page, get_page_models

from cms.links.sources import iter_sources
from cms.models import HomePage, StandardPage
from cms.templating.navigation import footer_links, header_links
from localoffer.models import GuideIndexPage, GuidePage, KeyGuide
from localoffer.taxonomy.listed_pages import get_listed_pages
from signpost.blocks.link_targets import find_page_id, split_own_url
from signpost.caching.page_tree import PageNode, PageTree, get_page_tree
from signpost.pages.base import BasePage, get_option

# The templates link to this themselves.
_CONTACT_URL = "/contact/"


def find_unreachable_pages(request: HttpRequest) -> list[PageNode]:
    """Check the English pages that rely on an editor's link. The site's own menus list translations."""
    tree = get_page_tree()
    page_types = [model for model in get_page_models() if issubclass(model, BasePage) and not model.is_always_linked]
    to_check = tree.get_public(*page_types)
    unvisited = {node.pk for node in tree.nodes if node.live and not tree.is_restricted(node)}
    links = _read_links(tree)

    always_listed = unvisited - {node.pk for node in to_check}
    to_visit = [*always_listed, *_iter_entry_points(request, tree)]
    while to_visit:
        pk = to_visit.pop()
        if pk is not None and pk in unvisited:
            unvisited.remove(pk)
            to_visit.extend(links[pk])
    return [node for node in to_check if node.pk in unvisited]


def _iter_entry_points(request: HttpRequest, tree: PageTree) -> Iterator[int | None]:
    for link in (*header_links(request), *footer_links(request)):
        yield _find_page(link.href)
    yield _find_page(_CONTACT_URL)
    yield from HomePage.objects.values_list("start_page", flat=True)
    yield from StandardPage.objects.exclude(edition=None).values_list("pk", flat=True)
    if tree.get_public(GuideIndexPage):
        yield from (guide.pk for guide in tree.get_public(GuidePage))
        yield from (page.pk for page in get_listed_pages())


def _read_links(tree: PageTree) -> dict[int, list[int | None]]:
    """Return the IDs of the pages that each page links to. None stands for a link to anything else."""
    links: dict[int, list[int | None]] = defaultdict(list)
    for source in iter_sources():
        if isinstance(source.record, Page):
            links[source.record.pk] = [link.page_id or _find_page(link.url) for link in source.links]
    for page_id, guide_id in KeyGuide.objects.values_list("page", "guide"):
        links[page_id].append(guide_id)
    for node in tree.nodes:
        parent = tree.by_path.get(node.path[: -Page.steplen])
        if node.show_in_menus and parent and get_option(parent.specific_class, "lists_children"):
            links[parent.pk].append(node.pk)
    return links


def _find_page(url: str) -> int | None:
    parts = split_own_url(url)
    return find_page_id(parts.path) if parts else None
