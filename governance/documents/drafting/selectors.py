"""Find an editor's drafts, and whether each is with its editors or its lead officer."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any, NamedTuple

from django.contrib.auth import get_user_model
from django.db.models import CharField, Exists, OuterRef, Q, QuerySet, Value
from django.db.models.functions import Concat
from django.utils import timezone
from wagtail.models import PageLogEntry

from governance.core import permissions
from governance.core.ledger.actors import account_reference
from governance.core.ledger.serializers import subject_of
from governance.core.redaction.permissions import can_read_draft
from governance.documents import amendments
from governance.documents.drafting.permissions import get_led_bodies, writes_for_lead
from governance.models import Edition, LedgerEntry, Person, Post
from governance.states import EditionState
from signpost.caching.lookups import cache_until_changed

SENT = "edition.sent_to_lead"
RETURNED = "edition.returned_to_editor"
# The ledger subject of the edition in an outer query.
_OUTER_EDITION = Concat(Value("edition:"), OuterRef("pk"), output_field=CharField())


class Handover(NamedTuple):
    """`action` is `SENT` or `RETURNED`."""

    action: str
    at: datetime


def get_leads(edition: Edition) -> QuerySet[Person]:
    """Return the edition's lead officers who can sign in."""
    leads = permissions.holders(post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
    return leads.filter(user__is_active=True)


def get_sent_at(edition: Edition) -> datetime | None:
    """Return when an editor sent the text to the lead officer, if it is still with them."""
    return _get_handover_time(edition, SENT)


def get_returned_at(edition: Edition) -> datetime | None:
    """Return when the lead officer returned the text to its editors, if it is still with them."""
    return _get_handover_time(edition, RETURNED)


def _get_handover_time(edition: Edition, action: str) -> datetime | None:
    handover = get_handovers([edition]).get(edition.pk)
    return handover.at if handover and handover.action == action else None


def get_handovers(editions: Iterable[Edition]) -> dict[int, Handover]:
    """Return the handovers between editors and the lead officer that still stand, by edition ID."""
    unapproved = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE)
    by_subject = {subject_of(edition): edition for edition in editions if edition.state in unapproved}
    moves = (SENT, RETURNED, "edition.submitted", "edition.drafting", "edition.taken_back")
    entries = LedgerEntry.objects.filter(subject__in=by_subject, action__in=moves).order_by("seq")
    latest = {entry.subject: entry for entry in entries}
    handovers = {}
    for subject, entry in latest.items():
        if entry.action not in (SENT, RETURNED):
            continue
        edition = by_subject[subject]
        handed_at = datetime.fromisoformat(entry.at)
        if edition.state == EditionState.DRAFTING or _is_for_unsent_changes(edition, handed_at):
            handovers[edition.pk] = Handover(entry.action, handed_at)
    return handovers


def _is_for_unsent_changes(edition: Edition, handed_at: datetime) -> bool:
    """Return whether a handover was for the changes that are now due, and nothing has gone for sign-off since."""
    decision = amendments.find_decision_awaiting_changes(edition)
    if decision is None or decision.original.recorded_at > handed_at:
        return False
    return not edition.pins.filter(pinned_at__gt=handed_at).exists()


def is_being_written(edition: Edition) -> bool:
    """Return whether the edition is a draft, or a condition of its approval needs new text."""
    return edition.state == EditionState.DRAFTING or amendments.find_decision_awaiting_changes(edition) is not None


def is_open_to_editors(edition: Edition) -> bool:
    """Return whether editors can change the text: a draft, or a condition's changes that were returned to them."""
    return edition.state == EditionState.DRAFTING or bool(get_returned_at(edition) or get_sent_at(edition))


def list_editors(edition: Edition) -> list[Any]:
    """Return the users who started, edited or sent the draft for a lead officer, and can still edit it."""
    if edition.page is None:
        return []
    edits = PageLogEntry.objects.filter(page=edition.page_id, action="wagtail.edit")
    took_part = Q(pk=edition.page.owner_id) | Q(pk__in=edits.values("user")) | Q(pk__in=get_sender_ids(edition))
    users = get_user_model().objects.filter(took_part, is_active=True).order_by("pk")
    return [user for user in users if writes_for_lead(user, edition)]


def get_sender_ids(edition: Edition) -> list[int]:
    """Return the IDs of the users who have sent the draft to the lead officer."""
    entries = LedgerEntry.objects.filter(subject=subject_of(edition), action=SENT)
    return [int(entry.actor.removeprefix("account:")) for entry in entries]


def list_own_drafts(user: Any) -> list[Edition]:
    """Return the unpublished editions that the user has worked on for a lead officer, and may still read."""
    edited = PageLogEntry.objects.filter(user=user, action="wagtail.edit").values("page")
    sent = LedgerEntry.objects.filter(subject=_OUTER_EDITION, action=SENT, actor=account_reference(user.pk))
    editions = (
        Edition.objects.filter(Q(page__owner=user) | Q(page__in=edited) | Q(Exists(sent)))
        .filter(state__in=(EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED))
        .exclude(document__overseen_by__in=get_led_bodies(user))
        .select_related("document")
        .order_by("-pk")
    )
    return [edition for edition in editions if can_read_draft(edition, user)]


def list_returned_drafts(user: Any) -> list[tuple[Edition, datetime]]:
    """Return the user's own drafts that are waiting for their editors, with when each was returned."""
    if not _has_returns():
        return []
    returned = []
    drafts = list_own_drafts(user)
    handovers = get_handovers(drafts)
    for edition in drafts:
        handover = handovers.get(edition.pk)
        if handover and handover.action == RETURNED and writes_for_lead(user, edition):
            returned.append((edition, handover.at))
    return returned


@cache_until_changed
def _has_returns() -> bool:
    """Return whether any unapproved edition has been returned. This spares most home pages a query."""
    returns = LedgerEntry.objects.filter(subject=_OUTER_EDITION, action=RETURNED)
    unapproved = Edition.objects.filter(state__in=(EditionState.DRAFTING, EditionState.IN_GOVERNANCE))
    return unapproved.filter(Exists(returns)).exists()


def describe_status(edition: Edition) -> str:
    return describe_statuses([edition])[edition]


def describe_statuses(editions: list[Edition]) -> dict[Edition, str]:
    labels = {SENT: "With the lead officer", RETURNED: "Returned to the editor"}
    handovers = get_handovers(editions)
    statuses = {}
    for edition in editions:
        handover = handovers.get(edition.pk)
        statuses[edition] = labels[handover.action] if handover else edition.status_label
    return statuses
