"""Take items in private, and make them public again. The rules are in `rules.exempt_information`."""

from collections.abc import Iterable

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.core import permissions
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.core.ledger.serializers import subject_of
from governance.core.permissions import validate_clerk, validate_document_lead
from governance.core.redaction import actions as redaction_actions
from governance.documents import publishing
from governance.exceptions import ActionError, raise_if_errors, validate_reason
from governance.meetings.paper_sources.selectors import validate_sources
from governance.models import (
    CLOSED,
    Access,
    AgendaItem,
    Body,
    Decision,
    Edition,
    Minutes,
    Opening,
    Person,
    Post,
    Submission,
)
from governance.models.decisions.decision import kept_private, taken_in_private
from governance.models.hiding.related_rows import dependent_decisions
from governance.rules import agenda, exempt_information
from governance.signals import record_changed
from governance.states import HAS_MET, MeetingState, SubmissionState
from signpost.errors import ErrorDetail


def make_item_private(
    *,
    agenda_item: AgendaItem,
    access: Access,
    by: Person,
    public_title: str,
    closed_reason: str = "",
    exempt_paragraph: int | None = None,
) -> AgendaItem:
    """Restrict an item, its papers and its decisions to entitled readers, replacing any earlier ground.

    Everyone else sees `public_title` and the ground, including on agendas that the item was carried forward from.
    """
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(validate_private_item(agenda_item=item, by=by))
        copies = _copies_on_other_agendas(item)
        item.access = access
        item.exempt_paragraph = exempt_paragraph
        item.public_title = public_title
        item.closed_reason = closed_reason
        if access not in CLOSED:
            message = "Choose a ground: exempt, confidential or not for publication."
            raise ActionError([ErrorDetail(message, code="ground_required")])
        raise_if_errors(exempt_information.validate_private_item(item))
        for copy in (item, *copies):
            _copy_privacy(copy, like=item, by=by)
        if item.submission:
            for name, value in exempt_information.privacy_fields(item).items():
                setattr(item.submission, name, value)
            chain.save_with_entry(item.submission, action="submission.closed", by=by)
            record_changed.send(sender=Edition, pk=item.submission.passage.edition_id)
        return item


def _copy_privacy(item: AgendaItem, *, like: AgendaItem, by: Person) -> None:
    for name, value in exempt_information.privacy_fields(like).items():
        setattr(item, name, value)
    chain.save_with_entry(item, action="item.closed", by=by, why=item.closed_reason)
    for paper in item.papers.exclude(access__in=CLOSED):
        paper.access = item.access
        chain.save_with_entry(paper, action="paper.closed", by=by)
    _reindex_decisions(item)


def _copies_on_other_agendas(item: AgendaItem) -> list[AgendaItem]:
    """Return this item's copies on other agendas that have the same privacy, except where it was actually taken."""
    listed = (
        item.submission.agenda_items.exclude(pk=item.pk)
        if item.submission
        else redaction_actions.on_other_agendas(item)
    )
    return [other for other in listed if not _was_taken(other) and _has_same_privacy(other, item)]


def _was_taken(item: AgendaItem) -> bool:
    match item.meeting.state:
        case MeetingState.ADJOURNED:
            return item.taken_at is not None or item.decisions.exists()
        case MeetingState.HELD | MeetingState.REPORTED:
            return True
    return False


def _has_same_privacy(one: AgendaItem, other: AgendaItem) -> bool:
    are_open = not exempt_information.is_private(one) and not exempt_information.is_private(other)
    return are_open or exempt_information.privacy_fields(one) == exempt_information.privacy_fields(other)


def validate_private_item(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    errors = validate_clerk(body=agenda_item.meeting.body, by=by) + agenda.validate_on_agenda(agenda_item)
    return errors + validate_not_already_public(agenda_item=agenda_item)


def validate_not_already_public(*, agenda_item: AgendaItem) -> list[str]:
    """Reject making a public item private once its decision is confirmed or published, or its minutes confirmed.

    Only the monitoring officer can withhold published text. An item that is already private can still be corrected.
    """
    if exempt_information.is_private(agenda_item):
        return []
    relevant = Q(agenda_item=agenda_item)
    if agenda_item.submission and agenda_item.submission.state == SubmissionState.DECIDED:
        # If this meeting was called off, it may have been decided at another.
        decisions = Decision.records.exclude_replaced().filter(submission=agenda_item.submission).order_by("-pk")
        relevant |= Q(pk__in=decisions.values("pk")[:1])
    decided = Decision.records.exclude_replaced().filter(relevant).exclude(taken_in_private())
    public_decisions = decided.filter(
        Q(published_notice__isnull=False) | Q(pk__in=Decision.records.confirmed_or_imported())
    )
    if not (public_decisions.exists() or _has_confirmed_minutes(agenda_item)):
        return []
    cause = (
        "The decision on this item has been confirmed or published"
        if public_decisions.exists()
        else "The minutes of this item have been approved"
    )
    return [
        ErrorDetail(
            f"{cause}, so it is already public. Ask the monitoring officer to withhold any text that "
            "must not be published.",
            code="already_public",
        )
    ]


def _has_confirmed_minutes(item: AgendaItem) -> bool:
    return item.meeting.minutes.exclude(state=Minutes.State.DRAFT).exclude(text="").exists()


def describe_remaining_public(*, agenda_item: AgendaItem) -> list[str]:
    """Describe what will stay public if the item is made private, to warn the clerk."""
    descriptions = []
    if agenda_item.submission:
        edition = agenda_item.submission.passage.edition_id
        decided = Decision.records.open().exclude_replaced().filter(submission__passage__edition=edition)
        if decided.exclude(agenda_item=agenda_item).exists():
            descriptions.append("earlier public decisions on this document, and the version they considered")
    if any(map(_has_confirmed_minutes, _copies_on_other_agendas(agenda_item))):
        descriptions.append("the approved minutes of the meeting that this item came from")
    return descriptions


def make_item_public(*, agenda_item: AgendaItem, reason: str, by: Person) -> AgendaItem:
    """Make an item public, with its decisions and the papers that share its ground.

    An item with a submission is made public together with its text, for every body.
    """
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(validate_make_item_public(agenda_item=item, by=by) + validate_reason(reason))
        if item.submission:
            make_text_public(edition=item.submission.passage.edition, reason=reason, by=by)
        else:
            for copy in (item, *_copies_on_other_agendas(item)):
                _open_item(copy, reason=reason, by=by)
        item.refresh_from_db()
        return item


def validate_make_item_public(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    errors = agenda.validate_on_agenda(agenda_item)
    if not exempt_information.is_private(agenda_item):
        errors.append(ErrorDetail("This item is already public.", code="item_is_public"))
    elif agenda_item.submission:
        return errors + validate_make_text_public(edition=agenda_item.submission.passage.edition, by=by)
    return errors + _validate_publisher([agenda_item.meeting.body], by)


def make_text_public(*, edition: Edition, reason: str, by: Person) -> Edition:
    """Make a privately submitted text as public as it would otherwise have been.

    This includes its items, decisions on it between meetings, and papers that share their ground. Voided records
    concern something else, so they stay private.
    """
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(validate_make_text_public(edition=edition, by=by) + validate_reason(reason))
        for submission in _private_submissions(edition):
            for item in submission.agenda_items.filter(access__in=CLOSED).order_by("pk"):
                _open_item(item, reason=reason, by=by)
            submission.access = Access.OPEN
            chain.save_with_entry(submission, action="submission.opened", by=by, why=reason)
            for decision in _private_delegated_decisions(submission):
                _open_decision(decision, reason=reason, by=by)
        publishing.publish_edition(edition)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def titles_made_public_with(edition: Edition) -> list[str]:
    """Return the titles of the private items and decisions that `make_text_public()` would publish."""
    titles = []
    for submission in _private_submissions(edition):
        items = submission.agenda_items.filter(access__in=CLOSED)
        decisions = Decision.records.exclude_replaced().filter(agenda_item__in=items).order_by("pk")
        titles += [
            record.title for record in (*items.order_by("pk"), *decisions, *_private_delegated_decisions(submission))
        ]
    return list(dict.fromkeys(titles))


def _private_delegated_decisions(submission: Submission) -> QuerySet[Decision]:
    return submission.decisions.exclude_replaced().exclude_voided().filter(kept_private()).order_by("pk")


def validate_make_text_public(*, edition: Edition, by: Person) -> list[str]:
    """Check who may make the text public.

    The monitoring officer can, as can someone who clerks every body where it is private. The lead officer can until
    a body has scheduled or considered it.
    """
    submissions = list(_private_submissions(edition))
    if not submissions:
        return [ErrorDetail("This document is not private.", code="not_private")]
    is_lead = not validate_document_lead(edition.document, by)
    if is_lead and not any(_has_reached_body(submission) for submission in submissions):
        return []
    return _validate_publisher([submission.body for submission in submissions], by)


def restore_text_privacy(*, mistake: Decision, by: Actor) -> None:
    """Restore the privacy that a text had before a private decision on it, now voided, was first recorded.

    Later submissions that inherited the privacy are restored too, whatever ground they now have, unless their body
    has scheduled or considered them. A text on an agenda as a private item must be reviewed and made public by hand.
    """
    first = mistake.original
    if first.submission is None or first.access not in CLOSED:
        return
    submission = Submission.objects.select_for_update().get(pk=first.submission.pk)
    if submission.access not in CLOSED or submission.agenda_items.listed().filter(access__in=CLOSED).exists():
        return
    while first.replaces is not None:
        first = first.replaces
    before = exempt_information.privacy_fields(submission.history.as_of(first.recorded_at))
    closed = exempt_information.privacy_fields(submission)
    if before == closed:
        return
    edition = submission.passage.edition
    to_restore = [submission]
    inherited = [closed]
    for affected in _private_submissions(edition).filter(pk__gt=submission.pk):
        if exempt_information.privacy_fields(affected.history.earliest("history_id")) in inherited:
            inherited.append(exempt_information.privacy_fields(affected))
            to_restore += [] if _has_reached_body(affected) else [affected]
    for affected in to_restore:
        for name, value in before.items():
            setattr(affected, name, value)
        chain.save_with_entry(affected, action="submission.access_restored", by=by)
    record_changed.send(sender=Edition, pk=edition.pk)


def _has_reached_body(submission: Submission) -> bool:
    """Return whether it is on an agenda or was considered. A private discussion counts even if it was deferred."""
    if submission.state not in (SubmissionState.PROPOSED, SubmissionState.WITHDRAWN):
        return True
    return submission.decisions.exists() or submission.agenda_items.filter(meeting__state__in=HAS_MET).exists()


def make_decision_public(*, decision: Decision, reason: str, by: Person) -> Decision:
    """Make public a private decision taken between meetings, together with its text if that is private."""
    with chain.write_transaction():
        decision = Decision.records.select_for_update().get(pk=decision.pk)
        raise_if_errors(validate_make_decision_public(decision=decision, by=by) + validate_reason(reason))
        if decision.submission and decision.submission.access in CLOSED:
            make_text_public(edition=decision.submission.passage.edition, reason=reason, by=by)
        else:
            for version in decision.latest_version.correction_chain:
                if version.is_kept_private:
                    _open_decision(version, reason=reason, by=by)
        return Decision.records.get(pk=decision.pk)


def validate_make_decision_public(*, decision: Decision, by: Person) -> list[str]:
    """Validate making a decision public. Only the monitoring officer or the body's clerk can do it."""
    if not decision.is_kept_private:
        return [
            ErrorDetail(
                "This is not a private decision made between meetings. To publish it, make its agenda item public.",
                code="not_private_decision",
            )
        ]
    if not Decision.records.exclude_replaced().exclude_voided().filter(pk=decision.pk).exists():
        return [ErrorDetail("This record was replaced or voided, so it stays private.", code="decision_superseded")]
    if decision.submission and decision.submission.access in CLOSED:
        return validate_make_text_public(edition=decision.submission.passage.edition, by=by)
    return _validate_publisher([decision.body], by)


def _open_decision(decision: Decision, *, reason: str, by: Person) -> None:
    opening = Opening(decision=decision, opened_at=timezone.now(), opened_by=by)
    chain.save_with_entry(opening, action="decision.opened", by=by, why=reason)
    _reindex_decisions(decision)


def _private_submissions(edition: Edition) -> QuerySet[Submission]:
    submissions = Submission.objects.filter(passage__edition=edition, access__in=CLOSED)
    return submissions.select_related("body", "passage").order_by("pk")


def _open_item(item: AgendaItem, *, reason: str, by: Person) -> None:
    has_own_ground = Q(file__appendices__access__in=CLOSED) | Q(is_exempt_annex=True)
    for paper in item.papers.filter(access=item.access).exclude(has_own_ground).order_by("pk"):
        if paper.published_at:
            raise_if_errors(validate_sources(paper))
        paper.access = Access.OPEN
        chain.save_with_entry(paper, action="paper.opened", by=by, why=reason)
    item.access = Access.OPEN
    chain.save_with_entry(item, action="item.opened", by=by, why=reason)
    _reindex_decisions(item)


def _reindex_decisions(record: AgendaItem | Decision) -> None:
    """Send `record_changed` for every decision whose privacy depends on `record`."""
    for pk in sorted(dependent_decisions([subject_of(record)])):
        record_changed.send(sender=Decision, pk=pk)


def _validate_publisher(bodies: Iterable[Body], by: Person) -> list[str]:
    """Require the monitoring officer, or the clerk of every one of the bodies."""
    today = timezone.localdate()
    if permissions.holds(by, post=Post.MONITORING_OFFICER, body=None, on=today):
        return []
    return list(
        dict.fromkeys(
            ErrorDetail(
                f"Only the monitoring officer or the clerk of the {body} can make this public.",
                code="not_clerk_or_monitoring_officer",
            )
            for body in bodies
            if validate_clerk(body=body, by=by)
        )
    )


def summarise_item(
    *, agenda_item: AgendaItem, public_summary: str, by: Person, exclusion_resolution: str = ""
) -> AgendaItem:
    """Store a private item's public summary and the resolution to exclude the public.

    See the Local Government Act 1972, sections 100A(4) and 100C(2).
    """
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        item.public_summary = public_summary
        item.exclusion_resolution = exclusion_resolution
        raise_if_errors(
            validate_summary(agenda_item=item, by=by) + exempt_information.validate_outcome_publication(item)
        )
        return chain.save_with_entry(item, action="item.summarised", by=by)


def validate_summary(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    errors = validate_clerk(body=agenda_item.meeting.body, by=by)
    errors += agenda.validate_on_agenda(agenda_item)
    if not exempt_information.is_private(agenda_item):
        errors.append(ErrorDetail("This item is public, so it does not need a summary.", code="item_is_public"))
    return errors
