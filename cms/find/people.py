"""Search the people in the governance register, user accounts, and the contacts that appear on many pages."""

from collections.abc import Iterator

from django.contrib.admin.utils import quote
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.http import urlencode

from cms.find.base import GovernanceSource, Hit, Source, TableSource
from cms.find.query import Query
from cms.integrations.site_details import get_main_contact
from cms.models import User
from governance.models import Person
from localoffer.models import SharedContact
from search.lib.analysis import fold
from search.models import CrisisContact


def _add_plain_spelling(name: str) -> str:
    """Let “siobhan orourke” match “Siobhán O’Rourke”."""
    return f"{name} {fold(name)}"


class PersonSource(GovernanceSource):
    def is_available(self) -> bool:
        return not self.is_public and self.user.has_perm("governance.view_person")

    def iter_hits(self, query: Query) -> Iterator[Hit]:
        # Ordering by name is safe, because nothing matches a person whose name is withheld.
        for person in Person.objects.order_by("name", "pk"):
            name = _add_plain_spelling(self.read(person, "name"))
            texts = self.read_all(person, ("organisation", "email"))
            if query.matches(name, *texts):
                url = reverse("governance_people_modeladmin_inspect", args=[person.pk])
                yield Hit(title=person.name, url=url, name=name, texts=texts, details=[person.organisation])


class AccountSource(TableSource):
    """A result opens the list of users, because an administrator may not edit every account."""

    name_fields = ("first_name", "last_name")
    text_fields = ("email",)

    def is_available(self) -> bool:
        return bool(self.user.has_perm("cms.change_user"))

    def get_queryset(self) -> QuerySet[User]:
        return User.objects.order_by("last_name", "email")

    def build_hit(self, row: User) -> Hit:
        url = f"{reverse('wagtailusers_users:index')}?{urlencode({'q': row.email})}"
        return Hit(title=str(row), url=url, name=row.get_full_name(), texts=[row.email], details=["User account"])


class MainContactSource(Source):
    """The site's own contact details, which everyone can read in its footer."""

    def iter_hits(self, query: Query) -> Iterator[Hit]:
        contact = get_main_contact()
        url = "/"
        if self.user.has_perm("cms.change_sitesettings"):
            url = reverse("wagtailsettings:edit", args=["cms", "sitesettings"])
        title = "Main phone number and contact details"
        yield Hit(
            title=title,
            url=url,
            name=title,
            texts=[contact.phone, contact.email, contact.address],
            details=[contact.phone, "Shown in the site’s footer"],
        )


class SharedContactSource(Source):
    def is_available(self) -> bool:
        return bool(self.user.has_perm("localoffer.change_sharedcontact"))

    def iter_hits(self, query: Query) -> Iterator[Hit]:
        for contact in SharedContact.objects.all():
            yield Hit(
                title=contact.name,
                url=reverse("contacts:edit", args=[quote(contact.pk)]),
                name=contact.name,
                texts=[contact.phone, contact.email, contact.url, contact.address],
            )


class CrisisContactSource(Source):
    def is_available(self) -> bool:
        return bool(self.user.has_perm("search.change_crisiscontact"))

    def iter_hits(self, query: Query) -> Iterator[Hit]:
        for contact in CrisisContact.objects.all():
            yield Hit(
                title=contact.name,
                url=reverse("crisis_contacts:edit", args=[quote(contact.pk)]),
                name=contact.name,
                texts=[contact.phone, contact.text, contact.url],
                details=["Crisis contact"],
            )
