"""An item is taken in private: on which ground, and what everyone may read of it all the same; and it is opened again,
once its reason is gone. The body's clerk writes this; what the rules are is in `rules.exempt_information`."""

from collections.abc import Iterable

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance import permissions
from governance.documents import publishing
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor
from governance.ledger.serializers import subject_of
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
from governance.models.decisions import kept_private, taken_in_private
from governance.models.redaction.related_rows import hanging_on
from governance.redaction import actions as redaction_actions
from governance.rules import agenda, exempt_information
from governance.signals import record_changed
from governance.states import HAS_MET, MeetingState, SubmissionState
from signpost.errors import ErrorDetail


def close_item(
    *,
    agenda_item: AgendaItem,
    access: Access,
    by: Person,
    public_title: str,
    closed_reason: str = "",
    exempt_paragraph: int | None = None,
) -> AgendaItem:
    """From now on only those entitled read the item, its papers and what is decided on it; the others read
    `public_title` and the ground, also on the agendas from which it came. Said again, it replaces what was said."""
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(refusals_of_what_is_public(agenda_item=item))
        elsewhere = _elsewhere(item)
        item.access, item.exempt_paragraph = access, exempt_paragraph
        item.public_title, item.closed_reason = public_title, closed_reason
        raise_if_errors(refusals(agenda_item=item, by=by))
        for each in (item, *elsewhere):
            _close(each, like=item, by=by)
        if item.submission:
            for name, value in exempt_information.privacy_fields(item).items():
                setattr(item.submission, name, value)
            chain.save_with_entry(item.submission, action="submission.closed", by=by)
            record_changed.send(sender=Edition, pk=item.submission.passage.edition_id)
        return item


def _close(item: AgendaItem, *, like: AgendaItem, by: Person) -> None:
    for name, value in exempt_information.privacy_fields(like).items():
        setattr(item, name, value)
    chain.save_with_entry(item, action="item.closed", by=by, why=item.closed_reason)
    for paper in item.papers.exclude(access__in=CLOSED):
        paper.access = item.access
        chain.save_with_entry(paper, action="paper.closed", by=by)
    _tell(item)


def _elsewhere(item: AgendaItem) -> list[AgendaItem]:
    """The same item on other agendas, such as that of a meeting that was put off, where it is read as here. Where its body
    took it, it stays as it was taken."""
    listed = (
        item.submission.agenda_items.exclude(pk=item.pk)
        if item.submission
        else redaction_actions.on_other_agendas(item)
    )
    return [each for each in listed if not _was_taken(each) and _is_read_alike(each, item)]


def _was_taken(item: AgendaItem) -> bool:
    match item.meeting.state:
        case MeetingState.ADJOURNED:
            return item.taken_at is not None or item.decisions.exists()
        case MeetingState.HELD | MeetingState.REPORTED:
            return True
    return False


def _is_read_alike(one: AgendaItem, other: AgendaItem) -> bool:
    are_open = not exempt_information.is_private(one) and not exempt_information.is_private(other)
    return are_open or exempt_information.privacy_fields(one) == exempt_information.privacy_fields(other)


def refusals(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    """Why the item, as it now stands, is not closed."""
    reasons = permissions.lacks(by, post=Post.CLERK, body=agenda_item.meeting.body, on=timezone.localdate())
    reasons += agenda.validate_on_agenda(agenda_item)
    if agenda_item.access not in CLOSED:
        reasons.append(
            ErrorDetail("Choose a ground: exempt, confidential or not for publication.", code="ground_required")
        )
    return reasons + exempt_information.validate_private_item(agenda_item)


def refusals_of_what_is_public(*, agenda_item: AgendaItem) -> list[str]:
    """Why an item that is open stays open: what its body resolved counts or is published, or its minutes are confirmed, and
    nobody takes back by themselves what everyone may read. One that was taken in private may still be put right."""
    if exempt_information.is_private(agenda_item):
        return []
    here_or_last = Q(agenda_item=agenda_item)
    if agenda_item.submission and agenda_item.submission.state == SubmissionState.DECIDED:
        # It may have been decided on elsewhere, since this meeting was called off.
        on_its_text = Decision.objects.standing().filter(submission=agenda_item.submission).order_by("-pk")
        here_or_last |= Q(pk__in=on_its_text.values("pk")[:1])
    decided = Decision.objects.standing().filter(here_or_last).exclude(taken_in_private())
    counts = decided.filter(Q(published_notice__isnull=False) | Q(pk__in=Decision.objects.settled()))
    if not (counts.exists() or _has_confirmed_minutes(agenda_item)):
        return []
    what = (
        "The decision on this item has been confirmed or published"
        if counts.exists()
        else "The minutes of this item have been approved"
    )
    return [
        ErrorDetail(
            f"{what}, so it is already public. Ask the monitoring officer to withhold any text that "
            "must not be published.",
            code="already_public",
        )
    ]


def _has_confirmed_minutes(item: AgendaItem) -> bool:
    return item.meeting.minutes.exclude(state=Minutes.State.DRAFT).exclude(text="").exists()


def stays_public(*, agenda_item: AgendaItem) -> list[str]:
    """What everyone goes on reading of the matter when the item is taken in private, for its clerk to know."""
    found = []
    if agenda_item.submission:
        edition = agenda_item.submission.passage.edition_id
        decided = Decision.objects.open().standing().filter(submission__passage__edition=edition)
        if decided.exclude(agenda_item=agenda_item).exists():
            found.append("earlier public decisions on this document, and the version they considered")
    if any(map(_has_confirmed_minutes, _elsewhere(agenda_item))):
        found.append("the approved minutes of the meeting that this item came from")
    return found


def open_item(*, agenda_item: AgendaItem, reason: str, by: Person) -> AgendaItem:
    """What was private may be read by everyone from now on: the item, what was decided on it, and the papers that were
    closed on its ground. One about an edition is opened with its text, before every body."""
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(refusals_to_open_item(agenda_item=item, reason=reason, by=by))
        if item.submission:
            open_text(edition=item.submission.passage.edition, reason=reason, by=by)
        else:
            for each in (item, *_elsewhere(item)):
                _open(each, reason=reason, by=by)
        item.refresh_from_db()
        return item


def refusals_to_open_item(*, agenda_item: AgendaItem, by: Person, reason: str | None = None) -> list[str]:
    """Why the item stays private."""
    reasons = agenda.validate_on_agenda(agenda_item)
    if not exempt_information.is_private(agenda_item):
        reasons.append(ErrorDetail("This item is already public.", code="item_is_public"))
    elif agenda_item.submission:
        return reasons + refusals_to_open_text(edition=agenda_item.submission.passage.edition, by=by, reason=reason)
    return reasons + _not_theirs_to_open([agenda_item.meeting.body], by) + _without(reason)


def open_text(*, edition: Edition, reason: str, by: Person) -> Edition:
    """A text that was put before its bodies in private is public, as far as it would be had it never been private; with
    its items, what was decided on it between meetings, and the papers that were closed on their ground. What was entered
    on it by mistake is about something else, and stays private."""
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals_to_open_text(edition=edition, reason=reason, by=by))
        for submission in _closed(edition):
            for item in submission.agenda_items.filter(access__in=CLOSED).order_by("pk"):
                _open(item, reason=reason, by=by)
            submission.access = Access.OPEN
            chain.save_with_entry(submission, action="submission.opened", by=by, why=reason)
            for decision in _decided_privately(submission):
                _open_decision(decision, reason=reason, by=by)
        publishing.publish_edition(edition)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def opened_with(edition: Edition) -> list[str]:
    """What everyone will read besides the text once it is opened: the items that were taken in private, and what was
    decided on them and between meetings, by title."""
    titles = []
    for submission in _closed(edition):
        items = submission.agenda_items.filter(access__in=CLOSED)
        at_them = Decision.objects.standing().filter(agenda_item__in=items).order_by("pk")
        titles += [each.title for each in (*items.order_by("pk"), *at_them, *_decided_privately(submission))]
    return list(dict.fromkeys(titles))


def _decided_privately(submission: Submission) -> QuerySet[Decision]:
    """Between meetings."""
    return submission.decisions.standing().made().filter(kept_private()).order_by("pk")


def refusals_to_open_text(*, edition: Edition, by: Person, reason: str | None = None) -> list[str]:
    """Why the text stays private. The monitoring officer opens it, or who closed it: the clerk of every body before
    which it is closed, or the lead officer as long as no body has it on an agenda or ever took it."""
    closed = list(_closed(edition))
    if not closed:
        return [ErrorDetail("This document is already public.", code="not_private")]
    reasons = _not_theirs_to_open([each.body for each in closed], by)
    if not any(_came_before_its_body(each) for each in closed):
        lead = permissions.lacks(by, post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
        reasons = reasons if lead else []
    return reasons + _without(reason)


def read_text_as_before(*, mistake: Decision, by: Actor) -> None:
    """What was said to be decided in private closed its text: once nobody decided it, that is as public again as before the
    first entry. So it is where it went on in private since, on whatever ground the next body had to give, unless a body had
    it before it there. What is on an agenda in private by now is opened with its item, by somebody who looks."""
    first = mistake.original
    if first.submission is None or first.access not in CLOSED:
        return
    submission = Submission.objects.select_for_update().get(pk=first.submission.pk)
    if submission.access not in CLOSED or submission.agenda_items.listed().filter(access__in=CLOSED).exists():
        return
    while first.replaces is not None:
        first = first.replaces
    before, closed = (
        exempt_information.privacy_fields(submission.history.as_of(first.recorded_at)),
        exempt_information.privacy_fields(submission),
    )
    if before == closed:
        return
    edition = submission.passage.edition
    went_on, inherited = [submission], [closed]
    for each in _closed(edition).filter(pk__gt=submission.pk):
        if exempt_information.privacy_fields(each.history.earliest("history_id")) in inherited:
            inherited.append(exempt_information.privacy_fields(each))
            went_on += [] if _came_before_its_body(each) else [each]
    for each in went_on:
        for name, value in before.items():
            setattr(each, name, value)
        chain.save_with_entry(each, action="submission.access_restored", by=by)
    record_changed.send(sender=Edition, pk=edition.pk)


def _came_before_its_body(submission: Submission) -> bool:
    """Whether it is on an agenda, or the body had it before it: what was said then is private too, also when it put the
    text off."""
    if submission.state not in (SubmissionState.PROPOSED, SubmissionState.WITHDRAWN):
        return True
    return submission.decisions.exists() or submission.agenda_items.filter(meeting__state__in=HAS_MET).exists()


def open_decision(*, decision: Decision, reason: str, by: Person) -> Decision:
    """A decision that was taken in private between meetings may be read by everyone from now on. One about a text that is
    private is opened with that."""
    with chain.write_transaction():
        decision = Decision.objects.select_for_update(of=("self",)).get(pk=decision.pk)
        raise_if_errors(refusals_to_open_decision(decision=decision, reason=reason, by=by))
        if decision.submission and decision.submission.access in CLOSED:
            open_text(edition=decision.submission.passage.edition, reason=reason, by=by)
        else:
            _open_decision(decision, reason=reason, by=by)
        return Decision.objects.get(pk=decision.pk)


def refusals_to_open_decision(*, decision: Decision, by: Person, reason: str | None = None) -> list[str]:
    """Why the decision stays private. The monitoring officer opens it, or the clerk of the body for which it was made."""
    if not decision.is_kept_private:
        return [
            ErrorDetail(
                "This is not a private decision made between meetings. To publish it, make its agenda item public.",
                code="not_private_decision",
            )
        ]
    if not Decision.objects.standing().made().filter(pk=decision.pk).exists():
        return [ErrorDetail("This record was replaced or voided, so it stays private.", code="decision_superseded")]
    if decision.submission and decision.submission.access in CLOSED:
        return refusals_to_open_text(edition=decision.submission.passage.edition, by=by, reason=reason)
    return _not_theirs_to_open([decision.body], by) + _without(reason)


def _open_decision(decision: Decision, *, reason: str, by: Person) -> None:
    opening = Opening(decision=decision, opened_at=timezone.now(), opened_by=by)
    chain.save_with_entry(opening, action="decision.opened", by=by, why=reason)
    _tell(decision)


def _closed(edition: Edition) -> QuerySet[Submission]:
    found = Submission.objects.filter(passage__edition=edition, access__in=CLOSED)
    return found.select_related("body", "passage").order_by("pk")


def _open(item: AgendaItem, *, reason: str, by: Person) -> None:
    for paper in item.papers.filter(access=item.access).order_by("pk"):
        paper.access = Access.OPEN
        chain.save_with_entry(paper, action="paper.opened", by=by, why=reason)
    item.access = Access.OPEN
    chain.save_with_entry(item, action="item.opened", by=by, why=reason)
    _tell(item)


def _tell(closed_or_opened: AgendaItem | Decision) -> None:
    """What was decided there, and what hangs on it, is to be searched anew."""
    for pk in sorted(hanging_on([subject_of(closed_or_opened)])):
        record_changed.send(sender=Decision, pk=pk)


def _not_theirs_to_open(bodies: Iterable[Body], by: Person) -> list[str]:
    """Whoever closed it: the clerk of each of the bodies; or the monitoring officer, for all."""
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
            if permissions.lacks(by, post=Post.CLERK, body=body, on=today)
        )
    )


def _without(reason: str | None) -> list[str]:
    return (
        [ErrorDetail("Enter the reason for making it public.", code="reason_required")]
        if reason is not None and not reason.strip()
        else []
    )


def summarise_item(
    *, agenda_item: AgendaItem, public_summary: str, by: Person, exclusion_resolution: str = ""
) -> AgendaItem:
    """What anyone may read of an item that was taken in private: a summary, and the resolution to exclude the public
    (sections 100A(4) and 100C(2) of the Local Government Act 1972)."""
    with chain.write_transaction():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        item.public_summary, item.exclusion_resolution = public_summary, exclusion_resolution
        raise_if_errors(refusals_to_summarise(agenda_item=item, by=by))
        return chain.save_with_entry(item, action="item.summarised", by=by)


def refusals_to_summarise(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    """Why the summary, as it now stands, is not enough."""
    reasons = permissions.lacks(by, post=Post.CLERK, body=agenda_item.meeting.body, on=timezone.localdate())
    reasons += agenda.validate_on_agenda(agenda_item)
    if not exempt_information.is_private(agenda_item):
        reasons.append(ErrorDetail("This item is public, so it does not need a summary.", code="item_is_public"))
    return reasons + exempt_information.validate_outcome_publication(agenda_item)
