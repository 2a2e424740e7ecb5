"""Meetings, attendance, agenda items, interests, papers, packs and minutes."""

import re
from datetime import time, timedelta
from typing import Self

from django.db import models
from django.db.models import Q
from django.utils import timezone

from governance.models.base import GovernedQuerySet, Ledgered, UndiscardedManager
from governance.models.bodies import Body, Membership, Person
from governance.models.documents import Edition
from governance.models.files import KeptFile
from governance.models.snapshots import Pin
from governance.models.submissions import CLOSED, Access, Submission
from governance.states import CALLED_OFF, HAS_MET, TO_COME, ItemState, MeetingState, Outcome, SubmissionState
from signpost.caching.expiry import has_passed
from signpost.database.history import History
from signpost.dates import format_date

# How long after its start a meeting may still be in progress.
MAX_MEETING_LENGTH = timedelta(hours=12)
MET = Q(state__in=HAS_MET) | Q(state=MeetingState.REPORTED, body__official_record=Body.OfficialRecord.EXTERNAL)

# An imported item's title starts with its published number, if that differs from its position on the agenda.
_NUMBERED_TITLE = re.compile(r"Item (?P<number>[^\s:]{1,20}): (?P<title>.+)")


class Meeting(Ledgered):
    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="meetings", verbose_name="committee or board")
    starts_at = models.DateTimeField()
    date_stated = models.CharField(
        "approximate date",
        max_length=50,
        blank=True,
        help_text="Used if the source gives no exact date, for example “June 2024”.",
    )
    place = models.CharField("venue", max_length=200, blank=True)
    access_arrangements = models.TextField(
        blank=True, help_text="For example, step-free access, a hearing loop or a quiet room. Shown to the public."
    )
    join_url = models.URLField(
        "link to join online",
        max_length=1000,
        blank=True,
        help_text="Sent to members with the agenda. It is published too if the board must meet in public by law "
        "and no item is private.",
    )
    state = models.CharField("status", max_length=15, choices=MeetingState, default=MeetingState.SCHEDULED)
    source = models.CharField(max_length=300, blank=True, help_text="The paper that this record was taken from.")
    # The meeting's ID (MId) in Modern.gov, and the URL of its official record.
    modern_gov_id = models.PositiveIntegerField(null=True, blank=True)
    official_record_url = models.URLField("official record URL", blank=True)
    # Set when the papers are first published. An agenda that was published without responses keeps that layout.
    agenda_has_responses = models.BooleanField(default=False, editable=False)
    papers_published_at = models.DateTimeField(null=True, blank=True)
    short_notice_reason = models.TextField(
        "reason for late publication", blank=True, help_text="As agreed by the chair."
    )
    # The meeting that continues a cancelled, postponed, inquorate or adjourned one, or that absorbed a duplicate.
    continued_as = models.ForeignKey("self", null=True, blank=True, on_delete=models.PROTECT, related_name="continues")

    DISCARDED = Q(state=MeetingState.DISCARDED)
    objects = UndiscardedManager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    history = History()

    class Meta:
        ordering = ["-starts_at"]

    @property
    def agenda(self) -> "AgendaItemQuerySet":
        """The agenda items, excluding removed ones."""
        return self.items.listed()

    @property
    def is_external(self) -> bool:
        """Whether another team runs it. One that was published or held here before they took over stays as it was."""
        return self.papers_published_at is None and self.state not in HAS_MET and self.body.is_recorded_elsewhere

    @property
    def has_met(self) -> bool:
        """Whether business can be recorded against it. `MET` is the same test as a filter."""
        return self.state in HAS_MET or (self.state == MeetingState.REPORTED and self.is_external)

    @property
    def has_begun(self) -> bool:
        """Whether it has met, or its start has passed and the clerk has not yet said what became of it."""
        if self.state in TO_COME:
            return not self.is_external and has_passed(self.starts_at, timezone.now())
        return self.has_met

    @property
    def has_full_agenda(self) -> bool:
        """Whether all its items and their numbers are known. Another team's are not, until they are imported."""
        return bool(self.modern_gov_id or self.source) or not self.is_external

    @property
    def status_label(self) -> str:
        if self.state == MeetingState.REPORTED and self.is_external:
            return MeetingState.HELD.label
        return self.get_state_display()

    @property
    def has_start_time(self) -> bool:
        """Whether the time is known. Another team's meeting is stored at midnight if only its date was given."""
        return timezone.localtime(self.starts_at).time() != time.min or not self.body.has_minutes_elsewhere

    @property
    def is_discarded(self) -> bool:
        return self.state == MeetingState.DISCARDED

    @property
    def has_public_agenda(self) -> bool:
        """Whether its papers were published or it took place. Calling a meeting off does not publish its agenda."""
        return self.papers_published_at is not None or self.state in {*HAS_MET, MeetingState.REPORTED}

    @property
    def is_over(self) -> bool:
        """Whether it is too late to attend: the meeting was called off, or must have ended."""
        length = MAX_MEETING_LENGTH if self.has_start_time else timedelta(days=1)
        return self.state in CALLED_OFF or has_passed(self.starts_at + length, timezone.now())

    @property
    def has_brief(self) -> bool:
        """Whether it is today or still to come. A brief shows today's position, which says nothing of a past meeting."""
        return self.state not in CALLED_OFF and timezone.localdate(self.starts_at) >= timezone.localdate()

    @property
    def is_unrecorded(self) -> bool:
        """Whether the meeting is past and nobody has recorded whether it was held."""
        return self.state in TO_COME and self.is_over

    @property
    def body_name(self) -> str:
        """The body's name on the meeting date."""
        return self.body.name_on(timezone.localdate(self.starts_at))

    def __str__(self) -> str:
        return f"{self.body_name}, {self.date_stated or format_date(timezone.localdate(self.starts_at))}"


class Attendance(Ledgered):
    """Whether and when a member was at a meeting."""

    class State(models.TextChoices):
        PRESENT = "present", "Present"
        APOLOGIES = "apologies", "Apologies"
        ABSENT = "absent", "Absent"

    class Mode(models.TextChoices):
        IN_ROOM = "in_room", "In the room"
        ONLINE = "online", "Online"

    meeting = models.ForeignKey(Meeting, on_delete=models.PROTECT, related_name="attendance")
    membership = models.ForeignKey(Membership, on_delete=models.PROTECT, related_name="attendance")
    state = models.CharField(max_length=10, choices=State, default=State.ABSENT)
    mode = models.CharField(max_length=10, choices=Mode, default=Mode.IN_ROOM)
    arrived_at = models.TimeField("arrived", null=True, blank=True, help_text="Leave blank if present from the start.")
    left_at = models.TimeField("left", null=True, blank=True, help_text="Leave blank if present until the end.")
    # Later periods of attendance, each {"arrived": "19:10", "left": "19:40" or null, "mode": "online"}.
    came_back = models.JSONField(default=list, blank=True)
    # The member whom a substitute replaces.
    in_place_of = models.ForeignKey(
        Membership, null=True, blank=True, on_delete=models.PROTECT, related_name="substituted"
    )

    history = History()

    class Meta:
        ordering = ["meeting", "membership"]
        verbose_name_plural = "attendance"
        constraints = [models.UniqueConstraint(fields=["meeting", "membership"], name="attendance_once")]

    def __str__(self) -> str:
        return f"{self.membership}: {self.get_state_display()}"


class Apology(Ledgered):
    """A member's apologies, sent before a meeting. It prefills their attendance, and is not itself public."""

    meeting = models.ForeignKey(Meeting, on_delete=models.PROTECT, related_name="apologies")
    membership = models.ForeignKey(Membership, on_delete=models.PROTECT, related_name="apologies")
    is_withdrawn = models.BooleanField("withdrawn", default=False)

    history = History()

    class Meta:
        verbose_name_plural = "apologies"
        constraints = [models.UniqueConstraint(fields=["meeting", "membership"], name="apology_once")]

    def __str__(self) -> str:
        return f"Apologies from {self.membership}"


class AgendaItemQuerySet(GovernedQuerySet):
    def listed(self) -> Self:
        """Exclude items that were removed from the agenda."""
        return self.filter(state=ItemState.LISTED)


class AgendaItem(Ledgered):
    """An item on a meeting's agenda, with or without a submission. A removed item is kept but not listed."""

    class Purpose(models.TextChoices):
        DECIDE = "decide", "To decide"
        DISCUSS = "discuss", "To discuss"
        NOTE = "note", "To note"
        STANDING = "standing", "Standing item"

    meeting = models.ForeignKey(Meeting, on_delete=models.PROTECT, related_name="items")
    number = models.PositiveSmallIntegerField()
    state = models.CharField(max_length=10, choices=ItemState, default=ItemState.LISTED)
    title = models.CharField(max_length=255)
    recommendation = models.TextField(blank=True)
    purpose = models.CharField(max_length=10, choices=Purpose, default=Purpose.DECIDE)
    presented_by = models.CharField(max_length=200, blank=True, help_text="The presenter’s job title.")
    urgent_reason = models.TextField(
        "reason for urgency",
        blank=True,
        help_text="Why the chair accepts the item without notice (Local Government Act 1972, section 100B(4)(b)).",
    )
    # The item's number (IId) in Modern.gov.
    modern_gov_id = models.PositiveIntegerField(null=True, blank=True)
    submission = models.ForeignKey(
        Submission, null=True, blank=True, on_delete=models.PROTECT, related_name="agenda_items"
    )
    # As on a paper, for a draft that was sent to a meeting that another team runs.
    comment_tally = models.JSONField("comments counted", null=True, blank=True)
    # The findings or earlier ratings in the cover report when it was issued (see `governance.evidence.changes`).
    evidence_shown = models.JSONField(null=True, blank=True)
    # The edition under discussion, if the body is not asked to decide on it.
    edition = models.ForeignKey(
        Edition,
        null=True,
        blank=True,
        on_delete=models.PROTECT,
        related_name="discussed",
        help_text="What it is about.",
        verbose_name="document version",
    )
    # The condition that the body is asked to sign off.
    condition = models.ForeignKey(
        "governance.Condition", null=True, blank=True, on_delete=models.PROTECT, related_name="+"
    )
    # The earlier meeting whose minutes the body is asked to approve.
    minutes_of = models.ForeignKey(Meeting, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    access = models.CharField(max_length=20, choices=Access, default=Access.OPEN)
    # The exemption ground and public details of a private item.
    exempt_paragraph = models.PositiveSmallIntegerField(
        null=True, blank=True, help_text="Paragraph 1 to 7 of Schedule 12A, Part 1."
    )
    closed_reason = models.TextField(
        "reason for exemption", blank=True, help_text="The public interest test, or the partnership’s own reason."
    )
    exclusion_resolution = models.TextField(blank=True, help_text="The resolution to exclude the public.")
    public_title = models.CharField(
        max_length=255, blank=True, help_text="A title that does not disclose the exempt information."
    )
    public_summary = models.TextField(
        blank=True, help_text="A summary without the exempt information (Local Government Act 1972, section 100C(2))."
    )
    # The clerk's minute of a private item, as HTML. It is never part of `Minutes.text`.
    exempt_note = models.TextField(blank=True)
    taken_at = models.TimeField(
        "time taken", null=True, blank=True, help_text="Used to work out who was present for the item."
    )

    history = History()

    objects = AgendaItemQuerySet.as_manager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    class Meta:
        ordering = ["meeting", "number"]
        constraints = [
            models.UniqueConstraint(
                fields=["meeting", "number"], condition=Q(state=ItemState.LISTED), name="agenda_number_once"
            )
        ]

    def __str__(self) -> str:
        return f"Item {self.display_number}: {self.display_title}"

    @property
    def display_number(self) -> str:
        """The number on the published agenda, such as “4a”. `number` is the item's position."""
        return self._split_title()[0]

    @property
    def display_title(self) -> str:
        return self._split_title()[1]

    def _split_title(self) -> tuple[str, str]:
        match = _NUMBERED_TITLE.fullmatch(self.title) if self.modern_gov_id else None
        return (match["number"], match["title"]) if match else (str(self.number), self.title)

    @property
    def is_taken_off(self) -> bool:
        return self.state == ItemState.TAKEN_OFF

    @property
    def notes_voided_decision(self) -> bool:
        """Whether the item was to note a decision between meetings that has since been voided."""
        planned = getattr(self, "work_item", None)
        return planned is not None and planned.decision is not None and planned.decision.is_mistake

    @property
    def is_withdrawn(self) -> bool:
        """Whether the item no longer needs a decision. It stays on the published agenda, marked as withdrawn.

        This is so if the submission was withdrawn, left its route, was withdrawn by the chair between meetings, or
        was already decided according to corrected minutes; or if the item was to note a voided decision.
        """
        if self.notes_voided_decision:
            return not self.decisions.exists()
        submission = self.submission
        if submission is None or submission.state not in (SubmissionState.WITHDRAWN, SubmissionState.DECIDED):
            return False
        if self.decisions.exists():  # deferred here and withdrawn later
            return False
        if submission.state == SubmissionState.WITHDRAWN:
            return True
        settled = submission.decisions.confirmed_or_imported()
        if settled.filter(outcome=Outcome.WITHDRAWN).exists():
            return True
        decided_later = submission.agenda_items.filter(pk__gt=self.pk, decisions__isnull=False)
        return settled.filter(concerns__submission=submission).exists() and not decided_later.exists()


class InterestQuerySet(GovernedQuerySet):
    def current(self) -> Self:
        """Exclude interests that were voided as entered by mistake."""
        return self.filter(taken_back_on=None)


class Interest(Ledgered):
    """A member's declared interest in an item. A member who left the room does not count towards its quorum.

    An interest entered by mistake is voided, not deleted.
    """

    class Kind(models.TextChoices):
        """The categories in section 30 of the Localism Act 2011 and the model code of conduct."""

        PECUNIARY = "pecuniary", "Disclosable pecuniary"
        REGISTRABLE = "registrable", "Other registrable"
        NON_REGISTRABLE = "non_registrable", "Non-registrable"
        NOT_STATED = "not_stated", "Type not stated"

    agenda_item = models.ForeignKey(AgendaItem, on_delete=models.PROTECT, related_name="interests")
    membership = models.ForeignKey(Membership, on_delete=models.PROTECT, related_name="interests")
    nature = models.TextField(blank=True)
    kind = models.CharField(max_length=20, choices=Kind, default=Kind.NOT_STATED)
    dispensation = models.CharField(max_length=300, blank=True, help_text="If one was granted, its scope and end date.")
    dispensation_by = models.ForeignKey(Person, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    left_room = models.BooleanField("left for the item", default=True)
    taken_back_on = models.DateField("date voided", null=True, blank=True)

    history = History()

    objects = InterestQuerySet.as_manager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    class Meta:
        constraints = [models.UniqueConstraint(fields=["agenda_item", "membership"], name="interest_once")]

    def __str__(self) -> str:
        return f"{self.membership}: interest in {self.agenda_item}"


class PaperQuerySet(GovernedQuerySet):
    def public(self) -> "PaperQuerySet":
        """Return the published papers that are not private and not on a private item, redacted."""
        open_ones = self.filter(published_at__isnull=False).exclude(access__in=CLOSED)
        return open_ones.exclude(agenda_item__access__in=CLOSED).for_the_public()

    def unpublished(self) -> "PaperQuerySet":
        """Return unpublished papers that have content. Papers marked "to follow" are already on the agenda by title."""
        return self.filter(published_at=None, is_removed=False).exclude(pin=None, file=None)


class Paper(Ledgered):
    """A paper for an agenda item: a snapshot or a file. Members can read it, and the public can once it is
    published.

    A corrected paper is a new row, and the old one is kept.
    """

    meeting = models.ForeignKey(Meeting, on_delete=models.PROTECT, related_name="papers")
    number = models.PositiveSmallIntegerField()
    agenda_item = models.ForeignKey(AgendaItem, on_delete=models.PROTECT, related_name="papers")
    title = models.CharField(max_length=255)
    pin = models.ForeignKey(
        Pin, null=True, blank=True, on_delete=models.PROTECT, related_name="papers", verbose_name="submitted version"
    )
    # With neither a file nor a snapshot, the paper is "to follow".
    file = models.ForeignKey(KeptFile, null=True, blank=True, on_delete=models.PROTECT, related_name="papers")
    access = models.CharField(max_length=20, choices=Access, default=Access.OPEN)
    is_background = models.BooleanField("background paper", default=False)
    is_supplementary = models.BooleanField("supplementary", default=False)
    # A report's private figures. They stay private if their item is made public.
    is_exempt_annex = models.BooleanField("exempt annex", default=False)
    # Only for a supplementary paper. The meeting has the reason for a late agenda.
    late_reason = models.TextField("reason for late publication", blank=True)
    is_removed = models.BooleanField("removed before publication", default=False)
    published_at = models.DateTimeField(null=True, blank=True)
    # For a draft: its comments and answers, counted at publication. See `governance.coproduction.comments`.
    comment_tally = models.JSONField("comments counted", null=True, blank=True)
    # The findings or earlier ratings in the cover report when it was issued (see `governance.evidence.changes`).
    evidence_shown = models.JSONField(null=True, blank=True)
    replaces = models.OneToOneField("self", null=True, blank=True, on_delete=models.PROTECT, related_name="replaced_by")

    history = History()

    objects = PaperQuerySet.as_manager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    class Meta:
        ordering = ["meeting", "number"]
        constraints = [models.UniqueConstraint(fields=["meeting", "number"], name="paper_number_once")]

    def __str__(self) -> str:
        return f"Paper {self.number}: {self.title}"


class Minutes(Ledgered):
    """A version of a meeting's minutes.

    A draft is confirmed at a later meeting. A correction is a new version, and the signed file is kept unchanged.
    """

    class State(models.TextChoices):
        DRAFT = "draft", "Draft"
        CONFIRMED = "confirmed", "Confirmed"
        CORRECTED = "corrected", "Superseded by a correction"

    meeting = models.ForeignKey(Meeting, on_delete=models.PROTECT, related_name="minutes")
    version = models.PositiveSmallIntegerField(default=1)
    state = models.CharField(max_length=10, choices=State, default=State.DRAFT)
    # A draft that the clerk is still writing, visible only to officers.
    is_unpublished = models.BooleanField("not published yet", default=False)
    # See `governance.meetings.minutes.minutes_text` for its format.
    text = models.TextField(blank=True)
    signed = models.ForeignKey(KeptFile, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    written_at = models.DateTimeField()
    confirmed_at_meeting = models.ForeignKey(
        Meeting, null=True, blank=True, on_delete=models.PROTECT, related_name="minutes_confirmed"
    )
    correction = models.TextField(blank=True, help_text="Corrections made when the minutes were confirmed, or later.")

    history = History()

    class Meta:
        ordering = ["meeting", "-version"]
        verbose_name_plural = "minutes"
        constraints = [models.UniqueConstraint(fields=["meeting", "version"], name="minutes_version_once")]

    def __str__(self) -> str:
        return f"Minutes of {self.meeting}"


class PackLayout(models.Model):
    """The pages that each section of a pack had when first published. Later builds keep to them."""

    meeting = models.ForeignKey(Meeting, on_delete=models.PROTECT, related_name="+")
    volume = models.SlugField()
    # Pairs of a section's key and its number of pages, in page order. They hold no text, so need no redaction.
    sections = models.JSONField(default=list)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["meeting", "volume"], name="pack_layout_once")]

    def __str__(self) -> str:
        return f"Page numbers of {self.volume} for meeting {self.meeting_id}"
