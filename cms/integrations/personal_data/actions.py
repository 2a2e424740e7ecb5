"""Erase a name, a listing's contact or a family's comment from outside governance. One officer is enough."""

from collections.abc import Collection
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils import timezone
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.log_actions import LogActionRegistry, LogFormatter, log
from wagtail.models import Page

from cms.integrations.personal_data.changes import find_changes
from cms.integrations.personal_data.contacts import ContactVersion, list_versions
from cms.integrations.personal_data.eraser import Eraser, find_contacts_named, is_searchable
from cms.integrations.personal_data.files import delete_imported_file, find_imported_files
from cms.integrations.personal_data.places import Places, get_noun, split_place
from cms.integrations.personal_data.rules import get_readable_comments
from cms.integrations.personal_data.writing import write_changes
from governance.exceptions import raise_if_errors
from governance.models import Person
from governance.privacy.actions.erase import validate_officer
from governance.privacy.erasure.stored_text import clean_up_after_commit
from localoffer.feedback.actions import submit
from localoffer.imports.actions.consent import record_consent_changes
from localoffer.models import Comment, Contact, Patch, PatchRow, Phone, RowState, Service, ServiceSlug
from localoffer.providers.actions import changes as change_requests
from signpost.errors import ErrorDetail

_CONTACT_LOG_ACTION = "cms.erase_contact"
_COMMENT_LOG_ACTION = "cms.erase_comment"
_NAME_LOG_ACTION = "cms.erase_name"
_REASON = "Personal details erased"


class _ErasureFormatter(LogFormatter):
    def format_message(self, log_entry: Any) -> str:
        records = log_entry.data.get("records")
        return f"{self.message} from {', '.join(records)}" if records else str(self.message)


def register_log_actions(actions: LogActionRegistry) -> None:
    @actions.register_action(_CONTACT_LOG_ACTION)
    class ContactFormatter(_ErasureFormatter):
        label = "Erase contact"
        message = "Erased a listing’s contact"

    @actions.register_action(_NAME_LOG_ACTION)
    class NameFormatter(_ErasureFormatter):
        label = "Erase name"
        message = "Erased a name"

    actions.register_action(_COMMENT_LOG_ACTION, "Erase Local Offer comment", "Erased")


@transaction.atomic
def erase_comment(*, comment: Comment, by: Person) -> Comment:
    """Erase a comment as if its sender had withdrawn it. Raises ActionError."""
    raise_if_errors(validate_officer(by))
    if not get_readable_comments().filter(pk=comment.pk).exists():
        raise_if_errors([ErrorDetail("A moderator must deal with this comment first.", code="moderator_required")])
    submit.withdraw(comment=comment)
    log(instance=comment, action=_COMMENT_LOG_ACTION, user=by.user, title=f"Comment {comment.pk}")
    transaction.on_commit(lambda: clean_up_after_commit(set()))
    return comment


@transaction.atomic
def erase_contact(*, names: Collection[str], places: Collection[str], by: Person) -> int:
    """Erase a person from these places, and return how many versions of the contact there were.

    `names` are values of `ContactVersion.person`. Raises ActionError.
    """
    raise_if_errors(validate_officer(by))
    all_places = Places()
    versions = [version for version in list_versions(all_places) if version.person in names and version.place in places]
    if not versions:
        raise_if_errors([ErrorDetail("Select a listing that has this contact.", code="nothing_selected")])
    _erase(Eraser(versions), versions, places, all_places, by, _CONTACT_LOG_ACTION)
    return len(versions)


@transaction.atomic
def erase_name(*, name: str, places: Collection[str], by: Person) -> int:
    """Erase a name from these places, along with any contact there who has it. Return the number of places.

    Raises ActionError.
    """
    raise_if_errors(validate_officer(by))
    if not is_searchable(name):
        raise_if_errors([ErrorDetail("Enter the name to erase.", code="name_required")])
    if not places:
        raise_if_errors([ErrorDetail("Select the records to erase the name from.", code="nothing_selected")])
    all_places = Places()
    versions = [version for version in find_contacts_named(name, list_versions(all_places)) if version.place in places]
    _erase(Eraser(versions, [name]), versions, places, all_places, by, _NAME_LOG_ACTION)
    return len(places)


def _erase(
    eraser: Eraser,
    versions: Collection[ContactVersion],
    places: Collection[str],
    all_places: Places,
    by: Person,
    action: str,
) -> None:
    _delete_contacts(versions, by)
    _withdraw_changes(_get_pks(versions, "patchrow"))
    files = {place: path for place, path in find_imported_files(eraser).items() if place in places}
    for path in files.values():
        delete_imported_file(path)
    changes = [change for change in find_changes(eraser, all_places) if change.place in places]
    write_changes(changes)
    Phone.objects.filter(number="").delete()
    Phone.history.filter(number="").update(history_type="-")
    _replace_slugs(eraser, places, all_places)
    changed = {*(version.place for version in versions), *(change.place for change in changes)}
    listings = set(filter(all_places.is_in_directory, changed))
    _record_changes(listings, by)
    records = [f"listing, organisation or venue {key}" for key in sorted(listings)]
    for model, pk in map(split_place, sorted(changed - listings)):
        records.append(f"{get_noun(model)} {pk}" if pk else str(model._meta.verbose_name_plural).lower())
        if model in (Page, Image, Document) and (row := model.objects.filter(pk=pk).first()):
            log(instance=row, action=action, user=by.user)
    # So that it can be repeated after a restore. It names no one.
    log(instance=by, action=action, user=by.user, data={"records": records + ["an imported file"] * len(files)})


def _get_pks(versions: Collection[ContactVersion], kind: str) -> list[int]:
    return [version.pk for version in versions if version.kind == kind]


def _delete_contacts(versions: Collection[ContactVersion], by: Person) -> None:
    """Turn each past version into an empty deletion, so that restoring a listing leaves the contact out."""
    history_ids = _get_pks(versions, "historicalcontact")
    for contact in Contact.objects.filter(pk__in=_get_pks(versions, "contact")):
        history = Contact.history.filter(id=contact.pk)
        _sign(contact, by).delete()
        history_ids.append(history.latest("history_id").pk)
    Contact.history.filter(pk__in=history_ids).update(
        history_type="-", name="", title="", email="", phone="", agreed_on=None, agreed_with=""
    )


def _withdraw_changes(row_ids: Collection[int]) -> None:
    """Withdraw providers' requests to publish the contact. Their other changes still await review."""
    rows = PatchRow.objects.filter(pk__in=row_ids)
    rows.filter(state=RowState.DRAFT).delete()
    rows.filter(state=RowState.WAITING).update(state=RowState.WITHDRAWN, decided_at=timezone.now())
    for patch in Patch.objects.waiting().filter(rows__in=rows).exclude(rows__state=RowState.WAITING):
        change_requests.withdraw(patch=patch)


def _replace_slugs(eraser: Eraser, places: Collection[str], all_places: Places) -> None:
    """Give a new URL to a listing that was named after the person. The old one stops working."""
    for row in ServiceSlug.objects.values():
        if not eraser.is_in_url(row["slug"]) or all_places.locate(ServiceSlug, row) not in places:
            continue
        key = row["service_id"]
        name = Service.objects.filter(pk=key).values_list("name", flat=True).first()
        ServiceSlug.objects.filter(slug=row["slug"]).delete()
        slug = ServiceSlug.take([(key, name or "")])[key]
        Service.objects.filter(slug=row["slug"]).update(slug=slug)
        Service.history.filter(slug=row["slug"]).update(slug=slug)


def _record_changes(keys: Collection[str], by: Person) -> None:
    """Note the erasure in each listing's history, and update search, the API's dates and webhooks."""
    affected = Q(pk__in=keys) | Q(organization__in=keys) | Q(places__location__in=keys)
    listings = list(Service.objects.filter(affected).distinct())
    for listing in listings:
        _sign(listing, by).save()
    record_consent_changes([listing.pk for listing in listings])


def _sign(row: Any, by: Person) -> Any:
    row._history_user = by.user
    row._change_reason = _REASON
    return row
