"""The tasks that listings can need, for the admin home page and the list's To do filter."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from django.contrib.auth.models import PermissionsMixin
from django.db.models import Count, Exists, F, OuterRef, Q
from django.urls import reverse

from localoffer import text_checks
from localoffer.listings.access.selectors import find_unchecked_listings
from localoffer.listings.freshness import load_rules
from localoffer.listings.link_checker import listings_with_broken_links
from localoffer.listings.selectors import match_waits_to_check
from localoffer.models import Contact, Service, ServiceTerm, SourceRecord, Term
from localoffer.models.services.availability import match_out_of_date
from localoffer.models.services.listing import IS_PUBLISHED, IS_PUBLISHED_OR_HIDDEN, IS_REGISTER_ONLY, is_over
from localoffer.schedules.unsure import match_unsure_listings
from localoffer.ui.home_tasks import build_task, describe_count
from signpost.caching.lookups import cache_until_changed
from signpost.home.tasks import Group, TaskRow

# Confirming listings for the first time is late when this share of them, and at least this many, need a check.
_NEGLECT_SHARE = 0.25
_NEGLECT_MINIMUM = 5


@dataclass(frozen=True, slots=True)
class TaskType:
    """A type of task. `name` labels the list's filter. `says` follows a count, as in "5 listings overdue for a check"."""

    code: str
    name: str
    says: str
    condition: Callable[[date], Q]
    group: Group
    title: str
    button: str
    for_moderators: bool = False
    # The task's own screen, if it is not done from the filtered list.
    url_name: str = ""


def _with_contact_without_consent() -> Q:
    people = Contact.objects.filter(is_personal=True, agreed_on=None).order_by()
    return Q(pk__in=people.values("service").union(people.values("service_at_location__service")))


def _with_topic() -> Q:
    topics = Term.everything.filter(vocabulary__code="topic")
    # Adding 0 makes SQLite read the index once, in order of listing, instead of once for each topic.
    links = ServiceTerm.objects.alias(key=F("term") + 0).filter(key__in=topics.values("pk"))
    return Q(pk__in=links.order_by().values("service").distinct())


def _gone_from_every_source() -> Q:
    remaining = SourceRecord.objects.filter(service=OuterRef("pk"), gone_on=None)
    return Q(pk__in=SourceRecord.objects.gone().values("service")) & ~Q(Exists(remaining))


LISTINGS = (
    TaskType(
        "unconfirmed",
        "Overdue for a check",
        "overdue for a check",
        lambda today: IS_PUBLISHED & load_rules().overdue(today) & ~is_over(today),
        group=Group.LATE,
        title="Recheck older listings",
        button="Check listings",
    ),
    TaskType(
        "flagged",
        "Flagged for checking",
        "flagged for checking",
        lambda today: IS_PUBLISHED_OR_HIDDEN & Q(flagged_on__isnull=False),
        group=Group.DUE_SOON,
        title="Check reported problems",
        button="Check listings",
        for_moderators=True,
    ),
    TaskType(
        "times",
        "Times to check",
        "with imported times that are not in What’s on yet",
        lambda today: match_unsure_listings(),
        group=Group.DUE_SOON,
        title="Give clubs their dates",
        button="Check times",
        url_name="check_times:start",
    ),
    TaskType(
        "access",
        "Access or booking to check",
        "with access, booking or spaces to confirm",
        lambda today: Q(pk__in=find_unchecked_listings(Service.objects.all())),
        group=Group.DUE_SOON,
        title="Confirm access and booking",
        button="Check answers",
        url_name="check_times:start_access",
    ),
    TaskType(
        "links",
        "Broken links",
        "with broken links",
        lambda today: IS_PUBLISHED & listings_with_broken_links(),
        group=Group.HOUSEKEEPING,
        title="Fix links in listings",
        button="Fix links",
        for_moderators=True,
    ),
    TaskType(
        "secrets",
        "Confidential details in the text",
        "with a confidential address or private number in the text (hidden from the public)",
        lambda today: Q(pk__in=text_checks.find_listings_with_leaks(Service.objects.all()), merged_into=None),
        group=Group.URGENT,
        title="Remove confidential details",
        button="Edit listings",
        for_moderators=True,
    ),
    TaskType(
        "danger",
        "May be a crisis service",
        "that may be about danger or abuse: confirm whether this is a crisis service",
        lambda today: Q(pk__in=Service.objects.published().possibly_about_danger().order_by().values("pk")),
        group=Group.URGENT,
        title="Identify crisis services",
        button="Check listings",
    ),
    TaskType(
        "people",
        "Contacts without consent",
        "with a named contact who has not given consent (contact hidden from the public)",
        lambda today: IS_PUBLISHED & _with_contact_without_consent(),
        group=Group.HOUSEKEEPING,
        title="Ask contacts for consent",
        button="View listings",
    ),
    TaskType(
        "hidden",
        "Hidden because overdue",
        "hidden because the details are overdue for a check",
        lambda today: IS_PUBLISHED_OR_HIDDEN & Q(hidden_on__isnull=False),
        group=Group.LATE,
        title="Restore hidden listings",
        button="Check listings",
    ),
    TaskType(
        "suspended",
        "Suspended",
        "suspended and hidden from the public",
        lambda today: Q(suspended_on__isnull=False),
        group=Group.HOUSEKEEPING,
        title="Review suspensions",
        button="Review listings",
        for_moderators=True,
    ),
    TaskType(
        "never",
        "Never confirmed",
        "never confirmed",
        lambda today: IS_PUBLISHED & Q(checked_on__isnull=True) & ~IS_REGISTER_ONLY & ~is_over(today),
        group=Group.HOUSEKEEPING,
        title="Confirm unchecked listings",
        button="Check listings",
    ),
    TaskType(
        "waits",
        "Waiting time to check",
        "with a waiting time that has not been checked in the last three months",
        match_waits_to_check,
        group=Group.DUE_SOON,
        title="Update waiting times",
        button="Update waits",
        url_name="service:waiting_times",
    ),
    TaskType(
        "availability",
        "Availability out of date",
        "with availability that is out of date",
        lambda today: IS_PUBLISHED & match_out_of_date(today) & ~is_over(today) & ~match_waits_to_check(today),
        group=Group.HOUSEKEEPING,
        title="Recheck spaces",
        button="Check listings",
    ),
    TaskType(
        "unmapped",
        "Unmapped categories",
        "with imported categories that are not mapped",
        lambda today: IS_PUBLISHED & ~Q(unmapped_terms=[]),
        group=Group.HOUSEKEEPING,
        title="Map imported categories",
        button="View listings",
    ),
    TaskType(
        "nowhere",
        "No topic",
        "with no topic (found only by searching)",
        lambda today: IS_PUBLISHED & ~_with_topic() & ~is_over(today),
        group=Group.HOUSEKEEPING,
        title="Give listings a topic",
        button="Edit listings",
    ),
    TaskType(
        "gone",
        "Removed from the source",
        "removed from the source: check if still running",
        lambda today: IS_PUBLISHED & _gone_from_every_source(),
        group=Group.HOUSEKEEPING,
        title="Check services that may have closed",
        button="Check listings",
    ),
)


def find_editor_tasks(today: date) -> Iterator[TaskRow]:
    return _find_tasks(LISTINGS, today)


def find_moderator_tasks(today: date) -> Iterator[TaskRow]:
    return _find_tasks([task_type for task_type in LISTINGS if task_type.for_moderators], today)


def is_only_moderator(user: PermissionsMixin) -> bool:
    return user.has_perm("localoffer.suspend_service") and not user.has_perm("localoffer.change_service")


def _find_tasks(task_types: Sequence[TaskType], today: date) -> Iterator[TaskRow]:
    for task_type, count in count_listing_tasks(task_types, today=today):
        group = task_type.group
        context = describe_count(count, "listing", task_type.says)
        if task_type.code == "never" and (total := _count_if_neglected(count, today)):
            group = Group.LATE
            context = f"{context}, out of {total:,}"
        yield build_task(group, task_type.title, context, task_type.button, _get_url(task_type))


def _get_url(task_type: TaskType) -> str:
    if task_type.url_name:
        return reverse(task_type.url_name)
    return f"{reverse('service:index')}?to_do={task_type.code}"


def _count_if_neglected(never_confirmed: int, today: date) -> int:
    """Return how many listings there are, if a large share of them need a check."""
    if never_confirmed < _NEGLECT_MINIMUM:
        return 0
    listings = count_current_listings(today)
    total = listings["to_confirm"]
    unchecked = total - listings["up_to_date"]
    return total if unchecked >= total * _NEGLECT_SHARE else 0


def count_listing_tasks(task_types: Sequence[TaskType], *, today: date) -> list[tuple[TaskType, int]]:
    """Return each task type that has outstanding listings, with their count."""
    counts = text_checks.count_failures()
    uncounted = (task_type for task_type in task_types if task_type.code not in counts)
    counts |= _count(uncounted, today)
    return [(task_type, counts[task_type.code]) for task_type in task_types if counts[task_type.code]]


@cache_until_changed
def count_current_listings(today: date) -> dict[str, int]:
    """Count the current listings, those that a person should confirm, and those of them that are confirmed in time."""
    is_confirmed = Q(checked_on__isnull=False)
    return Service.objects.filter(IS_PUBLISHED & ~is_over(today)).aggregate(
        current=Count("pk"),
        to_confirm=Count("pk", filter=is_confirmed | ~IS_REGISTER_ONLY),
        up_to_date=Count("pk", filter=is_confirmed & ~load_rules().overdue(today)),
    )


def _count(task_types: Iterable[TaskType], today: date) -> dict[str, int]:
    """Count every type of task in one pass over the table."""
    return Service.objects.aggregate(
        **{task_type.code: Count("pk", filter=task_type.condition(today)) for task_type in task_types}
    )


def get_task_condition(code: str, *, today: date) -> Q:
    """Match the listings that need the task with this code."""
    return next(task_type for task_type in LISTINGS if task_type.code == code).condition(today)
