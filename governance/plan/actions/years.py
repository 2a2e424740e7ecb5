"""Start a plan, for an academic year or for dates of its own, edit its details and start a revised edition."""

from copy import copy
from datetime import date
from itertools import count
from typing import Any, TypeVar

from django.db.models import Model, Q, QuerySet
from django.utils.text import slugify

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.documents import approval_status
from governance.documents.actions import editions
from governance.exceptions import raise_if_errors
from governance.models import Body, Document, Edition, Person, PlanAction, PlanYear
from governance.models.delivery.due_dates import format_due, parse_due
from governance.models.delivery.plan import Versioned
from governance.plan import selectors, validators
from governance.plan.actions import carry_over, content
from governance.plan.carry_over import Choices, propose_choices, propose_plan, strip_years
from governance.plan.permissions import validate_plan_amender, validate_plan_editor, validate_plan_lead
from governance.plan.progress import PriorityProgress
from governance.plan.selectors import ABANDONED
from governance.plan.validators import START_YEARS
from governance.signals import priority_copied
from governance.states import EditionState
from signpost.dates import AcademicYear
from signpost.errors import ErrorDetail

Row = TypeVar("Row", bound=Model)


def start_year(*, document: Document, start_year: int, by: Person) -> PlanYear:
    """Start a year's plan in the document's draft edition for that year, creating the edition if there is none.

    If the year's earlier edition was withdrawn or rejected, its plan moves to the new edition.
    """
    with chain.write_transaction():
        raise_if_errors(validate_start_year(start_year))
        edition = _draft_edition(document, PlanYear(start_year=start_year), by)
        if abandoned := annual_plans().filter(start_year=start_year).first():
            raise_if_errors(validate_year(edition=edition, start_year=start_year, by=by))
            abandoned.edition = edition
            return chain.save_with_entry(abandoned, action="planyear.changed", by=by)
        return create_year(edition=edition, start_year=start_year, by=by)


def start_next_plan(*, previous: PlanYear, by: Person, choices: Choices | None = None, **details: Any) -> PlanYear:
    """Start the plan that follows an approved one, with its ambitions and the chosen items.

    After a plan with its own dates, `details` may give the `title`, `starts_on`, `ends_on` and `slug`.
    """
    with chain.write_transaction():
        previous = selectors.version_in_force(previous)
        raise_if_errors(validate_next_plan(previous=previous, by=by))
        year = _start_after(previous, by, details)
        return _fill_from(previous, year, choices or propose_choices(previous, year), by)


def validate_next_plan(*, previous: PlanYear, by: Actor) -> list[str]:
    if errors := validate_plan_amender(year=previous, by=by):
        return errors
    if selectors.find_next_plan(previous) or find_abandoned_next(previous):
        return [ErrorDetail("The next plan has already been started.", code="next_plan_exists")]
    return []


def find_abandoned_next(previous: PlanYear) -> PlanYear | None:
    """Return the next plan if it was withdrawn or rejected. `restart_plan` continues it."""
    abandoned = PlanYear.objects.filter(original=None, edition__state__in=ABANDONED)
    if previous.is_annual:
        return abandoned.filter(first_day=None, start_year=propose_plan(previous).start_year).first()
    return abandoned.filter(follows=previous.key).first()


def start_first_year(*, overseen_by: Body, by: Person, **values: Any) -> PlanYear:
    """Create the document that holds the annual plans, and pass it to `start_year` with `values`."""
    with chain.write_transaction():
        slugs = (f"annual-action-plan{f'-{number}' if number > 1 else ''}" for number in count(1))
        document = editions.create_document(
            title="SEND action plan",
            slug=next(slug for slug in slugs if not editions.validate_create_document(slug=slug)),
            kind=Document.Kind.ACTION_PLAN,
            overseen_by=overseen_by,
            by=by,
        )
        return start_year(document=document, by=by, **values)


def start_plan(
    *,
    title: str,
    starts_on: date,
    ends_on: date,
    overseen_by: Body,
    by: Person,
    slug: str = "",
    provenance: Edition.Provenance = Edition.Provenance.OURS,
) -> PlanYear:
    """Start an empty plan with its own dates, in a new document, so that it can run beside other plans."""
    slug = slug or slugify_title(title)
    with chain.write_transaction():
        year = PlanYear(
            title=title,
            first_day=starts_on,
            last_day=ends_on,
            start_year=AcademicYear.containing(starts_on).begins,
            review_updates=True,
        )
        raise_if_errors(
            validators.validate_plan_dates(starts_on, ends_on) + validators.validate_plan_slug(slug)
            or validators.validate_fields(year)
        )
        document = editions.create_document(
            title=title, slug=slug, kind=Document.Kind.ACTION_PLAN, overseen_by=overseen_by, by=by
        )
        year.edition = editions.begin_edition(
            document=document, title=title, period=year.label, period_ends=ends_on, provenance=provenance, by=by
        )
        return chain.save_with_entry(year, action="planyear.created", by=by)


def slugify_title(title: str) -> str:
    return slugify(title)[:60].strip("-")


def start_plan_for_dates(*, title: str, starts_on: date, ends_on: date, overseen_by: Body, by: Person) -> PlanYear:
    """Start an empty plan in a new document. An academic year begins the annual plans if there are none."""
    academic = AcademicYear.containing(starts_on)
    if (starts_on, ends_on) != (academic.first, academic.last) or annual_plans().exists():
        return start_plan(title=title, starts_on=starts_on, ends_on=ends_on, overseen_by=overseen_by, by=by)
    with chain.write_transaction():
        document = editions.create_document(
            title=title, slug=slugify_title(title), kind=Document.Kind.ACTION_PLAN, overseen_by=overseen_by, by=by
        )
        return start_year(document=document, start_year=academic.begins, by=by)


def annual_plans() -> QuerySet[PlanYear]:
    """Return the first version of each academic year's plan, newest first."""
    return PlanYear.objects.filter(first_day=None, original=None)


def create_year(*, edition: Edition, start_year: int, by: Actor, follows: PlanYear | None = None) -> PlanYear:
    """Give an existing action plan edition an empty plan."""
    with chain.write_transaction():
        edition = Edition.objects.get(pk=edition.pk)
        raise_if_errors(validate_year(edition=edition, start_year=start_year, by=by))
        year = PlanYear(edition=edition, start_year=start_year, review_updates=True)
        year.pk = _find_discarded_id(start_year)
        year.follows_id = follows.key if follows else None
        return chain.save_with_entry(year, action="planyear.created", by=by)


def _find_discarded_id(start_year: int) -> int | None:
    """A year has one row, so a new plan takes over that of a discarded plan, whose items were all removed."""
    discarded = PlanYear._base_manager.filter(PlanYear.DISCARDED, first_day=None, original=None)
    return discarded.filter(start_year=start_year).values_list("pk", flat=True).first()


def save_existing_plan(*, edition: Edition, starts_on: date, ends_on: date, by: Actor) -> PlanYear:
    """Create or correct the plan of an edition that was already in force. The caller checks who `by` is.

    It is an annual plan if it covers an academic year that has none. One that is withdrawn and added again keeps its
    actions and progress.
    """
    with chain.write_transaction():
        was_added = Q(edition__document=edition.document_id, edition__prior_approvals__isnull=False)
        plans = PlanYear.objects.filter(Q(edition=edition) | was_added)
        year = plans.first() or PlanYear(review_updates=True)
        action = "planyear.changed" if year.pk else "planyear.created"
        academic = AcademicYear.containing(starts_on)
        year.pk = year.pk or _find_discarded_id(academic.begins)
        year.edition = edition
        year.start_year = academic.begins
        annual = PlanYear._base_manager.filter(start_year=academic.begins, first_day=None, original=None)
        if (starts_on, ends_on) == (academic.first, academic.last) and not annual.exclude(pk=year.pk).exists():
            year.title = ""
            year.first_day = None
            year.last_day = None
        else:
            year.title = edition.title
            year.first_day = starts_on
            year.last_day = ends_on
        chain.save_with_entry(year, action=action, by=by)
        _fit_to_dates(year, by)
        return year


def restart_plan(*, year: PlanYear, by: Person) -> PlanYear:
    """Move a plan whose edition was withdrawn or rejected to a new draft edition."""
    with chain.write_transaction():
        year = PlanYear.objects.get(pk=year.pk)
        raise_if_errors(validate_restart(year=year, by=by))
        old = year.edition
        year.edition = editions.begin_edition(
            document=old.document,
            title=old.title,
            period=old.period,
            period_ends=year.ends_on,
            copy_current=bool(year.original_id),
            by=by,
        )
        return chain.save_with_entry(year, action="planyear.changed", by=by)


def validate_restart(*, year: PlanYear, by: Actor) -> list[str]:
    if year.edition.state not in ABANDONED or year.versions().last() != year:
        return [ErrorDetail("This plan already has a current version.", code="plan_not_abandoned")]
    return validate_plan_lead(year=year, by=by)


def edit_year(
    *,
    year: PlanYear,
    summary: str,
    update_interval_days: int,
    by: Actor,
    revision_reason: str = "",
    title: str = "",
    first_day: date | None = None,
    last_day: date | None = None,
) -> PlanYear:
    """Edit a draft's details. The optional ones stay as they are unless given, and an annual plan keeps its dates."""
    with chain.write_transaction():
        year = PlanYear.objects.get(pk=year.pk)
        raise_if_errors(validate_plan_editor(edition=year.edition, by=by))
        old_title = year.title
        old_dates = (year.starts_on, year.ends_on)
        old_label = year.label
        year.summary = summary
        year.update_interval_days = update_interval_days
        year.revision_reason = revision_reason or year.revision_reason
        if not year.is_annual:
            year.title = title or year.title
            year.first_day = first_day or year.first_day
            year.last_day = last_day or year.last_day
            raise_if_errors(validators.validate_plan_dates(year.starts_on, year.ends_on))
            year.start_year = AcademicYear.containing(year.starts_on).begins
        is_redefined = year.title != old_title or (year.starts_on, year.ends_on) != old_dates
        if is_redefined and year.edition.prior_approvals.exists():
            message = "A second officer must check a new title or dates. Correct them from the document’s page."
            raise_if_errors([ErrorDetail(message, code="needs_second_officer")])
        chain.save_with_entry(year, action="planyear.changed", by=by)
        if year.title != old_title:
            editions.rename_first_draft(edition=year.edition, title=year.title, by=by)
        if (year.starts_on, year.ends_on) != old_dates:
            _fit_to_dates(year, by)
            year.edition.period = year.edition.period.replace(old_label, year.label)
            year.edition.period_ends = year.ends_on
            chain.save_with_entry(year.edition, action="edition.amended", by=by)
        return year


def validate_year(*, edition: Edition, start_year: int, by: Actor) -> list[str]:
    errors = validate_plan_editor(edition=edition, by=by) + validate_start_year(start_year)
    if edition.document.kind != Document.Kind.ACTION_PLAN:
        errors.append(ErrorDetail(f"{edition} is not an action plan.", code="not_action_plan"))
    if PlanYear.objects.filter(edition=edition).exists():
        errors.append(ErrorDetail(f"{edition} already has a plan.", code="edition_has_plan"))
    return errors


def validate_start_year(start_year: int) -> list[str]:
    if start_year not in START_YEARS:
        message = f"The year must be between {START_YEARS[0]} and {START_YEARS[-1]}."
        return [ErrorDetail(message, code="year_out_of_range")]
    existing = annual_plans().filter(start_year=start_year).exclude(edition__state__in=ABANDONED).first()
    return [ErrorDetail(f"There is already a plan for {existing.label}.", code="year_taken")] if existing else []


def _fit_to_dates(year: PlanYear, by: Actor) -> None:
    """Move the due dates that follow the plan's end. Raise `ActionError` if any other item no longer fits."""
    errors: list[str] = []
    for item in content.descendants(year):
        if isinstance(item, PlanAction):
            due_on = parse_due(format_due(item.due_on, item.due_period), year.ends_on).due_on
            if due_on != item.due_on:
                item.due_on = due_on
                chain.save_with_entry(item, action="planaction.changed", by=by)
        errors += [ErrorDetail(f"{item}: {error}", code="outside_plan") for error in content.validate_values(item)]
    raise_if_errors(errors)


def _draft_edition(document: Document, year: PlanYear, by: Person) -> Edition:
    drafts = document.editions.filter(state=EditionState.DRAFTING, plan_year=None, slug__startswith=year.slug)
    return drafts.first() or editions.begin_edition(
        document=document,
        title=f"{strip_years(document.title)} {year.label}"[:255],
        period=year.label,
        period_ends=year.ends_on,
        by=by,
    )


def _fill_from(previous: PlanYear, year: PlanYear, choices: Choices, by: Actor) -> PlanYear:
    year.follows_id = previous.key
    year.update_interval_days = previous.update_interval_days
    chain.save_with_entry(year, action="planyear.changed", by=by)
    for ambition in selectors.ambitions(previous):
        content.add_ambition(year=year, text=ambition.text, by=by)
    return carry_over.apply_choices(year=year, choices=choices, by=by)


def _start_after(previous: PlanYear, by: Person, details: dict[str, Any]) -> PlanYear:
    """Start an empty plan. After one with its own dates, an academic year begins the annual plans if there are none."""
    document = previous.edition.document
    proposed = propose_plan(previous)
    values: dict[str, Any] = {"title": proposed.title, "starts_on": proposed.starts_on, "ends_on": proposed.ends_on}
    values |= details
    academic = AcademicYear.containing(values["starts_on"])
    is_academic_year = (values["starts_on"], values["ends_on"]) == (academic.first, academic.last)
    if previous.is_annual or (is_academic_year and not annual_plans().exists()):
        return start_year(document=document, start_year=academic.begins, by=by)
    return start_plan(overseen_by=document.overseen_by, by=by, **values)


def start_revision(*, year: PlanYear, reason: str, by: Person) -> PlanYear:
    """Return a draft of the plan as it is now, with its amendments included for the boards to approve.

    It gets a copy of the plan's rows, so the public plan and the approved snapshot do not change while it is drafted.
    Updates, amendments and rounds are not copied: the selectors read them across all versions.
    """
    with chain.write_transaction():
        year = PlanYear.objects.get(pk=year.pk)
        raise_if_errors(validate_revision(year=year, by=by))
        number = year.versions().filter(edition__state__in=approval_status.BEGUN).count()
        suffix = f"(revision {number})"
        edition = editions.begin_edition(
            document=year.edition.document,
            title=f"{year.versions()[0].edition.title[:240]} {suffix}",
            period=f"{year.label} {suffix}",
            period_ends=year.ends_on,
            copy_current=True,
            by=by,
        )
        plan = selectors.priorities_with_progress(year)
        last_amendment_id = max((amendment.pk for amendment in selectors.amendments_in(plan)), default=0)
        revised = _copy(year, by, edition=edition, revision_reason=reason, last_amendment_id=last_amendment_id)
        for ambition in selectors.ambitions(year):
            _copy(ambition, by, year=revised)
        for source in plan:
            _copy_priority(source, revised, by)
        return revised


def validate_revision(*, year: PlanYear, by: Actor) -> list[str]:
    if errors := validate_plan_amender(year=year, by=by):
        return errors
    if year.edition.state != EditionState.IN_FORCE:
        return [ErrorDetail("Only a plan that is in force can be revised.", code="plan_not_in_force")]
    if selectors.pending_revision(year):
        return [ErrorDetail("A revised version of this plan has already been started.", code="revision_exists")]
    return []


def _copy_priority(source: PriorityProgress, revised: PlanYear, by: Actor) -> None:
    priority = _copy(source.priority, by, year=revised)
    priority_copied.send(type(priority), source=source.priority, copy=priority, by=by)
    for measure in selectors.measures(source.priority):
        _copy(measure, by, priority=priority)
    for progress in source.all_actions:
        action = _copy(
            progress.action, by, priority=priority, in_snapshot=not progress.is_withdrawn, **progress.due._asdict()
        )
        for milestone in progress.milestones:
            _copy(milestone, by, action=action)


def _copy(source: Row, by: Actor, **changes: Any) -> Row:
    row = copy(source)
    row.pk = None
    row._state.adding = True
    if isinstance(source, Versioned):
        changes["original_id"] = source.key
    for name, value in changes.items():
        setattr(row, name, value)
    return chain.save_with_entry(row, action=f"{row._meta.model_name}.created", by=by)
