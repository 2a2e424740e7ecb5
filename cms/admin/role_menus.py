"""Choose the entries for each role's sidebar. The others that a user can open go on the More page.

Entries are identified by their URL names, so a label can be reworded freely.
"""

from collections.abc import Iterator
from copy import copy
from itertools import chain
from operator import attrgetter
from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin.menu import Menu, MenuItem, SubmenuMenuItem

from cms.home import roles
from governance.core.permissions import INFORMATION_POSTS
from governance.models import ErasureRequest, LegalHold, Override
from signpost.caching.lookups import cache_until_changed

# These need the post of monitoring officer or data protection officer, which no role gives.
STATUTORY_OFFICER_ENTRIES = ("governance_admin:disclosure", "governance_admin:disposal")
# Most councils never need these, and the first of each is made from its record. Only the roles that oversee them
# see an empty register.
RARE_REGISTERS = {
    "erasures_register:index": ErasureRequest,
    "holds_register:index": LegalHold,
    "overrides_register:index": Override,
}
_OVERSEEING_ROLES = frozenset({"Monitoring officer", "Data protection officer", "Auditor"})

_TRACKER = "governance_admin:editions"
_MEETINGS = "governance_admin:meetings"
_DECISIONS = "decisions_admin:index"
_SCRUTINY = "scrutiny_admin:index"
_REGISTERS = "governance_admin:registers"
_PLAN = "plan_admin:index"
_BOARD_REPORTS = "governance_reports:index"
_AUDIT_TRAIL = "governance_admin:ledger"
_REDACTIONS = "redactions_register:index"
_SUBJECT_ACCESS = "governance_admin:disclosure"
_ALERT_BANNERS = "alert_banners:index"

_APPROVALS = (_TRACKER, _MEETINGS, _DECISIONS)
_MODERATION = ("service:index", "changes:index", "comment:index", "safeguarding-alerts")
_OWN_WORK = ("governance_admin:own-papers", "plan_admin:my-actions")
_FOR_EVERY_ROLE = ("reports-index", "settings-index")

# What each role uses in an ordinary month.
_EVERYDAY: dict[str, tuple[str, ...]] = {
    "Lead officer": (
        *_APPROVALS,
        "coproduction_admin:index",
        _PLAN,
        "rounds_admin:index",
        "evidence_admin:index",
        _BOARD_REPORTS,
        "indicators_admin:index",
    ),
    "Governance officer": (*_APPROVALS, _SCRUTINY, _REGISTERS, _PLAN, _BOARD_REPORTS),
    "Scrutiny officer": (_MEETINGS, _DECISIONS, _SCRUTINY, _REGISTERS),
    "Editor": (
        *_MODERATION,
        "wagtailadmin_explore_root",
        "guides:index",
        "drafts:index",
        "reviews:overview",
        "imports:index",
        _ALERT_BANNERS,
    ),
    "Moderator": (*_MODERATION, "consultations_admin:held"),
    "Administrator": (_ALERT_BANNERS,),
    "Chair": (*_APPROVALS, _PLAN),
    "Cabinet Member": (*_APPROVALS, _SCRUTINY, _PLAN),
    "Monitoring officer": (_MEETINGS, _DECISIONS, _AUDIT_TRAIL, _SUBJECT_ACCESS, _REDACTIONS),
    "Data protection officer": (_SUBJECT_ACCESS, "erasures_register:index", "governance_admin:disposal"),
    "Auditor": (*_APPROVALS, _REGISTERS, _PLAN, _AUDIT_TRAIL, _REDACTIONS),
    "Board member": (*_OWN_WORK, "risks_admin:index", "rounds_admin:notes"),
    "Action owner": _OWN_WORK,
    "Responder": _OWN_WORK,
}


def split_by_role(request: HttpRequest, items: list[MenuItem]) -> tuple[list[MenuItem], list[MenuItem]]:
    """Return the main menu's items for the sidebar, which has two levels, and those for the More page."""
    everyday_urls = _get_everyday_urls(request)
    sidebar = []
    for item in items:
        entries = [entry for entry in _walk_entries(request, [item]) if entry.url in everyday_urls]
        if len(entries) == 1:
            sidebar.append(_copy_with_order(entries[0], item.order))
        elif entries:
            sidebar.append(_copy_submenu(item, entries))
    return sidebar, _exclude_urls(request, items, everyday_urls)


def _get_everyday_urls(request: HttpRequest) -> set[str]:
    user = request.user
    if user.is_superuser or roles.has_custom_group(user):
        held = list(_EVERYDAY)
    else:
        held = [*roles.get_roles(user), *roles.get_post_roles(user)]
    names = set(chain(_FOR_EVERY_ROLE, *(_EVERYDAY.get(role, ()) for role in held)))
    return {reverse(name) for name in names}


def _walk_entries(request: HttpRequest, items: list[MenuItem]) -> Iterator[MenuItem]:
    for item in items:
        if isinstance(item, SubmenuMenuItem):
            yield from _walk_entries(request, _list_usable_entries(request, item))
        else:
            yield item


def _exclude_urls(request: HttpRequest, items: list[MenuItem], urls: set[str]) -> list[MenuItem]:
    """Return the other entries in their submenus, which the More page shows as headings."""
    remaining = []
    for item in items:
        if not isinstance(item, SubmenuMenuItem):
            if item.url not in urls:
                remaining.append(item)
        elif entries := _exclude_urls(request, _list_usable_entries(request, item), urls):
            remaining.append(_copy_submenu(item, entries))
    return remaining


def _list_usable_entries(request: HttpRequest, submenu: SubmenuMenuItem) -> list[MenuItem]:
    entries: list[MenuItem] = sorted(submenu.menu.menu_items_for_request(request), key=attrgetter("order"))
    hidden_urls = {reverse(name) for name in _list_hidden_entries(request.user)}
    return [entry for entry in entries if entry.url not in hidden_urls]


def _list_hidden_entries(user: Any) -> tuple[str, ...]:
    if not roles.get_current_posts(user).isdisjoint(INFORMATION_POSTS):
        return ()
    if _OVERSEEING_ROLES.intersection(roles.get_roles(user)):
        return STATUTORY_OFFICER_ENTRIES
    return (*STATUTORY_OFFICER_ENTRIES, *_list_empty_registers())


@cache_until_changed
def _list_empty_registers() -> tuple[str, ...]:
    return tuple(name for name, model in RARE_REGISTERS.items() if not model.objects.exists())


def _copy_with_order(entry: MenuItem, order: int) -> MenuItem:
    """Leave the registered entry unchanged, because every request shares it."""
    moved = copy(entry)
    moved.order = order
    return moved


def _copy_submenu(submenu: MenuItem, entries: list[MenuItem]) -> SubmenuMenuItem:
    menu = Menu(items=entries)
    return SubmenuMenuItem(submenu.label, menu, name=submenu.name, icon_name=submenu.icon_name, order=submenu.order)
