"""Record editions and decisions from before Signpost or from another system.

They have no snapshot, and missing dates are never guessed.
"""

from datetime import date

from django.utils import timezone

from governance.bodies import record_start
from governance.core import permissions
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, person_of
from governance.core.ledger.serializers import subject_of
from governance.exceptions import raise_if_errors
from governance.models import AgendaItem, Basis, Body, Decision, Document, Edition, Passage, Person, Submission
from governance.models.decisions.decision import NOT_STATED
from governance.models.hiding.hidden import withheld
from governance.signals import record_changed
from governance.states import GRANTING, RESOLVABLE, EditionState, Outcome, SubmissionState
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# An earlier date is assumed to be a typing error.
EARLIEST = date(1900, 1, 1)
# URL schemes that run code.
_SCRIPT_SCHEMES = frozenset({"javascript", "vbscript"})
IMPORTABLE_STATES = frozenset({EditionState.IN_FORCE, EditionState.SUPERSEDED, EditionState.DRAFTING})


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
    """Create a historic edition without its text. `excerpt` quotes the source."""
    with chain.write_transaction():
        raise_if_errors(validate_import_edition(document=document, slug=slug, state=state, source=source))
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
        chain.save_with_entry(edition, action="edition.imported", by=by)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def validate_import_edition(*, document: Document, slug: str, state: EditionState, source: str) -> list[str]:
    reasons: list[str] = [] if source.strip() else [ErrorDetail("Enter the source document.", code="source_required")]
    if document.editions.filter(slug=slug).exists():
        reasons.append(
            ErrorDetail(f"{document} already has a version with the web address “{slug}”.", code="slug_taken")
        )
    if state not in IMPORTABLE_STATES:
        message = "A document cannot be imported as adopted. Record the decisions that adopt it."
        reasons.append(ErrorDetail(message, code="cannot_import_adopted"))
    if state == EditionState.IN_FORCE and document.editions.filter(state=EditionState.IN_FORCE).exists():
        reasons.append(ErrorDetail(f"Another version of {document} is in force.", code="another_in_force"))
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
    reason: str = "",
) -> Decision:
    """Record a decision reported by a source, about an edition or about the subject in `title`.

    Pass `decided_on`, or the source's own wording as `date_stated` (“June 2024”). With neither, the date is “not
    stated”. `meeting_on` is only used for validation, and is taken from `agenda_item` if that is given. `replaces`
    is the imported decision that this one corrects, and `reason` says why.
    """
    with chain.write_transaction():
        if edition:
            edition = Edition.objects.select_for_update().get(pk=edition.pk)
        title = title or (edition.title if edition else "")
        raise_if_errors(
            validate_imported_decision(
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
                replaces=replaces,
            )
        )
        decision = Decision(
            body=body,
            agenda_item=agenda_item,
            submission=_get_or_create_submission(replaces, edition, body, outcome, by=by),
            title=title,
            outcome=outcome,
            wording=wording,
            basis=Basis.IMPORTED,
            minute_number=minute_number,
            first_decided_on=decided_on,
            date_stated="" if decided_on else (date_stated or NOT_STATED),
            quorum={"present": None, "members": None, "required": None, "met": None, "sentences": [QUORUM_UNKNOWN]},
            recorded_at=timezone.now(),
            recorded_by=person_of(by),
            source=source,
            replaces=replaces,
        )
        chain.save_with_entry(decision, action="decision.imported", by=by, why=reason)
        record_changed.send(sender=Decision, pk=decision.pk)
        if edition := decision.submission.passage.edition if decision.submission else None:
            record_changed.send(sender=Edition, pk=edition.pk)
        return decision


def correct_imported_decision(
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
    reason: str = "",
) -> Decision:
    """Replace an imported decision that was transcribed wrongly. Not for errors in the source itself.

    Both entries stay in the ledger, and the latest is shown.
    """
    with chain.write_transaction():
        decision = Decision.records.select_for_update().get(pk=decision.pk)
        raise_if_errors(validate_correct_imported_decision(decision=decision, by=by))
        replacement = record_imported_decision(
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
            reason=reason,
            by=by,
        )
        record_changed.send(sender=Decision, pk=decision.pk)
        return replacement


def validate_correct_imported_decision(*, decision: Decision, by: Person) -> list[str]:
    """Check that `by` is the body's clerk and that this is the latest, unredacted version of an imported decision."""
    reasons = permissions.validate_clerk(body=decision.body, by=by)
    if decision.basis != Basis.IMPORTED:
        reasons.append(ErrorDetail("This decision was recorded here, not imported.", code="not_imported"))
    if Decision.records.filter(replaces=decision).exists():
        message = "This record has already been corrected. Open the record that replaced it."
        reasons.append(ErrorDetail(message, code="already_corrected"))
    if Decision.records.confirmed_or_imported().filter(concerns=decision).exists():
        reasons.append(
            ErrorDetail("A later decision refers to this one, so it cannot be changed.", code="later_decision")
        )
    hidden = withheld()
    if subject_of(decision) in {*hidden.parts, *hidden.erased}:
        message = "Part of this record is withheld or erased. A correction would publish that text again."
        reasons.append(ErrorDetail(message, code="partly_redacted"))
    return reasons


QUORUM_UNKNOWN = "The source does not say who was present."


def validate_imported_decision(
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
    replaces: Decision | None = None,
) -> list[str]:
    """Check the decision's values. A person must be the body's clerk; commands need no post."""
    reasons: list[str] = [] if source.strip() else [ErrorDetail("Enter the source document.", code="source_required")]
    reasons += validate_source(source)
    values = {"title": title, "source": source, "date_stated": date_stated, "minute_number": minute_number}
    reasons += [error for name, text in values.items() if (error := _get_length_error(name, text))]
    if isinstance(by, Person):
        reasons += permissions.validate_clerk(body=body, by=by)
    if not title.strip():
        reasons.append(ErrorDetail("Enter the title of the decision.", code="title_required"))
    if outcome not in RESOLVABLE:
        reasons.append(
            ErrorDetail(f"“{outcome}” is not an outcome. Use one of: {', '.join(RESOLVABLE)}.", code="outcome_unknown")
        )
    if edition and edition.pins.exists():
        message = f"{edition} is being approved in Signpost, so record its decisions at meetings."
        reasons.append(ErrorDetail(message, code="edition_in_approval"))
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
        message = f"{decided_on} is before {EARLIEST.year}. Use a 4-digit year, like 18/06/2019."
        reasons.append(ErrorDetail(message, code="date_too_early"))
    return reasons or _validate_before_record(body, decided_on or meeting_on, replaces)


def _validate_before_record(body: Body, day: date | None, replaces: Decision | None) -> list[str]:
    """Refuse a decision that would be in Signpost's own minutes. A correction can keep its date."""
    if day is None or body.has_minutes_elsewhere:
        return []
    if replaces and replaces.decided_on == day:
        return []
    advice = (
        "Record the decision at its meeting. If another team keeps the minutes, change the board’s “Official record”."
    )
    errors = record_start.validate_before_body_record(body, day)
    return [ErrorDetail(f"{error} {advice}", code=error.code) for error in errors]


def validate_source(source: str) -> list[str]:
    """Reject a source that is a script URL."""
    if source.partition(":")[0].strip().casefold() not in _SCRIPT_SCHEMES:
        return []
    message = "The source must be the name of a document or a URL that starts with https://."
    return [ErrorDetail(message, code="source_invalid")]


def _get_length_error(name: str, text: str) -> str:
    max_length: int | None = getattr(Decision._meta.get_field(name), "max_length", None)
    if max_length is None or len(text) <= max_length:
        return ""
    label = name.replace("_", " ")
    return ErrorDetail(
        f"The {label} has {len(text)} characters and the limit is {max_length}. Shorten it and put "
        "the rest in the wording.",
        code="too_long",
    )


def _get_or_create_submission(
    replaces: Decision | None, edition: Edition | None, body: Body, outcome: Outcome, *, by: Actor
) -> Submission | None:
    """Return the submission for the decision, or None if it is not about an edition."""
    if replaces is None:
        return _create_submission(edition, body, outcome, by=by) if edition else None
    if submission := replaces.submission:
        passage = submission.passage
        passage.stages = [
            stage | {"accepts": _get_accepted_outcomes(outcome)} if stage["number"] == submission.stage else stage
            for stage in passage.stages
        ]
        chain.save_with_entry(passage, action="passage.imported", by=by)
    return submission


def _get_accepted_outcomes(outcome: Outcome) -> list[str]:
    """Return the outcomes that pass this stage.

    A granting outcome allows them all, so that the stage still passes if the minutes are corrected to another one.
    """
    return [choice.value for choice in Outcome if choice in GRANTING] if outcome in GRANTING else [outcome]


def _create_submission(edition: Edition, body: Body, outcome: Outcome, *, by: Actor) -> Submission:
    """Append a stage to the edition's imported approval round, and create its submission."""
    now = timezone.now()
    passage = edition.latest_passage or Passage(edition=edition, number=1, stages=[], started_at=now, ended_at=now)
    passage.stages = [
        *passage.stages,
        {
            "number": len(passage.stages) + 1,
            "body": body.pk,
            "body_name": body.name,
            "purpose": "decide",
            "accepts": _get_accepted_outcomes(outcome),
            "notice_days": 0,
            "effective_after_days": 0,
        },
    ]
    chain.save_with_entry(passage, action="passage.imported", by=by)
    submission = Submission(
        passage=passage,
        stage=len(passage.stages),
        body=body,
        basis=Basis.IMPORTED,
        state=SubmissionState.DECIDED,
        submitted_at=now,
        submitted_by=person_of(by),
    )
    return chain.save_with_entry(submission, action="submission.imported", by=by)
