"""Screen a form's free text once, for danger and for a language other than English."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from urllib.parse import urlencode

from localoffer.lib.screening.flag_reasons import FlagReason
from search.crisis.assessment import assess
from search.crisis.levels import Level
from search.crisis.panel import Urgent, help_now
from search.crisis.rules.tokens import MAX_MESSAGE_LENGTH
from search.languages.interpreter import InterpreterLine, get_interpreter_line
from search.languages.messages import detect_message_language
from search.lib.language_codes import ENGLISH
from search.lib.request_cache import request_cache_scope

# The query parameters that carry a result to a receipt, which no longer has the text.
LEVEL_PARAMETER = "help-now"
NOTICE_PARAMETER = "notice"


@dataclass(frozen=True, slots=True)
class Screening:
    """The help to show a message's writer: `urgent` at either level of danger, and `notice` if it is not in English."""

    urgent: Urgent | None = None
    notice: InterpreterLine | None = None

    @property
    def is_emergency(self) -> bool:
        return self.urgent is not None and self.urgent.is_emergency

    @property
    def flag_reason(self) -> str:
        """The `FlagReason` for which staff must read the message, or "" for an ordinary one."""
        if self.is_emergency:
            return FlagReason.EMERGENCY
        if self.urgent and self.notice:
            return FlagReason.POSSIBLE_NOT_ENGLISH
        if self.urgent:
            return FlagReason.POSSIBLE
        if self.notice:
            return FlagReason.NOT_ENGLISH
        return ""


@request_cache_scope()
def screen_message(text: str) -> Screening:
    """Never raises. Call it outside a transaction, so that the classifiers do not hold the write lock."""
    # A form that is refused for its length is screened too.
    text = text.strip()[:MAX_MESSAGE_LENGTH]
    if not text:
        return Screening()
    language = detect_message_language(text)
    assessment = assess(text, language=language)
    urgent = assessment.urgent
    if urgent is None and assessment.is_about_bullying:
        # Search answers with a guide. Someone who writes in would otherwise wait weeks for help.
        urgent = replace(help_now(Level.POSSIBLE), named_contact=assessment.helpline)
    if language == ENGLISH:
        return Screening(urgent)
    return Screening(urgent, get_interpreter_line(language, text))


def build_receipt_url(path: str, screening: Screening) -> str:
    parameters: dict[str, str] = {}
    if screening.urgent:
        parameters[LEVEL_PARAMETER] = screening.urgent.level
    if screening.notice:
        parameters[NOTICE_PARAMETER] = screening.notice.language
    return f"{path}?{urlencode(parameters)}" if parameters else path


def parse_receipt_query(parameters: Mapping[str, object]) -> Screening:
    """Return the result that `build_receipt_url()` encoded. An unknown level counts as an emergency."""
    urgent = None
    if parameters.get(LEVEL_PARAMETER) == Level.POSSIBLE:
        urgent = help_now(Level.POSSIBLE)
    elif LEVEL_PARAMETER in parameters:
        urgent = help_now(Level.EMERGENCY)

    notice = None
    if language := parameters.get(NOTICE_PARAMETER):
        notice = get_interpreter_line(str(language))
    return Screening(urgent, notice)
