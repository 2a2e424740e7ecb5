"""Arrange the sidebar, and list the other menu entries on the More, Settings and Reports pages."""

from collections.abc import Callable
from operator import attrgetter

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe
from wagtail.admin.menu import Menu, MenuItem, SubmenuMenuItem, admin_menu, reports_menu, settings_menu

from cms.admin.role_menus import split_by_role
from signpost.screens.action_view import build_breadcrumbs

_INDEX_PAGES = {"reports": "reports-index", "settings": "settings-index"}
PAGES_AND_MEDIA = ("explorer", "images", "documents", "snippets", "forms")
FOOTER_SETTINGS = ("footer-links", "accessibility-statement", "privacy-notice")
ADVANCED_SETTINGS = ("locales", "collections", "statutory-officers")
# Wagtail's entries that have no job here. `SITE_URL` defines the one site, Signpost builds its own workflows, the
# tracker follows them, and Guides has the review dates.
UNUSED_ENTRIES = ("sites", "workflows", "workflow-tasks", "locked-pages", "aging-pages", "page-types-usage")


def arrange_main_menu(request: HttpRequest, items: list[MenuItem]) -> None:
    sidebar, more = _split_main_menu(request, items)
    items[:] = sidebar
    if more:
        items.append(MenuItem("More", reverse("more-index"), icon_name="dots-horizontal", order=10500))
    items.append(MenuItem("Help", reverse("help"), icon_name="help", order=11000))


def _list_more_items(request: HttpRequest) -> list[MenuItem]:
    shown = [item for item in admin_menu.registered_menu_items if item.is_shown(request)]
    _, more = _split_main_menu(request, shown)
    _move_to_submenu(more, lambda item: item.name in PAGES_AND_MEDIA, "Pages and media", icon="image", order=300)
    return more


def _split_main_menu(request: HttpRequest, items: list[MenuItem]) -> tuple[list[MenuItem], list[MenuItem]]:
    return split_by_role(request, [_link_to_index_page(item) for item in items if item.name != "help"])


def _link_to_index_page(item: MenuItem) -> MenuItem:
    if item.name not in _INDEX_PAGES:
        return item
    url = reverse(_INDEX_PAGES[item.name])
    return MenuItem(item.label, url, name=item.name, icon_name=item.icon_name, order=item.order)


def arrange_settings_menu(request: HttpRequest, items: list[MenuItem]) -> None:
    _remove_unused(items)
    _add_locales(request, items)
    _move_to_submenu(
        items, lambda item: item.name in FOOTER_SETTINGS, "Footer and legal pages", icon="link", order=1000
    )
    _move_to_submenu(items, _is_local_offer_setting, "Local Offer settings", icon="list-ul", order=1001)
    _move_to_submenu(items, lambda item: item.name in ADVANCED_SETTINGS, "Advanced", icon="cogs", order=2000)


def arrange_reports_menu(request: HttpRequest, items: list[MenuItem]) -> None:
    _remove_unused(items)


def _remove_unused(items: list[MenuItem]) -> None:
    items[:] = [item for item in items if item.name not in UNUSED_ENTRIES]


def _add_locales(request: HttpRequest, items: list[MenuItem]) -> None:
    """Link to Locales for those who can add one. Wagtail's own entry checks the permissions for sites instead."""
    is_listed = any(item.name == "locales" for item in items)
    if not is_listed and request.user.has_perm("wagtailcore.add_locale"):
        items.append(MenuItem("Locales", reverse("wagtaillocales:index"), name="locales", icon_name="site", order=603))


def _is_local_offer_setting(item: MenuItem) -> bool:
    if item.url in (reverse("starter:index"), reverse("site_import:index")):
        return True
    model = getattr(item, "model", None)
    return model is not None and model._meta.app_label == "localoffer"


def _move_to_submenu(
    items: list[MenuItem], belongs: Callable[[MenuItem], bool], label: str, *, icon: str, order: int
) -> None:
    if moved := [item for item in items if belongs(item)]:
        items[:] = [item for item in items if item not in moved]
        items.append(SubmenuMenuItem(label, Menu(items=moved), icon_name=icon, order=order))


@require_safe
def show_reports(request: HttpRequest) -> HttpResponse:
    return _render_index(request, "Reports", reports_menu.menu_items_for_request(request))


@require_safe
def show_settings(request: HttpRequest) -> HttpResponse:
    return _render_index(request, "Settings", settings_menu.menu_items_for_request(request))


@require_safe
def show_more(request: HttpRequest) -> HttpResponse:
    return _render_index(request, "More", _list_more_items(request))


def _render_index(request: HttpRequest, title: str, items: list[MenuItem]) -> HttpResponse:
    sections = _list_sections(request, "General", items)
    context = {"header_title": title, "breadcrumbs_items": build_breadcrumbs(title), "sections": sections}
    return render(request, "wagtailadmin/home/menu_index.html", context)


def _list_sections(request: HttpRequest, heading: str, items: list[MenuItem]) -> list[tuple[str, list[MenuItem]]]:
    """Return a heading and links for the menu, then for each submenu."""
    links = []
    sections = []
    for item in sorted(items, key=attrgetter("order")):
        if isinstance(item, SubmenuMenuItem):
            sections += _list_sections(request, item.label, item.menu.menu_items_for_request(request))
        else:
            links.append(item)
    if links:
        sections.insert(0, (heading, links))
    return sections
