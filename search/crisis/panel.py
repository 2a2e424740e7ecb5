"""The urgent help that a page shows."""

from dataclasses import dataclass

from search.crisis.contact_choice import (
    EMERGENCY_NUMBER,
    NHS_NUMBER,
    Contact,
    choose_family_support,
    find_listening_line,
    find_medical_111,
    group_by_number,
    select_helplines,
)
from search.crisis.levels import Level
from search.crisis.rules.phrases import TERMINAL_ILLNESS
from search.crisis.site_contacts import contacts, default_contacts
from search.crisis.theme_help import DEFAULT_INSTRUCTIONS, EMERGENCY_INSTRUCTION
from search.models import CrisisTheme

TITLE = "Get urgent help"
# Sites store this at the start of 999's text. The panel's first instruction says it more fully.
_WHEN_TO_CALL_999 = "Call if someone is in danger now."


@dataclass(frozen=True, slots=True)
class Urgent:
    """The panel that is shown above everything else in an emergency, or one calm line if danger is only possible.

    `contacts` are all the site's contacts. `themes` are those of the matching phrases, which only detect danger.
    `dangers` are the kinds of danger in the message, with the most immediate first, and `instruction` is for that one.
    It follows `first_instruction`, which is the same for every danger.
    `is_about_behaviour` means that a child's behaviour is the only danger, so the parent needs social care.
    """

    title: str
    contacts: tuple[Contact, ...]
    themes: frozenset[str] = frozenset()
    dangers: tuple[CrisisTheme, ...] = ()
    instruction: str = ""
    is_about_behaviour: bool = False
    level: Level = Level.EMERGENCY
    named_contact: Contact | None = None  # a helpline that the message asks for
    is_one_word: bool = False  # such as "CAMHS", which looks for a service, so the results stay close
    is_only_a_vote: bool = False  # of the classifiers, with no other sign, so the panel has fewer links

    @property
    def is_emergency(self) -> bool:
        return self.level == Level.EMERGENCY

    @property
    def theme(self) -> CrisisTheme:
        return self.dangers[0] if self.dangers else CrisisTheme.UNKNOWN

    @property
    def first_instruction(self) -> str:
        return EMERGENCY_INSTRUCTION

    @property
    def full_instruction(self) -> str:
        """Both instructions as one text, or "" if danger is only possible."""
        if not self.is_emergency:
            return ""
        return f"{EMERGENCY_INSTRUCTION} {self.instruction}".strip()

    @property
    def emergency_contact(self) -> Contact:
        """999, even if the site has removed it."""
        return next(item for item in (*self.contacts, *default_contacts()) if item.phone == EMERGENCY_NUMBER)

    @property
    def emergency_note(self) -> str:
        """The text under the 999 button, which says what to do if you cannot speak."""
        return self.emergency_contact.text.removeprefix(_WHEN_TO_CALL_999).strip()

    @property
    def main_contacts(self) -> tuple[Contact, ...]:
        """999, then the contacts that best suit the dangers."""
        if self.is_about_behaviour:
            helplines = choose_family_support(self.contacts)
        else:
            # Samaritans suit the parent of a dying child, and Childline does not.
            fallback = CrisisTheme.MENTAL_HEALTH if TERMINAL_ILLNESS in self.themes else CrisisTheme.UNKNOWN
            helplines = select_helplines(self.contacts, self.dangers or (fallback,))
        return (self.emergency_contact, *self._add_medical_111(helplines))

    def _add_medical_111(self, helplines: list[Contact]) -> list[Contact]:
        """The danger may be an injury, so never offer 111 for mental health alone."""
        medical = find_medical_111(self.contacts)
        numbers = [contact.phone for contact in helplines]
        if NHS_NUMBER in numbers:
            medical = medical or find_medical_111(default_contacts())
            position = numbers.index(NHS_NUMBER)
        elif self.dangers or self.is_about_behaviour:
            return helplines
        else:
            position = len(helplines)
        if medical is None or medical in helplines:
            return helplines
        return [*helplines[:position], medical, *helplines[position:]]

    @property
    def helplines(self) -> list[list[Contact]]:
        """The main contacts after 999, as one entry for each phone number."""
        return group_by_number(self.main_contacts[1:])

    @property
    def listening_line(self) -> Contact | None:
        """The calm line's contact for someone who is worn out or low, unless they asked for another."""
        if self.named_contact or self.theme != CrisisTheme.MENTAL_HEALTH:
            return None
        return find_listening_line(self.contacts)

    @property
    def calm_contact(self) -> Contact:
        """The calm line's one number. It is a health line or 999, because a specialist one could seem to accuse."""
        if chosen := self.named_contact or self.listening_line:
            return chosen
        theme = self.theme if self.dangers else CrisisTheme.MEDICAL
        if theme not in {CrisisTheme.MEDICAL, CrisisTheme.MENTAL_HEALTH}:
            return self.emergency_contact
        for contact in select_helplines(self.contacts, (theme,)):
            if contact.phone:
                return contact
        return self.emergency_contact

    @property
    def relevant_contacts(self) -> tuple[Contact, ...]:
        """The main contacts, then every other that is not meant only for a different kind of danger."""
        others = (item for item in self.contacts if not (self.dangers and item.themes) or self.theme in item.themes)
        return tuple(dict.fromkeys((*self.main_contacts, *others)))

    @property
    def theme_links(self) -> tuple[tuple[CrisisTheme, str], ...]:
        """Each theme with the URL of its help, if the kind of danger is unknown."""
        return () if self.dangers else tuple((theme, f"/help-now/#{theme}") for theme in DEFAULT_INSTRUCTIONS)


def help_now(level: Level = Level.EMERGENCY) -> Urgent:
    """Return the help for an unknown kind of danger."""
    return Urgent(TITLE, contacts(), level=level)
