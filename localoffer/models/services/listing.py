"""A listing, its queryset and its slugs. Declare a new plain field in `localoffer.listing_fields` too."""

import uuid
from collections.abc import Collection
from datetime import date, time, timedelta
from functools import cache, lru_cache
from typing import Any

from django.apps import apps
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.text import slugify
from modelcluster.models import ClusterableModel
from wagtail.images import get_image_model_string

from localoffer.exceptions import field_error
from localoffer.models.base import History, PreDeleteMixin, PreDeleteQuerySet, Tracked
from localoffer.models.fields import Lines, OldUrls, Ticks
from localoffer.models.locations import Location, LocationType
from localoffer.models.organisations import Organization
from localoffer.models.services.availability import Availability, get_availability
from localoffer.models.services.choices import (
    NO_DIAGNOSIS,
    PLACE,
    PLACE_KINDS,
    PLACE_TO_GO,
    PUBLIC_STATUSES,
    WITHOUT_DIAGNOSIS,
    Booking,
    Carer,
    CheckedBy,
    Delivery,
    Diagnosis,
    Kind,
    Plan,
    Reach,
    Referral,
    ShortBreakKind,
    Status,
    Tier,
)
from localoffer.models.services.scenes import Scene
from localoffer.models.taxonomy import Term
from search.query import oldest_at
from signpost import settable_clock

AGE = [MinValueValidator(0), MaxValueValidator(150)]
# Terms used by domestic abuse services. Matches "refuge" but not "refugee".
ABUSE_PATTERN = r"abus|violen|refuge([^e]|$)|forced marriage|hurts you|frightens you"
IS_PUBLISHED_OR_HIDDEN = models.Q(status__in=PUBLIC_STATUSES, suspended_on__isnull=True)
IS_PUBLISHED = IS_PUBLISHED_OR_HIDDEN & models.Q(hidden_on__isnull=True)
# An imported school that nobody has checked or flagged, with no one to email. The next import keeps it up to date.
IS_REGISTER_ONLY = models.Q(school__isnull=False, checked_on=None, flagged_on=None, organization=None, email="")


def get_organization_masking_prefetches(path: str = "") -> list[models.Prefetch]:
    """Return the prefetches needed to mask the text of the organisation at the lookup prefix `path`."""
    listings = Service.objects.with_own_confidential_data().only("organization", "email", "status", "suspended_on")
    listings = listings.prefetch_related("places__location", "left_places", "contacts", "places__contacts", "phones")
    return [
        models.Prefetch(f"{path}locations", Location.objects.secret(), to_attr="secret_locations"),
        models.Prefetch(f"{path}services", listings, to_attr="services_with_secrets"),
    ]


@cache
def _has_confidential_venue() -> models.Q:
    """Build the filter once, because every save of a listing uses it."""
    at_secret = apps.get_model("localoffer", "ServiceAtLocation").objects.filter(location__mask_exact_address=True)
    organizations = models.Q(organization__in=at_secret.values("service__organization"))
    organizations |= models.Q(organization__in=Location.objects.secret().values("organization"))
    left = Location.objects.secret().exclude(left_by=None).order_by()
    own = models.Q(pk__in=at_secret.values("service")) | models.Q(pk__in=left.values("left_by"))
    return own | organizations


@cache
def _has_own_confidential_data() -> models.Q:
    person = models.Q(contacts__is_personal=True, contacts__agreed_on=None)
    everywhere = Service.objects.filter(person, pk=models.OuterRef("pk"))
    at_place = apps.get_model("localoffer", "ServiceAtLocation").objects.filter(
        person | models.Q(location__mask_exact_address=True), service=models.OuterRef("pk")
    )
    left = Location.objects.secret().filter(left_by=models.OuterRef("pk"))
    # Correlated subqueries keep this fast for a few listings in a large directory.
    return models.Q(models.Exists(everywhere) | models.Exists(at_place) | models.Exists(left))


def has_schedule(schedules: models.QuerySet[Any]) -> models.Q:
    """Match listings that have one of these schedules, themselves or at a venue."""
    # Correlated, so that a search for one listing does not read every schedule first.
    own = schedules.filter(service=models.OuterRef("pk"))
    at_venue = schedules.filter(service_at_location__service=models.OuterRef("pk"))
    return models.Q(models.Exists(own) | models.Exists(at_venue))


def has_term(vocabulary: str, codes: Collection[str]) -> models.Q:
    """Match listings tagged with any of these terms or their descendants."""
    links = apps.get_model("localoffer", "ServiceTerm").objects.filter(
        term__in=Term.objects.of(vocabulary).under(codes)
    )
    return models.Q(pk__in=links.values("service"))


def _last_day(schedules: str) -> Coalesce:
    """Return an expression for each schedule's last day, null if open-ended. Mirrors `schedules.occurrences`."""
    once = {f"{schedules}__freq": "", f"{schedules}__description": ""}
    first_day = Coalesce(f"{schedules}__valid_from", f"{schedules}__dtstart")
    return Coalesce(f"{schedules}__valid_to", models.Case(models.When(**once, then=first_day)))


def _last_night(schedules: str) -> models.Case:
    """Return an expression for the last day of each schedule whose sessions go on past midnight."""
    overnight = {
        f"{schedules}__closes_at__gt": time(0),
        f"{schedules}__closes_at__lte": models.F(f"{schedules}__opens_at"),
    }
    return models.Case(models.When(**overnight, then=_last_day(schedules)))


@lru_cache(maxsize=8)
def is_over(today: date) -> models.Q:
    """Match events whose dates have all passed. The filter is slow to build, so it is shared."""
    dated = models.Q(schedules__isnull=False) | models.Q(places__schedules__isnull=False)
    upcoming = models.Q(ends__gte=today) | models.Q(ends_there__gte=today)
    yesterday = today - timedelta(days=1)
    upcoming |= models.Q(last_night=yesterday) | models.Q(last_night_there=yesterday)
    upcoming |= models.Q(schedules__isnull=False, ends=None)
    upcoming |= models.Q(places__schedules__isnull=False, ends_there=None)
    # Correlated, so that the database reads the schedules of events only.
    event = Service.objects.filter(pk=models.OuterRef("pk"))
    with_ends = event.alias(
        ends=_last_day("schedules"),
        ends_there=_last_day("places__schedules"),
        last_night=_last_night("schedules"),
        last_night_there=_last_night("places__schedules"),
    )
    return models.Q(kind=Kind.EVENT) & models.Exists(event.filter(dated)) & ~models.Exists(with_ends.filter(upcoming))


class ServiceQuerySet(PreDeleteQuerySet["Service"]):
    def published(self) -> "ServiceQuerySet":
        """Return listings that are visible to the public."""
        return self.filter(IS_PUBLISHED)

    def published_or_hidden(self) -> "ServiceQuerySet":
        """Return active listings, including those hidden until they are confirmed."""
        return self.filter(IS_PUBLISHED_OR_HIDDEN)

    def unmerged(self) -> "ServiceQuerySet":
        """Leave out duplicates that were merged into another listing."""
        return self.filter(merged_into=None)

    def at_slug(self, slug: str) -> "ServiceQuerySet":
        """Return the listing with this slug, or the one that it was merged into."""
        named = Service.objects.filter(slug=slug).order_by()
        return self.filter(pk__in=named.values(current=Coalesce("merged_into", "pk", output_field=models.UUIDField())))

    def suspended(self) -> "ServiceQuerySet":
        return self.filter(suspended_on__isnull=False)

    def taken_down(self) -> "ServiceQuerySet":
        """Return suspended listings that were once public, so that API clients may have a copy."""
        once = Service.history.filter(status__in=PUBLIC_STATUSES, suspended_on=None, hidden_on=None)
        return self.suspended().filter(pk__in=once.order_by().values("id"))

    def hidden(self) -> "ServiceQuerySet":
        """Return listings that are hidden only because they are overdue for a check."""
        return self.published_or_hidden().filter(hidden_on__isnull=False)

    def with_pending_change(self) -> "ServiceQuerySet":
        """Return listings with a change request awaiting review. They cannot be confirmed until it is decided."""
        waiting = Service.objects.filter(patches__sent_at__isnull=False, patches__closed_at=None).order_by()
        return self.filter(pk__in=waiting.values("pk"))

    def over(self, today: date) -> "ServiceQuerySet":
        return self.filter(is_over(today))

    def not_over(self, today: date) -> "ServiceQuerySet":
        return self.filter(~is_over(today))

    def subject_to_review(self, today: date) -> "ServiceQuerySet":
        """Return the listings that people are expected to check regularly."""
        return self.published_or_hidden().not_over(today).exclude(IS_REGISTER_ONLY)

    def of_kind(self, kind: str) -> "ServiceQuerySet":
        return self.filter(kind=kind)

    def of_type(self, code: str) -> "ServiceQuerySet":
        """Return listings with one of `TYPE_CHOICES`."""
        if code == PLACE:
            return self.filter(is_place_to_go=True)
        return self.of_kind(code).exclude(is_place_to_go=True)

    def for_age(self, age: float) -> "ServiceQuerySet":
        """Return listings open to this age, including with an EHC plan. A missing limit is unbounded."""
        young_enough = models.Q(maximum_age__isnull=True) | models.Q(maximum_age__gte=age)
        young_enough |= models.Q(maximum_age_with_plan__gte=age) | models.Q(maximum_age=int(age))
        return self.filter(young_enough, models.Q(minimum_age__isnull=True) | models.Q(minimum_age__lte=oldest_at(age)))

    def about(self, vocabulary: str, codes: Collection[str]) -> "ServiceQuerySet":
        """Return listings tagged with any of these terms or their descendants."""
        condition = has_term(vocabulary, codes)
        if vocabulary == "need" and NO_DIAGNOSIS in codes:
            condition |= models.Q(diagnosis__in=WITHOUT_DIAGNOSIS)
        return self.filter(condition)

    def gone_from(self, source: str) -> "ServiceQuerySet":
        """Return listings that have been removed from `source`."""
        return self.filter(sources__source=source, sources__gone_on__isnull=False).distinct()

    def with_unmapped_terms(self) -> "ServiceQuerySet":
        """Return listings with imported categories that have no mapping."""
        return self.exclude(unmapped_terms=[])

    def needing_masking(self) -> "ServiceQuerySet":
        """Return listings whose text could reveal a confidential address or contact, their own or their
        organisation's.
        """
        # The same listings as `with_own_confidential_data()`, found from the few confidential rows.
        people = apps.get_model("localoffer", "Contact").objects.filter(is_personal=True, agreed_on=None).order_by()
        venues = Location.objects.secret().order_by()
        keys = people.values("service").union(
            people.values("service_at_location__service"), venues.values("services__service"), venues.values("left_by")
        )
        own = Service.objects.filter(pk__in=keys).order_by()
        of_organization = models.Q(organization__in=own.exclude(organization=None).values("organization"))
        of_organization |= models.Q(organization__in=Location.objects.secret().order_by().values("organization"))
        return self.filter(models.Q(pk__in=own.values("pk")) | of_organization)

    def possibly_about_danger(self) -> "ServiceQuerySet":
        """Return listings that mention abuse or have a confidential address, where `is_about_danger` is not set."""
        is_suspected = models.Q(description__iregex=ABUSE_PATTERN) | models.Q(places__location__mask_exact_address=True)
        return self.filter(is_suspected, is_about_danger=None).distinct()

    def with_confidential_venue(self) -> "ServiceQuerySet":
        """Return listings where they or their organisation have a confidential address."""
        return self.filter(_has_confidential_venue())

    def with_own_confidential_data(self) -> "ServiceQuerySet":
        """Return listings with a current or former confidential venue, or a personal contact without consent."""
        return self.filter(_has_own_confidential_data())

    def with_secrets(self) -> "ServiceQuerySet":
        """Prefetch the data that `privacy.masking` needs."""
        return self.select_related("organization").prefetch_related(
            *get_organization_masking_prefetches("organization__"),
            "places__location",
            "left_places",
            "contacts",
            "places__contacts",
            "phones",
        )

    def with_prices(self) -> "ServiceQuerySet":
        return self.prefetch_related("cost_options", "places__cost_options")

    def with_content(self) -> "ServiceQuerySet":
        """Prefetch all that a listing says, which is enough to mask it and to serialise it for the API."""
        terms = Term.everything.select_related("vocabulary", "parent__parent").order_by()
        summaries = self.with_secrets().with_prices()
        return summaries.prefetch_related(
            models.Prefetch("terms__term", terms),
            models.Prefetch("places__location__accessibility__point", terms),
            "organization__identifiers",
            "schedules",
            "answers",
            "languages",
            "service_areas",
            "places__schedules",
            "places__phones",
        )

    def with_parts(self) -> "ServiceQuerySet":
        """Prefetch everything that a listing page or search document reads."""
        listings = self.with_content().select_related("school")
        return listings.prefetch_related(
            models.Prefetch("places__location__accessibility__confirmations", to_attr="confirmation_list"),
            models.Prefetch("places__confirmations", to_attr="confirmation_list"),
            "sources",
        )


class Service(PreDeleteMixin, Tracked, ClusterableModel):
    """A listing. The `checked_*` fields mirror its latest confirmation and are never set by editing."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    slug = models.SlugField("address", max_length=120, unique=True, editable=False)
    organization = models.ForeignKey(
        Organization,
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="services",
        verbose_name="organisation",
    )
    name = models.CharField(max_length=255)
    alternate_name = models.CharField("alternative name", max_length=255, blank=True)
    also_called = Lines(help_text="Other names that families might search for. Enter one per line.")
    kind = models.CharField("type", max_length=20, choices=Kind, default=Kind.SERVICE)
    status = models.CharField(max_length=20, choices=Status, default=Status.ACTIVE)
    alert = models.TextField("notice", blank=True, help_text="Shown as a warning at the top of the page.")
    is_about_danger = models.BooleanField(
        "about danger or abuse",
        null=True,
        blank=True,
        help_text="For example, a refuge. The page gets an “Exit this page” button and is not saved for offline use. "
        "If you choose “Unknown”, this is worked out from the listing’s names.",
    )
    description = models.TextField(blank=True)
    is_place_to_go = models.BooleanField(
        "place to go",
        null=True,
        blank=True,
        default=None,  # an import may suggest an answer until an editor gives one
    )
    url = models.URLField("website", max_length=500, blank=True)
    email = models.EmailField(blank=True)
    photo = models.ForeignKey(
        get_image_model_string(),
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        help_text="Get consent from anyone who can be recognised. Do not show a venue with a confidential address.",
    )
    photo_alt = models.CharField(
        "photo alt text", max_length=255, blank=True, help_text="Describe the photo for people who cannot see it."
    )
    drawing = models.CharField(
        max_length=20,
        choices=Scene,
        blank=True,
        default="",
        db_default="",
        help_text="Shown if there is no photo. Leave blank for one that suits the name, description or topic.",
    )
    logo = models.ForeignKey(
        get_image_model_string(), on_delete=models.SET_NULL, null=True, blank=True, related_name="+"
    )
    statutory = Lines("statutory requirements")

    minimum_age = models.FloatField(null=True, blank=True, validators=AGE)
    maximum_age = models.FloatField(null=True, blank=True, validators=AGE)
    maximum_age_with_plan = models.FloatField(
        "maximum age with an EHC plan",
        null=True,
        blank=True,
        validators=AGE,
        help_text="Only if higher than the maximum age.",
    )
    eligibility_description = models.TextField("eligibility", blank=True)
    tier = models.CharField("level of support", max_length=20, choices=Tier, blank=True)
    short_break = models.BooleanField("counts as a short break", null=True, blank=True)
    short_break_kinds = Ticks(
        "types of short break",
        among=ShortBreakKind.choices,
        help_text="Used in the short breaks statement. Leave blank to work this out from the opening times.",
    )
    diagnosis = models.CharField(max_length=20, choices=Diagnosis, default=Diagnosis.NOT_ASKED)
    plan = models.CharField("EHC plan", max_length=20, choices=Plan, default=Plan.NOT_ASKED)
    carer = models.CharField("parents and carers", max_length=20, choices=Carer, default=Carer.NOT_ASKED)
    who_decides = models.TextField(
        blank=True,
        help_text="Who decides whether a child is eligible. For example, “The SENCO and the council’s panel”.",
    )
    referral = Ticks("referral routes", among=Referral.choices)
    booking = models.CharField(
        max_length=20,
        choices=Booking,
        blank=True,
        default="",
        db_default="",
        help_text="Leave blank if you do not know, or if it depends on the session.",
    )
    application_process = models.TextField("how to apply", blank=True)

    waiting_open = models.BooleanField("spaces available or waiting list open", null=True, blank=True)
    waiting_weeks = models.PositiveIntegerField("wait in weeks", null=True, blank=True)
    waiting_as_of = models.DateField("correct as of", null=True, blank=True)
    wait_time = models.TextField("waiting time", blank=True)
    waiting_meanwhile = models.TextField("support while waiting", blank=True)

    admission_places = models.TextField(
        "number and type of places",
        blank=True,
        help_text="How many places there are, who they are for and how many are available.",
    )
    admission_process = models.TextField("admissions process and deadlines", blank=True)

    interpretation_services = models.TextField("interpreters", blank=True)
    accreditations = models.TextField(blank=True)

    delivery = Ticks("how it is delivered", among=Delivery.choices)
    reach = models.CharField("area covered", max_length=10, choices=Reach, default=Reach.PLACE)
    fees = models.TextField(
        "help with costs", blank=True, help_text="For example, bursaries. Put what it costs under Prices."
    )

    checked_on = models.DateField(null=True, blank=True, editable=False)
    checked_by = models.CharField(max_length=10, choices=CheckedBy, blank=True, editable=False)
    checked_role = models.CharField(max_length=200, blank=True, editable=False)
    # When it was flagged as possibly wrong, and when it was hidden for being overdue.
    flagged_on = models.DateField(null=True, blank=True, editable=False)
    hidden_on = models.DateField(null=True, blank=True, editable=False)
    # The private reason is in `suspensions`.
    suspended_on = models.DateField(null=True, blank=True, editable=False)
    assured_date = models.DateField("assured on", null=True, blank=True, editable=False)
    assurer_email = models.EmailField(blank=True, editable=False)

    # Former venues. Old text may still mention a confidential address (`privacy.masking`).
    left_places = models.ManyToManyField(Location, related_name="left_by", blank=True, editable=False)

    old_urls = OldUrls(
        "old web addresses",
        help_text="This listing’s pages on your previous website, one per line. Each redirects here, unless a page, "
        "a redirect or another listing already uses it.",
    )

    # The listing that now stands for this duplicate. After a chain of merges, it is the last one.
    merged_into = models.ForeignKey(
        "self", on_delete=models.SET_NULL, null=True, blank=True, editable=False, related_name="+"
    )
    # The sources of the duplicates that were merged into this listing, which its page credits.
    merged_sources = models.JSONField(default=list, blank=True, editable=False)

    # The primary source. `sources` has all of them.
    source = models.CharField(max_length=255, blank=True, editable=False)
    source_id = models.CharField(max_length=255, blank=True, editable=False)
    source_modified_at = models.DateTimeField(null=True, blank=True, editable=False)
    # Imported categories with no mapping, each with the keys vocabulary and name.
    unmapped_terms = models.JSONField(default=list, blank=True, editable=False)
    extra = models.JSONField("what a source says besides", default=dict, blank=True, editable=False)
    # Hashes of the sentences about booking, spaces and referral that an editor has answered, by question.
    joining_read = models.JSONField("booking checked", null=True, blank=True, editable=False)

    objects = ServiceQuerySet.as_manager()
    history = History()

    class Meta:
        ordering = ["name"]
        verbose_name = "listing"
        permissions = [("suspend_service", "Can suspend a listing, read why and lift it")]
        indexes = [
            models.Index(fields=["name", "id"], condition=models.Q(short_break=True), name="short_break_by_name")
        ]

    def __str__(self) -> str:
        return self.name

    def clean(self) -> None:
        super().clean()
        if self.minimum_age is not None and self.maximum_age is not None and self.maximum_age < self.minimum_age:
            raise field_error(
                "maximum_age", "The maximum age cannot be lower than the minimum age.", "invalid_age_range"
            )
        if self.photo_id and not self.photo_alt.strip():
            raise field_error("photo_alt", "Enter alt text for the photo.", "required")

    def save(self, *args: Any, **kwargs: Any) -> None:
        if not self.slug:
            self.slug = ServiceSlug.take([(self.id, self.name)])[self.id]
        if self.merged_into_id:
            self.status = Status.DEFUNCT
        super().save(*args, **kwargs)

    def get_absolute_url(self) -> str:
        return reverse("localoffer:service", args=[self.slug])

    @property
    def runs(self) -> bool:
        """See `ServiceQuerySet.published_or_hidden()`."""
        return self.status in PUBLIC_STATUSES and self.suspended_on is None

    @property
    def is_public(self) -> bool:
        return self.runs and self.hidden_on is None

    @property
    def public_status(self) -> str:
        """The status label, taking suspension and hiding into account."""
        if self.suspended_on:
            return "Suspended"
        if self.hidden_on and self.status in PUBLIC_STATUSES:
            return "Hidden until confirmed"
        return str(self.get_status_display())

    @property
    def type_name(self) -> str:
        """The label for its type. A place to go keeps its `kind`, which the API gives."""
        return PLACE_TO_GO if self.is_place_to_go else str(self.get_kind_display())

    @property
    def type_code(self) -> str:
        """Its value among `TYPE_CHOICES`."""
        return PLACE if self.is_place_to_go else self.kind

    @property
    def public_kind(self) -> str:
        """The kind that it behaves as. Every place to go is an activity, however it is stored."""
        return Kind.ACTIVITY if self.is_place_to_go else self.kind

    def get_type_changes(self, code: str) -> dict[str, Any]:
        """Return the field values that must change to give it one of `TYPE_CHOICES`."""
        changes: dict[str, Any] = {}
        if (code == PLACE) != bool(self.is_place_to_go):
            changes["is_place_to_go"] = code == PLACE
        if code not in (PLACE, self.kind):
            changes["kind"] = code
        elif changes.get("is_place_to_go") and self.kind not in PLACE_KINDS:
            changes["kind"] = Kind.ACTIVITY.value
        return changes

    @property
    def is_closed(self) -> bool:
        return self.status == Status.TEMPORARILY_CLOSED

    @property
    def availability(self) -> Availability:
        """Today's availability. Show this to the public, instead of the `waiting_` fields."""
        return get_availability(self, settable_clock.today())

    @property
    def reaches_anywhere(self) -> bool:
        """Whether it can be used without visiting a venue: area-wide, at home, by phone or online.

        Assumed true for a listing with no physical venue, unless it is marked as in person.
        """
        if self.reach != Reach.PLACE or set(self.delivery) - {Delivery.IN_PERSON}:
            return True
        kinds = {place.location.location_type for place in self.places.all()}
        return LocationType.VIRTUAL in kinds or not (self.delivery or LocationType.PHYSICAL in kinds)

    @property
    def has_ended(self) -> bool:
        """Whether there is an unresolved report from the provider that it has closed."""
        return self.flagged_on is not None and self.flags.reported_closed().exists()

    @property
    def widest_age(self) -> float | None:
        """The maximum age, including with an EHC plan, or None for no limit."""
        if self.maximum_age is None:
            return None
        return max(self.maximum_age, self.maximum_age_with_plan or 0)


class ServiceSlug(models.Model):
    """Every slug a listing has had. Rows outlive the listing, so that slugs are never reused."""

    slug = models.SlugField(max_length=120, primary_key=True)
    service_id = models.UUIDField(db_index=True)

    class Meta:
        verbose_name = "address of a listing"
        verbose_name_plural = "addresses of listings"

    def __str__(self) -> str:
        return self.slug

    @staticmethod
    def of(name: str) -> str:
        """Return the preferred slug for a name."""
        return slugify(name)[:80].strip("-") or "listing"

    @staticmethod
    def take(services: list[tuple[uuid.UUID, str]]) -> dict[uuid.UUID, str]:
        """Reserve a slug for each (ID, name), adding part of the ID if the name is in use."""
        options = {key: [ServiceSlug.of(name)] for key, name in services}
        for key, slugs in options.items():
            slugs += [f"{slugs[0]}-{key.hex[:8]}", f"{slugs[0]}-{key.hex}"]
        candidates = [slug for slugs in options.values() for slug in slugs]
        owners = dict(ServiceSlug.objects.filter(slug__in=candidates).values_list("slug", "service_id"))
        reserved: dict[uuid.UUID, str] = {}
        for key, slugs in options.items():
            slug = next(slug for slug in slugs if owners.get(slug, key) == key)
            owners[slug] = key
            reserved[key] = slug
        ServiceSlug.objects.bulk_create(
            [ServiceSlug(slug=slug, service_id=key) for key, slug in reserved.items()], ignore_conflicts=True
        )
        return reserved
