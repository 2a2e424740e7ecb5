"""The local questions in a guide. They come from the starter pages, so `cms` answers these hooks."""

from collections.abc import Mapping
from typing import Any

from wagtail import hooks

from localoffer.models import GuidePage

LIST_HOOK = "list_open_guide_questions"
SAVE_HOOK = "save_guide_answers"


def list_open_questions(draft: GuidePage) -> list[str]:
    return [question for list_questions in hooks.get_hooks(LIST_HOOK) for question in list_questions(draft)]


def save_answers(guide: GuidePage, answers: Mapping[str, str], *, by: Any) -> None:
    """Add plain text answers to the guide. Raises ValidationError if it is locked or awaiting approval."""
    for save in hooks.get_hooks(SAVE_HOOK):
        save(guide, answers, by=by)
