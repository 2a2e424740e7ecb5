"""The crisis contacts arranged by theme, for the urgent help page."""

from dataclasses import dataclass

from search.crisis.contact_choice import EMERGENCY_NUMBER, Contact, filter_by_theme
from search.crisis.panel import Urgent, help_now
from search.crisis.theme_help import EMERGENCY_INSTRUCTION, get_instructions
from search.models import CrisisTheme


@dataclass(frozen=True, slots=True)
class Section:
    """One theme's help. Links lead straight to it, so its instruction starts with when to call 999."""

    theme: CrisisTheme
    instruction: str
    contacts: list[Contact]


@dataclass(frozen=True, slots=True)
class HelpPage:
    """999, the other contacts that belong to no theme, and a section for each theme."""

    urgent: Urgent
    general: list[Contact]
    sections: list[Section]


def build_help_page() -> HelpPage:
    panel = help_now()
    sections = [
        Section(theme, f"{EMERGENCY_INSTRUCTION} {instruction}", filter_by_theme(panel.contacts, theme))
        for theme, instruction in get_instructions().items()
    ]
    listed = {contact for section in sections for contact in section.contacts}
    others = [contact for contact in panel.contacts if contact not in listed and contact.phone != EMERGENCY_NUMBER]
    return HelpPage(panel, others, sections)
