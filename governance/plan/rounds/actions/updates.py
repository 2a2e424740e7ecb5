"""Send an update on an action, an indicator or a risk."""

from collections.abc import Collection, Mapping
from datetime import date
from decimal import Decimal

from django.utils import timezone

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, person_of
from governance.exceptions import raise_if_errors
from governance.indicators.periods import Period
from governance.indicators.permissions import validate_reporter
from governance.indicators.values import validate_value
from governance.models import Indicator, Milestone, PlanAction, PlanYear, ReportingRound, Risk, SubmittedUpdate
from governance.plan import validators
from governance.plan.actions import progress
from governance.plan.permissions import validate_plan_lead
from governance.plan.risks.permissions import validate_risk_reporter
from governance.plan.rounds import permissions, selectors
from governance.plan.rounds.actions import review
from governance.plan.rounds.items import Item, State, Subject, dump_figures, load_figures
from signpost.dates import format_date
from signpost.errors import ErrorDetail

Source = SubmittedUpdate.Source
IMPORTED_STATUS = "This status comes from the partnership’s earlier tracker."
CONCURRENT_EDIT = ErrorDetail(
    "Someone else changed this update after you opened it. Read their version, then send yours again to replace it.",
    code="concurrent_edit",
)


def submit_update(
    *,
    year: PlanYear,
    subject: Subject,
    by: Actor,
    round: ReportingRound | None = None,
    status: str = "",
    text: str = "",
    completed_milestones: Collection[Milestone] | None = None,
    figures: Mapping[Period, Decimal] | None = None,
    likelihood: int | None = None,
    impact: int | None = None,
    private_note: str = "",
    dated: date | None = None,
    by_link: bool = False,
    version: int | None = None,
) -> SubmittedUpdate:
    """Send an action's status and text, an indicator's figures, or a risk's likelihood, impact and text.

    It takes effect at once unless it needs review. `version` is the `Item.version` that the sender saw.
    """
    with chain.write_transaction():
        item = selectors.get_item(year, subject, ReportingRound.objects.get(pk=round.pk) if round else None)
        update = SubmittedUpdate(
            source=_get_source(item, by, by_link=by_link),
            dated=dated or timezone.localdate(),
            status=status,
            text=text.strip(),
            figures=dump_figures(figures or {}),
            likelihood=likelihood,
            impact=impact,
            private_note=private_note.strip(),
        )
        if completed_milestones is not None:
            update.completed_milestones = sorted(milestone.key for milestone in completed_milestones)
        raise_if_errors(validate_submit(item=item, by=by) or _validate_content(item, update))
        if item.answer and not item.is_outstanding and _repeats(update, item.answer) and not _is_overridden(item):
            update = item.answer
        else:
            raise_if_errors([] if version in (None, item.version) else [CONCURRENT_EDIT])
            _save(item, update, by)
        if update.state == State.WAITING and not (by_link or permissions.needs_review(item, by)):
            review.publish_item(item=item, update=update, by=by)
        return update


def hold_for_review(*, action: PlanAction, status: str, text: str, by: Actor) -> SubmittedUpdate | None:
    """Keep an imported status and text for the lead to review. Return None if both are empty or were imported before."""
    if not (status or text.strip()):
        return None
    with chain.write_transaction():
        year = action.priority.year
        item = Item(year, None, action, updates=list(selectors.list_updates(year).filter(action=action.key)))
        update = SubmittedUpdate(
            source=Source.IMPORT, dated=timezone.localdate(), status=status, text=text.strip() or IMPORTED_STATUS
        )
        raise_if_errors(validate_plan_lead(year=year, by=by) or validators.validate_fields(update))
        if any((earlier.status, earlier.text) == (update.status, update.text) for earlier in item.updates):
            return None
        item.subject = PlanAction.objects.get(pk=action.pk)
        _save(item, update, by)
        return update


def validate_submit(*, item: Item, by: Actor) -> list[str]:
    if errors := validators.validate_round_open(item.round):
        return errors
    if isinstance(item.subject, Indicator):
        return validate_reporter(item.subject, by)
    if isinstance(item.subject, Risk):
        return validate_risk_reporter(risk=item.subject, by=by)
    return progress.validate_update(action=item.subject, by=by)


def validate_date(dated: date, item: Item) -> list[str]:
    """Refuse a date that would leave an older status showing, or that is before the round's period."""
    replaced_id = item.published.published_as_id if item.published else None
    published = item.progress.updates if item.progress else []
    latest = next((other for other in published if other.pk != replaced_id), None)
    if latest and dated < latest.dated:
        message = (
            f"{format_date(dated)} is before the update of {format_date(latest.dated)}, so the plan would not show "
            "this status. Enter a later date."
        )
        return [ErrorDetail(message, code="before_latest_update")]
    # A round can be opened, and answered, before its period starts.
    is_unchanged = item.pending is not None and dated == item.pending.dated
    if item.round and dated < min(item.round.starts_on, timezone.localdate()) and not is_unchanged:
        message = (
            f"{format_date(dated)} is before this round’s period, which starts on "
            f"{format_date(item.round.starts_on)}. Enter a later date."
        )
        return [ErrorDetail(message, code="before_round")]
    return validators.validate_update_date(dated, item.year)


def _get_source(item: Item, by: Actor, *, by_link: bool) -> str:
    """An imported update that the lead edits in review is still an import, and not an owner's report."""
    if by_link:
        return Source.LINK
    edits_import = item.answer is not None and item.answer.source == Source.IMPORT
    if edits_import and not validate_plan_lead(year=item.year, by=by):
        return Source.IMPORT
    return Source.ADMIN


def _validate_content(item: Item, update: SubmittedUpdate) -> list[str]:
    if isinstance(item.subject, Indicator):
        values = load_figures(update).values()
        if not (values or update.private_note):
            return [ErrorDetail("Enter a figure, or say why there is none in the private note.", code="no_figures")]
        return [error for value in values for error in validate_value(value, item.subject.unit)]
    if item.risk:
        if not (update.likelihood and update.impact and update.text):
            return [ErrorDetail("Give the likelihood and impact, and say what is being done.", code="incomplete")]
        return validators.validate_fields(update)
    if not (update.status and update.text):
        return [ErrorDetail("Give a status and describe the progress.", code="incomplete")]
    return validators.validate_fields(update) or validate_date(update.dated, item)


def _repeats(update: SubmittedUpdate, earlier: SubmittedUpdate) -> bool:
    """Return whether the update adds nothing, as after a double click."""
    names = ("dated", "status", "text", "figures", "completed_milestones", "likelihood", "impact")
    is_same = all(getattr(update, name) == getattr(earlier, name) for name in names)
    return is_same and update.private_note in ("", earlier.private_note)


def _is_overridden(item: Item) -> bool:
    """Return whether an officer has changed a risk since this round's answer was accepted."""
    risk = item.risk
    answer = item.answer
    if risk is None or answer is None or answer.state != State.PUBLISHED:
        return False
    return (risk.likelihood, risk.impact, risk.mitigation) != (answer.likelihood, answer.impact, answer.text)


def _save(item: Item, update: SubmittedUpdate, by: Actor) -> None:
    if replaced := item.pending:
        replaced.state = State.REPLACED
        replaced.save()
    update.year = item.year
    update.round = item.round
    update.author = person_of(by)
    if isinstance(item.subject, Indicator):
        update.indicator = item.subject
    elif isinstance(item.subject, Risk):
        update.risk = item.subject
    else:
        update.action_id = item.subject.key
    update.save()
    chain.append_row(item.subject, action="update.submitted", by=by, why=update.get_source_display())
