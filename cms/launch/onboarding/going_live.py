"""The last part of the set-up list: going live."""

from dataclasses import dataclass
from typing import Any

from django.urls import reverse

from cms.launch.onboarding.reachability import find_unreachable_pages
from cms.launch.onboarding.steps import Role, Step
from cms.models import SiteImport, SiteSettings, User
from cms.models.approval import get_editors
from cms.models.legal import SETTINGS_BY_SLUG
from cms.starter.local_details import get_local_details
from cms.starter.permissions import can_manage as can_manage_pages
from cms.starter.selectors import Progress
from localoffer.coverage.selectors import REPORT_ROWS, STATEMENT_ROWS, CoverageStatus, get_checklist, get_outlines
from localoffer.imports.admin.clubs import find_clubs
from localoffer.listings.admin.queues import ACCESS
from localoffer.listings.related import GUIDE_KINDS
from localoffer.listings.selectors import match_waits_to_check
from localoffer.models import GuidePage, ReviewSettings, Service
from localoffer.reviews.selectors import get_first_checks
from localoffer.schedules.unsure import count_unsure_listings
from localoffer.search.query_string import QueryString
from localoffer.shared_contacts.selectors import get_missing_contacts
from localoffer.shared_contacts.standard import LOCAL_OFFER_TEAM
from localoffer.topics.availability import get_empty_topics
from localoffer.topics.selectors import search_page_filters
from localoffer.waiting_times.suggestions import get_suggestions
from search.crisis.checks import validate_contacts
from search.lib.request_cache import request_cache_scope
from search.models import CrisisContact
from signpost import settable_clock

RESULTS_READ = 3
COMMON_QUESTIONS = (
    "how to ask for an EHC plan",
    "help with sleep",
    "how do I get an autism assessment",
    "my child is too anxious to go to school",
    "my child has been excluded",
    "how do I apply for school transport",
    "how do I get short breaks",
    "how to claim DLA",
    "how do I appeal to the tribunal",
    "my child is not talking",
    "what is SEN support",
    "how do I complain",
)
NAMES_SHOWN = 5


@dataclass(frozen=True, slots=True)
class Question:
    """`answer` is the title of the first guide in the top results, or empty. Partial matches do not count."""

    text: str
    url: str
    answer: str


@request_cache_scope()
def search_common_questions() -> list[Question]:
    """Try families' common questions on the site's search. Nothing is recorded or counted."""
    return [Question(text, QueryString((("q", text),)).href, _find_answer(text)) for text in COMMON_QUESTIONS]


def _find_answer(text: str) -> str:
    hits = search_page_filters([("q", text)], kinds=()).result.hits
    for hit in hits[:RESULTS_READ]:
        if hit.kind in GUIDE_KINDS and not hit.only_fills:
            return hit.title
    return ""


def get_launch_steps(
    request: Any, questions: list[Question], progress: Progress, *, starter: Step, listings: Step
) -> list[Step]:
    user = request.user
    # These steps look for faults, and would find none in a site with no content.
    unreachable = _get_unreachable_step(request)
    listing_steps = [*_get_whats_on_steps(user), _get_access_step(user), _get_waiting_times_step(user)]
    guide_waits = _get_guide_waits_step(user)
    if not GuidePage.objects.exists():
        guide_waits = guide_waits.after(starter)
    listing_steps.append(guide_waits)
    if unreachable.is_done and not GuidePage.objects.live().exists():
        unreachable = unreachable.after(starter)
    if not Service.objects.exists():
        listing_steps = [step.after(listings) for step in listing_steps]
    return [
        *_get_staff_steps(user),
        _get_crisis_contacts_step(user),
        _get_contacts_step(user, SiteSettings.for_request(request)),
        _get_old_website_step(user),
        _get_local_details_step(user, progress),
        unreachable,
        *(_get_legal_step(user, slug) for slug in SETTINGS_BY_SLUG),
        _get_topics_step(user),
        *listing_steps,
        _get_questions_step(questions, starter),
        *_get_statutory_steps(user),
        _get_review_step(user),
    ]


def _get_staff_steps(user: User) -> list[Step]:
    return [
        Step(
            "editor",
            "Invite an editor",
            "Give them the Editor role. They will see this list when they sign in.",
            reverse("wagtailusers_users:add"),
            is_done=get_editors().exists(),
            can_open=user.has_perm("cms.add_user"),
            role=Role.ADMINISTRATOR,
        ),
        Step(
            "moderator",
            "Invite a moderator",
            "Someone with the Moderator role must read families’ comments and safeguarding alerts.",
            reverse("wagtailusers_users:add"),
            is_done=User.objects.filter(is_active=True, groups__name="Moderator").exists(),
            can_open=user.has_perm("cms.add_user"),
            role=Role.ADMINISTRATOR,
        ),
    ]


def _get_crisis_contacts_step(user: User) -> Step:
    contacts = CrisisContact.objects.all()
    return Step(
        "crisis_contacts",
        "Check the crisis contacts",
        "Confirm that each helpline number is correct. Ask a clinician to approve the urgent help page.",
        reverse("crisis_contacts:confirm"),
        is_done=bool(contacts) and not any(validate_contacts(contacts, on=settable_clock.today())),
        can_open=user.has_perm("search.change_crisiscontact"),
    )


def _get_contacts_step(user: User, site: SiteSettings) -> Step:
    contacts = get_missing_contacts()
    if site.has_main_contact:
        contacts = [contact for contact in contacts if contact.key != LOCAL_OFFER_TEAM]
    missing = [contact.name for contact in contacts]
    return Step(
        "contacts",
        "Enter the contacts that the guides show",
        f"Still needed: {_summarise(missing)}.",
        reverse("shared_contacts:edit"),
        is_done=not missing,
        can_open=user.has_perm("localoffer.change_sharedcontact"),
    )


def _get_old_website_step(user: User) -> Step:
    return Step(
        "old_website",
        "Move your old website",
        "Add the starter pages first, so that each old page can join the guide on its subject. "
        "Skip this if you have no old website.",
        reverse("site_import:index"),
        is_done=SiteImport.objects.filter(status=SiteImport.Status.DONE).exists(),
        can_open=can_manage_pages(user),
    )


def _get_local_details_step(user: User, progress: Progress) -> Step:
    """One answer is enough, because many questions do not apply to every council. The label shows how many are left."""
    details = get_local_details(progress)
    answered = sum(bool(detail.answer) for detail in details)
    label = "Enter local details for the guides"
    if details:
        label += f" ({answered} of {len(details)})"
    has_nothing_to_ask = not details and not progress.to_add
    return Step(
        "local_details",
        label,
        "One form asks for them all. Answer the questions that apply.",
        reverse("starter:local-details"),
        is_done=answered > 0 or has_nothing_to_ask,
        can_open=can_manage_pages(user),
    )


def _get_unreachable_step(request: Any) -> Step:
    pages = find_unreachable_pages(request)
    return Step(
        "unreachable_pages",
        "Link to every page",
        "Families cannot browse to these pages from the home page. Give each a topic, link to it or unpublish it.",
        reverse("wagtailadmin_explore_root"),
        is_done=not pages,
        can_open=can_manage_pages(request.user),
        pages=pages,
    )


def _get_legal_step(user: User, slug: str) -> Step:
    details = SETTINGS_BY_SLUG[slug].get_or_blank()
    problem = details.describe_problem()
    return Step(
        slug,
        f"Complete the {details._meta.verbose_name}",
        problem,
        reverse("wagtailsettings:edit", args=["cms", f"{slug}settings"]),
        is_done=not problem,
        can_open=user.has_perm(f"cms.change_{slug}settings"),
    )


def _get_topics_step(user: User) -> Step:
    empty_topics = [topic.name for topic in get_empty_topics()]
    return Step(
        "topics",
        "Give each topic a guide or listing",
        f"Nothing is published under: {_summarise(empty_topics)}.",
        reverse("service:add"),
        is_done=not empty_topics,
        can_open=user.has_perm("localoffer.add_service"),
    )


def _get_whats_on_steps(user: User) -> list[Step]:
    can_edit = user.has_perm("localoffer.change_service")
    unsure = count_unsure_listings()
    clubs = find_clubs()
    return [
        Step(
            "times",
            "Check times",
            f"Imported listings with times to check: {unsure}.",
            reverse("check_times:start" if unsure else "check_times:index"),
            is_done=not unsure,
            can_open=can_edit,
        ),
        Step(
            "whats_on",
            f"Get your clubs into What’s on ({clubs.shown} of {clubs.total})",
            f"No dates: {len(clubs.undated)}. Wrong type: {len(clubs.mistyped)}.",
            reverse("check_times:index"),
            is_done=clubs.are_enough_shown,
            can_open=can_edit,
        ),
    ]


def _get_access_step(user: User) -> Step:
    waiting = ACCESS.count()
    return Step(
        "access",
        ACCESS.title,
        f"Venues and listings to check: {waiting}. Families see no suggestion until you confirm it.",
        reverse(ACCESS.start_url_name if waiting else "check_times:index"),
        is_done=not waiting,
        can_open=user.has_perm(ACCESS.permission),
    )


def _get_waiting_times_step(user: User) -> Step:
    unchecked = Service.objects.filter(match_waits_to_check(settable_clock.today())).count()
    return Step(
        "waiting_times",
        "Enter waiting times",
        f"Services to check: {unchecked}. One screen asks for each wait, and the support that families can get meanwhile.",
        reverse("service:waiting_times"),
        is_done=not unchecked,
        can_open=user.has_perm("localoffer.change_service"),
    )


def _get_guide_waits_step(user: User) -> Step:
    undecided = sum(suggestion.is_undecided for suggestion in get_suggestions())
    return Step(
        "guide_waits",
        "Show local waits in guides",
        f"Guides with a suggested service: {undecided}. Tick it, or choose other services on the guide’s own page.",
        reverse("service:waiting_times"),
        is_done=not undecided,
        can_open=user.has_perm("localoffer.change_service"),
    )


def _get_questions_step(questions: list[Question], starter_step: Step) -> Step:
    unanswered = [question for question in questions if not question.answer]
    if starter_step.is_done:
        advice = "Write a guide, or add the question’s words to one."
        url = reverse("guides:index")
    else:
        advice = "Publish the starter pages first."
        url = starter_step.url
    return Step(
        "questions",
        "Answer the common questions",
        f"No guide is found for {len(unanswered)} of the {len(questions)} questions below. {advice}",
        url,
        is_done=not unanswered,
        can_open=starter_step.can_open,
    )


def _get_statutory_steps(user: User) -> list[Step]:
    missing = [line.row for line in get_checklist(with_listings=False).of(CoverageStatus.MISSING)]
    # A new site has no annual report until its first year ends.
    to_write = {row.code: row.plain_words for row in missing if row.code not in REPORT_ROWS + STATEMENT_ROWS}
    hint = f"No guide or listing is tagged with: {_summarise(list(to_write.values()))}."
    url = reverse("coverage_rows:write_next")
    outlines = [outline for outline in get_outlines() if to_write.keys() & outline.codes]
    if outlines and to_write.keys() <= {code for outline in outlines for code in outline.codes}:
        hint = f"Add your own facts to each outline: {_summarise([outline.title for outline in outlines])}."
        if can_manage_pages(user):
            url = outlines[0].admin_url
    return [
        Step(
            "short_breaks",
            "Write the short breaks statement",
            "Say who can have short breaks, how to apply and how they meet carers’ needs. Then enter the review date.",
            reverse("short_breaks:index"),
            is_done=not any(row.code in STATEMENT_ROWS for row in missing),
            can_open=user.has_perm("localoffer.change_shortbreaksstatement"),
        ),
        Step(
            "coverage",
            "Publish something for each statutory requirement",
            hint,
            url,
            is_done=not to_write,
            can_open=user.has_perm("localoffer.view_coveragerow"),
        ),
    ]


def _get_review_step(user: User) -> Step:
    label = "Ask providers to check their listings"
    if not ReviewSettings.objects.filter(is_on=True).exists():
        return Step(
            "review_emails",
            label,
            "Turn on the review emails once providers can reach this site. Each gets a link to confirm their own details.",
            reverse("reviews:overview"),
            is_done=False,
            can_open=user.has_perm("localoffer.change_reviewsettings"),
        )
    checks = get_first_checks(today=settable_clock.today())
    counts = f"{checks.asked} of {checks.total} asked, {checks.answered} answered"
    if checks.without_address:
        counts += f", {len(checks.without_address)} with no email address"
    return Step(
        "review_emails",
        f"{label} ({counts})" if checks.total else label,
        f"{checks.outlook} You can launch meanwhile: families see these listings marked as not checked.",
        reverse("reviews:overview"),
        is_done=not checks.waiting,
        can_open=user.has_perm("localoffer.view_reviewrequest"),
        is_in_progress=True,
    )


def _summarise(names: list[str]) -> str:
    shown = "; ".join(names[:NAMES_SHOWN])
    if len(names) > NAMES_SHOWN:
        return f"{shown}; and {len(names) - NAMES_SHOWN} more"
    return shown
