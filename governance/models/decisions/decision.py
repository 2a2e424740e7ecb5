"""A decision and its queries. Decisions are append-only, so a correction is a new decision."""

from collections.abc import Collection
from datetime import date, datetime
from functools import cached_property
from typing import Any

from django.apps import apps
from django.db import models
from django.db.models import Case, Exists, F, OuterRef, Q, Value, When
from django.db.models.functions import Cast, Coalesce, Concat
from django.urls import reverse
from django.utils import timezone
from django.utils.text import get_text_list

from governance.models.base import AppendOnly, GovernedQuerySet
from governance.models.bodies import Body, Membership, Person
from governance.models.decisions.corrected_fields import CorrectedDateField, CorrectedJSONField
from governance.models.ledger import LedgerEntry
from governance.models.meetings import AgendaItem, Minutes
from governance.models.snapshots import Pin
from governance.models.submissions import CLOSED, Access, Basis, Submission
from governance.states import GRANTING, CallInState, Outcome
from signpost.dates import format_date

# The bases of decisions made between meetings.
OUTSIDE_A_MEETING = (Basis.DELEGATED, Basis.CHAIRS_ACTION, Basis.WRITTEN_PROCEDURE, Basis.INDIVIDUAL_EXECUTIVE)

# The bases of decisions copied from an official record, which need no confirmation here.
FROM_ANOTHER_RECORD = (Basis.IMPORTED, Basis.EXTERNAL)

# The ledger actions that create a decision or correct its date. The latest is its record.
RECORDING_ACTIONS = ("decision.recorded", "decision.struck_out", "decision.imported", "decision.redated")

# Replaces text that was public before the decision became private.
NOT_PUBLIC = "Not open to the public."

# Stored in place of a fact that a historical source does not give.
NOT_STATED = "not stated"


class LaterStatus(models.TextChoices):
    """How a decision was later undone, with the label shown in lists."""

    CORRECTED = "corrected", "corrected since"
    RESCINDED = "rescinded", "rescinded since"
    SENT_BACK = "sent_back", "not implemented: sent back to be decided again"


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


class DecisionQuerySet(GovernedQuerySet):
    """Rows are never changed or deleted, so the table also holds entries that no longer count.

    Use `still_valid()` for the decisions that apply today, and `open().latest_versions()` for the public register.
    """

    def exclude_replaced(self) -> "DecisionQuerySet":
        """Exclude decisions that were re-recorded before confirmation."""
        return self.filter(replaced_by__isnull=True)

    def confirmed_or_imported(self) -> "DecisionQuerySet":
        """Return the decisions that count: those confirmed here or imported from an official record."""
        return self.exclude_replaced().filter(_SETTLED)

    def alias_settled_at(self) -> "DecisionQuerySet":
        """Alias `settled_at` on settled decisions. One from another record has no confirmation, and counts once recorded."""
        return self.alias(settled_at=Coalesce("confirmation__confirmed_at", "recorded_at"))

    def exclude_unconfirmed_corrections(self) -> "DecisionQuerySet":
        return self.filter(_SETTLED | ~Q(kind=Decision.Kind.CORRECTION))

    def latest_versions(self) -> "DecisionQuerySet":
        """Return one row for each decision: its last confirmed correction among these rows, or else itself.

        Filter by outcome or date afterwards.
        """
        rows = self.exclude_replaced().exclude_unconfirmed_corrections()
        corrections = rows.filter(kind=Decision.Kind.CORRECTION, concerns__isnull=False)
        return rows.exclude(pk__in=corrections.values("concerns"))

    def exclude_text_corrections(self) -> "DecisionQuerySet":
        """Exclude clerical corrections and the entries that void them, which are not a board's decisions."""
        corrections = Decision._base_manager.filter(_TEXT_CORRECTION).order_by().values("pk")
        return self.exclude(_TEXT_CORRECTION).exclude(replaces__in=corrections)

    def by_original_date(self) -> "DecisionQuerySet":
        """Annotate `original_date`, which for a correction is that of the decision it corrects, and put the latest first."""
        once = Q(kind=Decision.Kind.CORRECTION)
        twice = once & Q(concerns__kind=Decision.Kind.CORRECTION)
        original_date = Case(
            When(twice, then="concerns__concerns__decided_on"),
            When(once, then="concerns__decided_on"),
            default="decided_on",
            output_field=models.DateField(),
        )
        return self.annotate(original_date=original_date).order_by(F("original_date").desc(nulls_last=True), "-pk")

    def exclude_voided(self) -> "DecisionQuerySet":
        """Exclude decisions that were voided as entered by mistake, and the entries that void them."""
        return self.exclude(outcome=Outcome.ENTERED_BY_MISTAKE).exclude(pk__in=_get_voided_ids())

    def unconfirmed(self) -> "DecisionQuerySet":
        """Return decisions awaiting confirmation, excluding re-recorded and moot ones."""
        drafts = self.exclude_replaced().filter(confirmation__isnull=True).exclude(basis__in=FROM_ANOTHER_RECORD)
        return drafts.exclude(pk__in=Decision.objects.moot().values("pk"))

    def made_private(self, redacted_titles: Collection[str] = ()) -> dict[int, dict[str, str]]:
        """Map the ID of each open decision later re-recorded as private between meetings to its notices, by field.

        The notices also replace repeats in other rows. They never use the public wording, which would read as what
        those rows decided. `redacted_titles` lists the subjects whose public title must not be used either.
        """
        now = self.exclude_replaced().filter(kept_private(), replaces__isnull=False)
        notices: dict[int, dict[str, str]] = {}
        before = {}
        for pk, replaced, title in now.values_list("pk", "replaces", "public_title"):
            is_redacted = f"decision:{pk}" in redacted_titles
            before[replaced] = {"": NOT_PUBLIC, "title": NOT_PUBLIC if is_redacted else title}
        while before:
            entries = list(self.filter(pk__in=before).values_list("pk", "access", "replaces"))
            notices |= {pk: before[pk] for pk, access, _ in entries if access not in CLOSED}
            before = {earlier: before[pk] for pk, _, earlier in entries if earlier is not None}
        return notices

    def exclude_sent_back_on_call_in(self) -> "DecisionQuerySet":
        """Exclude decisions referred back on a call-in, and their corrections."""
        return self.exclude(pk__in=_get_sent_back_ids())

    def still_valid(self, *, in_force_from: date | None = None) -> "DecisionQuerySet":
        """Return settled decisions that have not been rescinded, corrected or referred back on a call-in.

        With `in_force_from`, ignore rescissions and corrections settled on or after that date.
        """
        queryset = self.confirmed_or_imported().exclude_sent_back_on_call_in()
        if in_force_from is None:
            return queryset.exclude(pk__in=_get_undoing_decisions().values("concerns"))
        later = _get_undoing_decisions().alias_settled_at().filter(settled_at__date__lt=in_force_from)
        queryset = queryset.alias_settled_at().exclude(
            kind=Decision.Kind.CORRECTION, settled_at__date__gte=in_force_from
        )
        return queryset.exclude(pk__in=later.values("concerns"))

    def moot(self) -> "DecisionQuerySet":
        """Return decisions that depend on an earlier one that was rescinded, corrected or referred back.

        If such a decision is still unconfirmed, it is moot.
        """
        is_dependent = ~Q(kind=Decision.Kind.RESOLUTION) | _TEXT_CORRECTION
        return self.filter(is_dependent, concerns__isnull=False).exclude(
            concerns__in=Decision.objects.still_valid().values("pk")
        )

    def rescinding_what_was_corrected(self) -> "DecisionQuerySet":
        """Return unconfirmed rescissions of a decision that has since been corrected. They should target the
        correction.
        """
        corrections = Decision.objects.still_valid().filter(kind=Decision.Kind.CORRECTION)
        drafts = self.exclude_replaced().filter(kind=Decision.Kind.RESCISSION, outcome__in=GRANTING, confirmation=None)
        return drafts.filter(concerns__in=corrections.values("concerns"))

    def with_later_status(self) -> "DecisionQuerySet":
        """Annotate each decision with `later_status`, so that lists avoid a query per row."""
        later = Decision.objects.confirmed_or_imported().filter(concerns=OuterRef("pk"))
        statuses = {
            LaterStatus.CORRECTED: Exists(later.filter(kind=Decision.Kind.CORRECTION)),
            LaterStatus.RESCINDED: Exists(later.filter(kind=Decision.Kind.RESCISSION, outcome__in=GRANTING)),
            LaterStatus.SENT_BACK: Exists(
                Decision.objects.filter(pk=OuterRef("pk"), call_ins__state=CallInState.REFERRED_BACK)
            ),
        }
        cases = [When(happened, then=Value(status.value)) for status, happened in statuses.items()]
        return self.annotate(later_status=Case(*cases, default=Value("")))

    def in_ledger(self) -> "DecisionQuerySet":
        """Return the decisions that have a ledger entry. A row alone is not proof."""
        subject = Concat(Value("decision:"), Cast(OuterRef("pk"), models.CharField()))
        return self.filter(Exists(LedgerEntry.objects.filter(subject=subject, action__in=RECORDING_ACTIONS)))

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
        return self.filter(~Exists(Decision.objects.published().filter(pk=OuterRef("pk"))), is_embargoed=True)

    def open(self) -> "DecisionQuerySet":
        """Return the public decisions, redacted.

        A correction or rescission of a private decision is private, as is the discharge of such a correction's
        condition. A public decision stays public if its text is later considered in private.
        """
        queryset = self.in_ledger().published()
        for prefix in CONCERNS_PREFIXES:
            queryset = queryset.exclude(taken_in_private(prefix))
        return queryset.for_the_public()

    def open_in_part(self) -> "DecisionQuerySet":
        """Return the private decisions that have a public title, ground and summary to show."""
        queryset = (
            self.in_ledger()
            .published()
            .exclude_replaced()
            .with_later_status()
            .filter(taken_in_private())
            .exclude(public_wording="")
        )
        return queryset.select_related("body", "agenda_item__meeting__body", "confirmation").for_the_public()


def _get_undoing_decisions() -> DecisionQuerySet:
    """Return the settled decisions that rescind or correct another."""
    undoes = Q(kind=Decision.Kind.RESCISSION, outcome__in=GRANTING) | Q(kind=Decision.Kind.CORRECTION)
    return Decision.objects.confirmed_or_imported().filter(undoes, concerns__isnull=False)


def _get_voided_ids() -> models.QuerySet[Any, Any]:
    """Return a subquery of the decisions that were voided as entered by mistake."""
    decisions = Decision.objects.filter(concerns__isnull=False).order_by()
    voided = decisions.confirmed_or_imported().filter(outcome=Outcome.ENTERED_BY_MISTAKE).values("concerns")
    # Follow a second correction, but not a voided dependent decision such as a discharge.
    originals = decisions.filter(kind=Decision.Kind.CORRECTION, pk__in=voided).values("concerns")
    return voided.union(originals)


def _get_sent_back_ids() -> models.QuerySet[Any, Any]:
    """Return a subquery of the decisions referred back on a call-in, with their first and second corrections."""
    is_correction = Q(kind=Decision.Kind.CORRECTION)
    is_second_correction = is_correction & Q(concerns__kind=Decision.Kind.CORRECTION)
    sent_back = Q(call_ins__state=CallInState.REFERRED_BACK)
    sent_back |= is_correction & Q(concerns__call_ins__state=CallInState.REFERRED_BACK)
    sent_back |= is_second_correction & Q(concerns__concerns__call_ins__state=CallInState.REFERRED_BACK)
    return Decision.objects.filter(sent_back).values("pk")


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
    decided_on = CorrectedDateField("decision date", null=True, help_text="Blank if the source gives no exact date.")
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
    shortfalls = CorrectedJSONField(default=list, blank=True)
    shortfall_reason = models.TextField(blank=True)
    # Why a condition that needed a change to the text was signed off without one.
    unchanged_reason = models.TextField("reason for accepting unchanged text", blank=True)
    recorded_at = models.DateTimeField()
    recorded_by = models.ForeignKey(Person, null=True, on_delete=models.PROTECT, related_name="+")
    replaces = models.OneToOneField("self", null=True, on_delete=models.PROTECT, related_name="replaced_by")
    source = models.CharField(max_length=300, blank=True)
    # Fixed when it is recorded. `is_published` says whether the embargo has ended.
    is_embargoed = models.BooleanField("recorded under embargo", default=False)

    objects = DecisionQuerySet.as_manager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    class Meta:
        ordering = [F("decided_on").desc(nulls_last=True), "-pk"]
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
        return not self.is_embargoed or Decision.objects.published().contains(self)

    @property
    def awaits_publication(self) -> bool:
        """Whether confirming it would publish it."""
        if self.is_settled or self.is_mistake or self.is_published:
            return False
        return Decision.objects.unconfirmed().contains(self)

    @property
    def has_public_page(self) -> bool:
        """Whether the decision's URL shows anything to the public."""
        shown = Decision.objects.open().exclude_replaced(), Decision.objects.open_in_part()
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
        """Whether it is a clerical correction, which earlier releases stored as a decision that no board took."""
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
        if self.later_status != LaterStatus.CORRECTED:
            return self
        corrections = self.later.confirmed_or_imported().with_later_status().filter(kind=self.Kind.CORRECTION)
        return corrections.latest("pk").latest_version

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

    @cached_property
    def later_status(self) -> str:
        """A `LaterStatus` value, or "" while the decision holds. `with_later_status()` preloads it."""
        return Decision.objects.with_later_status().values_list("later_status", flat=True).get(pk=self.pk)

    @property
    def taken_back(self) -> str:
        """The label of `later_status`, or "" while the decision holds."""
        return LaterStatus(self.later_status).label if self.later_status else ""


class DateCorrection(AppendOnly):
    """A decision's date and shortfalls after it or its meeting was corrected. That ledger entry has the reason."""

    decision = models.ForeignKey(Decision, on_delete=models.PROTECT, related_name="date_corrections")
    decided_on = models.DateField("decision date")
    shortfalls = models.JSONField(default=list, blank=True)
    corrected_at = models.DateTimeField()
    was_public = models.BooleanField("made after publication", default=True)

    def __str__(self) -> str:
        return f"Decision {self.decision_id}, {format_date(self.decided_on)}"
