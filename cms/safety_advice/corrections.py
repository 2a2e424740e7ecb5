"""The corrections to safety advice that earlier releases published, and their entries in Wagtail's log."""

import re
from dataclasses import dataclass
from functools import cache

import yaml
from wagtail.log_actions import LogActionRegistry

from signpost.resources import package_path

CORRECTED_ACTION = "signpost.safety_advice.correct"
CHECK_REQUESTED_ACTION = "signpost.safety_advice.request_check"
CHECKED_ACTION = "signpost.safety_advice.check"
TASK_ACTIONS = (CHECK_REQUESTED_ACTION, CHECKED_ACTION)


@dataclass(frozen=True, slots=True)
class Correction:
    """An entry in cms/data/safety_advice.yaml."""

    slug: str
    reason: str
    old: str
    new: str
    is_for_contact: bool = False
    release: int = 4

    def apply(self, text: str) -> str:
        # Wagtail's editor rewrites bold and apostrophes, even in text that nobody changed.
        pattern = re.escape(self.old)
        pattern = pattern.replace("strong>", "(?:strong|b)>")
        pattern = pattern.replace("'", "(?:'|’|&#x27;|&#39;)")
        return re.sub(pattern, self.new, text)


def register_log_actions(actions: LogActionRegistry) -> None:
    actions.register_action(CORRECTED_ACTION, "Correct safety advice", "Safety advice corrected by an upgrade")
    actions.register_action(CHECK_REQUESTED_ACTION, "Request a safety advice check", "Safety advice check requested")
    actions.register_action(CHECKED_ACTION, "Check safety advice", "Safety advice marked as checked")


@cache
def read_corrections() -> tuple[Correction, ...]:
    entries = yaml.safe_load(package_path("cms", "data/safety_advice.yaml").read_text("utf-8"))
    return tuple(Correction(**entry) for entry in entries)
