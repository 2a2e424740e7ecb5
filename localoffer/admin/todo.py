"""What waits for an editor: each kind of work as the listings, or the guides, that it is about."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import Count, Max, Min, Q, QuerySet

from localoffer.feedback.actions.respond import DAYS_CONTACT_IS_KEPT
from localoffer.listings.freshness import rules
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
from localoffer.permissions import still_may
from localoffer.privacy.masking import who_repeat
from search.lib.dates import AcademicYear
from signpost.dates import format_date, format_day_month

Find = Callable[[date], QuerySet]
NOTICE_OF_TERMS = timedelta(days=120)


@dataclass(frozen=True, slots=True)
class Work:
    """One kind of work. `says` goes on after a number: “1 listing …”, “5 listings …”."""

    code: str
    name: str
    says: str
    find: Find
    for_moderators: bool = False


LISTINGS = (
    Work(
        "unconfirmed",
        "Overdue for a check",
        "overdue for a check",
        lambda today: Service.objects.published().not_over(today).filter(rules().overdue(today)),
    ),
    Work(
        "flagged",
        "Flagged for checking",
        "flagged for checking",
        lambda today: Service.objects.shown_or_hidden().flagged(),
        for_moderators=True,
    ),
    Work(
        "links",
        "Broken links",
        "with broken links",
        lambda today: Service.objects.published().filter(listings_with_broken_links()),
        for_moderators=True,
    ),
    Work(
        "secrets",
        "Confidential details in the text",
        "with a confidential address or private number in the text (hidden from the public)",
        lambda today: Service.objects.filter(pk__in=who_repeat()),
        for_moderators=True,
    ),
    Work(
        "danger",
        "May be a crisis service",
        "that may be about danger or abuse: confirm whether this is a crisis service",
        lambda today: Service.objects.published().perhaps_about_danger(),
    ),
    Work(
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
    Work(
        "hidden",
        "Hidden because overdue",
        "hidden because the details are overdue for a check",
        lambda today: Service.objects.hidden(),
    ),
    Work(
        "suspended",
        "Suspended",
        "suspended and hidden from the public",
        lambda today: Service.objects.suspended(),
        for_moderators=True,
    ),
    Work(
        "never",
        "Never confirmed",
        "never confirmed",
        lambda today: Service.objects.published().not_over(today).never_confirmed(),
    ),
    Work(
        "unmapped",
        "Unmapped categories",
        "with imported categories that are not mapped",
        lambda today: Service.objects.published().with_unmapped_terms(),
    ),
    Work(
        "nowhere",
        "No topic",
        "with no topic (found only by searching)",
        lambda today: Service.objects.published().not_over(today).exclude(terms__term__vocabulary__code="topic"),
    ),
    Work(
        "gone",
        "Removed from the source",
        "removed from the source: check if still running",
        lambda today: Service.objects.published().gone(),
    ),
)
GUIDES = (
    Work(
        "links",
        "Broken links",
        "with broken links",
        lambda today: GuidePage.objects.live().filter(pk__in=guides_with_broken_links()),
    ),
    Work(
        "review",
        "Overdue for review",
        "overdue for review",
        lambda today: GuidePage.objects.live().filter(review_by__lt=today),
    ),
)


def waiting(works: Iterable[Work], *, today: date) -> Iterator[tuple[Work, int]]:
    """Each kind of work of which there is some, with how much."""
    for work in works:
        if count := work.find(today).count():
            yield work, count


def found(works: tuple[Work, ...], code: str, *, today: date) -> QuerySet:
    """What the work of that code is about."""
    return next(work for work in works if work.code == code).find(today)


def comments(*, today: date) -> Iterator[tuple[str, str, int]]:
    """The comments that wait for an answer, those past their day, promises that are, and answers to tell by phone: the
    filter's code, how it goes on, how many."""
    for code, says, found in (
        ("waiting", "awaiting a response", Comment.objects.waiting()),
        ("overdue", "overdue for a response", Comment.objects.overdue(today)),
        ("promised", "with an overdue action: record what changed", Comment.objects.promised(today)),
    ):
        if count := found.count():
            yield code, says, count
    to_ring = Comment.objects.to_ring_about().aggregate(count=Count("pk"), first=Min("answered_on"))
    if to_ring["count"]:
        goes = to_ring["first"] + timedelta(days=DAYS_CONTACT_IS_KEPT)
        says = f"to follow up by phone before {format_day_month(goes)}, when the first phone number is deleted"
        yield "ring", says, to_ring["count"]


def calls() -> Iterator[tuple[str, int]]:
    """Organisations to ring, and those whose address has to be found: how the line goes on, how many."""
    for says, found in (
        ("to call about listings", ReviewRequest.objects.to_call()),
        ("with a bounced email: find the correct address", ReviewRequest.objects.bounced()),
    ):
        if count := found.count():
            yield says, count


def from_providers() -> Iterator[tuple[str, str, str, int]]:
    """What providers changed and claim: the noun, how the line goes on, the list of it, how many."""
    for noun, says, address, found in (
        ("change request", "to review", "changes:index?to_do=waiting", Patch.objects.waiting()),
        (
            "change request",
            "published automatically, to check",
            "changes:index?to_do=seen",
            Patch.objects.to_look_at(),
        ),
        ("listing claim", "to review", "claims:index?state=waiting", Claim.objects.waiting()),
    ):
        if count := found.count():
            yield noun, says, address, count


def without_an_owner() -> Iterator[str]:
    """The works for which nobody is named, or somebody who cannot do them any more."""
    held = OfferSettings.load()
    for name, codename in (("comments_owner", "change_comment"), ("providers_owner", "change_patch")):
        if not still_may(getattr(held, name), codename):
            yield str(OfferSettings._meta.get_field(name).verbose_name)


def stopped_webhooks() -> int:
    """How many are told of changes no more because they took nothing."""
    return Webhook.objects.exclude(stopped_because="").filter(is_on=False).count()


def school_terms(*, today: date) -> Iterator[tuple[int, str, str, str]]:
    """Terms that nobody compared with the council's own, and the next year's, in time before the last one that we know
    ends: how many, of what, how the line goes on, the name of its screen."""
    if count := SchoolTerm.objects.to_confirm().count():
        yield count, "school term", "to confirm (used for club dates)", "schoolterm:confirm"
    last = SchoolTerm.objects.aggregate(last=Max("ends_on"))["last"]
    if last is None or last <= today + NOTICE_OF_TERMS:
        known = f"the last term ends on {format_date(last)}" if last else "there are no term dates"
        yield 1, "school year", f"to add: {known}", "schoolterm:index"


def papers(*, today: date) -> Iterator[tuple[str, str, str]]:
    """What the council has to say once a year and has not: what it is, how the line goes on, the name of its screen."""
    last = AcademicYear.of(today).before
    begun = OfferReview.objects.filter(begins=last.begins).exists()
    begun = begun or Comment.objects.received_between(last.first, last.last).exists()
    if begun and not AnnualReport.objects.filter(begins=last.begins).exists():
        yield "annual report", f"to publish: {last}", "annual_reports:index"
    statement = ShortBreaksStatement.objects.first()
    if statement and statement.is_overdue(today):
        yield "short breaks statement", "overdue for review", "short_breaks:index"
