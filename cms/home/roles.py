"""Each role's guide and its commonest jobs."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from itertools import chain, zip_longest
from typing import Any

from django.contrib.auth.models import Group
from django.urls import reverse
from django.utils import timezone

from governance.bodies import access
from governance.models import Appointment, Post
from governance.scrutiny.call_in import selectors as call_ins
from signpost.caching.lookups import cache_until_changed

MAX_SHORTCUTS = 5
CONTENTS_PAGE = "index.md"


@dataclass(frozen=True, slots=True)
class Shortcut:
    label: str
    url_name: str
    args: tuple[str, ...] = ()
    # The post that the job needs, as well as the role.
    post: Post | None = None
    # Whether the council has a use for the job on a given day.
    is_in_use: Callable[[date], bool] = lambda today: True

    @property
    def url(self) -> str:
        return reverse(self.url_name, args=self.args)


_MEETINGS = Shortcut("View meetings", "governance_admin:meetings")
_TRACKER = Shortcut("Open the tracker", "governance_admin:editions")
_LISTINGS = Shortcut("Find a listing", "service:index")
_DECISIONS = Shortcut("View decisions", "decisions_admin:index")
_PLAN = Shortcut("View action plan", "plan_admin:index")
_AUDIT_TRAIL = Shortcut("View audit trail", "governance_admin:ledger")
_OWN_PLAN_ACTIONS = Shortcut("Update plan actions", "plan_admin:my-actions")
_PUBLIC_MEETINGS = Shortcut("View meetings", "governance:meetings")

# Someone with several roles gets the guide of the first.
GUIDES = {
    "Lead officer": "guides/lead-officers.md",
    "Scrutiny officer": "guides/clerks.md#scrutiny",
    "Governance officer": "guides/clerks.md",
    "Editor": "guides/editors.md",
    "Moderator": "guides/moderators.md",
    "Chair": "guides/members.md",
    "Cabinet Member": "guides/members.md",
    "Monitoring officer": "guides/information-governance.md",
    "Data protection officer": "guides/information-governance.md",
    "Auditor": "explanation/audit-trail.md",
    "Administrator": "operations/setup.md",
    "Responder": "guides/members.md#respond-to-scrutiny",
    "Board member": "guides/members.md#read-your-papers",
    "Action owner": "guides/members.md#update-an-action-while-signed-in",
}
SHORTCUTS = {
    "Lead officer": (
        Shortcut("Start a draft", "governance_admin:edition-new", post=Post.LEAD_OFFICER),
        _TRACKER,
        _PLAN,
        Shortcut("Collect progress updates", "rounds_admin:index"),
        Shortcut("Prepare a board report", "governance_reports:index"),
    ),
    "Scrutiny officer": (
        Shortcut("Manage scrutiny", "scrutiny_admin:index"),
        Shortcut("View call-ins", "call_ins_register:index", is_in_use=call_ins.is_in_use),
        _MEETINGS,
    ),
    "Governance officer": (
        Shortcut("Schedule a meeting", "governance_admin:meeting-new", post=Post.CLERK),
        _MEETINGS,
        _TRACKER,
        Shortcut("Manage board members", "governance_bodies_modeladmin_index"),
    ),
    "Editor": (
        Shortcut("Add a listing", "service:add"),
        _LISTINGS,
        Shortcut("Edit a guide", "guides:index"),
        Shortcut("Add news", "add-news"),
        Shortcut("Start a draft", "drafts:start"),
    ),
    "Moderator": (
        Shortcut("Answer comments", "comment:index"),
        Shortcut("Moderate changes", "changes:index"),
        _LISTINGS,
    ),
    "Chair": (_MEETINGS, _TRACKER, _DECISIONS, _PLAN),
    "Cabinet Member": (_DECISIONS, Shortcut("View scrutiny", "scrutiny_admin:index"), _PLAN),
    "Monitoring officer": (Shortcut("View redactions", "redactions_register:index"), _DECISIONS, _AUDIT_TRAIL),
    "Data protection officer": (
        Shortcut("Find someone’s data", "governance_admin:disclosure"),
        Shortcut("View erasure requests", "erasures_register:index"),
        Shortcut("Review retention", "governance_admin:disposal"),
    ),
    "Auditor": (_AUDIT_TRAIL, _DECISIONS, Shortcut("View registers", "governance_admin:registers")),
    "Administrator": (
        Shortcut("Invite a user", "wagtailusers_users:add"),
        Shortcut("Edit site settings", "wagtailsettings:edit", args=("cms", "sitesettings")),
        Shortcut("Check system status", "system-status"),
    ),
    "Responder": (Shortcut("View your responses", "governance_admin:own-papers"), _OWN_PLAN_ACTIONS, _PUBLIC_MEETINGS),
    "Board member": (Shortcut("Read your papers", "governance_admin:own-papers"), _OWN_PLAN_ACTIONS, _PUBLIC_MEETINGS),
    "Action owner": (
        _OWN_PLAN_ACTIONS,
        Shortcut("Update meeting actions", "governance_admin:own-papers"),
        _PUBLIC_MEETINGS,
    ),
}


def get_roles(user: Any) -> list[str]:
    """Return the user's built-in roles. A superuser counts as an administrator."""
    groups = _get_group_names(user.pk)
    if user.is_superuser:
        groups |= {"Administrator"}
    return [role for role in GUIDES if role in groups]


def has_custom_group(user: Any) -> bool:
    return not _get_group_names(user.pk).issubset(GUIDES)


def get_current_posts(user: Any) -> frozenset[str]:
    return _get_posts(user.pk, timezone.localdate())


def get_post_roles(user: Any) -> list[str]:
    """Return the usual role for each of the user's posts. Another role can already give them the same access."""
    posts = get_current_posts(user)
    return [role for post, role in access.ROLES.items() if post in posts]


def get_guide(user: Any) -> str:
    """Return the path of the user's guide in the manual, which may end in an anchor."""
    roles = get_roles(user)
    return GUIDES[roles[0]] if roles else CONTENTS_PAGE


def get_shortcuts(user: Any) -> list[Shortcut]:
    """Return the user's commonest jobs, taking one from each of their roles in turn."""
    posts = get_current_posts(user)
    by_role = [SHORTCUTS[role] for role in get_roles(user)]
    today = timezone.localdate()
    by_label: dict[str, Shortcut] = {}
    for shortcut in chain.from_iterable(zip_longest(*by_role)):
        if shortcut and (shortcut.post in (None, *posts)) and shortcut.is_in_use(today):
            by_label.setdefault(shortcut.label, shortcut)
    return list(by_label.values())[:MAX_SHORTCUTS]


def get_missing_roles(user: Any) -> list[str]:
    """Return the roles that the user's posts need and an administrator has not yet given."""
    return _list_missing_roles(user.pk, timezone.localdate())


@cache_until_changed
def _list_missing_roles(user_id: int, today: date) -> list[str]:
    """`today` is only the cache key, because posts end."""
    return [problem.role for problem in access.list_missing_roles(user_id)]


@cache_until_changed
def _get_group_names(user_id: int) -> frozenset[str]:
    return frozenset(group.name for group in Group.objects.filter(user=user_id))


@cache_until_changed
def _get_posts(user_id: int, on: date) -> frozenset[str]:
    return frozenset(Appointment.objects.on(on).filter(person__user=user_id).values_list("post", flat=True))
