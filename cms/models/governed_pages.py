"""Page types for the documents that boards approve. Each page is one edition."""

from copy import copy
from typing import Any, Self

from django.db import models
from django.utils.safestring import SafeString
from wagtail.admin.panels import FieldPanel

from governance.documents import judgements as sef_snapshot
from governance.documents.pages import GovernedPage
from governance.models import Document, Judgement, Pin
from governance.models.hiding.reader import unredacted
from governance.plan import snapshot
from governance.plan.priority_offers.admin import PriorityOffersPanel
from signpost.blocks import ContentField
from signpost.blocks.panels import WordImportPanel


class EditionPage(GovernedPage):
    """Base page for an edition, with a title, summary and body."""

    parent_page_types = ["cms.StrategiesPage"]
    subpage_types: list[str] = []
    pinned_fields = ("title", "summary", "cover", "body")
    pinned_schema = 1
    # As on `BasePage`.
    summary_field = "summary"
    is_article = True

    summary = models.TextField(blank=True, help_text="Summarise the document in two or three plain sentences.")
    cover = ContentField("cms.blocks.CoverBlock", blank=True, help_text="Add a picture and your partners’ logos.")
    body = ContentField("cms.blocks.GovernedStreamBlock", blank=True)

    content_panels = [
        *GovernedPage.content_panels,
        WordImportPanel(),
        FieldPanel("summary", help_text="Say what it means for families, in two or three plain sentences."),
        FieldPanel("cover", heading="Cover (optional)"),
        FieldPanel("body"),
    ]

    class Meta:
        abstract = True


class StrategyPage(EditionPage):
    document_kind = Document.Kind.STRATEGY

    # The offer goes just above the body.
    content_panels = [*EditionPage.content_panels[:-1], PriorityOffersPanel(), EditionPage.content_panels[-1]]

    class Meta:
        verbose_name = "strategy"
        verbose_name_plural = "strategies"


class NeedsAssessmentPage(EditionPage):
    document_kind = Document.Kind.JSNA

    class Meta:
        verbose_name = "needs assessment (JSNA)"
        verbose_name_plural = "needs assessments (JSNA)"


class SelfEvaluationPage(EditionPage):
    """The page's text, followed by its edition's judgements."""

    document_kind = Document.Kind.SEF
    pinned_schema = 2

    _submitted: Pin | None = None

    class Meta:
        verbose_name = "self-evaluation (SEF)"
        verbose_name_plural = "self-evaluations (SEF)"

    def pinned_content(self) -> dict[str, Any]:
        content = super().pinned_content()
        with unredacted():
            judgements = self._read_judgements()
        if judgements is not None:
            content["judgements"] = [sef_snapshot.serialize(judgement) for judgement in judgements]
        return content

    def generated_html(self) -> SafeString:
        return sef_snapshot.render(self._read_judgements())

    def as_submitted(self, pin: Pin) -> Self:
        page = copy(self)
        page._submitted = pin
        return page

    def _read_judgements(self) -> list[Judgement] | None:
        if self._submitted:
            return sef_snapshot.read_snapshot(self._submitted)
        return sef_snapshot.read_draft(self.pk)


class ActionPlanPage(EditionPage):
    """The page's text, followed by the priorities, actions and targets of its plan year if it has one."""

    document_kind = Document.Kind.ACTION_PLAN
    pinned_schema = 2

    class Meta:
        verbose_name = "action plan"

    def pinned_content(self) -> dict[str, Any]:
        plan = snapshot.plan_content(self.pk)
        return super().pinned_content() | ({"plan": plan} if plan else {})

    def generated_html(self) -> SafeString:
        return snapshot.plan_html(self.pk)

    def validate_draft(self) -> list[str]:
        return snapshot.validate_plan(self.pk) or super().validate_draft()


class LocalOfferReportPage(EditionPage):
    """The Local Offer's annual report, as frozen by an editor."""

    document_kind = Document.Kind.LOCAL_OFFER_REPORT

    class Meta:
        verbose_name = "Local Offer annual report"


class ShortBreaksStatementPage(EditionPage):
    """The short breaks statement, as sent for approval by an editor."""

    document_kind = Document.Kind.SHORT_BREAKS

    class Meta:
        verbose_name = "short breaks statement"
