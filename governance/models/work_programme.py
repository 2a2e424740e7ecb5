"""The work programme, meeting actions, the forward plan and report implications."""

from datetime import date

from django.db import models
from django.db.models import Q

from governance.models.base import GovernedQuerySet, Ledgered
from governance.models.bodies import Body, Person
from governance.models.decisions.decision import Decision
from governance.models.documents import Document, Edition
from governance.models.meetings import AgendaItem, Meeting
from governance.models.submissions import CLOSED
from signpost.database.history import History


class WorkItem(Ledgered):
    """An item on a body's work programme, from which draft agendas are built."""

    class State(models.TextChoices):
        PLANNED = "planned", "Planned"
        LISTED = "listed", "On an agenda"
        DROPPED = "dropped", "Dropped"

    body = models.ForeignKey(
        Body, on_delete=models.PROTECT, related_name="work_programme", verbose_name="committee or board"
    )
    title = models.CharField(max_length=255)
    purpose = models.CharField(max_length=10, choices=AgendaItem.Purpose, default=AgendaItem.Purpose.DISCUSS)
    wanted_by = models.DateField("target date", null=True, blank=True)
    meeting = models.ForeignKey(Meeting, null=True, blank=True, on_delete=models.PROTECT, related_name="programmed")
    note = models.TextField(blank=True)
    # The agenda item, at this or a referring body, that asked for it.
    arose_from = models.ForeignKey(AgendaItem, null=True, blank=True, on_delete=models.PROTECT, related_name="led_to")
    agenda_item = models.OneToOneField(
        AgendaItem, null=True, blank=True, on_delete=models.PROTECT, related_name="work_item"
    )
    # A decision made between meetings, for the body to note.
    decision = models.ForeignKey(Decision, null=True, blank=True, on_delete=models.PROTECT, related_name="to_be_noted")
    state = models.CharField(max_length=10, choices=State, default=State.PLANNED)

    history = History()

    class Meta:
        verbose_name = "work programme item"
        ordering = ["body", "wanted_by", "pk"]

    @property
    def body_name(self) -> str:
        """The body's name at the meeting, or its current name if there is no meeting yet."""
        return self.meeting.body_name if self.meeting else self.body.name

    def __str__(self) -> str:
        return self.title


# The meeting actions that are scrutiny's questions or recommendations.
FROM_SCRUTINY = Q(asked_of__isnull=False) | Q(scrutiny__is_question=True)


class MeetingActionQuerySet(GovernedQuerySet):
    def public(self) -> "MeetingActionQuerySet":
        """Return the actions that did not arise from a private item, redacted."""
        return self.filter(~Q(agenda_item__access__in=CLOSED)).for_the_public()


class MeetingAction(Ledgered):
    """An action assigned at a meeting. The next meeting reviews and closes it under matters arising."""

    class State(models.TextChoices):
        OPEN = "open", "Open"
        DONE = "done", "Done"
        DROPPED = "dropped", "Dropped"

    class Outcome(models.TextChoices):
        ACCEPTED = "accepted", "Accepted"
        PARTLY_ACCEPTED = "partly_accepted", "Partly accepted"
        REJECTED = "rejected", "Rejected"

    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="actions", verbose_name="committee or board")
    agenda_item = models.ForeignKey(AgendaItem, null=True, blank=True, on_delete=models.PROTECT, related_name="actions")
    text = models.TextField()
    owner = models.ForeignKey(Person, null=True, blank=True, on_delete=models.PROTECT, related_name="actions")
    owner_title = models.CharField(
        "owner’s job title", max_length=200, blank=True, help_text="Shown to the public instead of a name."
    )
    # For a scrutiny recommendation: the body that must respond, and when it received the recommendation.
    asked_of = models.ForeignKey(
        Body, null=True, blank=True, on_delete=models.PROTECT, related_name="recommended_to_it"
    )
    received_on = models.DateField(null=True, blank=True)
    answered_on = models.DateField("response date", null=True, blank=True)
    answer = models.TextField("response", blank=True, help_text="The exact wording of the response.")
    # Only a response to a recommendation has one, and a response that was recorded as text alone does not.
    outcome = models.CharField(max_length=20, choices=Outcome, blank=True)
    report_back_on = models.DateField("date to report back", null=True, blank=True)
    due_on = models.DateField("due date", null=True, blank=True)
    state = models.CharField(max_length=10, choices=State, default=State.OPEN)
    progress = models.TextField(blank=True)
    closed_at_meeting = models.ForeignKey(
        Meeting, null=True, blank=True, on_delete=models.PROTECT, related_name="actions_closed"
    )
    chased_on = models.DateField("last reminder", null=True, blank=True)

    history = History()

    objects = MeetingActionQuerySet.as_manager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    class Meta:
        ordering = ["body", "due_on", "pk"]

    def __str__(self) -> str:
        return self.text

    @property
    def is_accepted(self) -> bool:
        """Whether it is a recommendation that was accepted, in whole or in part."""
        return self.outcome in (self.Outcome.ACCEPTED, self.Outcome.PARTLY_ACCEPTED)


class PlannedDecision(Ledgered):
    """An entry of the forward plan: notice that an executive decision is to be taken (the Local Authorities
    (Executive Arrangements) (Meetings and Access to Information) (England) Regulations 2012, regulation 9)."""

    class State(models.TextChoices):
        PLANNED = "planned", "Planned"
        TAKEN = "taken", "Taken"
        WITHDRAWN = "withdrawn", "Withdrawn"

    body = models.ForeignKey(
        Body, on_delete=models.PROTECT, related_name="planned_decisions", verbose_name="committee or board"
    )
    title = models.CharField(max_length=255)
    about = models.TextField("description", blank=True)
    is_key = models.BooleanField("key decision", default=False)
    document = models.ForeignKey(Document, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    decide_from = models.DateField("earliest decision date")
    decide_to = models.DateField("latest decision date", null=True, blank=True)
    noticed_at = models.DateTimeField("notice given", null=True, blank=True)
    urgency = models.CharField(max_length=20, choices=Decision.Urgency, blank=True, default=Decision.Urgency.NONE)
    urgency_reason = models.TextField("reason for urgency", blank=True)
    urgency_agreed_by = models.CharField(max_length=200, blank=True)
    in_private = models.BooleanField(default=False)
    private_reason = models.TextField("reason for private session", blank=True)
    consulted = models.TextField("consultation", blank=True)
    contact = models.CharField(max_length=200, blank=True)
    state = models.CharField(max_length=10, choices=State, default=State.PLANNED)
    decision = models.OneToOneField(Decision, null=True, blank=True, on_delete=models.PROTECT, related_name="planned")

    history = History()

    class Meta:
        verbose_name = "forward plan entry"
        verbose_name_plural = "forward plan entries"
        ordering = ["decide_from", "pk"]

    @property
    def urgency_summary(self) -> str:
        return Decision.Urgency(self.urgency).describe(self.urgency_agreed_by)

    @property
    def last_day(self) -> date:
        """The latest decision date."""
        return self.decide_to or self.decide_from

    @property
    def body_name(self) -> str:
        """The body's name on the decision date, or its current name if undecided."""
        return self.decision.body_name if self.decision else self.body.name

    def __str__(self) -> str:
        return self.title


class ImplicationType(Ledgered):
    """A kind of implication that papers to a body must set out, such as equality or finance."""

    body = models.ForeignKey(
        Body,
        null=True,
        blank=True,
        on_delete=models.PROTECT,
        related_name="implication_types",
        help_text="Empty: all.",
        verbose_name="committee or board",
    )
    # Blank applies to every type of document.
    document_kind = models.CharField(max_length=20, choices=Document.Kind, blank=True)
    code = models.SlugField(max_length=50)
    name = models.CharField(max_length=100)
    required = models.BooleanField(default=True)
    order = models.PositiveSmallIntegerField(default=0)

    history = History()

    class Meta:
        ordering = ["order", "name"]

    def __str__(self) -> str:
        return self.name


class Implication(Ledgered):
    """An edition's equality, financial or legal implications, and the post that signed them off."""

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="implications", verbose_name="document version"
    )
    kind = models.ForeignKey(ImplicationType, on_delete=models.PROTECT, related_name="implications")
    text = models.TextField(blank=True)
    none_needed_because = models.TextField("reason not applicable", blank=True)
    signed_off_by_post = models.CharField(max_length=200, blank=True)
    signed_off_on = models.DateField(null=True, blank=True)
    # Whether the text has changed since the sign-off, and when the lead officer confirmed that it still applies.
    predates_text = models.BooleanField("signed off for an earlier version", default=False)
    confirmed_on = models.DateField("date confirmed", null=True, blank=True)

    history = History()

    class Meta:
        ordering = ["edition", "kind"]
        constraints = [models.UniqueConstraint(fields=["edition", "kind"], name="implication_once")]

    def __str__(self) -> str:
        return f"{self.kind}: {self.edition}"
