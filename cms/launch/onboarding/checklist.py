"""The set-up list, worked out from the site's content. It is too slow for the home page."""

from dataclasses import dataclass, replace
from typing import Any

from django.urls import reverse
from django.utils import timezone

from cms.accounts.permissions import is_new_site
from cms.appointments.actions import get_current_appointments
from cms.appointments.permissions import validate_adding_people
from cms.launch.onboarding.going_live import Question, get_launch_steps
from cms.launch.onboarding.permissions import is_lead_officer, validate_board_set_up
from cms.launch.onboarding.steps import Role, Step, get_council_step
from cms.models import User
from cms.starter.files import read_outline_keys
from cms.starter.permissions import can_manage as can_manage_pages
from cms.starter.selectors import Progress, get_progress
from governance.core.permissions import PERMISSION
from governance.documents.approval_status import BEGUN
from governance.indicators.areas import get_council
from governance.indicators.imports.release import get_imported_indicators
from governance.models import Body, Document, Edition, Membership, PlanYear, Post, PriorApproval, Route, RouteStage
from governance.rules import quorum, terms_of_reference
from localoffer.models import Service
from localoffer.schools.selectors import has_schools
from search.models import CouncilArea


@dataclass(frozen=True, slots=True)
class Part:
    title: str
    steps: list[Step]

    @property
    def done(self) -> int:
        return sum(step.is_done for step in self.steps)


def get_parts(request: Any, questions: list[Question]) -> list[Part]:
    user = request.user
    progress = get_progress()
    council = get_council_step(request)
    starter = _get_starter_step(user, progress)
    listings, schools = _get_import_steps(user)
    launch_steps = get_launch_steps(request, questions, progress, starter=starter, listings=listings)
    return [
        Part("A site to look at", [*_get_area_steps(user), council, starter, listings, schools]),
        Part("The boards and plan", _get_governance_steps(user, council)),
        Part("Going live", launch_steps),
    ]


def _get_area_steps(user: User) -> list[Step]:
    """`set_up` usually loads the area, and then there is no step."""
    if CouncilArea.objects.exists():
        return []
    step = Step(
        "area",
        "Load your area’s postcodes",
        "This site has no area yet, so families cannot search by postcode or place.",
        reverse("onboarding:area"),
        is_done=False,
        can_open=user.has_perm("cms.change_sitesettings"),
        role=Role.ADMINISTRATOR,
    )
    return [step]


def _get_starter_step(user: User, progress: Progress) -> Step:
    """Outlines can wait for the step on statutory requirements."""
    to_read = [starter for starter in progress.to_read if starter.file.key not in read_outline_keys()]
    waiting = [starter for starter in progress.pages if starter.is_awaiting_approval]
    counts = {"To add": len(progress.to_add), "To read": len(to_read), "Awaiting approval": len(waiting)}
    outstanding = [f"{label}: {count}." for label, count in counts.items() if count]
    return Step(
        "starter_pages",
        "Read and publish the starter pages",
        " ".join(["Ready-made guides and topic pages, with those that most families need first.", *outstanding]),
        reverse("starter:index"),
        is_done=not outstanding,
        can_open=can_manage_pages(user),
        is_in_progress=any(starter.page.live for starter in progress.pages),
    )


def _get_import_steps(user: User) -> list[Step]:
    can_import = user.has_perm("localoffer.change_importplan")
    return [
        Step(
            "listings",
            "Import your listings",
            "Upload a spreadsheet of services and activities from your current directory.",
            reverse("imports:read"),
            is_done=Service.objects.published().filter(school__isnull=True).exists(),
            can_open=can_import,
        ),
        Step(
            "schools",
            "Import your schools",
            "Upload the file from Get Information About Schools.",
            reverse("imports:schools"),
            is_done=has_schools(),
            can_open=can_import,
        ),
    ]


def _get_governance_steps(user: User, council: Step) -> list[Step]:
    boards = _get_boards_step(user)
    later = [_get_members_step(user), *_get_document_steps(user), _get_figures_step(user, council)]
    if not boards.is_done:
        later = [step.after(boards) for step in later]
    return [boards, *later, _get_monitoring_officer_step(user)]


def _get_boards_step(user: User) -> Step:
    step = Step(
        "boards",
        "Set up boards and approval route",
        "One form creates the usual boards and invites their officers. The lead officer, who can be you, does the "
        "steps after it.",
        reverse("onboarding:boards"),
        is_done=Route.objects.exists() or not is_new_site(),
        can_open=not validate_board_set_up(user),
        role=Role.SUPERUSER,
    )
    if step.is_done:
        return replace(step, url=reverse("governance_bodies_modeladmin_index"), can_open=user.has_perm(PERMISSION))
    return step


def _get_members_step(user: User) -> Step:
    return Step(
        "members",
        "Add board members",
        "Each board that is run in Signpost needs enough voting members for a quorum.",
        reverse("appointments:paste-people"),
        is_done=not is_new_site() or _boards_can_be_quorate(),
        can_open=not validate_adding_people(user),
        role=Role.CLERK,
    )


def _get_document_steps(user: User) -> list[Step]:
    can_open = is_lead_officer(user)
    has_plan = PlanYear.objects.exists()
    editions = Edition.objects.exclude(document__kind=Document.Kind.ACTION_PLAN)
    prior_approvals = PriorApproval.objects.exclude(document__kind=Document.Kind.ACTION_PLAN)
    return [
        Step(
            "plan",
            "Import your action plan",
            "Upload your tracker. The plan is public once the clerk accepts it, or the boards approve it.",
            reverse("plan_admin:index" if has_plan else "governance_admin:import-plan"),
            is_done=PlanYear.objects.filter(edition__state__in=BEGUN).exists(),
            is_in_progress=has_plan,
            can_open=can_open,
            role=Role.LEAD_OFFICER,
        ),
        Step(
            "in_force",
            "Add a document already in force",
            "Upload your current strategy, JSNA and SEF. The clerk accepts each one before it is public.",
            reverse("governance_admin:prior-approval-new"),
            is_done=editions.filter(state__in=BEGUN).exists(),
            can_open=can_open,
            role=Role.LEAD_OFFICER,
            is_in_progress=prior_approvals.exists(),
        ),
        Step(
            "draft",
            "Start your next strategy",
            "A new draft goes to a partnership workshop, and then to the boards.",
            reverse("governance_admin:edition-new"),
            is_done=editions.exclude(pk__in=prior_approvals.exclude(edition=None).values("edition")).exists(),
            can_open=can_open,
            role=Role.LEAD_OFFICER,
        ),
    ]


def _get_figures_step(user: User, council: Step) -> Step:
    step = Step(
        "national_figures",
        "Upload the national figures",
        "The Department for Education’s EHC plans release compares your council with similar councils and England.",
        reverse("indicators_admin:release"),
        is_done=get_imported_indicators().exists(),
        can_open=is_lead_officer(user),
        role=Role.LEAD_OFFICER,
    )
    if step.is_done or get_council():
        return step
    can_enter_code = user.has_perm("cms.change_sitesettings")
    code_step = replace(
        council, label="enter your council’s ONS code", can_open=can_enter_code, role=Role.ADMINISTRATOR
    )
    return step.after(code_step)


def _get_monitoring_officer_step(user: User) -> Step:
    posts = get_current_appointments().filter(post=Post.MONITORING_OFFICER)
    return Step(
        "monitoring_officer",
        "Invite and appoint the monitoring officer",
        "They can redact records, and are emailed when anyone gains access to exempt or safeguarding content.",
        reverse("appointments:officers"),
        is_done=posts.exclude(valid_to=timezone.localdate()).exists(),
        can_open=user.is_superuser,
        role=Role.SUPERUSER,
    )


def _boards_can_be_quorate() -> bool:
    stages = RouteStage.objects.current().exclude(purpose=RouteStage.Purpose.WORKSHOP)
    boards = Body.objects.filter(pk__in=stages.values("body"))
    return bool(boards) and all(_can_be_quorate(board) for board in boards)


def _can_be_quorate(board: Body) -> bool:
    if board.is_recorded_elsewhere:
        return True
    today = timezone.localdate()
    if not Membership.objects.on(today).filter(body=board, voting=True, substitute=False).exists():
        return False
    terms = terms_of_reference.in_force(board, today)
    return not (
        terms and terms.quorum_rule and quorum.validate_rule_achievable(terms.quorum_rule, body=board, on=today)
    )
