"""What was decided before or elsewhere, as its source says it: no text is held, dates may be missing,
and nothing is made up to fill the gap."""

from datetime import date

from django.utils import timezone

from governance import permissions
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor, person_of
from governance.ledger.serializers import subject_of
from governance.models import AgendaItem, Basis, Body, Decision, Document, Edition, Passage, Person, Post, Submission
from governance.models.redaction.hidden import withheld
from governance.signals import record_changed
from governance.states import GRANTING, RESOLVABLE, EditionState, Outcome, SubmissionState
from signpost.dates import format_date
from signpost.errors import ErrorDetail

NOT_STATED = "not stated"
# No council of today decided anything before.
EARLIEST = date(1900, 1, 1)
# What looks like an address and runs a program.
_SCRIPTS = frozenset({"javascript", "vbscript"})
KNOWN_FROM_ELSEWHERE = frozenset({EditionState.IN_FORCE, EditionState.SUPERSEDED, EditionState.DRAFTING})


def import_edition(
    *,
    document: Document,
    slug: str,
    title: str,
    state: EditionState,
    source: str,
    by: Actor,
    title_stated: bool = True,
    effective_on: date | None = None,
    period: str = "",
    period_ends: date | None = None,
    provenance: Edition.Provenance = Edition.Provenance.PAPER,
    predecessor: Edition | None = None,
    excerpt: str = "",
) -> Edition:
    """An edition known from a source, without its text; `excerpt` is what the source says of it."""
    with chain.writing():
        raise_if_errors(refusals(document=document, slug=slug, state=state, source=source))
        edition = Edition(
            document=document,
            slug=slug,
            title=title,
            title_stated=title_stated,
            state=state,
            predecessor=predecessor,
            period=period,
            period_ends=period_ends,
            effective_on=effective_on,
            provenance=provenance,
            source=source,
            excerpt=excerpt,
        )
        chain.keep(edition, action="edition.imported", by=by)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def refusals(*, document: Document, slug: str, state: EditionState, source: str) -> list[str]:
    """Why the edition cannot be imported."""
    reasons: list[str] = [] if source.strip() else [ErrorDetail("Enter the source document.", code="source_required")]
    if document.editions.filter(slug=slug).exists():
        reasons.append(ErrorDetail(f"{document} already has an edition with the slug “{slug}”.", code="slug_taken"))
    if state not in KNOWN_FROM_ELSEWHERE:
        reasons.append(
            ErrorDetail(
                "An edition cannot be imported as adopted. Record the decisions that adopt it.",
                code="cannot_import_adopted",
            )
        )
    if state == EditionState.IN_FORCE and document.editions.filter(state=EditionState.IN_FORCE).exists():
        reasons.append(ErrorDetail(f"Another edition of {document} is in force.", code="another_in_force"))
    return reasons


def record_imported_decision(
    *,
    body: Body,
    outcome: Outcome,
    source: str,
    by: Actor,
    edition: Edition | None = None,
    agenda_item: AgendaItem | None = None,
    title: str = "",
    wording: str = "",
    decided_on: date | None = None,
    date_stated: str = "",
    meeting_on: date | None = None,
    minute_number: str = "",
    replaces: Decision | None = None,
) -> Decision:
    """A decision that a source reports, on an edition or on anything else that `title` names. Give the day,
    or `date_stated` in the source's words (“June 2024”); without either the record says “not stated”. The day of its
    meeting (`meeting_on`) is only compared; that of its `agenda_item` is known. `replaces`: the entry that it puts right."""
    with chain.writing():
        if edition:
            edition = Edition.objects.select_for_update().get(pk=edition.pk)
        title = title or (edition.title if edition else "")
        raise_if_errors(
            refusals_of_decision(
                body=body,
                edition=edition,
                title=title,
                outcome=outcome,
                source=source,
                decided_on=decided_on,
                date_stated="" if decided_on else date_stated,
                meeting_on=timezone.localdate(agenda_item.meeting.starts_at) if agenda_item else meeting_on,
                minute_number=minute_number,
                by=by,
            )
        )
        decision = Decision(
            body=body,
            agenda_item=agenda_item,
            submission=_submission_of(replaces, edition, body, outcome, by=by),
            title=title,
            outcome=outcome,
            wording=wording,
            basis=Basis.IMPORTED,
            minute_number=minute_number,
            decided_on=decided_on,
            date_stated="" if decided_on else (date_stated or NOT_STATED),
            quorum={"present": None, "members": None, "required": None, "met": None, "sentences": [QUORUM_UNKNOWN]},
            recorded_at=timezone.now(),
            recorded_by=person_of(by),
            source=source,
            replaces=replaces,
        )
        chain.keep(decision, action="decision.imported", by=by)
        record_changed.send(sender=Decision, pk=decision.pk)
        if edition := decision.submission.passage.edition if decision.submission else None:
            record_changed.send(sender=Edition, pk=edition.pk)
        return decision


def put_right(
    *,
    decision: Decision,
    title: str,
    outcome: Outcome,
    source: str,
    by: Person,
    wording: str = "",
    decided_on: date | None = None,
    date_stated: str = "",
    minute_number: str = "",
) -> Decision:
    """Another entry in the place of one that was read or typed otherwise than its source says it. Both stay in the
    ledger, and the last is shown. What the source itself has wrong is no matter of this record."""
    with chain.writing():
        decision = Decision.objects.select_for_update().get(pk=decision.pk)
        raise_if_errors(refusals_to_put_right(decision=decision, by=by))
        right = record_imported_decision(
            body=decision.body,
            agenda_item=decision.agenda_item,
            title=title,
            outcome=outcome,
            source=source,
            wording=wording,
            decided_on=decided_on,
            date_stated=date_stated,
            minute_number=minute_number,
            replaces=decision,
            by=by,
        )
        record_changed.send(sender=Decision, pk=decision.pk)
        return right


def refusals_to_put_right(*, decision: Decision, by: Person) -> list[str]:
    """Why the entry stays as it is: its body's clerk puts right what was imported, the last entry of it."""
    reasons = permissions.lacks(by, post=Post.CLERK, body=decision.body, on=timezone.localdate())
    if decision.basis != Basis.IMPORTED:
        reasons.append(ErrorDetail("This decision was recorded here, not imported.", code="not_imported"))
    if Decision.objects.filter(replaces=decision).exists():
        reasons.append(
            ErrorDetail(
                "This record has already been corrected. Open the record that replaced it.", code="already_corrected"
            )
        )
    if Decision.objects.settled().filter(concerns=decision).exists():
        reasons.append(
            ErrorDetail("A later decision refers to this one, so it cannot be changed.", code="later_decision")
        )
    hidden = withheld()
    if subject_of(decision) in {*hidden.parts, *hidden.erased}:
        reasons.append(
            ErrorDetail(
                "Part of this record is withheld or erased. A correction would publish that text again.",
                code="partly_redacted",
            )
        )
    return reasons


QUORUM_UNKNOWN = "The source does not say who was present."


def refusals_of_decision(
    *,
    body: Body,
    title: str,
    outcome: Outcome,
    source: str,
    by: Actor,
    edition: Edition | None = None,
    decided_on: date | None = None,
    date_stated: str = "",
    meeting_on: date | None = None,
    minute_number: str = "",
) -> list[str]:
    """Why the decision cannot be imported: its body's clerk does it, or a command."""
    reasons: list[str] = [] if source.strip() else [ErrorDetail("Enter the source document.", code="source_required")]
    reasons += refusals_of_source(source)
    said = {"title": title, "source": source, "date_stated": date_stated, "minute_number": minute_number}
    reasons += [sentence for name, text in said.items() if (sentence := _too_long(name, text))]
    if isinstance(by, Person):
        reasons += permissions.lacks(by, post=Post.CLERK, body=body, on=timezone.localdate())
    if not title.strip():
        reasons.append(ErrorDetail("Enter the title of the decision.", code="title_required"))
    if outcome not in RESOLVABLE:
        reasons.append(
            ErrorDetail(f"“{outcome}” is not an outcome. Use one of: {', '.join(RESOLVABLE)}.", code="outcome_unknown")
        )
    if edition and edition.pins.exists():
        reasons.append(
            ErrorDetail(
                f"{edition} is being approved in Signpost, so record its decisions at meetings.",
                code="edition_in_approval",
            )
        )
    if decided_on and decided_on > timezone.localdate():
        reasons.append(ErrorDetail("The date cannot be in the future.", code="date_in_future"))
    if decided_on and meeting_on and decided_on < meeting_on:
        reasons.append(
            ErrorDetail(
                f"The decision is dated {format_date(decided_on)}, before its meeting on "
                f"{format_date(meeting_on)}. Correct one of the dates.",
                code="before_meeting",
            )
        )
    if decided_on and decided_on < EARLIEST:
        reasons.append(
            ErrorDetail(
                f"{decided_on} is before {EARLIEST.year}. Use a 4-digit year, like 18/06/2019.", code="date_too_early"
            )
        )
    return reasons


def refusals_of_source(source: str) -> list[str]:
    """Why a source is not taken: an address in it is one that a reader can open."""
    if source.partition(":")[0].strip().casefold() not in _SCRIPTS:
        return []
    return [
        ErrorDetail(
            "The source must be the name of a document or a URL that starts with https://.", code="source_invalid"
        )
    ]


def _too_long(name: str, text: str) -> str:
    longest: int | None = getattr(Decision._meta.get_field(name), "max_length", None)
    if longest is None or len(text) <= longest:
        return ""
    word = name.replace("_", " ")
    return ErrorDetail(
        f"The {word} has {len(text)} characters and the limit is {longest}. Shorten it and put "
        "the rest in the wording.",
        code="too_long",
    )


def _submission_of(
    replaces: Decision | None, edition: Edition | None, body: Body, outcome: Outcome, *, by: Actor
) -> Submission | None:
    """The stage of an edition's passage at which it was decided, if it was about one."""
    if replaces is None:
        return _imported_submission(edition, body, outcome, by=by) if edition else None
    if submission := replaces.submission:
        passage = submission.passage
        passage.stages = [
            stage | {"accepts": _accepted(outcome)} if stage["number"] == submission.stage else stage
            for stage in passage.stages
        ]
        chain.keep(passage, action="passage.imported", by=by)
    return submission


def _accepted(outcome: Outcome) -> list[str]:
    """What let the edition go on there. Where the body granted it, it still did if its minutes are corrected to grant it
    in another word."""
    return [each.value for each in Outcome if each in GRANTING] if outcome in GRANTING else [outcome]


def _imported_submission(edition: Edition, body: Body, outcome: Outcome, *, by: Actor) -> Submission:
    """A stage of the passage that the source tells of, in the order in which it is imported."""
    now = timezone.now()
    passage = edition.latest_passage or Passage(edition=edition, number=1, stages=[], started_at=now, ended_at=now)
    passage.stages = [
        *passage.stages,
        {
            "number": len(passage.stages) + 1,
            "body": body.pk,
            "body_name": body.name,
            "purpose": "decide",
            "accepts": _accepted(outcome),
            "notice_days": 0,
            "effective_after_days": 0,
        },
    ]
    chain.keep(passage, action="passage.imported", by=by)
    submission = Submission(
        passage=passage,
        stage=len(passage.stages),
        body=body,
        basis=Basis.IMPORTED,
        state=SubmissionState.DECIDED,
        submitted_at=now,
        submitted_by=person_of(by),
    )
    return chain.keep(submission, action="submission.imported", by=by)
