"""Invented comments and responses. They are backdated, so they are saved directly instead of through the actions."""

import json
import secrets
from datetime import date, timedelta
from typing import Any

from django.utils import timezone

from cms.demo.dates import resolve
from cms.models import User
from localoffer.feedback.subjects import get_subject
from localoffer.models import Comment, OfferSettings
from signpost.resources import package_path

FILE = package_path("cms.demo", "data/comments.json")
DAYS = ("received_on", "answered_on", "act_by", "changed_on")


def load(day: date) -> None:
    """Set the comments' owner and add the comments."""
    rules = OfferSettings.load()
    rules.comments_owner = User.objects.get(email="editor@example.org")
    rules.safeguarding_email = "safeguarding@example.org"
    rules.escalation_email = "head-of-service@example.org"
    rules.save()
    for row in resolve(json.loads(FILE.read_text()), day):
        _build_comment(row, rules).save()


def _build_comment(row: dict[str, Any], rules: OfferSettings) -> Comment:
    about = get_subject(**row.pop("about"))
    days = {name: date.fromisoformat(row.pop(name)) for name in DAYS if name in row}
    return Comment(
        **row,
        **days,
        token=f"c{secrets.token_hex(24)}",
        service=about.service,
        guide=about.guide,
        about_name=about.name,
        due_on=days["received_on"] + timedelta(days=rules.days_to_answer),
        flagged_at=timezone.now() if "flag_reason" in row else None,
        owner=rules.comments_owner,
        decided_by=rules.comments_owner_id if "answered_on" in days else None,
    )
