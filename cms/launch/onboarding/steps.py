"""A step of the set-up list, who to ask about it, and the “Your council” step, which the home page shows too."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import Enum
from typing import Any
from urllib.parse import quote, urlencode

from django.conf import settings
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.text import get_text_list

from cms.models import SiteSettings, User
from governance.models import Appointment, Post
from localoffer.feedback.safeguarding import has_safeguarding_mailbox
from localoffer.models import SchoolTerm
from search.crisis.local_contacts import get_missing_slugs
from signpost.caching.page_tree import PageNode

COUNCIL_TITLE = "Your council"


class Role(Enum):
    SUPERUSER = "a superuser"
    ADMINISTRATOR = "an administrator"
    EDITOR = "an editor"
    LEAD_OFFICER = "the lead officer"
    CLERK = "the clerk"


@dataclass(frozen=True, slots=True)
class Step:
    code: str
    label: str
    hint: str
    url: str
    is_done: bool
    can_open: bool = True
    # Who to ask, if the reader cannot open it.
    role: Role = Role.EDITOR
    # The pages to edit.
    pages: Sequence[PageNode] = ()
    is_in_progress: bool = False
    is_waiting: bool = False

    def after(self, first: "Step") -> "Step":
        """Return this step as one that cannot start yet, which leads to `first` instead."""
        hint = f"First, {first.label[0].lower()}{first.label[1:]}."
        return replace(first, code=self.code, label=self.label, hint=hint, is_done=False, is_waiting=True)

    @property
    def status(self) -> str:
        if self.is_done:
            return "Done"
        if self.is_waiting:
            return "Cannot start yet"
        return "In progress" if self.is_in_progress else "To do"

    @property
    def email_url(self) -> str:
        """A mailto link that sends this step to the people who can do it."""
        addresses = ",".join(quote(address, safe="@") for address in _list_addresses(self.role))
        query = urlencode({"subject": self.label, "body": f"{settings.SITE_URL}{self.url}"}, quote_via=quote)
        return f"mailto:{addresses}?{query}"


def _list_addresses(role: Role) -> list[str]:
    """Return the superusers' if nobody has the role yet, because they can do the step or invite someone."""
    posts = Appointment.objects.on(timezone.localdate())
    holders = {
        Role.SUPERUSER: Q(is_superuser=True),
        Role.ADMINISTRATOR: Q(groups__name="Administrator"),
        Role.EDITOR: Q(groups__name="Editor"),
        Role.LEAD_OFFICER: Q(pk__in=posts.filter(post=Post.LEAD_OFFICER).values("person__user")),
        Role.CLERK: Q(pk__in=posts.filter(post=Post.CLERK).values("person__user")),
    }
    addresses = User.objects.filter(is_active=True).values_list("email", flat=True)
    return sorted(addresses.filter(holders[role]) or addresses.filter(is_superuser=True))


class Section(Enum):
    DETAILS = "name and contact details"
    NUMBERS = "urgent numbers"
    MAILBOX = "safeguarding mailbox"
    TERMS = "term dates"


_PERMISSIONS = {
    Section.DETAILS: "cms.change_sitesettings",
    Section.NUMBERS: "search.change_crisiscontact",
    Section.MAILBOX: "localoffer.change_offersettings",
    Section.TERMS: "localoffer.change_schoolterm",
}


def get_allowed_sections(user: Any) -> list[Section]:
    """Each section needs the permission of the screen where it is changed later."""
    return [section for section in Section if user.has_perm(_PERMISSIONS[section])]


def has_council_name(site: SiteSettings) -> bool:
    return bool(site.council_name != SiteSettings().council_name)


def get_council_step(request: Any) -> Step:
    site = SiteSettings.for_request(request)
    is_entered = {
        Section.DETAILS: bool(site.area_name) and has_council_name(site) and site.has_main_contact,
        Section.NUMBERS: not get_missing_slugs(),
        Section.MAILBOX: has_safeguarding_mailbox(),
        Section.TERMS: not SchoolTerm.objects.to_confirm().exists(),
    }
    missing = [section for section in Section if not is_entered[section]]
    allowed = get_allowed_sections(request.user)
    return Step(
        "council",
        COUNCIL_TITLE,
        f"Still needed: {get_text_list([section.value for section in missing], 'and')}.",
        reverse("onboarding:council"),
        is_done=not missing,
        can_open=any(section in allowed for section in missing or Section),
        role=Role.ADMINISTRATOR if Section.DETAILS in missing else Role.EDITOR,
        is_in_progress=any(is_entered.values()),
    )
