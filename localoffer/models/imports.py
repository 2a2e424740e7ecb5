"""Import sources, their records, and import plans that an editor can review, apply and undo."""

from uuid import uuid4

from django.conf import settings
from django.db import models

from localoffer.models.services.listing import Service
from localoffer.models.taxonomy import Term
from signpost.durable_files import WholeFileStorage

SCHOOLS_SOURCE = "GIAS schools register"
# Owns the plans of bulk actions and edited spreadsheets. No listing comes from it.
EDITS_SOURCE = "Editors’ bulk changes"
# The key of a converted school's first difference.
NEW_URN = "school.urn"


class Rhythm(models.TextChoices):
    BY_HAND = "by_hand", "Manual"
    DAILY = "daily", "Daily"
    WEEKLY = "weekly", "Weekly"


class Source(models.Model):
    """A feed or file that listings are imported from, with its schedule and attribution."""

    name = models.CharField(max_length=255, unique=True)
    title = models.CharField(
        "display name",
        max_length=255,
        blank=True,
        help_text="For example, “Buckinghamshire’s directory, open licence”.",
    )
    url = models.URLField(
        "address", max_length=500, blank=True, help_text="Shown as a link on each listing from this source."
    )
    licence = models.CharField(
        max_length=255,
        blank=True,
        help_text="For example, “Open Government Licence v3.0”. Shown on each listing from this source.",
    )
    licence_url = models.URLField("licence URL", max_length=500, blank=True)
    feed = models.URLField(
        "feed URL",
        max_length=500,
        blank=True,
        help_text="Open Referral UK, Outpost JSON or CSV. Leave blank if you upload files.",
    )
    rhythm = models.CharField(
        "import schedule",
        max_length=10,
        choices=Rhythm,
        default=Rhythm.BY_HAND,
        help_text="An editor reviews each import. Changes wait for review, except that anything the source hides is hidden at once.",
    )
    # Column mapping set by an editor: {"Heading": "field"}.
    columns = models.JSONField(default=dict, blank=True, editable=False)
    last_read_on = models.DateField(null=True, blank=True, editable=False)

    class Meta:
        ordering = ["name"]

    def __str__(self) -> str:
        return self.title or self.name


class SourceRecordQuerySet(models.QuerySet["SourceRecord"]):
    def of(self, source: str) -> "SourceRecordQuerySet":
        return self.filter(source=source)

    def listed(self) -> "SourceRecordQuerySet":
        """Return records that are still in their source, except those of merged duplicates."""
        return self.filter(gone_on__isnull=True, service__merged_into=None)

    def gone(self) -> "SourceRecordQuerySet":
        """Return records that have been removed from their source."""
        return self.filter(gone_on__isnull=False)


class SourceRecord(models.Model):
    """The link between a listing and one of its sources.

    `said` holds a digest of each field as last imported, so that the next import applies only the source's changes
    and preserves editors' corrections.
    """

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="sources")
    source = models.CharField(max_length=255)
    source_id = models.CharField(max_length=255)
    said = models.JSONField(default=dict)
    first_seen = models.DateField()
    last_seen = models.DateField()
    gone_on = models.DateField(null=True, blank=True)

    objects = SourceRecordQuerySet.as_manager()

    class Meta:
        ordering = ["service", "first_seen", "pk"]
        verbose_name = "listing source"
        verbose_name_plural = "listing sources"
        constraints = [models.UniqueConstraint(fields=["source", "source_id"], name="source_id_once_a_source")]
        indexes = [models.Index(fields=["source", "gone_on"], name="source_record_listed")]

    def __str__(self) -> str:
        return f"{self.service} from {self.source}"


def kept_files() -> WholeFileStorage:
    """Return the storage for uploaded import files. It is in the data directory and is never served."""
    return WholeFileStorage(settings.DATA_DIR / "imports")


def upload_name(plan: "ImportPlan", name: str) -> str:
    return f"{uuid4()}{name[name.rfind('.') :].lower()[:8] if '.' in name else ''}"


class PlanState(models.TextChoices):
    READING = "reading", "Loading"
    COLUMNS = "columns", "Column mapping needed"
    UNREADABLE = "unreadable", "Failed"
    WAITING = "waiting", "Awaiting review"
    APPLYING = "applying", "Applying"
    APPLIED = "applied", "Applied"
    UNDOING = "undoing", "Undoing"
    UNDONE = "undone", "Undone"


class RowKind(models.TextChoices):
    ADD = "add", "To add"
    CHANGE = "change", "To update"
    GONE = "gone", "Removed from source"
    REFUSED = "refused", "Error"


class Choice(models.TextChoices):
    TAKE = "take", "Accept"
    LEAVE = "leave", "Skip"
    SAME = "same", "Link to an existing listing"
    HIDE = "hide", "Mark as removed and hide the listing"


class Outcome(models.TextChoices):
    DONE = "done", "Done"
    LEFT = "left", "Skipped"
    REFUSED = "refused", "Failed"
    UNDONE = "undone", "Undone"
    NOT_UNDONE = "not_undone", "Not undone: edited since the import"


class ImportPlan(models.Model):
    """The changes that one import would make. The counts are from when the source was read."""

    source = models.ForeignKey(Source, on_delete=models.CASCADE, related_name="plans")
    place = models.CharField("file or URL", max_length=500, blank=True)
    file = models.FileField(upload_to=upload_name, storage=kept_files, blank=True)
    state = models.CharField(max_length=20, choices=PlanState, default=PlanState.READING)
    # The reason why the source could not be read or, if it could, one warning on each line.
    trouble = models.TextField(blank=True)
    added = models.PositiveIntegerField(default=0)
    changed = models.PositiveIntegerField(default=0)
    unchanged = models.PositiveIntegerField(default=0)
    gone = models.PositiveIntegerField(default=0)
    refused = models.PositiveIntegerField(default=0)
    made_at = models.DateTimeField(auto_now_add=True)
    made_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.SET_NULL, null=True, blank=True, related_name="+"
    )
    # An editor has started the review, so a scheduled import must not replace this plan.
    is_in_hand = models.BooleanField(default=False)
    # Add suggested types, topics and statutory requirements. Read when the plan is built and when it is applied.
    accepts_suggestions = models.BooleanField(default=False, db_default=False)
    # The source's new categories by normalised name, each with the keys name, count, example and answer.
    categories = models.JSONField(default=dict, db_default={}, blank=True)
    # How the new listings' named contacts agreed to be published. If blank, they stay hidden.
    consent_basis = models.CharField(max_length=255, blank=True, default="", db_default="")
    rows_read = models.PositiveIntegerField(default=0, db_default=0)
    applied_at = models.DateTimeField(null=True, blank=True)
    applied_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.SET_NULL, null=True, blank=True, related_name="+"
    )
    undone_at = models.DateTimeField(null=True, blank=True)
    undone_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.SET_NULL, null=True, blank=True, related_name="+"
    )
    # When the imported data and the undo log were erased.
    forgotten_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["-made_at", "-pk"]
        verbose_name = "import"

    def __str__(self) -> str:
        return f"{self.source}, {self.made_at:%d.%m.%Y}" if self.made_at else str(self.source)

    @property
    def is_for_schools(self) -> bool:
        return self.source.name == SCHOOLS_SOURCE

    @property
    def is_bulk_change(self) -> bool:
        return self.source.name == EDITS_SOURCE

    @property
    def title(self) -> str:
        return f"Bulk change ({self.place})" if self.is_bulk_change else str(self.source)

    @property
    def error(self) -> str:
        return self.trouble if self.state == PlanState.UNREADABLE else ""

    @property
    def warnings(self) -> list[str]:
        return [] if self.state == PlanState.UNREADABLE else self.trouble.splitlines()


class SchoolImportQuerySet(models.QuerySet["SchoolImport"]):
    def current(self) -> "SchoolImport | None":
        """Return the latest import of the council's own schools that was applied and has not been undone."""
        return self.filter(plan__state=PlanState.APPLIED).order_by("plan__applied_at", "pk").last()


class SchoolImport(models.Model):
    """The scope of an import that included the council's own schools."""

    plan = models.OneToOneField(ImportPlan, on_delete=models.CASCADE, related_name="school_import")
    # The council's code, as in `School.authority`.
    authority = models.CharField(max_length=3)
    # The date of the file's data.
    as_of = models.DateField()
    # The file had all of the council's schools, and none failed or was skipped.
    is_complete = models.BooleanField(default=False)

    objects = SchoolImportQuerySet.as_manager()

    def __str__(self) -> str:
        return str(self.plan)


class PlanRowQuerySet(models.QuerySet["PlanRow"]):
    def probable_duplicates(self) -> "PlanRowQuerySet":
        return self.filter(kind=RowKind.ADD).exclude(duplicates=[])

    def guarded(self) -> "PlanRowQuerySet":
        """Return rows that conflict with something a person confirmed or edited."""
        return self.filter(is_guarded=True)

    def conversions(self) -> "PlanRowQuerySet":
        """Return rows for schools that have a new URN."""
        return self.filter(differences__0__key=NEW_URN)

    def problems_first(self) -> "PlanRowQuerySet":
        urgency = models.Case(
            models.When(kind=RowKind.REFUSED, then=0),
            models.When(outcome__in=(Outcome.REFUSED, Outcome.NOT_UNDONE), then=0),
            models.When(is_guarded=True, then=1),
            models.When(kind=RowKind.GONE, then=2),
            default=3,
        )
        return self.order_by(urgency, "-problems", "pk")

    def to_apply(self) -> "PlanRowQuerySet":
        return self.filter(outcome="").exclude(kind=RowKind.REFUSED)


class PlanRow(models.Model):
    """One listing in an import plan: the source data (`row`), the differences, the editor's choice, the outcome and
    the undo log (`journal`).
    """

    plan = models.ForeignKey(ImportPlan, on_delete=models.CASCADE, related_name="rows")
    kind = models.CharField(max_length=10, choices=RowKind)
    source_id = models.CharField(max_length=255, blank=True)
    service_id = models.UUIDField(null=True, blank=True)
    name = models.CharField(max_length=255, blank=True)
    row = models.JSONField(null=True, blank=True)
    # Digest of the source data, used to recognise it in a later import.
    digest = models.CharField(max_length=32, blank=True)
    # One entry per field, with the keys key, label, old, new, guard and taken.
    differences = models.JSONField(default=list, blank=True)
    # Probable duplicates with the keys id, name and signs (match keys), and sometimes differs and in_file.
    duplicates = models.JSONField(default=list, blank=True)
    # How a new listing will look to families: see `localoffer.imports.preview.facts`.
    facts = models.JSONField(default=dict, db_default={}, blank=True)
    warnings = models.JSONField(default=list, db_default=[], blank=True)
    # Ranks the row by its gaps and warnings.
    problems = models.PositiveIntegerField(default=0, db_default=0)
    is_guarded = models.BooleanField(default=False)
    choice = models.CharField(max_length=10, choices=Choice, default=Choice.TAKE)
    same_as = models.UUIDField(null=True, blank=True)
    outcome = models.CharField(max_length=12, choices=Outcome, blank=True)
    reason = models.TextField(blank=True)
    done_at = models.DateTimeField(null=True, blank=True)
    journal = models.JSONField(default=list, blank=True)

    objects = PlanRowQuerySet.as_manager()

    class Meta:
        ordering = ["pk"]
        verbose_name = "import row"
        verbose_name_plural = "import rows"
        indexes = [
            models.Index(fields=["plan", "kind"], name="plan_row_kind"),
            models.Index(fields=["plan", "outcome"], name="plan_row_outcome"),
        ]

    def __str__(self) -> str:
        return self.name or self.source_id

    @property
    def taken_keys(self) -> set[str]:
        return {difference["key"] for difference in self.differences if difference["taken"]}


class TermMapping(models.Model):
    """Map a source's category to a local need, topic or access term. With no term, the category is ignored."""

    source = models.ForeignKey(
        Source,
        on_delete=models.CASCADE,
        null=True,
        blank=True,
        related_name="words",
        help_text="Leave blank to use this mapping for all sources.",
    )
    theirs = models.CharField("category in the source", max_length=255)
    term = models.ForeignKey(
        Term,
        on_delete=models.CASCADE,
        null=True,
        blank=True,
        related_name="+",
        limit_choices_to={"merged_into": None},
        verbose_name="local category",
        help_text="Leave blank to ignore this category. It will no longer be listed as unmapped.",
    )

    class Meta:
        ordering = ["theirs", "source"]
        verbose_name = "import mapping"
        verbose_name_plural = "import mappings"
        constraints = [
            models.UniqueConstraint(fields=["source", "theirs"], name="their_word_once_a_source"),
            models.UniqueConstraint(
                fields=["theirs"], condition=models.Q(source__isnull=True), name="their_word_once_for_all"
            ),
        ]

    def __str__(self) -> str:
        return self.theirs

    def clean(self) -> None:
        self.theirs = " ".join(self.theirs.split())
