"""What bodies resolved. Append-only: a correction is another decision."""

from datetime import date
from functools import cached_property
from typing import Any

from django.db import models
from django.db.models import Case, Exists, F, OuterRef, Q, Value, When
from django.db.models.functions import Cast, Concat
from django.urls import reverse
from django.utils import timezone
from simple_history.models import HistoricalRecords

from governance.models.base import AppendOnly, GovernedQuerySet, Ledgered
from governance.models.bodies import Body, Membership, Person, Terms
from governance.models.files import KeptFile
from governance.models.ledger import LedgerEntry
from governance.models.meetings import AgendaItem
from governance.models.snapshots import Pin
from governance.models.submissions import CLOSED, Access, Basis, Submission
from governance.states import GRANTING, CallInState, Outcome

# What is decided between the meetings of a body.
OUTSIDE_A_MEETING = (Basis.DELEGATED, Basis.CHAIRS_ACTION, Basis.WRITTEN_PROCEDURE, Basis.INDIVIDUAL_EXECUTIVE)

# The entry that stands for a decision in the ledger; its confirmation has one of its own.
RECORDING = ("decision.recorded", "decision.struck_out", "decision.imported")

# What is read in the place of words that were public before the decision was private.
NOT_PUBLIC = "Not open to the public."


class Fate(models.TextChoices):
    """What took a decision back, in the words that stand beside it in a list."""

    CORRECTED = "corrected", "corrected since"
    RESCINDED = "rescinded", "rescinded since"
    SENT_BACK = "sent_back", "not implemented: sent back to be decided again"


# The ways from a decision to itself, to what it is about, such as the minutes that it corrects, and to what that is about.
ABOUT = ("", "concerns__", "concerns__concerns__")


def kept_private(way: str = "") -> Q:
    """That a decision, or the one to which `way` leads, was taken in private between meetings and was not opened since."""
    return Q(**{f"{way}access__in": CLOSED, f"{way}opening__isnull": True})


def taken_in_private(way: str = "") -> Q:
    """The same, or that it was taken so at a meeting."""
    return kept_private(way) | Q(**{f"{way}agenda_item__access__in": CLOSED})


class DecisionQuerySet(GovernedQuerySet):
    def standing(self) -> "DecisionQuerySet":
        """Without those that their recorder replaced before they were confirmed."""
        return self.filter(replaced_by__isnull=True)

    def settled(self) -> "DecisionQuerySet":
        """Those that count: confirmed here, or imported from a record that is itself the confirmation."""
        return self.standing().filter(Q(confirmation__isnull=False) | Q(basis=Basis.IMPORTED))

    def made(self) -> "DecisionQuerySet":
        """Without those that nobody made: what was entered by mistake as a correction says, and what says so itself."""
        mistaken = Q(concerns=OuterRef("pk"))
        # Also when the minutes were corrected twice; not when a mistake hangs on it, such as a condition found met.
        mistaken |= Q(concerns__concerns=OuterRef("pk"), concerns__kind=Decision.Kind.CORRECTION)
        said = Decision.objects.settled().filter(mistaken, outcome=Outcome.ENTERED_BY_MISTAKE)
        return self.exclude(outcome=Outcome.ENTERED_BY_MISTAKE).exclude(Exists(said))

    def unconfirmed(self) -> "DecisionQuerySet":
        """Drafts that wait for somebody's word. What was recorded anew waits for none, nor what has nothing left to
        change."""
        drafts = self.standing().filter(confirmation__isnull=True).exclude(basis=Basis.IMPORTED)
        return drafts.exclude(pk__in=Decision.objects.without_ground().values("pk"))

    def made_private(self) -> dict[int, dict[str, str]]:
        """The entries that were open and were recorded anew in private between meetings: by number, what anyone reads in
        the place of their words, part by part. The same stands where others repeat these, so none of it is the public
        wording: that would read as what they decided."""
        now = self.standing().filter(kept_private(), replaces__isnull=False)
        found: dict[int, dict[str, str]] = {}
        before = {pk: {"": NOT_PUBLIC, "title": title} for pk, title in now.values_list("replaces", "public_title")}
        while before:
            entries = list(self.filter(pk__in=before).values_list("pk", "access", "replaces"))
            found |= {pk: before[pk] for pk, access, _ in entries if access not in CLOSED}
            before = {earlier: before[pk] for pk, _, earlier in entries if earlier is not None}
        return found

    def carried_out(self) -> "DecisionQuerySet":
        """Without those that were called in and sent back, and what puts the minutes of these right."""
        sent_back = CallInState.REFERRED_BACK
        correction = {"kind": Decision.Kind.CORRECTION}
        again = correction | {"concerns__kind": Decision.Kind.CORRECTION}
        found = self.exclude(call_ins__state=sent_back).exclude(**correction, concerns__call_ins__state=sent_back)
        return found.exclude(**again, concerns__concerns__call_ins__state=sent_back)

    def write_lock(self, *, in_force_from: date | None = None) -> "DecisionQuerySet":
        """Those that still hold: settled, and since then neither rescinded, corrected nor sent back on a
        call-in. For an edition that was in force from a day until a body took it back, those that held then."""
        undone = Q(kind=Decision.Kind.RESCISSION, outcome__in=GRANTING) | Q(kind=Decision.Kind.CORRECTION)
        later = Decision.objects.settled().filter(undone, concerns__isnull=False)
        mine = self.settled().carried_out()
        if in_force_from:
            later = later.filter(confirmation__confirmed_at__date__lt=in_force_from)
            mine = mine.exclude(kind=Decision.Kind.CORRECTION, confirmation__confirmed_at__date__gte=in_force_from)
        return mine.exclude(pk__in=later.values("concerns"))

    def without_ground(self) -> "DecisionQuerySet":
        """Those about an earlier decision that no longer holds: it was taken back, corrected or sent back. What is not
        confirmed by then has nothing left to change."""
        corrects_a_text = Q(kind=Decision.Kind.RESOLUTION, pin__isnull=False, submission__isnull=True)
        hangs_on_it = ~Q(kind=Decision.Kind.RESOLUTION) | corrects_a_text
        return self.filter(hangs_on_it, concerns__isnull=False).exclude(
            concerns__in=Decision.objects.write_lock().values("pk")
        )

    def rescinding_what_was_corrected(self) -> "DecisionQuerySet":
        """Drafts of a rescission that were recorded before a correction of the same decision was confirmed: what they are
        to take back is the correction, which still holds."""
        corrections = Decision.objects.write_lock().filter(kind=Decision.Kind.CORRECTION)
        drafts = self.standing().filter(kind=Decision.Kind.RESCISSION, outcome__in=GRANTING, confirmation=None)
        return drafts.filter(concerns__in=corrections.values("concerns"))

    def with_fate(self) -> "DecisionQuerySet":
        """The same, each with what took it back, so that a list asks the database no more often (`Decision.fate`)."""
        later = Decision.objects.settled().filter(concerns=OuterRef("pk"))
        fates = {
            Fate.CORRECTED: Exists(later.filter(kind=Decision.Kind.CORRECTION)),
            Fate.RESCINDED: Exists(later.filter(kind=Decision.Kind.RESCISSION, outcome__in=GRANTING)),
            Fate.SENT_BACK: Exists(
                Decision.objects.filter(pk=OuterRef("pk"), call_ins__state=CallInState.REFERRED_BACK)
            ),
        }
        cases = [When(happened, then=Value(fate.value)) for fate, happened in fates.items()]
        return self.annotate(fate=Case(*cases, default=Value("")))

    def entered(self) -> "DecisionQuerySet":
        """Those that the ledger knows: a row alone proves nothing."""
        subject = Concat(Value("decision:"), Cast(OuterRef("pk"), models.CharField()))
        return self.filter(Exists(LedgerEntry.objects.filter(subject=subject, action__in=RECORDING)))

    def open(self) -> "DecisionQuerySet":
        """Those the public may see, as it may read them. What corrects or rescinds a private one is private, and so is that a
        condition of the correction is met. What was decided in public stays so when its text is taken in private later."""
        found = self.entered()
        for way in ABOUT:
            found = found.exclude(taken_in_private(way))
        return found.for_the_public()

    def open_in_part(self) -> "DecisionQuerySet":
        """Those taken in private, at a meeting or between meetings: of them anyone may read the safe title, the ground
        and the part that was written for everyone."""
        found = self.entered().standing().with_fate().filter(taken_in_private()).exclude(public_wording="")
        return found.select_related("body", "agenda_item__meeting__body", "confirmation").for_the_public()


class Decision(AppendOnly):
    """One resolution of one body on one item. Append-only."""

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

    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="decisions")
    agenda_item = models.ForeignKey(
        AgendaItem, null=True, on_delete=models.PROTECT, related_name="decisions", help_text="Empty when imported."
    )
    submission = models.ForeignKey(Submission, null=True, on_delete=models.PROTECT, related_name="decisions")
    pin = models.ForeignKey(
        Pin, null=True, on_delete=models.PROTECT, related_name="decisions", verbose_name="submitted version"
    )
    title = models.CharField(max_length=255)
    kind = models.CharField(max_length=15, choices=Kind, default=Kind.RESOLUTION)
    # What a rescission, a correction or a discharge is about.
    concerns = models.ForeignKey("self", null=True, on_delete=models.PROTECT, related_name="later")
    outcome = models.CharField(max_length=30, choices=Outcome)
    wording = models.TextField("resolution")
    reasons = models.TextField(blank=True)
    alternatives = models.TextField("alternative options considered", blank=True)
    basis = models.CharField(max_length=25, choices=Basis, default=Basis.MEETING)
    # What entitles whoever decided outside a meeting: a resolution held here, or a clause of the constitution.
    authorised_by = models.ForeignKey("self", null=True, on_delete=models.PROTECT, related_name="exercised")
    authority = models.CharField(max_length=300, blank=True)
    decided_by = models.ForeignKey(
        Person, null=True, on_delete=models.PROTECT, related_name="+", help_text="Who decided, outside a meeting."
    )
    # What a resolution lets somebody decide for the body between its meetings, and until when.
    delegates = models.CharField(max_length=25, choices=Basis, blank=True)
    delegates_until = models.DateField(null=True, blank=True)
    minute_number = models.CharField(max_length=20, blank=True)
    decided_on = models.DateField("decision date", null=True, help_text="Blank if the source gives no exact date.")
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
    # Whether one between meetings was taken in private, and on which ground; at a meeting its item says so.
    access = models.CharField(max_length=20, choices=Access, default=Access.OPEN)
    exempt_paragraph = models.PositiveSmallIntegerField(null=True)
    closed_reason = models.TextField("reason for exemption", blank=True)
    # What everyone may read of a decision taken in private.
    public_title = models.CharField(max_length=255, blank=True)
    public_wording = models.TextField("public summary", blank=True)
    # Who was present for the item and whether that met the rule, in figures and words, as computed then.
    quorum = models.JSONField(default=dict)
    # The seats whose holders counted for the item when it was recorded. Empty: nobody can know.
    counted = models.JSONField(null=True)
    # Late or missing papers, notice or implications, as sentences from `decisions/shortfalls.py`, and the clerk's reason.
    shortfalls = models.JSONField(default=list, blank=True)
    shortfall_reason = models.TextField(blank=True)
    recorded_at = models.DateTimeField()
    recorded_by = models.ForeignKey(Person, null=True, on_delete=models.PROTECT, related_name="+")
    replaces = models.OneToOneField("self", null=True, on_delete=models.PROTECT, related_name="replaced_by")
    source = models.CharField(max_length=300, blank=True)

    objects = DecisionQuerySet.as_manager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    class Meta:
        ordering = [F("decided_on").desc(nulls_last=True), "-pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["agenda_item"], condition=Q(replaces__isnull=True), name="one_first_decision_an_item"
            ),
            models.CheckConstraint(
                condition=~Q(basis=Basis.MEETING) | Q(agenda_item__isnull=False),
                name="decision_at_a_meeting_has_its_item",
            ),
        ]

    @property
    def body_name(self) -> str:
        """What the body was called when it decided; where nobody knows the day, when that was entered."""
        return self.body.name_on(self.decided_on or timezone.localdate(self.recorded_at))

    def __str__(self) -> str:
        return f"{self.body_name}: {self.get_outcome_display().lower()}, {self.title}"

    def get_absolute_url(self) -> str:
        return reverse("governance:decision", args=[self.pk])

    @property
    def has_public_page(self) -> bool:
        """Whether its address leads to what anyone may read of it."""
        shown = Decision.objects.open().standing(), Decision.objects.open_in_part()
        return any(found.filter(pk=self.pk).exists() for found in shown)

    @property
    def is_kept_private(self) -> bool:
        """Whether it was taken in private between meetings and was not opened since (as `kept_private`)."""
        return self.access in CLOSED and not hasattr(self, "opening")

    @property
    def is_settled(self) -> bool:
        """Whether it counts; until then it is a draft that its recorder may replace."""
        return self.basis == Basis.IMPORTED or hasattr(self, "confirmation")

    @property
    def is_mistake(self) -> bool:
        """Whether it says that nobody decided what was entered before it."""
        return self.outcome == Outcome.ENTERED_BY_MISTAKE and self.kind == self.Kind.RESOLUTION

    @property
    def resolved(self) -> str:
        """What was resolved, in a few words and in lower case; of one about another decision, what it did to that."""
        outcome, was = self.get_outcome_display().lower(), "" if self.outcome in GRANTING else "not "
        match self.kind:
            case self.Kind.RESCISSION:
                return f"an earlier decision {was}rescinded"
            case self.Kind.CORRECTION:
                return f"the minutes corrected: {outcome}"
            case self.Kind.DISCHARGE:
                return f"a condition {was}met"
        return outcome

    @property
    def original(self) -> "Decision":
        """The decision whose outcome it gives: itself, or of a correction the one whose record it puts right, however often
        that was put right before."""
        return self.told_before[-1]

    @property
    def told_before(self) -> list["Decision"]:
        """Itself and, of a correction, every entry whose record it puts right, back to the decision."""
        told = [self]
        while told[-1].kind == self.Kind.CORRECTION and told[-1].concerns is not None:
            told.append(told[-1].concerns)
        return told

    @property
    def quorum_of_outcome(self) -> dict[str, Any]:
        """The quorum that its outcome rests on. That a body could correct its minutes, its own says (`quorum`)."""
        return self.original.quorum

    @property
    def is_for_information(self) -> bool:
        """Whether too few were there to resolve anything, and it was only noted."""
        return self.outcome == Outcome.NOTED and self.quorum_of_outcome.get("met") is False

    @property
    def heading_of_words(self) -> str:
        """What its words are: of what was rejected they are what was proposed, and nobody resolved them."""
        if self.outcome == Outcome.REJECTED:
            return "What was proposed"
        return "What was noted" if self.is_for_information else "What was decided"

    @cached_property
    def fate(self) -> str:
        """A `Fate`, or empty while it holds. Rows that were read `with_fate` know it already."""
        return Decision.objects.with_fate().values_list("fate", flat=True).get(pk=self.pk)

    @property
    def taken_back(self) -> str:
        """What took it back, in words; empty while it holds."""
        return Fate(self.fate).label if self.fate else ""


class Confirmation(AppendOnly):
    """The word that a recorded decision is what was resolved: the chair's, or a second officer's who has
    seen the signed sheet. Append-only."""

    decision = models.OneToOneField(Decision, on_delete=models.PROTECT, related_name="confirmation")
    confirmed_at = models.DateTimeField()
    confirmed_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    manner = models.CharField(
        "sign-off method", max_length=10, choices=Terms.Confirming, default=Terms.Confirming.CHAIR
    )
    sheet = models.ForeignKey(KeptFile, null=True, on_delete=models.PROTECT, related_name="+")
    # The fingerprint of the sheet that was compared.
    sheet_sha256 = models.CharField(max_length=64, blank=True)

    def __str__(self) -> str:
        return f"{self.decision}, confirmed"


class ConfirmationLink(Ledgered):
    """A link for one use by which a chair without an account at hand confirms. Its code stands in the mail, never in
    the address; only the digest of the code is held."""

    decision = models.ForeignKey(Decision, on_delete=models.PROTECT, related_name="confirmation_links")
    person = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    secret_sha256 = models.CharField(max_length=64, unique=True)
    sent_at = models.DateTimeField()
    expires_at = models.DateTimeField()
    used_at = models.DateTimeField(null=True, blank=True)

    history = HistoricalRecords(history_user_id_field=models.IntegerField(null=True))

    def __str__(self) -> str:
        return f"Link for {self.decision}"


class Opening(AppendOnly):
    """A decision taken in private between meetings may be read by everyone from then on; the ledger has why. Append-only,
    as the decision is, which keeps saying that it was taken in private."""

    decision = models.OneToOneField(Decision, on_delete=models.PROTECT, related_name="opening")
    opened_at = models.DateTimeField()
    opened_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")

    def __str__(self) -> str:
        return f"{self.decision}, opened to the public"


class DecisionNotice(AppendOnly):
    """A decision was published, which is when the time for calling it in begins. Append-only."""

    decision = models.OneToOneField(Decision, on_delete=models.PROTECT, related_name="published_notice")
    published_at = models.DateTimeField()
    published_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")

    def __str__(self) -> str:
        return f"Notice of {self.decision}"


class Override(AppendOnly):
    """In a small council one person must sometimes do two duties. Two other officers say so, with the
    reason, and the decision is flagged with it for good. Append-only."""

    class Duty(models.TextChoices):
        RECORD = "record", "record the decision"
        CONFIRM = "confirm", "confirm the decision"
        DISCHARGE = "discharge", "discharge the condition"

    agenda_item = models.ForeignKey(AgendaItem, on_delete=models.PROTECT, related_name="overrides")
    person = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+", help_text="Who does both duties.")
    duty = models.CharField(max_length=10, choices=Duty)
    reason = models.TextField()
    asked_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    agreed_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    at = models.DateTimeField()

    class Meta:
        verbose_name = "separation of duties override"
        ordering = ["-at"]
        constraints = [
            models.UniqueConstraint(fields=["agenda_item", "person", "duty"], name="override_once"),
            models.CheckConstraint(condition=~Q(asked_by=F("agreed_by")), name="override_by_two_officers"),
        ]

    def __str__(self) -> str:
        return f"{self.person} may {self.get_duty_display()} on {self.agenda_item}"


class OverrideProposal(AppendOnly):
    """An officer asks that one person do two duties on an item. Nothing follows until another officer agrees.
    Append-only."""

    agenda_item = models.ForeignKey(AgendaItem, on_delete=models.PROTECT, related_name="override_proposals")
    person = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+", help_text="Who does both duties.")
    duty = models.CharField(max_length=10, choices=Override.Duty)
    reason = models.TextField()
    asked_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    asked_at = models.DateTimeField()
    expires_at = models.DateTimeField()

    class Meta:
        ordering = ["-asked_at"]

    def __str__(self) -> str:
        return f"{self.person} may {self.get_duty_display()} on {self.agenda_item}, asked for by {self.asked_by}"
