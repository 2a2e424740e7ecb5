"""Queries behind the editors' to-do list."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import Count, Max, Min, Q, QuerySet

from localoffer.feedback.actions.respond import CONTACT_RETENTION_DAYS
from localoffer.listings.freshness import load_rules
from localoffer.listings.link_checker import guides_with_broken_links, listings_with_broken_links
from localoffer.models import (
    AnnualReport,
    Claim,
    Comment,
    GuidePage,
    OfferReview,
    OfferSettings,
    Patch,
    ReviewRequest,
    SchoolTerm,
    Service,
    ShortBreaksStatement,
    Webhook,
)
from localoffer.permissions import has_active_permission
from localoffer.privacy.masking import find_listings_with_leaks
from search.lib.dates import AcademicYear
from signpost.dates import format_date, format_day_month

Find = Callable[[date], QuerySet]
TERM_DATES_NOTICE = timedelta(days=120)


@dataclass(frozen=True, slots=True)
class TaskType:
    """A type of task. `says` follows a count, as in "5 listings overdue for a check"."""

    code: str
    name: str
    says: str
    find: Find
    for_moderators: bool = False


LISTINGS = (
    TaskType(
        "unconfirmed",
        "Overdue for a check",
        "overdue for a check",
        lambda today: Service.objects.published().not_over(today).filter(load_rules().overdue(today)),
    ),
    TaskType(
        "flagged",
        "Flagged for checking",
        "flagged for checking",
        lambda today: Service.objects.published_or_hidden().flagged(),
        for_moderators=True,
    ),
    TaskType(
        "links",
        "Broken links",
        "with broken links",
        lambda today: Service.objects.published().filter(listings_with_broken_links()),
        for_moderators=True,
    ),
    TaskType(
        "secrets",
        "Confidential details in the text",
        "with a confidential address or private number in the text (hidden from the public)",
        lambda today: Service.objects.filter(pk__in=find_listings_with_leaks()),
        for_moderators=True,
    ),
    TaskType(
        "danger",
        "May be a crisis service",
        "that may be about danger or abuse: confirm whether this is a crisis service",
        lambda today: Service.objects.published().possibly_about_danger(),
    ),
    TaskType(
        "people",
        "Contacts without consent",
        "with a named contact who has not given consent (contact hidden from the public)",
        lambda today: (
            Service.objects.published()
            .filter(
                Q(contacts__is_personal=True, contacts__agreed_on=None)
                | Q(places__contacts__is_personal=True, places__contacts__agreed_on=None)
            )
            .distinct()
        ),
    ),
    TaskType(
        "hidden",
        "Hidden because overdue",
        "hidden because the details are overdue for a check",
        lambda today: Service.objects.hidden(),
    ),
    TaskType(
        "suspended",
        "Suspended",
        "suspended and hidden from the public",
        lambda today: Service.objects.suspended(),
        for_moderators=True,
    ),
    TaskType(
        "never",
        "Never confirmed",
        "never confirmed",
        lambda today: Service.objects.published().not_over(today).never_confirmed(),
    ),
    TaskType(
        "unmapped",
        "Unmapped categories",
        "with imported categories that are not mapped",
        lambda today: Service.objects.published().with_unmapped_terms(),
    ),
    TaskType(
        "nowhere",
        "No topic",
        "with no topic (found only by searching)",
        lambda today: Service.objects.published().not_over(today).exclude(terms__term__vocabulary__code="topic"),
    ),
    TaskType(
        "gone",
        "Removed from the source",
        "removed from the source: check if still running",
        lambda today: Service.objects.published().gone(),
    ),
)
GUIDES = (
    TaskType(
        "links",
        "Broken links",
        "with broken links",
        lambda today: GuidePage.objects.live().filter(pk__in=guides_with_broken_links()),
    ),
    TaskType(
        "review",
        "Overdue for review",
        "overdue for review",
        lambda today: GuidePage.objects.live().filter(review_by__lt=today),
    ),
)


def count_tasks(works: Iterable[TaskType], *, today: date) -> Iterator[tuple[TaskType, int]]:
    """Yield each task type that has outstanding items, with their count."""
    for task_type in works:
        if count := task_type.find(today).count():
            yield task_type, count


def get_task_queryset(works: tuple[TaskType, ...], code: str, *, today: date) -> QuerySet:
    """Return the records that need the task with this code."""
    return next(task_type for task_type in works if task_type.code == code).find(today)


def count_comment_tasks(*, today: date) -> Iterator[tuple[str, str, int]]:
    """Yield (filter code, description, count) for outstanding responses, actions and phone calls."""
    for code, description, queryset in (
        ("waiting", "awaiting a response", Comment.objects.waiting()),
        ("overdue", "overdue for a response", Comment.objects.overdue(today)),
        ("promised", "with an overdue action: record what changed", Comment.objects.promised(today)),
    ):
        if count := queryset.count():
            yield code, description, count
    to_call = Comment.objects.needing_call().aggregate(count=Count("pk"), first=Min("answered_on"))
    if to_call["count"]:
        deleted_on = to_call["first"] + timedelta(days=CONTACT_RETENTION_DAYS)
        description = (
            f"to follow up by phone before {format_day_month(deleted_on)}, when the first phone number is deleted"
        )
        yield "ring", description, to_call["count"]


def count_call_tasks() -> Iterator[tuple[str, int]]:
    """Yield (description, count) for organisations to call and bounced emails."""
    for description, queryset in (
        ("to call about listings", ReviewRequest.objects.to_call()),
        ("with a bounced email: find the correct address", ReviewRequest.objects.bounced()),
    ):
        if count := queryset.count():
            yield description, count


def count_provider_tasks() -> Iterator[tuple[str, str, str, int]]:
    """Yield (noun, description, URL name and query, count) for change requests and claims."""
    for noun, description, target, queryset in (
        ("change request", "to review", "changes:index?to_do=waiting", Patch.objects.waiting()),
        (
            "change request",
            "published automatically, to check",
            "changes:index?to_do=seen",
            Patch.objects.needing_check(),
        ),
        ("listing claim", "to review", "claims:index?state=waiting", Claim.objects.waiting()),
    ):
        if count := queryset.count():
            yield noun, description, target, count


def find_unassigned_roles() -> Iterator[str]:
    """Yield the roles with no owner, or whose owner has lost the permission."""
    offer_settings = OfferSettings.load()
    for name, codename in (("comments_owner", "change_comment"), ("providers_owner", "change_patch")):
        if not has_active_permission(getattr(offer_settings, name), codename):
            yield str(OfferSettings._meta.get_field(name).verbose_name)


def count_stopped_webhooks() -> int:
    """Count the webhooks switched off after failed deliveries."""
    return Webhook.objects.exclude(stopped_because="").filter(is_on=False).count()


def count_school_term_tasks(*, today: date) -> Iterator[tuple[int, str, str, str]]:
    """Yield (count, noun, description, URL name) for unconfirmed terms, and when the known dates are running out."""
    if count := SchoolTerm.objects.to_confirm().count():
        yield count, "school term", "to confirm (used for club dates)", "schoolterm:confirm"
    last = SchoolTerm.objects.aggregate(last=Max("ends_on"))["last"]
    if last is None or last <= today + TERM_DATES_NOTICE:
        known = f"the last term ends on {format_date(last)}" if last else "there are no term dates"
        yield 1, "school year", f"to add: {known}", "schoolterm:index"


def find_overdue_reports(*, today: date) -> Iterator[tuple[str, str, str]]:
    """Yield (noun, description, URL name) for annual publications that are due."""
    last = AcademicYear.of(today).before
    begun = OfferReview.objects.filter(begins=last.begins).exists()
    begun = begun or Comment.objects.received_between(last.first, last.last).exists()
    if begun and not AnnualReport.objects.filter(begins=last.begins).exists():
        yield "annual report", f"to publish: {last}", "annual_reports:index"
    statement = ShortBreaksStatement.objects.first()
    if statement and statement.is_overdue(today):
        yield "short breaks statement", "overdue for review", "short_breaks:index"
