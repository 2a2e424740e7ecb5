"""Documents, their editions, approval routes and approval rounds."""

import re
from datetime import date

from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from governance.models.base import GovernedQuerySet, Ledgered, UndiscardedManager
from governance.models.bodies import Body, Person
from governance.models.files import KeptFile
from governance.states import EditionState
from signpost.database.history import History
from signpost.dates import format_date, months_after


class Document(Ledgered):
    """A document that is reissued every few years, such as a strategy."""

    class Kind(models.TextChoices):
        STRATEGY = "strategy", "Strategy"
        JSNA = "jsna", "Joint Strategic Needs Assessment (JSNA)"
        SEF = "sef", "Self-evaluation framework (SEF)"
        ACTION_PLAN = "action_plan", "Action plan"
        TERMS = "terms", "Terms of reference"
        STATEMENT = "statement", "Statement"
        LOCAL_OFFER_REPORT = "local_offer_report", "Local Offer annual report"
        SHORT_BREAKS = "short_breaks", "Short breaks statement"

    # The Local Offer writes and publishes these before the boards see them, so nobody is "drafting" one.
    LOCAL_OFFER_KINDS = (Kind.LOCAL_OFFER_REPORT, Kind.SHORT_BREAKS)

    title = models.CharField(max_length=200)
    slug = models.SlugField("web address", max_length=100, unique=True)
    kind = models.CharField("type", max_length=20, choices=Kind)
    summary = models.TextField(blank=True, help_text="One sentence, shown to the public.")
    overseen_by = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="documents")
    review_months = models.PositiveSmallIntegerField("review cycle", null=True, blank=True, help_text="In months.")
    is_discarded = models.BooleanField("discarded", default=False)
    # Only an action plan uses these two.
    delivers = models.ForeignKey(
        "self", verbose_name="strategy", null=True, blank=True, on_delete=models.PROTECT, related_name="+"
    )
    is_main_plan = models.BooleanField("main plan", default=False)

    DISCARDED = Q(is_discarded=True)
    objects = UndiscardedManager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    history = History()

    class Meta:
        ordering = ["title"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("governance:document", args=[self.slug])


class Edition(Ledgered):
    """One version of a document. Its page holds the draft, and its snapshots (`Pin`) hold the submitted text."""

    class Provenance(models.TextChoices):
        OURS = "", "Created in Signpost"
        PAPER = "paper", "From a public paper"
        INVENTED = "invented", "Invented for the demonstration"

    document = models.ForeignKey(Document, on_delete=models.PROTECT, related_name="editions")
    slug = models.SlugField("web address", max_length=100)
    title = models.CharField(max_length=255)
    title_stated = models.BooleanField(default=True, help_text="Untick if the source gives no title.")
    state = models.CharField("status", max_length=20, choices=EditionState, default=EditionState.DRAFTING)
    page = models.OneToOneField(
        "wagtailcore.Page", null=True, blank=True, on_delete=models.PROTECT, related_name="governance_edition"
    )
    predecessor = models.ForeignKey("self", null=True, blank=True, on_delete=models.PROTECT, related_name="successors")
    period = models.CharField(
        max_length=100, blank=True, help_text="The period that the document covers, for example “2019 to 2022”."
    )
    period_ends = models.DateField("end date", null=True, blank=True)
    effective_on = models.DateField("in force from", null=True, blank=True, help_text="Leave blank if not known.")
    review_by = models.DateField("review date", null=True, blank=True)
    under_review_since = models.DateField(null=True, blank=True)
    provenance = models.CharField(max_length=10, choices=Provenance, blank=True, default=Provenance.OURS)
    source = models.CharField(max_length=300, blank=True, help_text="The paper that this record was taken from.")
    excerpt = models.TextField(blank=True, help_text="A quotation from the source, if the full text is not held.")

    DISCARDED = Q(state=EditionState.DISCARDED)
    objects = UndiscardedManager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    history = History()

    class Meta:
        verbose_name = "document version"
        ordering = ["document", "pk"]
        constraints = [
            models.UniqueConstraint(fields=["document", "slug"], name="edition_address_once"),
            models.UniqueConstraint(
                fields=["document"], condition=Q(state=EditionState.IN_FORCE), name="one_edition_in_force"
            ),
        ]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("governance:edition", args=[self.document.slug, self.slug])

    @property
    def is_discarded(self) -> bool:
        return self.state == EditionState.DISCARDED

    @property
    def latest_passage(self) -> "Passage | None":
        """The latest approval round, which determines the edition's status."""
        return self.passages.order_by("-number").first()

    def is_past_its_end(self, on: date) -> bool:
        """Return whether the edition's own end date is before `on`."""
        return self.period_ends is not None and self.period_ends < on

    def has_ended(self, on: date | None = None) -> bool:
        """Return whether it is a plan whose last day has passed. Other documents apply until they are replaced."""
        if not self.document_id or not self.is_past_its_end(on or timezone.localdate()):
            return False
        return self.document.kind == Document.Kind.ACTION_PLAN

    def is_review_overdue(self, on: date) -> bool:
        due_on = self.review_due_on
        return due_on is not None and due_on < on

    def age_notice(self, on: date) -> str:
        """Tell a reader that the current edition has ended or that its review is late. Return "" if neither is so."""
        sentences = []
        if self.period_ends and self.is_past_its_end(on):
            last_day = format_date(self.period_ends)
            if self.has_ended(on):
                return f"This plan ended on {last_day}."
            sentences.append(f"This was due to end on {last_day}. It applies until a new version is approved.")
        if self.review_due_on and self.is_review_overdue(on):
            if self.review_due_on == self.period_ends and sentences:
                sentences.append("Its review is late.")
            else:
                sentences.append(f"Its review was due by {format_date(self.review_due_on)} and is late.")
        return " ".join(sentences)

    @property
    def status_label(self) -> str:
        """Today's status in a few words."""
        if self.state == EditionState.DRAFTING and self.document.kind in Document.LOCAL_OFFER_KINDS:
            return "Not yet submitted for approval"
        if self.state == EditionState.IN_FORCE:
            if self.has_ended():
                return "Ended"
            if self.is_review_overdue(timezone.localdate()):
                return "In force, review overdue"
        return self.get_state_display()

    @property
    def review_due_on(self) -> date | None:
        """The review date that was entered, or else one review cycle after the edition came into force.

        If that day is unknown, the cycle runs from the end of the first year in `period`, so the date is never early.
        """
        if self.review_by:
            return self.review_by
        year = re.search(r"\b(19|20)\d\d\b", self.period)
        start = self.effective_on or (date(int(year[0]), 12, 31) if year else None)
        return months_after(start, self.document.review_months) if start and self.document.review_months else None

    @property
    def was_overtaken(self) -> bool:
        """Whether it was superseded before coming into force. On an imported edition, a missing date only means
        unknown.
        """
        is_ours = self.provenance == self.Provenance.OURS
        return is_ours and self.state == EditionState.SUPERSEDED and self.effective_on is None

    @property
    def standing(self) -> str:
        """A description of today's status."""
        return self.standing_on(timezone.localdate())

    @property
    def period_in_full(self) -> str:
        """The period, with a short year range such as “2026/27” written as “2026 to 2027”."""
        return re.sub(r"^(20\d\d)/(\d\d)$", r"\1 to 20\2", self.period)

    def standing_on(self, on: date) -> str:
        """Describe the status, such as “In force, its end date passed in 2022, under review since 3 March 2025.”"""
        match self.state:
            case EditionState.SUPERSEDED if self.was_overtaken:
                return "It never came into force: a newer version was in force before its day."
            case EditionState.SUPERSEDED:
                return "No longer in force: a later version took its place."
            case EditionState.LAPSED:
                return "No longer in force: it ended, and nothing took its place."
            case EditionState.ADOPTED if self.effective_on is None or self.effective_on > on:
                return "Adopted, not in force yet."
            case EditionState.IN_FORCE | EditionState.ADOPTED if self.has_ended(on):
                return self.age_notice(on)
            case EditionState.IN_FORCE | EditionState.ADOPTED:
                parts = ["In force"]
            case _:
                return f"{self.status_label}."
        if self.period_ends and self.is_past_its_end(on):
            parts.append(f"its end date passed in {self.period_ends.year}")
        if self.under_review_since:
            parts.append(f"under review since {format_date(self.under_review_since)}")
        elif (due_on := self.review_due_on) and due_on < on:
            parts.append(f"its review was due {'on' if self.review_by else 'by'} {format_date(due_on)}")
        return f"{', '.join(parts)}."


class PriorApproval(Ledgered):
    """A file and the details of its approval, as one officer sent them for another to check.

    Accepting it creates the edition. Each correction is a new row, so the public one stays until that is accepted.
    Until then, `edition` is empty, or is the draft that holds a plan imported with it.
    """

    class State(models.TextChoices):
        SENT = "sent", "Waiting to be checked"
        RETURNED = "returned", "Returned"
        ACCEPTED = "accepted", "Accepted"
        REPLACED = "replaced", "Replaced by a correction"
        WITHDRAWN = "withdrawn", "Withdrawn"

    OPEN = (State.SENT, State.RETURNED)
    CURRENT = (*OPEN, State.ACCEPTED)
    # The details that acceptance copies to the edition, and all those that an officer enters.
    EDITION_FIELDS = ("title", "period", "period_ends", "review_by")
    DETAIL_FIELDS = (*EDITION_FIELDS, "period_starts", "approved_by", "approved_on", "source_url")

    document = models.ForeignKey(Document, on_delete=models.PROTECT, related_name="prior_approvals")
    edition = models.ForeignKey(
        Edition,
        null=True,
        blank=True,
        on_delete=models.PROTECT,
        related_name="prior_approvals",
        verbose_name="document version",
    )
    file = models.ForeignKey(KeptFile, on_delete=models.PROTECT, related_name="prior_approvals")
    title = models.CharField(max_length=200)
    period = models.CharField(max_length=90)
    period_starts = models.DateField("start date", null=True, blank=True)
    period_ends = models.DateField("end date", null=True, blank=True)
    review_by = models.DateField("review date", null=True, blank=True)
    approved_by = models.CharField(max_length=200, blank=True)
    approved_on = models.DateField("date approved", null=True, blank=True)
    source_url = models.URLField("link to the minutes", max_length=500, blank=True)
    state = models.CharField("status", max_length=10, choices=State, default=State.SENT)
    is_correction = models.BooleanField("corrects a published version", default=False)
    reason = models.TextField("reason for correction", blank=True)
    closing_reason = models.TextField("reason for returning or withdrawing it", blank=True)
    sent_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    sent_on = models.DateField()
    checked_by = models.ForeignKey(Person, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    checked_on = models.DateField(null=True, blank=True)

    history = History()

    class Meta:
        verbose_name = "document already in force"
        verbose_name_plural = "documents already in force"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(fields=["document"], condition=Q(state="accepted"), name="one_prior_approval")
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def is_open(self) -> bool:
        return self.state in self.OPEN

    @property
    def draft(self) -> Edition | None:
        """The draft whose plan becomes public when this is accepted."""
        return self.edition if self.edition and self.edition.page_id else None

    @property
    def is_accepted(self) -> bool:
        return self.state == self.State.ACCEPTED

    @property
    def file_type(self) -> str:
        return "pdf" if self.file.media_type == "application/pdf" else "docx"

    @property
    def description(self) -> str:
        """The end of a sentence that starts “It was”."""
        if self.is_withheld or not (self.approved_by and self.approved_on):
            return "approved before this record began"
        return f"approved by {self.approved_by} on {format_date(self.approved_on)}, before this record began"


class Route(Ledgered):
    """An approval route: the bodies that a document goes to, in order.

    Each approval round copies the route when it starts, so changes do not affect rounds in progress.
    """

    name = models.CharField(max_length=200, unique=True)
    assumption = models.TextField(blank=True, help_text="If no paper confirms this route, explain what it is based on.")

    history = History()

    class Meta:
        verbose_name = "approval route"

    def __str__(self) -> str:
        return self.name


class RouteStageQuerySet(GovernedQuerySet):
    def current(self) -> "RouteStageQuerySet":
        """Return the stages that have not been removed, in order."""
        return self.filter(taken_off_on=None).select_related("body").order_by("route", "number")


class RouteStage(Ledgered):
    """One body on an approval route. A removed stage is kept, with its removal date."""

    class Purpose(models.TextChoices):
        DECIDE = "decide", "to decide"
        ENDORSE = "endorse", "to endorse"
        NOTE = "note", "to note"
        WORKSHOP = "workshop", "to agree shared priorities (workshop)"

    class Amending(models.TextChoices):
        CONCUR = "concur", "Earlier boards must agree the amendment"
        ALONE = "alone", "The amendment needs no further agreement"
        NO = "no", "It cannot amend, and must refer the draft back"

    route = models.ForeignKey(Route, on_delete=models.PROTECT, related_name="stages")
    number = models.PositiveSmallIntegerField("stage number")
    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="+", verbose_name="committee or board")
    purpose = models.CharField(max_length=10, choices=Purpose, default=Purpose.DECIDE)
    accepts = models.JSONField("outcomes needed to proceed", default=list)
    notice_days = models.PositiveSmallIntegerField(
        "notice period for papers", default=5, help_text="Clear days between publishing the papers and the meeting."
    )
    effective_after_days = models.PositiveSmallIntegerField(
        "days until it takes effect",
        default=0,
        help_text="For the last stage only. Counted from the date of the decision.",
    )
    amending = models.CharField(
        "if this board amends the text", max_length=10, choices=Amending, default=Amending.CONCUR
    )
    taken_off_on = models.DateField("date removed", null=True, blank=True)

    objects = RouteStageQuerySet.as_manager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    history = History()

    class Meta:
        ordering = ["route", "number"]
        constraints = [
            models.UniqueConstraint(
                fields=["route", "number"], condition=Q(taken_off_on__isnull=True), name="route_stage_once"
            )
        ]

    def __str__(self) -> str:
        return f"{self.route}, stage {self.number}: {self.body}"

    @property
    def is_workshop(self) -> bool:
        return self.purpose == self.Purpose.WORKSHOP


class Passage(Ledgered):
    """An approval round: one attempt to take an edition through its route. A material change starts a new round."""

    class Change(models.TextChoices):
        FIRST = "first", "First submission"
        MATERIAL = "material", "Material change: returns to the first stage"
        MINOR = "minor", "Minor change: resumes at the stage that referred it back"
        AGAIN = "again", "No change: goes only to boards that have not accepted it"

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="passages", verbose_name="document version"
    )
    number = models.PositiveSmallIntegerField(default=1)
    # A copy of the route when the round started: a list of {"number", "body", "body_name", "purpose", "accepts",
    # "notice_days", "effective_after_days", "amending"}.
    stages = models.JSONField()
    assumption = models.TextField(blank=True)
    started_at = models.DateTimeField()
    ended_at = models.DateTimeField(null=True, blank=True)
    change = models.CharField(max_length=10, choices=Change, default=Change.FIRST)
    change_reason = models.TextField(blank=True, help_text="What has changed since the last submission, and why.")
    # After a minor change, the round resumes at the stage that referred it back. Earlier decisions remain valid.
    first_stage = models.PositiveSmallIntegerField(default=1)
    change_agreed_by = models.ForeignKey(
        "governance.Person",
        null=True,
        blank=True,
        on_delete=models.PROTECT,
        related_name="+",
        help_text="The clerk who agrees that the change is minor.",
    )

    history = History()

    class Meta:
        verbose_name = "submission for approval"
        ordering = ["edition", "number"]
        constraints = [
            models.UniqueConstraint(fields=["edition", "number"], name="passage_number_once"),
            models.UniqueConstraint(
                fields=["edition"], condition=Q(ended_at__isnull=True), name="one_open_passage_an_edition"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.edition}, submission {self.number}"
