"""Choose the governance entries for each role's sidebar. The others that a user can open go on the More page."""

from django.http import HttpRequest
from wagtail.admin.menu import Menu, MenuItem, SubmenuMenuItem

from cms.home import roles
from governance.admin.menu import STATUTORY_OFFICER_ENTRIES
from governance.data_protection.actions.erase import OFFICERS

_MENUS = {"Governance", "Delivery", "Co-production", "Information governance"}
_PARTNERSHIP_WORK = {"Governance", "Delivery", "Co-production"}
_DECIDING = {"Strategies and plans", "Meetings", "Decisions", "Scrutiny", "Action plan"}
_OWN_WORK = {"Your papers", "Your actions", "My plan actions"}

# The labels of whole menus, or of single entries.
_EVERYDAY = {
    "Lead officer": _PARTNERSHIP_WORK,
    "Governance officer": _PARTNERSHIP_WORK,
    "Scrutiny officer": {"Governance", "Action plan", "Evidence", "Board reports", "Indicators"},
    "Chair": _DECIDING,
    "Cabinet Member": _DECIDING,
    "Monitoring officer": {"Governance", "Information governance"},
    "Data protection officer": {"Information governance"},
    "Auditor": _MENUS,
    "Moderator": {"Held comments"},
    "Board member": {*_OWN_WORK, "Private notes"},
    "Action owner": _OWN_WORK,
    "Responder": _OWN_WORK,
}


def split_by_role(request: HttpRequest, items: list[MenuItem]) -> tuple[list[MenuItem], list[MenuItem]]:
    """Return the main menu's items for the sidebar, and those for the More page."""
    sidebar = []
    more = []
    for item in items:
        if item.label not in _MENUS or not isinstance(item, SubmenuMenuItem):
            sidebar.append(item)
            continue
        labels = _get_everyday_labels(request)
        entries = _list_usable_entries(request, item)
        if everyday := [entry for entry in entries if item.label in labels or entry.label in labels]:
            sidebar.append(_copy_submenu(item, everyday))
        if rare := [entry for entry in entries if entry not in everyday]:
            more.append(_copy_submenu(item, rare))
    return sidebar, more


def _get_everyday_labels(request: HttpRequest) -> set[str]:
    user = request.user
    if user.is_superuser or roles.has_custom_group(user):
        return _MENUS
    labels: set[str] = set()
    for role in [*roles.get_roles(user), *roles.get_post_roles(user)]:
        labels.update(_EVERYDAY.get(role, ()))
    return labels


def _list_usable_entries(request: HttpRequest, submenu: SubmenuMenuItem) -> list[MenuItem]:
    entries: list[MenuItem] = submenu.menu.menu_items_for_request(request)
    if roles.get_current_posts(request.user).isdisjoint(OFFICERS):
        return [entry for entry in entries if entry.label not in STATUTORY_OFFICER_ENTRIES]
    return entries


def _copy_submenu(submenu: SubmenuMenuItem, entries: list[MenuItem]) -> SubmenuMenuItem:
    """Leave the registered submenu unchanged, because every request shares it."""
    menu = Menu(items=entries)
    return SubmenuMenuItem(submenu.label, menu, name=submenu.name, icon_name=submenu.icon_name, order=submenu.order)
