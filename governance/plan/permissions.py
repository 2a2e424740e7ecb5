"""Decide who may change a plan and when it is locked, and who may read a private indicator or forecast."""

from collections.abc import Collection
from datetime import date

from django.db.models import Q
from django.http import HttpRequest
from django.utils import timezone

from governance.core import permissions
from governance.core.ledger.actors import Actor
from governance.core.redaction.permissions import OfficerRedactor
from governance.documents import amendments, approval_status
from governance.models import Edition, Indicator, Measure, Person, PlanAction, PlanYear, ReportingLink
from governance.models.delivery.indicators import IndicatorQuerySet
from governance.plan import selectors
from governance.plan.selectors import current_year, plans_in_force
from governance.states import EditionState
from signpost.caching.lookups import cache_until_changed
from signpost.errors import ErrorDetail


def validate_plan_editor(*, edition: Edition, by: Actor) -> list[str]:
    """Check that `by` may change the parts of a plan that the boards approve.

    A command may also transcribe an imported edition, which was approved elsewhere and has no snapshot to differ from.
    """
    if not isinstance(by, Person) and edition.page_id is None:
        return []
    return permissions.validate_document_lead(edition.document, by) or validate_unlocked(edition)


def validate_plan_lead(*, year: PlanYear, by: Actor) -> list[str]:
    return permissions.validate_document_lead(year.edition.document, by)


def validate_plan_amender(*, year: PlanYear, by: Actor) -> list[str]:
    """Check that `by` leads the plan, and that this is its approved and current version."""
    if errors := validate_plan_lead(year=year, by=by):
        return errors
    if year.edition.state not in approval_status.BEGUN:
        return [ErrorDetail("This plan has not been approved yet.", code="plan_not_approved")]
    if selectors.version_in_force(year) != year:
        return [ErrorDetail("Another version of this plan is in force. Change that one.", code="plan_not_in_force")]
    return []


def validate_unlocked(edition: Edition) -> list[str]:
    match edition.state:
        case EditionState.DRAFTING:
            return []
        case EditionState.IN_FORCE if is_being_entered(edition):
            return []
        case EditionState.IN_GOVERNANCE if amendments.find_decision_awaiting_changes(edition):
            return []
        case EditionState.IN_GOVERNANCE:
            message = "This plan has been submitted for approval. Return it to draft to change it."
            return [ErrorDetail(message, code="plan_submitted")]
        case EditionState.WITHDRAWN | EditionState.REJECTED:
            message = f"This plan was {edition.state}. It can only be changed in a new version."
            return [ErrorDetail(message, code="plan_abandoned")]
    return [
        ErrorDetail(
            "This plan has been approved. Actions can be added, rescheduled or withdrawn, with a reason. "
            "To fix a typo in an action, open it and select Correct. Any other change needs a revised plan.",
            code="plan_approved",
        )
    ]


def is_being_entered(edition: Edition) -> bool:
    """Return whether the plan was added as already in force, and nothing relies on its actions yet."""
    if edition.page_id or not edition.prior_approvals.exists():
        return False
    if PlanYear.objects.filter(original__edition=edition).exists():
        return False
    is_used = Q(updates__isnull=False) | Q(amendments__isnull=False) | Q(priority__year__rounds__isnull=False)
    return not PlanAction.objects.filter(is_used, priority__year__edition=edition).exists()


def validate_progress_reporter(*, action: PlanAction, by: Actor) -> list[str]:
    is_owner = isinstance(by, Person) and action.owner_id == by.pk
    if is_owner or not permissions.validate_partnership_officer(by):
        return []
    message = "Only the action’s owner, a lead officer, a clerk or a scrutiny officer can update its progress."
    return [ErrorDetail(message, code="cannot_update_progress")]


def has_active_account(person: Person) -> bool:
    return bool(person.user and person.user.is_active)


def list_board_indicators(board_ids: Collection[int], main_plan: PlanYear | None) -> IndicatorQuerySet:
    """Return the indicators that the boards' approved plans measure. The main plan's board also gets those in no plan."""
    measured = Measure.objects.filter(priority__year__in=plans_in_force(), is_removed=False)
    own = measured.filter(priority__year__edition__document__overseen_by__in=board_ids)
    condition = Q(pk__in=own.values("indicator"))
    if main_plan and main_plan.edition.document.overseen_by_id in board_ids:
        condition |= ~Q(pk__in=measured.values("indicator"))
    return Indicator.objects.filter(condition)


def find_officers_indicators(redactor: OfficerRedactor) -> frozenset[int] | None:
    """Return the IDs of the indicators whose private figures an admin user may read, or None for all."""
    if redactor.bodies is None or redactor.reads_every_figure:
        return None
    return _find_members_indicators(redactor.user.pk, redactor.bodies, timezone.localdate())


@cache_until_changed
def _find_members_indicators(user_id: int | None, board_ids: frozenset[int], on: date) -> frozenset[int]:
    """Return those that the user owns, those of their boards, and those in their boards' draft plans."""
    planned = Measure.objects.filter(priority__year__edition__document__overseen_by__in=board_ids, is_removed=False)
    indicators = list_board_indicators(board_ids, current_year(on))
    indicators |= Indicator.objects.filter(Q(owner__user__in=[user_id]) | Q(pk__in=planned.values("indicator")))
    return frozenset(indicators.values_list("pk", flat=True))


def find_visitors_indicators(request: HttpRequest) -> frozenset[int]:
    """Return the IDs of the indicators that a visitor owns, if the URL is their reporting link."""
    token = request.resolver_match.kwargs.get("token") if request.resolver_match else None
    if not token:
        return frozenset()
    owners = ReportingLink.objects.filter(token=token).values("owner")
    return frozenset(Indicator.objects.filter(owner__in=owners).values_list("pk", flat=True))
