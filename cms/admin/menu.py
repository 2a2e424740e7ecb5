"""Arrange the sidebar, and the sections of the More, Settings and Reports pages."""

from collections.abc import Callable

from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin.menu import Menu, MenuItem, SubmenuMenuItem, admin_menu

from cms.admin.role_menus import split_by_role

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


def list_more_items(request: HttpRequest) -> list[MenuItem]:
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
