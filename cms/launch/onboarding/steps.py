"""A step of the set-up list, and the people to ask when the reader cannot do it."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import Enum
from urllib.parse import quote, urlencode

from django.conf import settings
from django.db.models import Q
from django.utils import timezone

from cms.models import User
from governance.models import Appointment, Post
from signpost.caching.page_tree import PageNode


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
