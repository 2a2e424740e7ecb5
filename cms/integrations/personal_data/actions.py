"""Erase the mentions of a name that an officer ticked, or a family's comment. Outside governance, one officer is enough."""

from collections.abc import Collection, Sequence
from typing import Any, NamedTuple

from django.db import transaction
from django.db.models import Q
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.log_actions import LogActionRegistry, LogFormatter, log
from wagtail.models import Page

from cms.integrations.personal_data import past
from cms.integrations.personal_data.addresses import NewAddresses
from cms.integrations.personal_data.files import delete_imported_file
from cms.integrations.personal_data.mentions import ContactMention, FileMention, SiteSearch
from cms.integrations.personal_data.places import is_directory_place, split_place, to_label
from cms.integrations.personal_data.rules import get_readable_comments
from cms.integrations.personal_data.writing import delete_contacts, sign, write_occurrences
from governance.core.permissions import validate_officer
from governance.exceptions import raise_if_errors
from governance.models import Person
from governance.privacy.actions.erase import request_name_erasure
from governance.privacy.erasure import governed
from governance.privacy.erasure.leftovers import finish_erasure
from governance.privacy.erasure.mentions import Mention, build_name_matchers
from governance.privacy.erasure.occurrences import Occurrence
from governance.privacy.subject_access import find_people
from localoffer.feedback.actions import withdraw
from localoffer.listings.edits.consent import record_consent_changes
from localoffer.models import Comment, Service
from signpost.errors import ErrorDetail

_COMMENT_LOG_ACTION = "cms.erase_comment"
_NAME_LOG_ACTION = "cms.erase_name"


class Outcome(NamedTuple):
    """How many mentions were erased, and how many await a second officer."""

    erased: int
    requested: int


class _ErasureFormatter(LogFormatter):
    def format_message(self, log_entry: Any) -> str:
        records = log_entry.data.get("records")
        return f"{self.message} from {', '.join(records)}" if records else str(self.message)


def register_log_actions(actions: LogActionRegistry) -> None:
    # Stored entries have this action, though nothing writes it.
    @actions.register_action("cms.erase_contact")
    class ContactFormatter(_ErasureFormatter):
        label = "Erase contact"
        message = "Erased a listing’s contact"

    @actions.register_action(_NAME_LOG_ACTION)
    class NameFormatter(_ErasureFormatter):
        label = "Erase name"
        message = "Erased a name"

    actions.register_action(_COMMENT_LOG_ACTION, "Erase Local Offer comment", "Erased")
    actions.register_action(
        past.CHECK_NEEDED_ACTION, "Ask for a check of past erasures", "Asked for a check of past erasures"
    )
    actions.register_action(past.CHECKED_ACTION, "Confirm past erasures", "Searched again for past erasures’ names")


@transaction.atomic
def erase_comment(*, comment: Comment, by: Person) -> Comment:
    """Erase a comment as if its sender had withdrawn it. Raises ActionError."""
    raise_if_errors(validate_officer(by))
    if not get_readable_comments().filter(pk=comment.pk).exists():
        raise_if_errors([ErrorDetail("A moderator must deal with this comment first.", code="moderator_required")])
    withdraw(comment=comment)
    log(instance=comment, action=_COMMENT_LOG_ACTION, user=by.user, title=f"Comment {comment.pk}")
    finish_erasure()
    return comment


def find_mentions(name: str) -> list[Mention]:
    """Return every mention of the name, inside and outside governance."""
    names = _list_names(name)
    return [*SiteSearch(build_name_matchers(names)).find_mentions(), *governed.find_mentions(names)]


def _list_names(name: str) -> list[str]:
    _, other_names = find_people(name)
    return [name, *sorted(other_names)]


@transaction.atomic
def erase_name(*, name: str, mentions: Collection[str], by: Person, basis: str = "", reason: str = "") -> Outcome:
    """Erase the mentions that have these keys. Governed ones become a request, which needs `basis` and `reason`.

    Raises ActionError.
    """
    raise_if_errors(validate_officer(by))
    if not mentions:
        raise_if_errors([ErrorDetail("Tick the mentions to erase.", code="nothing_selected")])
    names = _list_names(name)
    search = SiteSearch(build_name_matchers(names))
    ticked = [mention for mention in search.find_mentions() if mention.key in mentions and not mention.advice]
    # The request refuses any key that it does not know either.
    requested = set(mentions) - {mention.key for mention in ticked}
    if requested:
        request_name_erasure(names=names, mentions=requested, basis=basis, reason=reason, by=by)
    if ticked:
        _erase(search, ticked, by)
    return Outcome(len(ticked), len(requested))


def _erase(search: SiteSearch, mentions: Sequence[Mention], by: Person) -> None:
    files = [mention for mention in mentions if isinstance(mention, FileMention)]
    for file in files:
        delete_imported_file(file.path)
    occurrences = [occurrence for mention in mentions for occurrence in mention.occurrences]
    versions = [version for mention in mentions if isinstance(mention, ContactMention) for version in mention.versions]
    if versions:
        delete_contacts(versions, search.places, by)
        occurrences = _find_again(search, {mention.key for mention in mentions})
    places = {mention.record.key for mention in mentions if mention not in files}
    places.update(search.places.locate_cell(occurrence.cell) for occurrence in occurrences)
    write_occurrences(occurrences, by)

    listings = set(filter(is_directory_place, places))
    _record_changes(listings, by)
    for model, pk in map(split_place, sorted(places - listings)):
        if model in (Page, Image, Document) and (row := model.objects.filter(pk=pk).first()):
            log(instance=row, action=_NAME_LOG_ACTION, user=by.user)
    # So that it can be checked, or repeated after a restore. It names no one.
    records = [*map(to_label, sorted(places)), *["an imported file"] * len(files)]
    log(instance=by, action=_NAME_LOG_ACTION, user=by.user, data={"records": records})
    finish_erasure()


def _find_again(search: SiteSearch, keys: Collection[str]) -> list[Occurrence]:
    """Deleting a contact rewrites the cells that held it, so the positions in them have changed."""
    occurrences = search.find_occurrences()
    addresses = NewAddresses(occurrences, search.places)
    mentions = (search.classify(occurrence, addresses) for occurrence in occurrences)
    return [occurrence for mention in mentions if mention.key in keys for occurrence in mention.occurrences]


def _record_changes(keys: Collection[str], by: Person) -> None:
    """Note the erasure in each listing's history, and update search, the API's dates and webhooks."""
    affected = Q(pk__in=keys) | Q(organization__in=keys) | Q(places__location__in=keys)
    listings = list(Service.objects.filter(affected).distinct())
    for listing in listings:
        sign(listing, by).save()
    record_consent_changes([listing.pk for listing in listings])
