"""The evidence behind priorities: JSNA findings, self-evaluation judgements and national documents."""

from django.db import models
from django.db.models import Q

from governance.models.base import Ledgered
from governance.models.delivery.indicators import Indicator
from governance.models.delivery.plan import Priority
from governance.models.documents import Edition
from signpost.database.history import History


class Finding(Ledgered):
    """A key finding of one edition of a Joint Strategic Needs Assessment (JSNA)."""

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="findings", verbose_name="document version"
    )
    title = models.CharField("finding", max_length=255)
    detail = models.TextField(blank=True)
    copied_from = models.ForeignKey("self", null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    is_invented = models.BooleanField("invented example", default=False)
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return f"{self.edition.get_absolute_url()}#finding-{self.pk}"


class FindingIndicator(Ledgered):
    """An indicator that a finding cites."""

    finding = models.ForeignKey(Finding, on_delete=models.PROTECT, related_name="indicator_links")
    indicator = models.ForeignKey(Indicator, on_delete=models.PROTECT, related_name="finding_links")
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        ordering = ["pk"]
        verbose_name = "cited indicator"

    def __str__(self) -> str:
        return str(self.indicator)


class InspectionCriterion(Ledgered):
    """A criterion that the partnership judges itself against in its self-evaluation."""

    number = models.PositiveSmallIntegerField()
    title = models.CharField("criterion", max_length=255)
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        ordering = ["number", "pk"]
        verbose_name_plural = "inspection criteria"

    def __str__(self) -> str:
        return self.title


class Judgement(Ledgered):
    """The judgement of one edition of a self-evaluation (SEF) against one inspection criterion."""

    class Rating(models.TextChoices):
        STRENGTH = "strength", "Strength"
        DEVELOPING = "developing", "Developing"
        IMPROVE = "improve", "Area for improvement"

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="judgements", verbose_name="document version"
    )
    criterion = models.ForeignKey(InspectionCriterion, on_delete=models.PROTECT, related_name="judgements")
    # The criterion as it was judged. Set when the criterion is edited after the edition has been submitted.
    criterion_number = models.PositiveSmallIntegerField(null=True, blank=True)
    criterion_title = models.CharField("criterion as judged", max_length=255, blank=True)
    rating = models.CharField("judgement", max_length=12, choices=Rating)
    reasons = models.TextField()
    is_invented = models.BooleanField("invented example", default=False)
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["edition", "criterion"], condition=Q(is_removed=False), name="one_judgement_per_criterion"
            )
        ]

    def __str__(self) -> str:
        return f"{self.heading}: {self.get_rating_display()}"

    def get_absolute_url(self) -> str:
        return f"{self.edition.get_absolute_url()}#judgement-{self.pk}"

    @property
    def heading(self) -> str:
        return self.criterion_title or self.criterion.title

    @property
    def colour(self) -> str:
        """The colour of the rating's tag."""
        return {"strength": "green", "developing": "yellow", "improve": "orange"}[self.rating]


class NationalDocument(Ledgered):
    """A national policy or report that a priority can cite."""

    title = models.CharField(max_length=255)
    publisher = models.CharField(max_length=200)
    published_year = models.PositiveSmallIntegerField("year published")
    source_url = models.URLField("link", max_length=500, blank=True)
    superseded_by = models.ForeignKey("self", null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        ordering = ["-published_year", "pk"]

    def __str__(self) -> str:
        return self.title


class Citation(Ledgered):
    """A link from a priority to one finding, judgement or national document."""

    priority = models.ForeignKey(Priority, on_delete=models.PROTECT, related_name="citations")
    finding = models.ForeignKey(Finding, null=True, blank=True, on_delete=models.PROTECT, related_name="citations")
    judgement = models.ForeignKey(Judgement, null=True, blank=True, on_delete=models.PROTECT, related_name="citations")
    national_document = models.ForeignKey(
        NationalDocument, null=True, blank=True, on_delete=models.PROTECT, related_name="citations"
    )
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                condition=Q(finding__isnull=False, judgement=None, national_document=None)
                | Q(finding=None, judgement__isnull=False, national_document=None)
                | Q(finding=None, judgement=None, national_document__isnull=False),
                name="citation_has_one_source",
            )
        ]

    def __str__(self) -> str:
        return f"Evidence for {self.priority}"

    @property
    def cited(self) -> Finding | Judgement | NationalDocument | None:
        return self.finding or self.judgement or self.national_document
