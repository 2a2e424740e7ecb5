"""Give each published starter guide a review date."""

from datetime import date
from typing import Any

from django.db.models import Q
from django.utils import timezone
from wagtail.signals import page_published

from cms.models import StarterRecord
from cms.starter.files import StarterFile
from localoffer.models import GuidePage
from signpost.dates import months_after

_GUIDES_WITH_NEWS = {"home-education", "send-reform"}
_MONEY_TOPIC = "Money and benefits"


def connect() -> None:
    page_published.connect(_set_on_publishing, sender=GuidePage)


def _set_on_publishing(instance: GuidePage, **kwargs: Any) -> None:
    set_review_date(instance)


def set_review_date(guide: GuidePage) -> None:
    """Count from the day the guide was last published. Leave an editor's date, and the council's own guides, alone."""
    if guide.review_by:
        return
    record = StarterRecord.objects.filter(page=guide).first()
    if record is None:
        return
    kind, name = record.key.split("/")
    published_on = timezone.localdate(guide.last_published_at)
    review_by = _calculate_review_date(StarterFile(kind, name, record.text), published_on)
    guide.review_by = review_by
    GuidePage.objects.filter(pk=guide.pk).update(review_by=review_by)

    # A new revision would count as an edit, and would not be the one that is scheduled or awaiting approval.
    is_current = Q(pk__in=[guide.live_revision_id, guide.latest_revision_id])
    is_scheduled = Q(approved_go_live_at__isnull=False)
    for revision in guide.revisions.filter(is_current | is_scheduled):
        if not revision.content.get("review_by"):
            revision.content["review_by"] = review_by.isoformat()
            revision.save(update_fields=["content"])


def _calculate_review_date(file: StarterFile, published_on: date) -> date:
    if file.name in _GUIDES_WITH_NEWS:
        return months_after(published_on, 3)
    if _MONEY_TOPIC not in file.fields.get("topics", []):
        return months_after(published_on, 12)
    # Benefit rates and limits change each April.
    april = date(published_on.year, 4, 1)
    if april > published_on:
        return april
    return months_after(april, 12)
