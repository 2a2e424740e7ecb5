"""The judgements in a self-evaluation's snapshot.

Like the page, the `Judgement` rows are a draft. The public reads the snapshot's copy of them.
"""

import json
from collections.abc import Iterable
from typing import Any

from django.db.models import QuerySet
from django.db.models.functions import Coalesce
from django.template.loader import render_to_string
from django.utils.safestring import SafeString, mark_safe

from governance.models import Edition, Judgement, Pin
from governance.models.hiding.reader import stored_value
from governance.states import EditionState

HEADING = mark_safe("<h2>How we judge ourselves</h2>")
_FIELDS = ("id", "criterion_id", "rating", "reasons", "is_invented")


def list_judgements(edition: Edition) -> QuerySet[Judgement]:
    judgements = edition.judgements.filter(is_removed=False).select_related("criterion")
    return judgements.order_by(Coalesce("criterion_number", "criterion__number"), "pk")


def is_summary(edition: Edition) -> bool:
    """Return whether the judgements are only an officer's summary, because no board is shown them.

    That is so if Signpost does not hold the text, or if it was submitted before snapshots held judgements.
    """
    if edition.page_id is None:
        return True
    if edition.state == EditionState.DRAFTING:
        return False
    submitted = Pin.objects.filter(submissions__passage__edition=edition).order_by("pk").last()
    return submitted is None or read_snapshot(submitted) is None


def read_draft(page_id: int | None) -> list[Judgement] | None:
    """Return the judgements for this page's next snapshot, or None if they are not part of its text."""
    edition = Edition.objects.filter(page=page_id).first() if page_id else None
    if edition is None or is_summary(edition):
        return None
    return list(list_judgements(edition))


def read_snapshot(pin: Pin) -> list[Judgement] | None:
    """Return unredacted copies of the snapshot's judgements, or None if they are not part of its text."""
    try:
        content = json.loads(stored_value(pin, "content"))
    except ValueError:  # erased
        return []
    if "judgements" not in content:
        return None
    return [Judgement(edition_id=pin.edition_id, **values) for values in content["judgements"]]


def serialize(judgement: Judgement) -> dict[str, Any]:
    return {name: getattr(judgement, name) for name in _FIELDS} | {"criterion_title": judgement.heading}


def render(judgements: Iterable[Judgement] | None) -> SafeString:
    if not judgements:
        return mark_safe("")
    return render_to_string("governance/snapshots/judgements.html", {"heading": HEADING, "judgements": judgements})
