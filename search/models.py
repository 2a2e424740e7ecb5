"""Models for the outbox, the area and its places, crisis contacts, synonyms and unmet need counts."""

from datetime import date
from typing import Self
from uuid import uuid4

from django.conf import settings
from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import ValidationError
from django.db import models
from django.utils.formats import date_format

from search.lib.analysis import plain
from search.lib.language_codes import OTHER_LANGUAGES
from search.lib.placeholders import reject_placeholder
from search.lib.translation_lines import parse_line


class NoteQuerySet(models.QuerySet["Note"]):
    def untried(self) -> Self:
        """Return the entries that have not failed. Searches process only these."""
        return self.filter(error="")

    def failed(self) -> Self:
        return self.exclude(error="")

    def pending_for_cluster(self) -> Self:
        return self.filter(on_cluster=False)


class Note(models.Model):
    """An outbox entry: a document that every replica must reindex.

    It is written in the same transaction as the change and retained for some days. Each replica tracks the entries
    it has processed (search.indexing.replicas). Entries are not unique, because one added while an older one is
    being processed must outlive it. The key is a UUID so that it is never reused, even if the database loses its
    last writes.
    """

    id = models.UUIDField(primary_key=True, default=uuid4, editable=False)
    source = models.CharField(max_length=50)
    document_id = models.CharField(max_length=255)
    noted_at = models.DateTimeField(auto_now_add=True)
    error = models.TextField(blank=True, help_text="Why the last attempt failed; empty before the first.")
    on_cluster = models.BooleanField(default=False, help_text="Whether the search cluster has been told.")

    objects = NoteQuerySet.as_manager()

    class Meta:
        ordering = ["noted_at"]
        indexes = [
            models.Index(fields=["noted_at"], name="note_untried", condition=models.Q(error="")),
            models.Index(fields=["document_id"], name="note_failed", condition=~models.Q(error="")),
            models.Index(fields=["noted_at"], name="note_owed_to_the_cluster", condition=models.Q(on_cluster=False)),
        ]

    def __str__(self) -> str:
        return f"{self.source} {self.document_id}"


class CouncilArea(models.Model):
    """The area that the site serves. There is one row, or none until `set_up --area` has been run."""

    # ONS district codes: one for most councils, several for a county.
    codes = models.JSONField(default=list)
    # Councils whose postcodes are loaded too. With none, every postcode that starts with `postcode_letters` is loaded.
    neighbours = models.JSONField(default=list)
    postcode_letters = models.JSONField(default=list)
    # Postcode districts in the area, and those in the area or a neighbour.
    districts = models.JSONField(default=list)
    nearby_districts = models.JSONField(default=list)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return ", ".join(self.codes)


class Postcode(models.Model):
    """A local postcode, stored so that geocoding never sends a family's postcode to a third party."""

    code = models.CharField(max_length=7, primary_key=True, help_text="Capitals without a space, such as SW1A1AA.")
    latitude = models.FloatField()
    longitude = models.FloatField()
    council = models.CharField(max_length=9, blank=True, help_text="The local authority's official code.")

    class Meta:
        ordering = ["code"]

    def __str__(self) -> str:
        return f"{self.code[:-3]} {self.code[-3:]}"


class KnownPlace(models.Model):
    """A district, landmark or partial postcode that users can search near."""

    class Kind(models.TextChoices):
        OUTCODE = "outcode", "Postcode district"
        SECTOR = "sector", "Postcode sector"
        DISTRICT = "district", "District or town"
        LANDMARK = "landmark", "Landmark"

    NAMED_KINDS = (Kind.DISTRICT, Kind.LANDMARK)

    key = models.CharField(max_length=100, primary_key=True, help_text="As typed, without case and punctuation.")
    name = models.CharField(max_length=100)
    kind = models.CharField(max_length=10, choices=Kind.choices)
    latitude = models.FloatField()
    longitude = models.FloatField()

    class Meta:
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name


def _new_key() -> str:
    return uuid4().hex


class CrisisTheme(models.TextChoices):
    """A kind of danger, labelled as families see it."""

    MEDICAL = "medical", "Medical emergency"
    MISSING = "missing", "Missing child or young person"
    MENTAL_HEALTH = "mental_health", "Mental health crisis"
    DOMESTIC_ABUSE = "domestic_abuse", "Domestic abuse"
    CHILD_ABUSE = "child_abuse", "Child abuse or neglect"
    HOUSING = "housing", "Nowhere to stay"
    UNKNOWN = "unknown", "Kind of danger not known"


class CrisisContactQuerySet(models.QuerySet["CrisisContact"]):
    def confirm(self, *, by: AbstractBaseUser, on: date) -> None:
        """Record that a user checked these contacts on a date."""
        self.update(confirmed_by=by, confirmed_on=on)


class CrisisContact(models.Model):
    """An urgent contact, shown above all results when a query suggests danger."""

    slug = models.SlugField(primary_key=True, default=_new_key, editable=False)
    position = models.PositiveSmallIntegerField(
        null=True, editable=False
    )  # Null until a new contact is moved to the end.
    name = models.CharField(max_length=100)
    text = models.CharField(
        "description", max_length=300, help_text="When and how to use this contact, in plain English."
    )
    phone = models.CharField(max_length=30, blank=True)
    url = models.URLField("website", blank=True)
    hours = models.CharField("opening hours", max_length=100, blank=True)
    themes = models.JSONField(default=list, blank=True)  # CrisisTheme values
    # Only the demo's own contacts may have a placeholder number.
    is_demo = models.BooleanField(default=False, editable=False)
    confirmed_on = models.DateField(null=True, blank=True, editable=False)
    confirmed_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, blank=True, editable=False, on_delete=models.SET_NULL, related_name="+"
    )

    objects = CrisisContactQuerySet.as_manager()

    class Meta:
        ordering = ["position"]

    def __str__(self) -> str:
        return self.name

    def clean(self) -> None:
        """Reject placeholder numbers and URLs."""
        for name in ("text", "url") if self.is_demo else ("phone", "text", "url"):
            try:
                reject_placeholder(getattr(self, name))
            except ValidationError as error:
                raise ValidationError({name: error}) from error

    @property
    def theme_labels(self) -> str:
        return ", ".join(theme.label for theme in CrisisTheme if theme in self.themes)

    @property
    def confirmed(self) -> str:
        """The confirmation date and user, for display."""
        if self.confirmed_on is None:
            return "Not yet"
        return date_format(self.confirmed_on, "j F Y") + (f" by {self.confirmed_by}" if self.confirmed_by else "")


class CrisisInstruction(models.Model):
    """An editor's wording of what to do for a theme. A theme without a row uses the default wording."""

    theme = models.CharField(max_length=20, primary_key=True)
    text = models.CharField(max_length=300)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return CrisisTheme(self.theme).label


class LoadedTable(models.Model):
    """The loaded version of an external dataset, so that reloading it can be skipped."""

    name = models.CharField(max_length=50, primary_key=True)
    version = models.CharField(max_length=200)

    def __str__(self) -> str:
        return f"{self.name} {self.version}"


class SynonymGroup(models.Model):
    """A synonym group as editors see it. Saving one in the admin publishes a `SynonymVersion`."""

    LIST_FIELDS = ("same", "narrower", "related", "translations")

    term = models.CharField(max_length=100, unique=True, help_text="The term that most people know.")
    same = models.TextField(
        "synonyms",
        blank=True,
        help_text="One per line. A search for any of these also finds the others.",
    )
    narrower = models.TextField(
        "narrower terms",
        blank=True,
        help_text="One per line. A search for the main term also finds these, but not the other way round.",
    )
    related = models.TextField(
        "related terms",
        blank=True,
        help_text="One per line. Suggested as other searches, but not included in the results.",
    )
    translations = models.TextField(
        "other languages",
        blank=True,
        help_text="One line for each language, such as “pl: autyzm*, autystyczny”. A * matches any ending. "
        "Remove “(machine-written)” from a line once a speaker has checked it.",
    )

    class Meta:
        ordering = ["term"]

    def __str__(self) -> str:
        return self.term

    def clean(self) -> None:
        """Require a unique term and at least one line, with one searchable term per line."""
        if not plain(self.term):
            raise ValidationError({"term": ValidationError("Enter a word or phrase.", code="no_word")})
        if SynonymGroup.objects.filter(term__iexact=self.term).exclude(pk=self.pk).exclude(term=self.term).exists():
            raise ValidationError(
                {
                    "term": ValidationError(
                        "This term already has a synonym group. Edit that group instead.", code="duplicate_term"
                    )
                }
            )
        entries = [(name, line) for name in ("same", "narrower", "related") for line in lines(getattr(self, name))]
        self._validate_translations()
        if not entries and not lines(self.translations):
            raise ValidationError(
                {
                    "same": ValidationError(
                        "Enter at least one synonym, narrower term, related term or translation.", code="no_entries"
                    )
                }
            )
        for name, line in entries:
            if not plain(line):
                raise ValidationError({name: ValidationError(f"“{line}” does not contain a word.", code="no_word")})
            if "," in line:
                raise ValidationError(
                    {
                        name: ValidationError(
                            f"Put each term in “{line}” on its own line. If it is a single name, remove the comma.",
                            code="comma",
                        )
                    }
                )

    def _validate_translations(self) -> None:
        for line in lines(self.translations):
            language, phrases = parse_line(line)
            if language not in OTHER_LANGUAGES or not phrases:
                message = (
                    f"Write “{line}” as a language code, a colon and the words, such as “pl: autyzm”. "
                    f"The codes are {', '.join(OTHER_LANGUAGES)}."
                )
                raise ValidationError({"translations": ValidationError(message, code="invalid_translation")})


class SynonymVersion(models.Model):
    """An immutable published snapshot of the synonyms. Searches use the newest."""

    number = models.PositiveIntegerField(unique=True)
    groups = models.JSONField(help_text="Each group's term, same, narrower and related.")
    published_at = models.DateTimeField(auto_now_add=True)
    published_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )
    reason = models.CharField(max_length=200, blank=True)
    # On a version that an upgrade published: the default groups then, which the next upgrade compares with its own.
    defaults = models.JSONField(null=True, editable=False)

    class Meta:
        ordering = ["-number"]

    def __str__(self) -> str:
        return f"Version {self.number}"


class PracticeQuestion(models.Model):
    """A test query that shows the effect of a synonym change. It must never be a real user's query."""

    text = models.CharField("query", max_length=200, unique=True)

    class Meta:
        ordering = ["text"]
        verbose_name = "test query"
        verbose_name_plural = "test queries"

    def __str__(self) -> str:
        return self.text


class UnmetNeed(models.Model):
    """A monthly count of families who could not find what they needed, by filter.

    No search terms, timestamps or whole queries are stored. The row with no facet counts the families.
    """

    month = models.DateField(help_text="The first day of the month.")
    area = models.CharField(max_length=4, blank=True, help_text="The postcode district; empty when no place was said.")
    age_band = models.CharField(max_length=5, blank=True, help_text="Empty when no age was said.")
    facet = models.CharField(max_length=20, blank=True)
    code = models.CharField(max_length=80, blank=True)
    times = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["month", "facet", "code", "area", "age_band"]
        constraints = [
            models.UniqueConstraint(
                fields=["month", "area", "age_band", "facet", "code"], name="unmet_need_counted_in_one_row"
            )
        ]
        verbose_name = "unmet need"
        verbose_name_plural = "unmet needs"

    def __str__(self) -> str:
        return f"{self.month:%B %Y}: {self.facet} {self.code}"


class CountedForm(models.Model):
    """The token of a submitted "I could not find what I needed" form, so that it is counted once across processes.

    The token is random, reveals nothing about the search, and is deleted after a few hours.
    """

    mark = models.CharField(max_length=40, primary_key=True)
    hour = models.DateTimeField(help_text="When the hour began in which it came: no moment.")

    class Meta:
        ordering = ["hour"]

    def __str__(self) -> str:
        return self.mark


def lines(text: str) -> list[str]:
    """Return the distinct non-blank lines of a text field."""
    return list(dict.fromkeys(" ".join(line.split()) for line in text.splitlines() if line.strip()))
