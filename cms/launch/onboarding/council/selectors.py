"""The sections of the “Your council” form, and which are still needed."""

from enum import Enum
from typing import Any

from django.urls import reverse
from django.utils.text import get_text_list

from cms.launch.onboarding.steps import Role, Step
from cms.models import SiteSettings
from localoffer.feedback.safeguarding import has_safeguarding_mailbox
from localoffer.models import SchoolTerm
from search.crisis.local_contacts import get_missing_slugs

TITLE = "Your council"


class Section(Enum):
    DETAILS = "name and contact details"
    NUMBERS = "urgent numbers"
    MAILBOX = "safeguarding mailbox"
    TERMS = "term dates"


_PERMISSIONS = {
    Section.DETAILS: "cms.change_sitesettings",
    Section.NUMBERS: "search.change_crisiscontact",
    Section.MAILBOX: "localoffer.change_offersettings",
    Section.TERMS: "localoffer.change_schoolterm",
}


def get_allowed_sections(user: Any) -> list[Section]:
    """Each section needs the permission of the screen where it is changed later."""
    return [section for section in Section if user.has_perm(_PERMISSIONS[section])]


def has_council_name(site: SiteSettings) -> bool:
    return bool(site.council_name != SiteSettings().council_name)


def get_council_step(request: Any) -> Step:
    site = SiteSettings.for_request(request)
    is_entered = {
        Section.DETAILS: bool(site.area_name) and has_council_name(site) and site.has_main_contact,
        Section.NUMBERS: not get_missing_slugs(),
        Section.MAILBOX: has_safeguarding_mailbox(),
        Section.TERMS: not SchoolTerm.objects.to_confirm().exists(),
    }
    missing = [section for section in Section if not is_entered[section]]
    allowed = get_allowed_sections(request.user)
    return Step(
        "council",
        TITLE,
        f"Still needed: {get_text_list([section.value for section in missing], 'and')}.",
        reverse("onboarding:council"),
        is_done=not missing,
        can_open=any(section in allowed for section in missing or Section),
        role=Role.ADMINISTRATOR if Section.DETAILS in missing else Role.EDITOR,
        is_in_progress=any(is_entered.values()),
    )
