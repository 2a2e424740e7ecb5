"""A decision and its queries. Decisions are append-only, so a correction is a new decision."""

from datetime import date, datetime
from functools import cached_property
from typing import Any

from django.apps import apps
from django.db import models
from django.db.models import Exists, F, OuterRef, Q, Value
from django.db.models.functions import Cast, Concat
from django.urls import reverse
from django.utils import timezone
from django.utils.text import get_text_list

from governance.models.base import AppendOnly, GovernedQuerySet
from governance.models.bodies import Body, Membership, Person
from governance.models.ledger import LedgerEntry
from governance.models.meetings import AgendaItem, Minutes
from governance.models.snapshots import Pin
from governance.models.submissions import CLOSED, Access, Basis, Submission
from governance.states import GRANTING, Outcome
from signpost.dates import format_date

# The bases of decisions made between meetings.
OUTSIDE_A_MEETING = (Basis.DELEGATED, Basis.CHAIRS_ACTION, Basis.WRITTEN_PROCEDURE, Basis.INDIVIDUAL_EXECUTIVE)

# The bases of decisions copied from an official record, which need no confirmation here.
FROM_ANOTHER_RECORD = (Basis.IMPORTED, Basis.EXTERNAL)

# The ledger actions that create a decision or correct its date. The latest is its record.
RECORDING_ACTIONS = ("decision.recorded", "decision.struck_out", "decision.imported", "decision.redated")

# Stored in place of a fact that a historical source does not give.
NOT_STATED = "not stated"


class Status(models.TextChoices):
    """A record's current status, with the label shown in lists."""

    CURRENT = "current", "current"
    # Recorded again, which is possible only before confirmation or for an imported decision.
    REPLACED = "replaced", "replaced"
    # Unconfirmed, and about a decision that no longer applies.
    MOOT = "moot", "moot"
    CORRECTED = "corrected", "corrected since"
    RESCINDED = "rescinded", "rescinded since"
    SENT_BACK = "sent_back", "not implemented: sent back to be decided again"


# An ordering in which a correction has the date of the decision that it corrects.
LATEST_FIRST = (F("current__original_date").desc(nulls_last=True), "-pk")

# Lookup prefixes for a decision, the decision it concerns, and the one that concerns in turn.
CONCERNS_PREFIXES = ("", "concerns__", "concerns__concerns__")


def kept_private(way: str = "") -> Q:
    """Return a filter for decisions taken in private between meetings and not opened since. `way` is a lookup
    prefix.
    """
    return Q(**{f"{way}access__in": CLOSED, f"{way}opening__isnull": True})


def taken_in_private(way: str = "") -> Q:
    """Return a filter for private decisions, at or between meetings. `way` is a lookup prefix."""
    return kept_private(way) | Q(**{f"{way}agenda_item__access__in": CLOSED})


_SETTLED = Q(confirmation__isnull=False) | Q(basis__in=FROM_ANOTHER_RECORD)
# A clerical correction that is stored as a decision. See `Decision.is_text_correction`.
_TEXT_CORRECTION = Q(kind="resolution", pin__isnull=False, submission__isnull=True, concerns__isnull=False)
# `Decision.is_direct_correction` for a decision at a meeting, and `Decision.is_mistake`.
_DIRECT_CORRECTION = Q(kind="correction", concerns__agenda_item=F("agenda_item"))
_VOIDS_DRAFT = Q(kind="resolution", outcome=Outcome.ENTERED_BY_MISTAKE)
UNCONFIRMED_CORRECTION = Q(kind="correction", current__settled_at=None)

# A row alone is not proof.
_SUBJECT = Concat(Value("decision:"), Cast(OuterRef("pk"), models.CharField()))
IN_LEDGER = Exists(LedgerEntry.objects.filter(subject=_SUBJECT, action__in=RECORDING_ACTIONS))


class DecisionQuerySet(GovernedQuerySet):
    """Filters on each record's `DecisionState`, and on who may read it. Start a public page from `open()`."""

    def exclude_replaced(self) -> "DecisionQuerySet":
        return self.exclude(current__status=Status.REPLACED)

    def exclude_voided(self) -> "DecisionQuerySet":
        return self.filter(current__is_void=False)

    def unconfirmed(self) -> "DecisionQuerySet":
        """Return the decisions that await confirmation."""
        return self.filter(current__settled_at=None).exclude(current__status__in=(Status.REPLACED, Status.MOOT))

    def confirmed_or_imported(self) -> "DecisionQuerySet":
        return self.exclude_replaced().filter(current__settled_at__isnull=False)

    def still_valid(self, *, in_force_from: date | F | None = None) -> "DecisionQuerySet":
        """Return settled decisions that have not been rescinded, corrected or referred back on a call-in.

        With `in_force_from`, ignore rescissions and corrections settled on or after that date.
        """
        if in_force_from is None:
            return self.filter(current__status=Status.CURRENT, current__settled_at__isnull=False)
        had_begun = ~Q(kind=Decision.Kind.CORRECTION) | Q(current__settled_at__date__lt=in_force_from)
        had_not_ended = Q(current__undone_at=None) | Q(current__undone_at__date__gte=in_force_from)
        return self.confirmed_or_imported().filter(had_begun, had_not_ended, current__is_sent_back=False)

    def latest_versions(self) -> "DecisionQuerySet":
        """Return one row for each decision: its last confirmed correction among these rows, or else itself.

        So the public still sees a decision whose correction is private. Filter by outcome or date afterwards.
        """
        rows = self.exclude_replaced().exclude(UNCONFIRMED_CORRECTION)
        corrections = rows.filter(kind=Decision.Kind.CORRECTION, concerns__isnull=False)
        return rows.exclude(pk__in=corrections.values("concerns"))

    def exclude_text_corrections(self) -> "DecisionQuerySet":
        """Exclude clerical corrections and the entries that void them, which are not a board's decisions."""
        corrections = Decision.records.filter(_TEXT_CORRECTION).order_by().values("pk")
        return self.exclude(_TEXT_CORRECTION).exclude(replaces__in=corrections)

    def published(self) -> "DecisionQuerySet":
        """Return the decisions that are not, or are no longer, under embargo. Every public page follows this rule.

        An embargo ends with confirmation, the notice that starts call-in, or the meeting's published minutes. It never
        ends for a version that was replaced or voided first. `open()` also leaves out exempt decisions.
        """
        minutes = Minutes.objects.filter(meeting=OuterRef("agenda_item__meeting"), is_unpublished=False)
        # Minutes show an officer's correction only once it is confirmed.
        is_minuted = Q(Exists(minutes), replaced_by__isnull=True) & ~_DIRECT_CORRECTION
        has_ended = _SETTLED | Q(published_notice__isnull=False) | is_minuted
        was_public_when_replaced = Q(replaced_by__is_embargoed=False)
        return self.filter(Q(is_embargoed=False) | was_public_when_replaced | (has_ended & ~_VOIDS_DRAFT))

    def unpublished(self) -> "DecisionQuerySet":
        return self.filter(~Exists(Decision.records.published().filter(pk=OuterRef("pk"))), is_embargoed=True)

    def open(self) -> "DecisionQuerySet":
        """Return the public decisions, redacted.

        A correction or rescission of a private decision is private, as is the discharge of such a correction's
        condition. A public decision stays public if its text is later considered in private.
        """
        queryset = self.filter(IN_LEDGER).published()
        for prefix in CONCERNS_PREFIXES:
            queryset = queryset.exclude(taken_in_private(prefix))
        return queryset.for_the_public()

    def open_in_part(self) -> "DecisionQuerySet":
        """Return the private decisions that have a public title, ground and summary to show."""
        queryset = self.filter(IN_LEDGER).published().exclude_replaced()
        queryset = queryset.filter(taken_in_private()).exclude(public_wording="")
        return queryset.select_related("body", "agenda_item__meeting__body", "confirmation").for_the_public()


class RecordManager(models.Manager.from_queryset(DecisionQuerySet)):  # type: ignore[misc]
    def get_queryset(self) -> DecisionQuerySet:
        return super().get_queryset().select_related("current")


class CurrentManager(RecordManager):
    def get_queryset(self) -> DecisionQuerySet:
        records = super().get_queryset().exclude_replaced().exclude_voided()
        return records.exclude(UNCONFIRMED_CORRECTION).exclude(current__status=Status.CORRECTED)


_FINDINGS: dict[str, str] = {Outcome.APPROVED: "Condition met", Outcome.REJECTED: "Condition not met"}


class Decision(AppendOnly):
    """One resolution of one body on one item."""

    class Kind(models.TextChoices):
        RESOLUTION = "resolution", "Resolution"
        RESCISSION = "rescission", "Rescission"
        CORRECTION = "correction", "Correction of the minutes"
        DISCHARGE = "discharge", "Discharge of a condition"

    class Urgency(models.TextChoices):
        """The Local Authorities (Executive Arrangements) (Meetings and Access to Information) (England)
        Regulations 2012, regulations 9 to 11."""

        NONE = "", "None"
        GENERAL_EXCEPTION = "general_exception", "General exception (regulation 10)"
        SPECIAL_URGENCY = "special_urgency", "Special urgency (regulation 11)"

        def describe(self, post: str) -> str:
            """Name the procedure and the post holder's part in it. A general exception needs no one's agreement."""
            return f"{self.label}, {'notified to' if self == self.GENERAL_EXCEPTION else 'agreed by'} {post}"

    body = models.ForeignKey(
        Body, on_delete=models.PROTECT, related_name="decisions", verbose_name="committee or board"
    )
    agenda_item = models.ForeignKey(
        AgendaItem, null=True, on_delete=models.PROTECT, related_name="decisions", help_text="Empty when imported."
    )
    submission = models.ForeignKey(Submission, null=True, on_delete=models.PROTECT, related_name="decisions")
    pin = models.ForeignKey(
        Pin, null=True, on_delete=models.PROTECT, related_name="decisions", verbose_name="submitted version"
    )
    title = models.CharField(max_length=255)
    kind = models.CharField(max_length=15, choices=Kind, default=Kind.RESOLUTION)
    # The decision that a rescission, correction or discharge applies to.
    concerns = models.ForeignKey("self", null=True, on_delete=models.PROTECT, related_name="later")
    outcome = models.CharField(max_length=30, choices=Outcome)
    wording = models.TextField("resolution")
    reasons = models.TextField(blank=True)
    alternatives = models.TextField("alternative options considered", blank=True)
    basis = models.CharField(max_length=25, choices=Basis, default=Basis.MEETING)
    # The authority for a decision between meetings: a recorded resolution, or a clause of the constitution.
    authorised_by = models.ForeignKey("self", null=True, on_delete=models.PROTECT, related_name="exercised")
    authority = models.CharField(max_length=300, blank=True)
    decided_by = models.ForeignKey(
        Person, null=True, on_delete=models.PROTECT, related_name="+", help_text="Who decided, outside a meeting."
    )
    # The authority that this resolution delegates between meetings, and its end date.
    delegates = models.CharField(max_length=25, choices=Basis, blank=True)
    delegates_until = models.DateField(null=True, blank=True)
    minute_number = models.CharField(max_length=20, blank=True)
    # Read `decided_on` and `shortfalls` instead of the `first_` fields, and filter on `current__decided_on`.
    first_decided_on = models.DateField(
        "decision date", db_column="decided_on", null=True, help_text="Blank if the source gives no exact date."
    )
    date_stated = models.CharField(
        "approximate date", max_length=50, blank=True, help_text="Used if the source gives no exact date."
    )
    effective_on = models.DateField(
        "effective date", null=True, help_text="If blank, the decision takes effect on the earliest permitted date."
    )
    # Votes, mover and seconder are optional: a partnership has none.
    by_consensus = models.BooleanField(null=True)
    votes_for = models.PositiveSmallIntegerField(null=True)
    votes_against = models.PositiveSmallIntegerField(null=True)
    abstentions = models.PositiveSmallIntegerField(null=True)
    casting_vote = models.BooleanField(null=True, help_text="Whether the chair used a casting vote.")
    mover = models.ForeignKey(Membership, null=True, on_delete=models.PROTECT, related_name="+")
    seconder = models.ForeignKey(Membership, null=True, on_delete=models.PROTECT, related_name="+")
    is_key = models.BooleanField("key decision", default=False)
    urgency = models.CharField(max_length=20, choices=Urgency, blank=True, default=Urgency.NONE)
    urgency_agreed_by = models.CharField(max_length=200, blank=True)
    conflicts = models.TextField(blank=True, help_text="Conflicts of interest declared to the decision-maker.")
    dispensations = models.TextField(blank=True)
    # Privacy of a decision between meetings. At a meeting, the agenda item holds this.
    access = models.CharField(max_length=20, choices=Access, default=Access.OPEN)
    exempt_paragraph = models.PositiveSmallIntegerField(null=True)
    closed_reason = models.TextField("reason for exemption", blank=True)
    # The public version of a private decision.
    public_title = models.CharField(max_length=255, blank=True)
    public_wording = models.TextField("public summary", blank=True)
    # The quorum result, as figures and sentences, calculated when the decision was recorded.
    quorum = models.JSONField(default=dict)
    # The memberships that counted for the item when it was recorded, or null if unknown.
    counted = models.JSONField(null=True)
    # Late or missing papers, notice or implications, as sentences from `decisions/shortfalls.py`, and the clerk's reason.
    first_shortfalls = models.JSONField("shortfalls", db_column="shortfalls", default=list, blank=True)
    shortfall_reason = models.TextField(blank=True)
    # Why a condition that needed a change to the text was signed off without one.
    unchanged_reason = models.TextField("reason for accepting unchanged text", blank=True)
    recorded_at = models.DateTimeField()
    recorded_by = models.ForeignKey(Person, null=True, on_delete=models.PROTECT, related_name="+")
    replaces = models.OneToOneField("self", null=True, on_delete=models.PROTECT, related_name="replaced_by")
    source = models.CharField(max_length=300, blank=True)
    # Fixed when it is recorded. `is_published` says whether the embargo has ended.
    is_embargoed = models.BooleanField("recorded under embargo", default=False)

    # Every row, for history and audit. Relations such as `body.decisions` use it too.
    records = RecordManager()
    # Each decision once, as last corrected, unless it was entered by mistake.
    objects = CurrentManager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    class Meta:
        default_manager_name = "records"
        ordering = [F("current__decided_on").desc(nulls_last=True), "-pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["agenda_item"],
                condition=Q(replaces__isnull=True) & ~Q(kind="correction"),
                name="one_first_decision_an_item",
            ),
            models.CheckConstraint(
                condition=~Q(basis=Basis.MEETING) | Q(agenda_item__isnull=False),
                name="decision_at_a_meeting_has_its_item",
            ),
        ]

    @property
    def decided_on(self) -> date | None:
        """The date as last corrected. Set it only on a new decision."""
        return self.current.decided_on if hasattr(self, "current") else self.first_decided_on

    @decided_on.setter
    def decided_on(self, day: date | None) -> None:
        self.first_decided_on = day

    @property
    def shortfalls(self) -> list[str]:
        """The shortfalls as last corrected. Set them only on a new decision."""
        return self.current.shortfalls if hasattr(self, "current") else self.first_shortfalls

    @shortfalls.setter
    def shortfalls(self, sentences: list[str]) -> None:
        self.first_shortfalls = sentences

    @property
    def urgency_summary(self) -> str:
        return Decision.Urgency(self.urgency).describe(self.urgency_agreed_by)

    @property
    def body_name(self) -> str:
        """The body's name on the decision date, or on the recording date if that is unknown."""
        return self.body.name_on(self.decided_on or timezone.localdate(self.recorded_at))

    @cached_property
    def signer(self) -> str:
        """Either "chair" or "officer" for a condition's sign-off that the body left to one of them, otherwise ""."""
        original = self.original
        if original.kind != self.Kind.DISCHARGE:
            return ""
        if original.is_external:
            # A condition that is found not to be met drops its link to the sign-off.
            versions = apps.get_model("governance", "Condition").history.filter(discharge_id=original.pk)
            return versions.exclude(discharging="body").values_list("discharging", flat=True).first() or ""
        return {Basis.CHAIRS_ACTION: "chair", Basis.DELEGATED: "officer"}.get(Basis(original.basis), "")

    @property
    def decision_maker(self) -> str:
        """The body's name, or the role of the person who signed off a condition for it."""
        match self.signer:
            case "chair":
                return f"The chair of the {self.body_name}"
            case "officer":
                return f"An officer acting for the {self.body_name}"
        return self.body_name

    @property
    def date_text(self) -> str:
        """The date as precisely as it is known, such as “4 June 2024” or “June 2024”, or "" if it is not.

        A correction has the date of the decision that it corrects.
        """
        original = self.original
        if original.decided_on:
            return format_date(original.decided_on)
        return "" if original.date_stated == NOT_STATED else original.date_stated

    def __str__(self) -> str:
        if self.is_text_correction:
            return self.title
        return f"{self.body_name}: {self.get_outcome_display().lower()}, {self.title}"

    def get_outcome_display(self) -> str:  # type: ignore[no-redef]
        """A sign-off is stored as approved or rejected, which would read as a decision on the document itself."""
        if self.outcome in _FINDINGS and self.original.kind == self.Kind.DISCHARGE:
            return _FINDINGS[self.outcome]
        return dict(Outcome.choices).get(self.outcome, self.outcome)

    def get_absolute_url(self) -> str:
        return reverse("governance:decision", args=[self.pk])

    @property
    def is_published(self) -> bool:
        return not self.is_embargoed or Decision.records.published().contains(self)

    @property
    def awaits_publication(self) -> bool:
        """Whether confirming it would publish it."""
        if self.is_settled or self.is_mistake or self.is_published:
            return False
        return self.current.status not in (Status.REPLACED, Status.MOOT)

    @property
    def has_public_page(self) -> bool:
        """Whether the decision's URL shows anything to the public."""
        shown = Decision.records.open().exclude_replaced(), Decision.records.open_in_part()
        return any(queryset.filter(pk=self.pk).exists() for queryset in shown)

    @property
    def is_kept_private(self) -> bool:
        """Whether it was taken in private between meetings and has not been opened since."""
        return self.access in CLOSED and not hasattr(self, "opening")

    @property
    def is_external(self) -> bool:
        """Whether it was taken from a body's own record. Unlike a historic import, it takes effect here."""
        return self.basis == Basis.EXTERNAL

    @property
    def is_settled(self) -> bool:
        """Whether it is confirmed or imported. Until then its recorder may replace it."""
        return self.basis in FROM_ANOTHER_RECORD or hasattr(self, "confirmation")

    @property
    def is_text_correction(self) -> bool:
        """Whether it is a clerical correction, stored as a decision that no board took. New ones are `TextCorrection`s."""
        return self.kind == self.Kind.RESOLUTION and not self.submission_id and bool(self.pin_id and self.concerns_id)

    @property
    def is_mistake(self) -> bool:
        """Whether this entry voids the one it replaces."""
        return self.outcome == Outcome.ENTERED_BY_MISTAKE and self.kind == self.Kind.RESOLUTION

    @property
    def resolved(self) -> str:
        """A short lower-case description of the outcome, or of its effect on an earlier decision."""
        outcome = self.get_outcome_display().lower()
        was = "" if self.outcome in GRANTING else "not "
        if self.is_text_correction:
            return f"a clerical correction {was}accepted"
        match self.original.kind:
            case self.Kind.RESCISSION:
                return f"an earlier decision {was}rescinded"
            case self.Kind.DISCHARGE:
                return f"a condition {was}met"
        return outcome

    @property
    def original(self) -> "Decision":
        """The decision at the start of the chain of corrections, which may be this one."""
        return self.correction_chain[-1]

    @property
    def correction_chain(self) -> list["Decision"]:
        """This decision followed by each version it corrects, back to the original."""
        versions = [self]
        while versions[-1].kind == self.Kind.CORRECTION and versions[-1].concerns is not None:
            versions.append(versions[-1].concerns)
        return versions

    @property
    def latest_version(self) -> "Decision":
        """The last confirmed correction of this decision, or itself if there is none."""
        return self if self.current.version_id == self.pk else self.current.version

    def get_version_at(self, item_id: int | None) -> "Decision":
        """Return the last version recorded under the item. A later meeting's correction has that meeting's votes."""
        return next(version for version in self.correction_chain if version.agenda_item_id == item_id)

    @property
    def is_direct_correction(self) -> bool:
        """Whether an officer corrected the record without a later meeting. It keeps the agenda item."""
        if self.kind != self.Kind.CORRECTION or self.concerns is None:
            return False
        return self.agenda_item_id == self.concerns.agenda_item_id

    @property
    def corrected_on(self) -> date | None:
        """The date on which this entry took the place of a published one, or None if it has not."""
        if self.kind != self.Kind.CORRECTION:
            if self.is_embargoed:
                return None
            # Matching an imported item to a draft also replaces an entry, but corrects nothing.
            is_re_recorded = self.replaces_id is not None and not self.is_mistake and not self.is_external
            return timezone.localdate(self.recorded_at) if is_re_recorded else None
        if self.is_external:
            return timezone.localdate(self.recorded_at)
        if not hasattr(self, "confirmation"):
            return None
        if self.is_direct_correction:
            return timezone.localdate(self.confirmation.confirmed_at)
        return self.decided_on

    @property
    def previous_version(self) -> "Decision | None":
        """The entry that this one corrects or re-records."""
        return self.concerns if self.kind == self.Kind.CORRECTION else self.replaces

    @property
    def versions(self) -> list["Decision"]:
        """Each entry that led to this one, oldest first, and then this one."""
        if self.previous_version is None:
            return [self]
        return [*self.previous_version.versions, self]

    @property
    def correction_note(self) -> str:
        """A note with the date of every correction since publication, or "" if there has been none."""
        days = sorted({version.corrected_on for version in self.versions if version.corrected_on})
        if not days:
            return ""
        return f"Corrected on {get_text_list([format_date(day) for day in days], 'and')}"

    @property
    def quorum_of_outcome(self) -> dict[str, Any]:
        """The original decision's quorum. For a correction, `quorum` is that of the correcting meeting."""
        return self.original.quorum

    @property
    def is_for_information(self) -> bool:
        """Whether the item was only noted because the meeting was inquorate."""
        return self.outcome == Outcome.NOTED and self.quorum_of_outcome.get("met") is False

    @property
    def is_lost_motion(self) -> bool:
        """Whether the wording is only a proposal. A finding that a condition is not met is a decision."""
        return self.outcome == Outcome.REJECTED and self.original.kind != self.Kind.DISCHARGE

    @property
    def wording_heading(self) -> str:
        if self.is_lost_motion:
            return "What was proposed"
        return "What was noted" if self.is_for_information else "What was decided"

    @cached_property
    def redated_at(self) -> datetime | None:
        """The time of the last public correction to its date or shortfalls, if any. An annotation can preload it."""
        return self.date_corrections.filter(was_public=True).values_list("corrected_at", flat=True).last()

    @property
    def taken_back(self) -> str:
        """A label that says how the decision was undone, or "" while it holds."""
        status = Status(self.current.status)
        return status.label if status in (Status.CORRECTED, Status.RESCINDED, Status.SENT_BACK) else ""


class DecisionState(models.Model):
    """A decision's current version, status and date. Only `decisions/actions/state.py` writes it."""

    decision = models.OneToOneField(Decision, primary_key=True, on_delete=models.PROTECT, related_name="current")
    status = models.CharField(max_length=10, choices=Status)
    # Its last settled correction, or else itself.
    version = models.ForeignKey(Decision, on_delete=models.PROTECT, related_name="+")
    # Whether it, or a correction of it, says that it was entered by mistake.
    is_void = models.BooleanField()
    # Whether a call-in referred back this version or an earlier one, even if `status` shows something else.
    is_sent_back = models.BooleanField()
    # When it was confirmed, or copied from another record.
    settled_at = models.DateTimeField(null=True)
    # When its first correction or rescission was settled.
    undone_at = models.DateTimeField(null=True)
    # As in its last `DateCorrection`, or else as recorded.
    decided_on = models.DateField(null=True)
    shortfalls = models.JSONField()
    # For a correction, the date of the decision that it corrects. Otherwise `decided_on`.
    original_date = models.DateField(null=True)
    # If it accepts an amended text, the decision that authorised the amendment. At a meeting, that is itself.
    amended_under = models.ForeignKey(Decision, null=True, on_delete=models.PROTECT, related_name="+")

    def __str__(self) -> str:
        return f"State of decision {self.decision_id}"

    @property
    def is_valid(self) -> bool:
        """Whether the decision is one of `still_valid()`."""
        return self.status == Status.CURRENT and self.settled_at is not None


class DateCorrection(AppendOnly):
    """A decision's date and shortfalls after it or its meeting was corrected. That ledger entry has the reason."""

    decision = models.ForeignKey(Decision, on_delete=models.PROTECT, related_name="date_corrections")
    decided_on = models.DateField("decision date")
    shortfalls = models.JSONField(default=list, blank=True)
    corrected_at = models.DateTimeField()
    was_public = models.BooleanField("made after publication", default=True)

    def __str__(self) -> str:
        return f"Decision {self.decision_id}, {format_date(self.decided_on)}"
