"""The ledger in sentences: who did what to which part of the record, when, and why. Names come from
the list of people, so what is erased there is gone from here too."""

import json
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime, time
from itertools import pairwise
from typing import Any

from django.db.models import Model, Q, QuerySet
from django.utils import timezone

from governance.audit import attendance_history, draft_history, record_history
from governance.audit.field_changes import Changed, Line, Names, between
from governance.documents import text_diff
from governance.ledger import registry as ledger_registry
from governance.ledger.actors import reference
from governance.ledger.serializers import instant, subject_of
from governance.models import (
    Appointment,
    Attendance,
    Body,
    Confirmation,
    Decision,
    Edition,
    Interest,
    LedgerEntry,
    Meeting,
    MeetingAction,
    Membership,
    Person,
    Pin,
    Rectification,
    Route,
    Submission,
    ThemeSource,
)
from governance.models.redaction.columns import ERASED
from governance.models.redaction.reader import keeps_back

# What was done, by action of the entry; `{what}` is the row, `{state}` what was entered for it then.
DEEDS = {
    "person.entered": "entered {what} in the register of people",
    "person.changed": "changed the entry of {what} in the register of people",
    "person.account_deleted": "noted that no account acts as {what} any more",
    "body.entered": "entered the body {what}",
    "body.changed": "changed the particulars of {what}",
    "route.entered": "entered the route {what}",
    "route.changed": "changed the route {what}",
    "routestage.entered": "put on a route: {what}",
    "routestage.changed": "changed {what}",
    "person.taken_over": "took over {what} from the register of people",
    "body.taken_over": "took over the body {what} from the registers",
    "route.taken_over": "took over the route {what} from the registers",
    "routestage.taken_over": "took over {what} from the registers",
    "retentionrule.taken_over": "took over how long a class of record is kept: {what}",
    "retention.entered": "entered how long a class of record is kept: {what}",
    "retention.changed": "changed how long a class of record is kept: {what}",
    "indicator.created": "added the indicator {what}",
    "indicator.updated": "edited the indicator {what}",
    "indicator.imported": "imported readings for {what}",
    "indicator.reading_added": "added a reading to {what}",
    "indicator.reading_changed": "corrected a reading of {what}",
    "indicator.reading_deleted": "deleted a reading of {what}",
    "terms.agreed": "entered {what}",
    "terms.amended": "put right how {what} were typed",
    "terms.ended": "ended {what}",
    "appointment.made": "made an appointment: {what}",
    "appointment.given_to_another": "put right whose appointment it is: {what}",
    "appointment.ended": "ended an appointment: {what}",
    "membership.began": "gave a seat to {what} on the {body}",
    "membership.amended": "put right how {what} is shown at the {body}",
    "membership.vote_amended": "put right whether {what} votes at the {body}",
    "membership.given_to_another": "put right whose seat it is on the {body}: {what}",
    "membership.ended": "ended the seat of {what} on the {body}",
    "document.created": "entered the document {what}",
    "document.amended": "put right what is said of {what}",
    "document.readdressed": "gave {what} an address without its words",
    "edition.created": "began the edition {what}",
    "edition.amended": "put right what {what} is called, or its period",
    "edition.readdressed": "gave {what} an address without its words",
    "edition.placed": "gave {what} its page",
    "edition.submitted": "submitted {what}",
    "edition.withdrawn": "withdrew {what}",
    "edition.taken_back": "took back to its draft: {what}",
    "edition.adopted": "brought {what} to its adoption",
    "edition.in_force": "brought {what} into force",
    "edition.superseded": "noted that {what} was superseded",
    "edition.suspended": "noted that {what} waits again, since it was called in in time",
    "edition.restored": "noted that {what} is in force again",
    "edition.drafting": "gave {what} back to its authors",
    "edition.rejected": "noted that {what} was rejected",
    "edition.imported": "entered {what} from an earlier record",
    "workshop.planned": "planned the {what}",
    "workshop.completed": "completed the {what}",
    "workshop.updated": "updated the {what}",
    "workshop.cancelled": "cancelled the {what}",
    "passage.started": "started {what}",
    "passage.ended": "ended {what}",
    "passage.imported": "entered {what} from an earlier record",
    "pin.made": "pinned the text of {what}",
    "pin.author": "noted an author of a pinned text",
    "pin.file": "pinned the file {what}",
    "submission.proposed": "put {what}",
    "submission.scheduled": "put on an agenda: {what}",
    "submission.decided": "noted as decided: {what}",
    "submission.relisted": "set free for another meeting: {what}",
    "submission.withdrawn": "withdrew {what}",
    "submission.imported": "entered {what} from an earlier record",
    "meeting.scheduled": "scheduled a meeting: {what}",
    "meeting.amended": "put right when and where it is: {what}",
    "meeting.held": "marked as held: {what}",
    "meeting.not_held": "took back that it was held: {what}",
    "meeting.cancelled": "cancelled the meeting: {what}",
    "meeting.inquorate": "marked as inquorate: {what}",
    "meeting.reported": "entered from a paper that names it: {what}",
    "meeting.published": "published the papers of {what}",
    "meeting.postponed": "postponed the meeting: {what}",
    "meeting.adjourned": "adjourned the meeting: {what}",
    "meeting.continued": "put what was left undone on another agenda: {what}",
    "submission.published": "published the papers on {what}",
    "file.kept": "handed in the file {what}",
    "paper.attached": "attached {what} ({meeting})",
    "paper.supplied": "handed in {what} ({meeting})",
    "paper.corrected": "corrected a paper: {what} ({meeting})",
    "paper.published": "published {what} ({meeting})",
    "minutes.written": "wrote the draft: {what}",
    "minutes.published": "published the draft: {what}",
    "minutes.signed": "handed in the signed file: {what}",
    "minutes.confirmed": "noted as confirmed: {what}",
    "minutes.replaced": "noted as corrected: {what}",
    "minutes.corrected": "entered the corrected version: {what}",
    "work.planned": "planned for the {body}: {what}",
    "work.referred": "referred to the {body}: {what}",
    "work.renamed": "put right in the work programme of the {body}: {what}",
    "work.listed": "put on an agenda of the {body}: {what}",
    "work.freed": "set free for another agenda of the {body}: {what}",
    "work.dropped": "dropped from the work programme of the {body}: {what}",
    "action.assigned": "noted what is to be done for the {body}: {what}",
    "action.recommended": "noted what the {body} recommends: {what}",
    "action.answered": "entered the answer to the {body}: {what}",
    "action.answer_taken_over": "set the answer to the {body} apart from what was done since: {what}",
    "action.asked": "recorded a question from the {body}: {what}",
    "scrutinydetail.created": "listed as a scrutiny question: {what}",
    "scrutinydetail.linked": "changed the plan action that followed: {what}",
    **{
        f"{model}.{event}": f"{verb} {noun}: {{what}}"
        for model, noun in (
            ("finding", "a key finding"),
            ("judgement", "a judgement"),
            ("inspectioncriterion", "an inspection criterion"),
            ("nationaldocument", "a national document"),
        )
        for event, verb in (("created", "added"), ("changed", "edited"), ("removed", "removed"))
    },
    "findingindicator.created": "cited an indicator in a finding: {what}",
    "findingindicator.removed": "removed an indicator from a finding: {what}",
    "citation.created": "added a link: {what}",
    "citation.removed": "removed a link: {what}",
    "action.handed_over": "gave another person what is to be done for the {body}: {what}",
    "action.progress": "reported on: {what}",
    "action.done": "noted as done: {what}",
    "action.dropped": "noted as no longer wanted: {what}",
    "action.chased": "reminded the owner of: {what}",
    "condition.chased": "reminded the owner of a condition of: {what}",
    "meeting.filed_elsewhere": "entered where its official record is: {what}",
    "meeting.import_started": "started to import from Modern.gov: {what}",
    "meeting.imported": "took in from Modern.gov: {what}",
    "item.imported": "took in from Modern.gov: {what} ({meeting})",
    "attendance.imported": "took in from Modern.gov as {state}: {member} ({meeting})",
    "item.closed": "closed an item to the public: item {number} ({meeting})",
    "item.opened": "opened an item to the public: item {number} ({meeting})",
    "decision.opened": "opened to the public: {what}",
    "submission.opened": "opened to the public: {what}",
    "paper.opened": "opened {what} to the public ({meeting})",
    "item.summarised": "wrote what everyone may read of item {number} ({meeting})",
    "paper.closed": "closed a paper to the public: paper {number} ({meeting})",
    "submission.closed": "noted as taken in private: {what}",
    "submission.access_restored": "noted as open or private, as it was before the mistake: {what}",
    "membership.name_withheld": "withheld the name of a member of the {body}",
    "withholding.made": "withheld a part of the record",
    "withholding.lifted": "lifted the withholding of a part",
    "routestage.taken_off": "took a body off its route: {what}",
    "rectification.noted": "added a note: {what}",
    "erasure.asked": "asked that words of the record be erased",
    "erasure.agreed": "agreed that words of the record be erased",
    "erasure.refused": "did not agree that words of the record be erased",
    "erasure.made": "erased words of the record",
    "hold.placed": "forbade that something be disposed of, until further notice",
    "hold.kept": "looked again at what must not be disposed of, and kept it so",
    "hold.lifted": "let something be disposed of again",
    "implicationtype.asked_for": "asked the papers of the {body} to set out what they mean for: {what}",
    "implicationtype.taken_over": "took over what papers must set out: {what}",
    "implication.set_out": "set out what it means: {what}",
    "stakeholdergroup.created": "added the stakeholder group {what}",
    "stakeholdergroup.updated": "edited the stakeholder group {what}",
    "engagement.logged": "logged an engagement with {what}",
    "engagement.updated": "edited an engagement with {what}",
    "engagement.removed": "removed an engagement with {what}",
    "feedbacktheme.created": "added the feedback theme {what}",
    "feedbacktheme.updated": "edited the feedback theme {what}",
    "feedbacktheme.responded": "responded to the feedback theme {what}",
    "feedbacktheme.removed": "removed the feedback theme {what}",
    "themesource.linked": "linked a feedback theme to an engagement: {what}",
    "themesource.unlinked": "unlinked a feedback theme from an engagement: {what}",
    "engagementgap.explained": "explained why some stakeholder groups had not been engaged",
    "item.amended": "changed {what} ({meeting})",
    "item.taken_off": "took off the agenda: {what} ({meeting})",
    "item.renumbered": "moved on the agenda: {what} ({meeting})",
    "item.listed": "put on the agenda: {what} ({meeting})",
    "item.taken": "noted when it was taken: {what} ({meeting})",
    "attendance.recorded": "recorded as {state}: {member} ({meeting})",
    "interest.declared": "recorded a declared interest: {what}",
    "interest.taken_back": "took back an interest that nobody declared: {what}",
    "decision.recorded": "recorded a decision: {what}",
    "decision.struck_out": "noted that nobody decided this: {what}",
    "decision.imported": "entered a decision from an earlier record: {what}",
    "decision.confirmed": "confirmed a decision: {what}",
    "decision.published": "published a decision: {what}",
    "consultation.created": "created the consultation {what}",
    "consultation.updated": "edited the consultation {what}",
    "consultation.cancelled": "cancelled the consultation {what}",
    "consultation.results_published": "published the results of {what}",
    "consultation.comment_approved": "approved a comment on {what}",
    "consultation.comment_rejected": "decided not to publish a comment on {what}",
    "consultation.comment_tagged": "changed the themes of a comment on {what}",
    "consultation.comment_referred": "referred a comment on {what} to safeguarding",
    "consultation.comment_released": "released a held comment on {what}",
    "condition.recorded": "recorded a condition: {what}",
    "condition.discharge_recorded": "recorded as met, to be confirmed: {what}",
    "condition.met": "noted as met: {what}",
    "condition.not_met": "noted as not met: {what}",
    "condition.reopened": "noted as owed again: {what}",
    "condition.lapsed": "noted as no longer owed: {what}",
    "link.sent": "sent a link to confirm with: {what}",
    "link.used": "used a link to confirm with: {what}",
    "link.ended": "ended a link to confirm with: {what}",
    "duty.override_asked": "asked that one person does two duties: {what}",
    "duty.overridden": "agreed that one person does two duties: {what}",
    "call_in.received": "entered a request: {what}",
    "call_in.accepted": "found valid: {what}",
    "call_in.refused": "found not valid: {what}",
    "call_in.upheld": "entered that the decision was upheld: {what}",
    "call_in.ended": "entered that nobody hears it any more: {what}",
    "call_in.referred_back": "entered that the decision was sent back: {what}",
    "call_in.to_council": "entered that it goes to full Council: {what}",
    "report.created": "created {what}",
    "report.changed": "edited {what}",
    "report.removed": "removed {what}",
    "plan.entered": "entered in the forward plan: {what}",
    "plan.noticed": "gave notice of: {what}",
    "plan.moved": "moved to other days: {what}",
    "plan.withdrawn": "withdrew from the forward plan: {what}",
    "plan.taken": "noted as taken: {what}",
    "plan.not_taken": "noted as still to be taken: {what}",
    "planyear.created": "started {what}",
    "planyear.changed": "edited {what}",
    **{
        f"{model}.{event}": f"{verb} {noun}: {{what}}"
        for model, noun in (
            ("ambition", "an ambition"),
            ("priority", "a priority"),
            ("planaction", "a plan action"),
            ("milestone", "a milestone"),
            ("measure", "a measure"),
        )
        for event, verb in (("created", "added"), ("changed", "edited"), ("removed", "removed"))
    },
    "planaction.reassigned": "changed the owner of: {what}",
    "planaction.listings_linked": "changed the Local Offer listings linked to: {what}",
    "planaction.reminded": "reminded the owner to update: {what}",
    "milestone.completed": "marked a milestone as complete: {what}",
    "milestone.reopened": "marked a milestone as not complete: {what}",
    "progressupdate.created": "added: {what}",
    "progressupdate.removed": "removed: {what}",
    "passage.asks": "noted from where it goes on: {what}",
    "passage.agreed_minor": "agreed that what changed is minor: {what}",
    "passage.reopened": "opened again: {what}",
    "edition.in_governance": "put {what} before its bodies again",
    "edition.dated": "noted from when {what} is in force",
    "edition.lapsed": "noted that {what} ended",
    "edition.review_set": "set the day for the review of {what}",
    "edition.under_review": "began the review of {what}",
    "edition.reviewed": "ended the review of {what}, which stays as it is",
    **{f"{model.lower()}.erased": "erased words of {what}" for model in ledger_registry.KEEPING},
}


def entries(
    *,
    kind: str = "",
    subject: str = "",
    by: Person | None = None,
    since: date | None = None,
    until: date | None = None,
) -> QuerySet[LedgerEntry]:
    """The entries about one kind of record (the name of its model) or one record, by one person, between two days, the
    latest first."""
    found = LedgerEntry.objects.order_by("-seq")
    if kind:
        found = found.filter(subject__startswith=f"{kind}:")
    if subject:
        found = found.filter(subject=subject)
    if by:
        found = found.filter(actor=reference(by))
    if since:
        found = found.filter(at__gte=_instant(since, time.min))
    if until:
        found = found.filter(at__lte=_instant(until, time.max))
    return found


def kinds() -> list[tuple[str, str]]:
    """Each kind of record that stands in the ledger, with what people call it."""
    names = [
        (str(model._meta.model_name), str(model._meta.verbose_name).capitalize()) for model in ledger_registry.entered()
    ]
    return sorted(names, key=lambda pair: pair[1])


def sentences(found: Iterable[LedgerEntry]) -> list[Line]:
    """The entries as they are read, in the order given."""
    listed = list(found)
    rows, people, payloads = _rows(listed), _people(listed), _payloads(listed)
    changed = _changes(listed)
    return [
        Line(
            seq=entry.seq,
            at=datetime.fromisoformat(entry.at),
            sentence=_sentence(entry, rows.get(entry.subject), people, payloads.get(entry.seq, {})),
            why=payloads.get(entry.seq, {}).get("why", "") or keeps_back(entry.subject),
            subject=entry.subject,
            changes=changed.get(entry.seq, ()),
        )
        for entry in listed
    ]


def of_edition(edition: Edition) -> list[Line]:
    """All that happened to an edition, from its first day."""
    submissions = Submission.objects.filter(passage__edition=edition)
    decisions = Decision.objects.filter(submission__in=submissions)
    entered = _of(
        edition,
        *edition.workshops.all(),
        *edition.passages.all(),
        *submissions,
        *Pin.objects.filter(edition=edition),
        *decisions,
        *(each.confirmation for each in decisions.filter(confirmation__isnull=False).select_related("confirmation")),
    )
    return in_order(_with_their_texts(edition, entered), draft_history.lines(edition))


def of_coproduction(edition: Edition) -> list[Line]:
    """Return the changes to an edition's engagements and feedback themes, oldest first."""
    sources = ThemeSource.objects.filter(theme__edition=edition)
    return _of(*edition.engagements.all(), *edition.feedback_themes.all(), *sources, *edition.engagement_gaps.all())


def _with_their_texts(edition: Edition, lines: list[Line]) -> list[Line]:
    """Each pin with the paragraphs that changed since the pin before it, word by word."""
    pins = list(edition.pins.order_by("pk"))
    changed = {subject_of(after): _texts(before, after) for before, after in pairwise(pins)}
    return [replace(line, changes=line.changes + changed.get(line.subject, ())) for line in lines]


def _texts(before: Pin, after: Pin) -> tuple[Changed, ...]:
    return tuple(
        Changed("the text", paragraph.before, paragraph.after, paragraph.words)
        for paragraph in text_diff.between(before, after).changed
    )


def of_body(body: Body) -> list[Line]:
    """What its registers tell of a body: its own particulars, terms, posts, seats."""
    return _of(body, *body.terms.all(), *body.appointments.all(), *body.memberships.all())


def of_person(person: Person) -> list[Line]:
    """The posts and seats that a person was given, and how their name was written."""
    return in_order(_of(*person.appointments.all(), *person.memberships.all()), record_history.lines(person))


def in_order(*told: list[Line]) -> list[Line]:
    """Lines of several sources as one, the oldest first."""
    return sorted((line for lines in told for line in lines), key=lambda line: (line.at, line.seq))


def last_of_meeting(meeting: Meeting) -> Line | None:
    """What was entered last of a meeting: of its state, its attendance, its items, papers, minutes, decisions and actions."""
    last = _about(*_parts(meeting)).order_by("-seq")[:1]
    return next(iter(sentences(last)), None)


def last_said_of(row: Model) -> tuple[str, datetime]:
    """Who entered last of a row, and when."""
    entry = _about(row).order_by("-seq")[0]
    return _people([entry])[entry.actor], datetime.fromisoformat(entry.at)


def of_meeting(meeting: Meeting) -> list[Line]:
    """All that happened at and around a meeting, with how many were there whenever that changed."""
    return attendance_history.told(meeting, _of(*_parts(meeting)))


def _parts(meeting: Meeting) -> list[Model]:
    items = meeting.items.all()
    rows = [meeting, *items, *meeting.attendance.all(), *meeting.papers.all(), *meeting.minutes.all()]
    decisions = Decision.objects.filter(agenda_item__in=items)
    confirmations = Confirmation.objects.filter(decision__in=decisions)
    actions = MeetingAction.objects.filter(Q(agenda_item__in=items) | Q(closed_at_meeting=meeting))
    notes = Rectification.objects.filter(Q(meeting=meeting) | Q(decision__in=decisions))
    interests = Interest.objects.filter(agenda_item__in=items)
    return [*rows, *interests, *decisions, *confirmations, *actions, *notes]


def of_record(row: Model) -> list[Line]:
    """What the ledger holds of one row, and of one that is not entered there, what its own history holds."""
    match row:
        case Meeting():
            return of_meeting(row)
        case Edition():
            return of_edition(row)
        case Body():
            return of_body(row)
        case Person():
            return of_person(row)
        case Route():
            return _of(row, *row.stages.all())
    return _of(row) if type(row) in ledger_registry.entered() else record_history.lines(row)


def of_rows(*rows: Model) -> list[Line]:
    """Return the combined history of several rows, oldest first."""
    return _of(*rows)


def _of(*rows: Model) -> list[Line]:
    return sentences(_about(*rows).order_by("seq"))


def _about(*rows: Model) -> QuerySet[LedgerEntry]:
    return LedgerEntry.objects.filter(subject__in=[subject_of(row) for row in rows])


def _changes(listed: list[LedgerEntry]) -> dict[int, tuple[Changed, ...]]:
    """By number of the entry, what it changed of what was entered of the same row before it."""
    subjects = {entry.subject for entry in listed}
    entered = LedgerEntry.objects.filter(subject__in=subjects, payload__isnull=False)
    wanted, models = (
        {entry.seq for entry in listed},
        {str(each._meta.model_name): each for each in ledger_registry.entered()},
    )
    last: dict[str, dict[str, Any]] = {}
    pairs = {}
    for seq, subject, text in entered.order_by("seq").values_list("seq", "subject", "payload__canonical"):
        row, model = json.loads(text).get("row"), models.get(subject.partition(":")[0])
        if row and model and not keeps_back(subject, text):
            if seq in wanted and subject in last:
                pairs[seq] = (model, last[subject], row)
            last[subject] = row
    names = Names((model, row) for model, before, after in pairs.values() for row in (before, after))
    return {seq: between(model, before, after, names) for seq, (model, before, after) in pairs.items()}


def _sentence(entry: LedgerEntry, row: Model | None, people: dict[str, str], payload: dict[str, Any]) -> str:
    deed = DEEDS.get(entry.action, f"did “{entry.action}” to {{what}}")
    return f"{people[entry.actor]} {deed.format_map(_words(row, payload))}."


def _words(row: Model | None, payload: dict[str, Any]) -> dict[str, Any]:
    """What a deed may name. `defaultdict`, so that a row that is gone leaves a gap and no error."""
    words: dict[str, Any] = defaultdict(lambda: "something that is gone")
    if row is None:
        return words
    words["what"] = getattr(row, "decision", None) or row
    for name in ("meeting", "body", "number"):
        if hasattr(row, name):
            words[name] = getattr(row, f"{name}_name", getattr(row, name))
    if isinstance(row, Attendance):
        words["member"] = row.membership
        words["state"] = Attendance.State(payload.get("row", {}).get("state", row.state)).label.lower()
    if isinstance(row, Appointment | Membership):
        words["body"] = row.body
    return words


def _rows(listed: list[LedgerEntry]) -> dict[str, Model]:
    """The rows that the entries are about, one query a model."""
    wanted: dict[str, set[int]] = defaultdict(set)
    for entry in listed:
        name, _, pk = entry.subject.partition(":")
        if pk.isdecimal():
            wanted[name].add(int(pk))
    models = {str(model._meta.model_name): model for model in ledger_registry.entered()}
    return {
        f"{name}:{row.pk}": row
        for name, pks in wanted.items()
        if name in models
        for row in models[name]._base_manager.filter(pk__in=pks).select_related()
    }


def _people(listed: list[LedgerEntry]) -> dict[str, str]:
    """Who each actor is, by how the ledger names them."""
    actors = {entry.actor for entry in listed}
    pks = [int(pk) for kind, _, pk in (actor.partition(":") for actor in actors) if kind == "person" and pk.isdecimal()]
    names = {f"person:{person.pk}": person.name for person in Person.objects.filter(pk__in=pks).exclude(name=ERASED)}
    return {actor: names.get(actor) or _unnamed(actor) for actor in actors}


def _unnamed(actor: str) -> str:
    """Who acted where no person is named: a program, or somebody whose name was erased."""
    match actor.partition(":"):
        case "command", _, name:
            return f"The command “{name}”"
        case "migration", _, name:
            return f"An update of the program ({name})"
        case "system", _, _:
            return "The site itself"
    return "Someone whose name is no longer held"


def _payloads(listed: list[LedgerEntry]) -> dict[int, dict[str, Any]]:
    """What was entered, by number of the entry; nothing for what was withheld."""
    related = LedgerEntry.objects.filter(Q(seq__in=[entry.seq for entry in listed]), payload__isnull=False)
    found = related.values_list("seq", "subject", "payload__canonical")
    return {seq: json.loads(text) for seq, subject, text in found if not keeps_back(subject, text)}


def _instant(day: date, clock: time) -> str:
    """As the ledger writes instants, which therefore compare as texts; nothing in it is older than the program."""
    return instant(timezone.make_aware(datetime.combine(max(day, date(2000, 1, 1)), clock)))
