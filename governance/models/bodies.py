"""People, bodies, terms of reference, seats and appointments.

All are dated, because what counts is what was true on the day of a meeting. The ledger refers to people by ID, so that
a name is stored only here and can be erased."""

import secrets
from datetime import date

from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q

from governance.models.base import GovernedQuerySet, Ledgered
from signpost.database.erasure import ERASED
from signpost.database.history import History
from signpost.dates import format_date


def new_salt() -> str:
    return secrets.token_hex(16)


class Person(Ledgered):
    """Someone who takes part in governance. Most never sign in, so the account is optional."""

    name = models.CharField(max_length=200)
    organisation = models.CharField(max_length=200, blank=True)
    email = models.EmailField(
        "email address",
        blank=True,
        help_text="For agendas. Leave blank to use their account’s address. Never published.",
    )
    user = models.OneToOneField(
        settings.AUTH_USER_MODEL,
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="person",
        verbose_name="user account",
    )
    # Keys the ledger's digests of the fields above. It changes on every save, so that erasure makes them
    # unverifiable.
    salt = models.CharField(max_length=32, default=new_salt, editable=False)

    history = History()

    class Meta:
        ordering = ["name"]
        verbose_name_plural = "people"

    def __str__(self) -> str:
        return self.name

    @property
    def is_deactivated(self) -> bool:
        return self.user is not None and not self.user.is_active

    @property
    def contact_email(self) -> str:
        """The address at which they can be reached, or an empty string. A deactivated account ends all email."""
        if self.is_deactivated:
            return ""
        if self.email and ERASED not in self.email:
            return self.email
        return self.user.email if self.user else ""


class DatedQuerySet(GovernedQuerySet):
    def on(self, day: date) -> "DatedQuerySet":
        """Return the rows in force on `day`."""
        return self.filter(Q(valid_from__lte=day), Q(valid_to__isnull=True) | Q(valid_to__gte=day))


class Dated(Ledgered):
    """A row that is valid for an inclusive date range. No end date means until further notice."""

    valid_from = models.DateField("start date")
    valid_to = models.DateField("end date", null=True, blank=True)

    objects = DatedQuerySet.as_manager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    class Meta:
        abstract = True

    def clean(self) -> None:
        if self.valid_from and self.valid_to and self.valid_to < self.valid_from:
            raise ValidationError(
                {
                    "valid_to": ValidationError(
                        "The end date must be on or after the start date.", code="end_before_start"
                    )
                }
            )


class LegalKind(models.TextChoices):
    COUNCIL_COMMITTEE = "council_committee", "Council committee"
    SCRUTINY = "scrutiny", "Scrutiny"
    EXECUTIVE = "executive", "Executive"
    INDIVIDUAL_MEMBER = "individual_member", "Individual member"
    OFFICER = "officer", "Officer"
    PARTNERSHIP = "partnership", "Partnership without statutory power"
    ORGANISATION = "organisation", "Other organisation"
    WORKSHOP = "workshop", "Workshop"


class Body(Ledgered):
    """A board, committee or workshop."""

    class OfficialRecord(models.TextChoices):
        HERE = "here", "In Signpost"
        EXTERNAL = "external", "Another team runs its meetings and keeps its record"
        ELSEWHERE = "elsewhere", "Meetings are run in Signpost, but the signed minutes are in another system"

    name = models.CharField(max_length=200, unique=True)
    slug = models.SlugField("web address", max_length=100, unique=True)
    official_record = models.CharField(
        max_length=10,
        choices=OfficialRecord,
        default=OfficialRecord.HERE,
        help_text="If another team keeps the record, the board needs no members, quorum or chair in Signpost.",
    )
    official_record_url = models.URLField("official record URL", blank=True)
    # The committee's number (CId) in Modern.gov, when its official record is there.
    modern_gov_id = models.PositiveIntegerField("Modern.gov committee ID", null=True, blank=True)
    about = models.TextField("description", blank=True, help_text="One sentence, shown to the public.")
    how_to_attend = models.TextField(
        blank=True, help_text="How the public can attend, ask a question or request another format."
    )
    clerk_contact = models.CharField(
        "clerk’s contact details",
        max_length=300,
        blank=True,
        help_text="Published on agendas. For example, a name and the team’s email address or phone number.",
    )
    # Oldest first, as {"name": "SEND Board", "until": "2026-06-11"}. The date is inclusive.
    former_names = models.JSONField(default=list, blank=True, editable=False)

    history = History()

    # All its terms of reference, if a page has loaded them for `terms_of_reference.in_force()`.
    loaded_terms: "list[Terms] | None" = None

    class Meta:
        ordering = ["name"]
        verbose_name = "committee or board"
        verbose_name_plural = "committees and boards"

    def __str__(self) -> str:
        return self.name

    def load_terms(self) -> None:
        """Load its terms of reference once, for a page whose rules ask for them many times."""
        self.loaded_terms = list(self.terms.all())

    @property
    def is_recorded_elsewhere(self) -> bool:
        """Whether another team runs its meetings. Signpost records what it decided, and never judges its procedure."""
        return self.official_record == self.OfficialRecord.EXTERNAL

    @property
    def has_minutes_elsewhere(self) -> bool:
        """Whether its signed minutes are in another system, wherever its meetings are run."""
        return self.official_record != self.OfficialRecord.HERE

    @property
    def folded_former_names(self) -> set[str]:
        """The former names, case-folded."""
        return {former["name"].casefold() for former in self.former_names}

    def name_on(self, day: date) -> str:
        """Return the body's name on `day`, which is the name shown for its business on that date."""
        former = [entry["name"] for entry in self.former_names if entry["until"] >= day.isoformat()]
        return former[0] if former else self.name


class Terms(Dated):
    """A body's terms of reference for a period: its legal type, quorum and procedures."""

    class Quorum(models.TextChoices):
        RULE = "rule", "Minimum number of members"
        NONE = "none", "None in the terms of reference"
        NOT_RECORDED = "not_recorded", "Not recorded"

    class Deciding(models.TextChoices):
        VOTES = "votes", "By vote"
        CONSENSUS = "consensus", "By consensus"
        NOT_RECORDED = "not_recorded", "Not recorded"

    class Confirming(models.TextChoices):
        CHAIR = "chair", "The chair signs in to confirm"
        LINK = "link", "The chair confirms using a one-time link"
        SHEET = "sheet", "A second officer confirms against the signed sheet"

    class Publishing(models.TextChoices):
        CONFIRMED = "confirmed", "When they are confirmed"
        RECORDED = "recorded", "As soon as they are recorded"

    # These apply only to meetings that are run in Signpost.
    PROCEDURE_FIELDS = (
        *("quorum", "quorum_rule", "deciding", "casting_vote", "substitutes"),
        *("confirming", "publishing", "papers_days", "call_in_members"),
    )

    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="terms", verbose_name="committee or board")
    legal_kind = models.CharField("type of board or committee", max_length=20, choices=LegalKind)
    quorum = models.CharField(max_length=15, choices=Quorum, default=Quorum.NOT_RECORDED)
    # For example, at least 7 members including 1 councillor. See governance/rules/quorum.py for the format.
    quorum_rule = models.JSONField(default=dict, blank=True)
    clause = models.CharField(max_length=200, blank=True, help_text="The relevant clause, for example “paragraph 6”.")
    edition = models.ForeignKey(
        "governance.Edition",
        null=True,
        blank=True,
        on_delete=models.PROTECT,
        related_name="+",
        help_text="The terms of reference themselves, when they are held here.",
        verbose_name="document version",
    )
    deciding = models.CharField("decision method", max_length=15, choices=Deciding, default=Deciding.NOT_RECORDED)
    casting_vote = models.BooleanField(default=False, help_text="The chair has a casting vote if there is a tie.")
    substitutes = models.BooleanField(default=False, help_text="A member may send a substitute.")
    confirming = models.CharField("confirmation method", max_length=10, choices=Confirming, default=Confirming.CHAIR)
    # The default is for upgraded sites and scripts. Forms and onboarding choose `CONFIRMED`.
    publishing = models.CharField(
        "decisions become public", max_length=10, choices=Publishing, default=Publishing.RECORDED
    )
    papers_days = models.PositiveSmallIntegerField(
        "notice period for papers",
        default=5,
        help_text="Clear days between the papers and the meeting (Local Government Act 1972, section 100B).",
    )
    # Blank if its decisions cannot be called in.
    call_in_days = models.PositiveSmallIntegerField(
        "call-in period",
        null=True,
        blank=True,
        help_text="Working days after publication in which a decision may be called in.",
    )
    call_in_until = models.TimeField(
        "call-in deadline", null=True, blank=True, help_text="The time on the last day of the call-in period."
    )
    call_in_members = models.PositiveSmallIntegerField(
        "signatures needed for a call-in", default=3, help_text="How many members must sign a call-in."
    )

    history = History()

    class Meta:
        verbose_name = "terms of reference"
        ordering = ["body", "valid_from"]
        verbose_name_plural = "terms of reference"
        constraints = [
            models.CheckConstraint(
                condition=Q(valid_to__isnull=True) | Q(valid_to__gte=F("valid_from")), name="terms_end_after_start"
            )
        ]

    def __str__(self) -> str:
        return f"{self.body}: terms from {format_date(self.valid_from)}"


class Post(models.TextChoices):
    CHAIR = "chair", "Chair"
    VICE_CHAIR = "vice_chair", "Vice chair"
    CLERK = "clerk", "Clerk"
    LEAD_OFFICER = "lead_officer", "Lead officer"
    SCRUTINY_OFFICER = "scrutiny_officer", "Scrutiny officer"
    # Responds to scrutiny recommendations on behalf of the body.
    RESPONDER = "responder", "Responder"
    MONITORING_OFFICER = "monitoring_officer", "Monitoring officer"
    DATA_PROTECTION_OFFICER = "data_protection_officer", "Data protection officer"


# Posts held for the whole council, not at one body.
COUNCIL_WIDE = (Post.MONITORING_OFFICER, Post.DATA_PROTECTION_OFFICER)


class Appointment(Dated):
    """A person's post at a body for a period. Appointments are the source of authority."""

    person = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="appointments")
    body = models.ForeignKey(
        Body,
        null=True,
        blank=True,
        on_delete=models.PROTECT,
        related_name="appointments",
        help_text="Empty for the monitoring officer and the data protection officer, who act for the whole council.",
        verbose_name="committee or board",
    )
    post = models.CharField(max_length=30, choices=Post)

    history = History()

    class Meta:
        ordering = ["body", "post", "valid_from"]
        constraints = [
            models.CheckConstraint(
                condition=Q(valid_to__isnull=True) | Q(valid_to__gte=F("valid_from")),
                name="appointment_end_after_start",
            ),
            models.CheckConstraint(
                condition=Q(body__isnull=True, post__in=COUNCIL_WIDE)
                | Q(body__isnull=False) & ~Q(post__in=COUNCIL_WIDE),
                name="appointment_at_a_body_or_council_wide",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.person}, {self.get_post_display().lower()} of {self.body or 'the council'}"


class Seat(models.TextChoices):
    """The kinds of seat a composite quorum counts."""

    COUNCILLOR = "councillor", "councillor"
    NHS = "nhs", "NHS representative"
    PUBLIC_HEALTH = "public_health", "Director of Public Health"
    COUNCIL_OFFICER = "council_officer", "council officer"
    PARENT_CARER = "parent_carer", "parent carer representative"
    YOUNG_PERSON = "young_person", "young people’s representative"
    SCHOOL = "school", "school or setting leader"
    VOLUNTARY = "voluntary", "voluntary sector representative"
    OTHER = "other", "other member"


class Membership(Dated):
    """A seat on a body, held by a person for a time."""

    class PublicForm(models.TextChoices):
        NAME = "name", "Name"
        POST = "post", "Job title"
        SEAT = "seat", "Seat"

    person = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="memberships")
    body = models.ForeignKey(
        Body, on_delete=models.PROTECT, related_name="memberships", verbose_name="committee or board"
    )
    seat = models.CharField(max_length=20, choices=Seat)
    post_title = models.CharField(
        "job title", max_length=200, blank=True, help_text="For example “Director of Education”."
    )
    voting = models.BooleanField(default=True)
    substitute = models.BooleanField(
        default=False,
        help_text="A substitute votes and counts towards the quorum only when standing in for an absent member.",
    )
    public_form = models.CharField("shown to the public as", max_length=5, choices=PublicForm, default=PublicForm.SEAT)

    history = History()

    class Meta:
        ordering = ["body", "seat", "person"]
        constraints = [
            models.CheckConstraint(
                condition=Q(valid_to__isnull=True) | Q(valid_to__gte=F("valid_from")), name="membership_end_after_start"
            )
        ]

    def __str__(self) -> str:
        return f"{self.person} ({self.get_seat_display()})"

    @property
    def public_name(self) -> str:
        """The member's public name, job title or seat. Falls back to the seat after erasure."""
        label = ""
        if self.public_form == self.PublicForm.NAME:
            label = self.person.name
        elif self.public_form == self.PublicForm.POST:
            label = self.post_title
        return label if label and ERASED not in label else self.anonymous_name

    @property
    def anonymous_name(self) -> str:
        """The seat as an anonymous label, such as “a councillor” or “an NHS representative”."""
        article = "an" if self.seat in (Seat.NHS, Seat.OTHER) else "a"
        return f"{article} {self.get_seat_display()}"
