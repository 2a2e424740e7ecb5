"""Prepare the prompts and the changed text for the starter screens."""

import re
from typing import Any

from cms.starter.answers import get_answer, get_questions
from cms.starter.selectors import StarterPage
from signpost.comparison.word_diff import Piece, diff_words

_LABELS = {"guides": "Key guides", "statutory": "Statutory requirements"}
# Markdown, and how to show it to an editor.
_MARKUP = {
    r"```shared_contact\n": "Contact: ",
    r"```editor_note\n": "Prompt: ",
    r"\n?```\w*|\*\*|^#+ ": "",
    r"!?\[([^]]*)\]\(": r"\1 (",
}


def get_prompts(starter: StarterPage) -> list[str]:
    """Return the page's reminders and unanswered questions."""
    body = list(starter.page.get_latest_revision_as_object().body.raw_data)
    prompts = []
    for block in body:
        if block["type"] == "editor_note":
            prompts += get_questions(block) or [block["value"]]
    return [prompt for prompt in prompts if not get_answer(body, prompt)]


def compare_versions(starter: StarterPage) -> list[tuple[str, list[Piece]]]:
    """Return a label and the word-by-word differences for each changed field, or each changed section of the text."""
    rows = []
    for name, (old, new) in starter.get_changes().items():
        if name == "body":
            rows += _compare_sections(old, new)
        else:
            label = _LABELS.get(name, name.replace("_", " ").capitalize())
            rows.append((label, diff_words(_as_text(old), _as_text(new))))
    return rows


def _compare_sections(old_body: str, new_body: str) -> list[tuple[str, list[Piece]]]:
    old = _split_sections(old_body)
    new = _split_sections(new_body)
    changed = [heading for heading in new | old if old.get(heading) != new.get(heading)]
    return [(heading, diff_words(old.get(heading, ""), new.get(heading, ""))) for heading in changed]


def _split_sections(body: str) -> dict[str, str]:
    sections = {}
    for section in f"Opening text\n{body}".split("\n## "):
        heading, _, text = section.partition("\n")
        sections[heading] = _as_text(text)
    return sections


def _as_text(value: Any) -> str:
    if isinstance(value, list):
        return ", ".join(map(str, value))
    text = str(value)
    for pattern, replacement in _MARKUP.items():
        text = re.sub(pattern, replacement, text, flags=re.MULTILINE)
    return text.strip()
