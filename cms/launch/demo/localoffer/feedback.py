"""Invented comments and responses. They are backdated, so they are saved directly instead of through the actions."""

import json
import secrets
from datetime import date, timedelta
from typing import Any

from django.utils import timezone

from cms.launch.demo.dates import resolve_text
from cms.models import User
from localoffer.feedback.subjects import get_subject
from localoffer.models import Comment, OfferSettings
from signpost.resources import package_path

FILE = package_path("cms.launch.demo", "data/comments.json")
DAYS = ("received_on", "answered_on", "act_by", "changed_on")


def load(day: date) -> None:
    """Set the comments' owner and add the comments."""
    rules = OfferSettings.load()
    rules.comments_owner = User.objects.get(email="editor@example.org")
    rules.safeguarding_email = "safeguarding@example.org"
    rules.escalation_email = "head-of-service@example.org"
    rules.save()
    for row in json.loads(resolve_text(FILE.read_text(), day)):
        days = {name: date.fromisoformat(row[name]) for name in DAYS if name in row}
        add_comment(row | days)


def add_comment(values: dict[str, Any]) -> None:
    rules = OfferSettings.load()
    about = get_subject(**values.pop("about"))
    Comment.objects.create(
        **values,
        token=f"c{secrets.token_hex(24)}",
        service=about.service,
        guide=about.guide,
        about_name=about.name,
        due_on=values["received_on"] + timedelta(days=rules.days_to_answer),
        flagged_at=timezone.now() if "flag_reason" in values else None,
        owner=rules.comments_owner,
        decided_by=rules.comments_owner_id if "answered_on" in values else None,
    )
