"""Vocabularies and terms for categorising listings."""

from collections.abc import Collection
from typing import Any

from django.db import models
from django.utils import timezone
from django.utils.text import slugify

from localoffer.models.base import History, Tracked
from localoffer.models.fields import Lines

# The former names of renamed default terms, by vocabulary and code. Other sites' feeds and exports may still use them.
FORMER_NAMES = {
    ("access", "step_free"): "Step-free way in",
    ("access", "bus_near"): "Bus stop near",
    ("access", "low_sensory_times"): "Low sensory times",
    ("access", "secure_site"): "Secure site",
}


class Vocabulary(models.Model):
    """A list of terms. Its code is also the name of a search filter, such as need, topic or access."""

    code = models.SlugField(max_length=30, unique=True)
    name = models.CharField(max_length=100)

    class Meta:
        ordering = ["code"]
        verbose_name_plural = "vocabularies"

    def __str__(self) -> str:
        return self.name


class TermQuerySet(models.QuerySet["Term"]):
    def of(self, vocabulary: str) -> "TermQuerySet":
        """Return the terms of one vocabulary."""
        return self.filter(vocabulary__code=vocabulary)

    def under(self, codes: Collection[str]) -> "TermQuerySet":
        """Return the terms with these codes, and their descendants."""
        condition = (
            models.Q(code__in=codes) | models.Q(parent__code__in=codes) | models.Q(parent__parent__code__in=codes)
        )
        return self.filter(condition)


class CurrentTerms(models.Manager.from_queryset(TermQuerySet)):  # type: ignore[misc]  # made at run time
    """A manager that excludes merged terms."""

    def get_queryset(self) -> TermQuerySet:
        queryset: TermQuerySet = super().get_queryset()
        return queryset.filter(merged_into__isnull=True)


class Term(Tracked):
    """A category, such as "Autism". Its code survives renaming and merging, so that saved searches keep working."""

    vocabulary = models.ForeignKey(Vocabulary, on_delete=models.PROTECT, related_name="terms")
    parent = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="children")
    code = models.SlugField(
        max_length=100,
        blank=True,
        help_text="Used in URLs and cannot be changed later. Leave blank to generate it from the name.",
    )
    name = models.CharField(max_length=200)
    plain_name = models.CharField(
        "public name", max_length=200, blank=True, help_text="Shown to families instead of an official name."
    )
    aliases = Lines(
        "other names",
        help_text="Names that families or other councils use, one per line. Imports map these to this category, "
        "unless it is a facility.",
    )
    position = models.PositiveIntegerField("sort order", default=0)
    merged_into = models.ForeignKey(
        "self", on_delete=models.PROTECT, null=True, blank=True, editable=False, related_name="merged"
    )

    objects = CurrentTerms()
    everything = TermQuerySet.as_manager()
    history = History()

    class Meta:
        ordering = ["vocabulary", "position", "name"]
        default_manager_name = "everything"  # Wagtail reloads saved objects through the default manager
        constraints = [models.UniqueConstraint(fields=["vocabulary", "code"], name="term_code_once_a_vocabulary")]
        verbose_name = "category"
        verbose_name_plural = "categories"

    def __str__(self) -> str:
        return self.name

    def save(self, *args: Any, **kwargs: Any) -> None:
        if not self.code:
            self.code = self.generate_code()
        super().save(*args, **kwargs)

    def generate_code(self) -> str:
        """Return a code based on the name that has never been used in this vocabulary."""
        base = slugify(self.name)[:90].strip("-") or "term"
        used = set(Term.everything.filter(vocabulary=self.vocabulary).values_list("code", flat=True))
        number = 2
        code = base
        while code in used:
            code = f"{base}-{number}"
            number = number + 1
        return code

    @property
    def current(self) -> "Term":
        """The term that this one was merged into, or itself."""
        term = self
        seen: set[int | None] = {self.pk}
        while term.merged_into is not None and term.merged_into_id not in seen:
            seen.add(term.merged_into_id)
            term = term.merged_into
        return term

    @property
    def public_name(self) -> str:
        return self.plain_name or self.name

    @property
    def codes(self) -> tuple[str, ...]:
        """The codes of this term and its ancestors, so that a search for a parent finds it."""
        codes: list[str] = []
        term: Term | None = self.current
        while term is not None and term.code not in codes:
            codes.append(term.code)
            term = term.parent
        return tuple(codes)


class TermMerge(models.Model):
    """The merge of one term into another, with the data needed to undo it."""

    term = models.ForeignKey(Term, on_delete=models.PROTECT, related_name="merges")
    into = models.ForeignKey(Term, on_delete=models.PROTECT, related_name="merges_from")
    made_at = models.DateTimeField(default=timezone.now)
    # A plain user ID, so that it survives deletion of the account.
    made_by = models.IntegerField()
    # IDs for the undo, such as "listings" (retagged) and "both" (had both terms). See `taxonomy.actions`.
    moved = models.JSONField(default=dict)
    undone_at = models.DateTimeField(null=True)
    undone_by = models.IntegerField(null=True)

    class Meta:
        ordering = ["-made_at", "-pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["term"], condition=models.Q(undone_at__isnull=True), name="term_merged_once_at_a_time"
            )
        ]

    def __str__(self) -> str:
        return f"“{self.term}” merged into “{self.into}”"
