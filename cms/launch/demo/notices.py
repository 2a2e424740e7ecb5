"""Invented details for the legal pages, and an alert banner on one topic."""

from datetime import timedelta

from django.utils import timezone

from cms.models import AccessibilitySettings, AlertBanner, PrivacySettings
from cms.models.legal import Compliance
from localoffer.models import Term


def load() -> None:
    _load_accessibility_details()
    _load_privacy_details()
    _load_alert_banner()


def _load_accessibility_details() -> None:
    today = timezone.localdate()
    AccessibilitySettings.objects.update_or_create(
        defaults={
            "compliance": Compliance.PARTIAL,
            "tested_on": today - timedelta(weeks=6),
            "tested_by": "Example Audits (the test and its findings are invented for this demonstration)",
            "non_compliances": "Some board papers have no headings for a screen reader to follow. "
            "This fails WCAG 2.2 success criterion 1.3.1 (info and relationships).",
            "out_of_scope": "Maps. Every place on a map is also listed as text.",
            "email": "accessibility@example.org",
            "reply_days": 5,
            "prepared_on": today - timedelta(weeks=5),
            "reviewed_on": today,
        }
    )


def _load_privacy_details() -> None:
    PrivacySettings.objects.update_or_create(
        defaults={
            "controller": "The demonstration council",
            "officer_email": "data.protection@example.org",
            "lawful_basis": "We use your information to carry out a public task, under Article 6(1)(e) of the UK GDPR. "
            "If you tell us about health or disability, we also rely on Article 9(2)(g).",
            "recipients": "Example Hosting, an invented company, runs this website for us in the UK.",
            "retention": "We keep comments and board records for 6 years. This period is an invented example.",
        }
    )


def _load_alert_banner() -> None:
    banner = AlertBanner.objects.create(
        message="Example alert: some school buses are running late because of roadworks.",
        link_url="/contact/",
        link_text="Ask about your route",
        ends_at=timezone.now() + timedelta(days=90),
    )
    banner.topics.add(Term.objects.get(vocabulary__code="topic", code="travel-and-transport"))
