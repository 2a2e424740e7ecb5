"""Open, chase, edit, close and reopen a round."""

from collections.abc import Iterator
from copy import copy
from datetime import date

from django.db.models import Max
from django.utils import timezone

from governance.core.ledger import chain, corrections
from governance.core.ledger.actors import Actor
from governance.core.ledger.serializers import serialize_entry, subject_of
from governance.exceptions import raise_if_errors
from governance.indicators import frozen
from governance.models import (
    AgendaItem,
    BoardReport,
    LedgerEntry,
    Paper,
    Person,
    PlanAmendment,
    PlanYear,
    ProgressUpdate,
    ReportingLink,
    ReportingRound,
    RoundFigures,
)
from governance.plan import selectors as plans
from governance.plan import validators
from governance.plan.measures import list_measures
from governance.plan.permissions import validate_plan_lead
from governance.plan.risks.actions import freeze_scores
from governance.plan.rounds import emails, selectors
from governance.states import CALLED_OFF
from signpost.dates import format_date
from signpost.errors import ErrorDetail


def open_round(*, year: PlanYear, name: str, starts_on: date, ends_on: date, due_on: date, by: Actor) -> ReportingRound:
    """Open a round, and email each owner their link."""
    with chain.write_transaction():
        year = plans.version_in_force(year)
        round = ReportingRound(year=year, name=name, starts_on=starts_on, ends_on=ends_on, due_on=due_on)
        raise_if_errors(validate_open(year=year, by=by) or validate_details(round))
        chain.save_with_entry(round, action="reportinground.opened", by=by)
        email_owners(round=round, by=by)
        return round


def edit_round(
    *, round: ReportingRound, name: str, starts_on: date, ends_on: date, due_on: date, by: Actor
) -> ReportingRound:
    with chain.write_transaction():
        round = _load_open(round, by)
        round.name = name
        round.starts_on = starts_on
        round.ends_on = ends_on
        round.due_on = due_on
        raise_if_errors(validate_details(round))
        return chain.save_with_entry(round, action="reportinground.changed", by=by)


def email_owners(*, round: ReportingRound, by: Actor, owner: Person | None = None) -> int:
    """Email every owner who has not finished, or one owner, and return the number of emails.

    An owner with no address still gets a link, for the lead to pass on.
    """
    with chain.write_transaction():
        round = _load_open(round, by)
        sent = 0
        for group in selectors.group_by_owner(round):
            if group.owner is None or not (group.owner == owner if owner else group.outstanding):
                continue
            if group.owner.is_deactivated:
                continue
            link = group.link or get_or_create_link(round, group.owner)
            if group.can_be_emailed:
                is_reminder = bool(group.outstanding) and not group.not_asked
                emails.send_request(link, group.outstanding or group.items, by, is_reminder=is_reminder)
                link.emailed_on = timezone.localdate()
                link.asked_for = [item.key for item in group.items]
                link.save(update_fields=["emailed_on", "asked_for"])
                sent += 1
        if sent:
            chain.save_with_entry(round, action="reportinground.emailed", by=by, why=f"Owners emailed: {sent}")
        return sent


def get_or_create_link(round: ReportingRound, owner: Person) -> ReportingLink:
    link = next((link for link in round.links.filter(owner=owner) if not link.is_revoked), None)
    if link is None:
        link = ReportingLink(round=round, owner=owner)
        link.fingerprint = link.digest_address()
        link.save()
    return link


def replace_link(*, link: ReportingLink, by: Actor) -> None:
    """Revoke an owner's link and give them a new one, by email if they have an address. Their updates stay."""
    with chain.write_transaction():
        link = ReportingLink.objects.get(pk=link.pk)
        raise_if_errors(validate_replace_link(link=link, by=by))
        revoke_link(link=link)
        chain.save_with_entry(link.round, action="reportinground.changed", by=by, why=f"{link} was replaced.")
        email_owners(round=link.round, owner=link.owner, by=by)


def revoke_link(*, link: ReportingLink) -> None:
    """Stop a link for good. The caller records the cause."""
    link.revoked_on = timezone.localdate()
    link.save(update_fields=["revoked_on"])


def close_round(*, round: ReportingRound, by: Actor) -> ReportingRound:
    """Freeze the statuses, figures and risk scores, and end the links. Unreviewed updates can be published later."""
    with chain.write_transaction():
        round = _load_open(round, by)
        before = copy(round)
        round.year = plans.version_in_force(round.year)
        round.closed_on = timezone.localdate()
        round.last_update_id = ProgressUpdate.objects.aggregate(last=Max("pk", default=0))["last"]
        round.last_amendment_id = PlanAmendment.objects.aggregate(last=Max("pk", default=0))["last"]
        plan = plans.progress_in_round(round)
        round.statuses = {
            str(progress.action.key): progress.status for priority in plan for progress in priority.actions
        }
        chain.save_with_entry(round, action="reportinground.closed", by=by)
        if before.is_reopened and _has_changed(round, before):
            corrections.save_correction(round, reason="It changed after it first closed.", was_public=True, by=by)
        freeze_figures(round=round, by=by)
        freeze_scores(round=round, by=by)
        return round


def validate_open(*, year: PlanYear, by: Actor) -> list[str]:
    return validate_plan_lead(year=year, by=by) or validate_each_ready([year])[year]


def validate_each_ready(years: list[PlanYear]) -> dict[PlanYear, list[str]]:
    """Return the reasons why each plan cannot have a new round, in a fixed number of queries."""
    public = plans.public_versions(years=years)
    open_rounds = {
        round.year.key: round for round in ReportingRound.objects.filter(closed_on=None).select_related("year")
    }
    return {year: _validate_ready(year in public, open_rounds.get(year.key)) for year in years}


def _validate_ready(is_public: bool, current: ReportingRound | None) -> list[str]:
    # Links and emails show the actions to people who have not signed in.
    if not is_public:
        return [ErrorDetail("You can open a round once the plan is approved and public.", code="plan_not_public")]
    if current:
        return [ErrorDetail(f"Close the round “{current}” before you open another.", code="round_already_open")]
    return []


def validate_change(*, round: ReportingRound, by: Actor) -> list[str]:
    return validate_plan_lead(year=round.year, by=by) or validators.validate_round_open(round)


def validate_replace_link(*, link: ReportingLink, by: Actor) -> list[str]:
    if errors := validate_change(round=link.round, by=by):
        return errors
    if link.is_revoked:
        return [ErrorDetail("This link has already stopped working. Go back to the round.", code="link_revoked")]
    return []


def validate_details(round: ReportingRound) -> list[str]:
    year = round.year
    if errors := validators.validate_fields(round) or validators.validate_plan_dates(round.starts_on, round.ends_on):
        return errors
    if round.ends_on < year.starts_on or round.starts_on > year.ends_on:
        message = f"The period is outside the plan, {format_date(year.starts_on)} to {format_date(year.ends_on)}."
        return [ErrorDetail(message, code="period_outside_plan")]
    if selectors.list_rounds(year).filter(name__iexact=round.name).exclude(pk=round.pk or 0).exists():
        return [ErrorDetail(f"This plan already has a round called “{round}”. Enter another name.", code="name_taken")]
    return []


def _has_changed(round: ReportingRound, before: ReportingRound) -> bool:
    return round.statuses != before.statuses or round.updates.filter(pk__gt=before.last_update_id).exists()


def _load_open(round: ReportingRound, by: Actor) -> ReportingRound:
    round = ReportingRound.objects.get(pk=round.pk)
    raise_if_errors(validate_change(round=round, by=by))
    return round


def freeze_figures(*, round: ReportingRound, by: Actor) -> None:
    """Store the readings up to the end of the round. The caller is closing it, holds the lock and has checked `by`."""
    figures = frozen.dump_series([measure.indicator for measure in list_measures(round.year)], round.ends_on)
    chain.save_with_entry(RoundFigures(round=round, figures=figures), action="roundfigures.created", by=by)


def reopen_round(*, round: ReportingRound, reason: str, by: Actor) -> ReportingRound:
    """Take answers again, through the links of the owners who still have something in the round. Nobody is emailed."""
    with chain.write_transaction():
        round = ReportingRound.objects.get(pk=round.pk)
        raise_if_errors(validate_reopen(round=round, by=by, reason=reason))
        round.closed_on = None
        chain.save_with_entry(round, action="reportinground.reopened", by=by, why=reason.strip())
        needed = {group.link for group in selectors.group_by_owner(round)}
        for link in round.links.filter(revoked_on=None):
            if link not in needed:
                revoke_link(link=link)
        return round


def validate_reopen(*, round: ReportingRound, by: Actor, reason: str | None = None) -> list[str]:
    if errors := validate_plan_lead(year=round.year, by=by):
        return errors
    if round.closed_on is None:
        return [ErrorDetail("This round is already open.", code="round_already_open")]
    # Closing it again would include the later round's updates.
    if later := selectors.list_rounds(round.year).filter(pk__gt=round.pk).last():
        message = f"Only the latest round can be reopened. Make the change in “{later}”."
        return [ErrorDetail(message, code="later_round")]
    if errors := _validate_not_reported(round):
        return errors
    if reason is not None and not reason.strip():
        return [ErrorDetail("Enter a reason for reopening the round.", code="reason_required")]
    return validate_open(year=round.year, by=by)


def _validate_not_reported(round: ReportingRound) -> list[str]:
    files = Paper.objects.filter(pk__in=list(_find_report_papers(round))).values("file")
    # Matched by file, to include the copies that a postponed meeting makes.
    papers = Paper.objects.filter(file__in=files)
    if published := papers.exclude(published_at=None).first():
        message = f"A report on this round has gone to the {published.meeting.body}. Make the change in the next round."
        return [ErrorDetail(message, code="round_reported")]
    current = papers.unpublished().filter(replaced_by=None, agenda_item__in=AgendaItem.objects.listed())
    if waiting := current.exclude(meeting__state__in=CALLED_OFF).first():
        message = (
            f"A report on this round is paper {waiting.number} for {waiting.meeting}. "
            "It has not been published, so ask the clerk to remove it first."
        )
        return [ErrorDetail(message, code="report_on_agenda")]
    return []


def _find_report_papers(round: ReportingRound) -> Iterator[str]:
    """Yield the ID of each paper made from a report on the round. Its ledger entry follows the report's."""
    reports = {subject_of(report) for report in BoardReport.objects.filter(round=round)}
    for entry in LedgerEntry.objects.filter(action="report.attached").select_related("payload"):
        # The report may have been moved to another round since. An erased one has no payload.
        if payload := serialize_entry(entry).get("payload"):
            was_on_round = payload["row"].get("round_id") == round.pk
        else:
            was_on_round = entry.subject in reports
        if was_on_round:
            attached = LedgerEntry.objects.filter(action="paper.attached", seq__gt=entry.seq).earliest("seq")
            yield attached.subject.removeprefix("paper:")
