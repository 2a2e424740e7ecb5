"""Read and write the answers in a page's body.

An answer and its label are ordinary text blocks in the "In your area" section, with IDs made from the question.
"""

import re
from collections.abc import Iterable
from functools import cache
from html import unescape
from uuid import NAMESPACE_URL, uuid5

import yaml
from django.utils.html import escape, strip_tags

from cms.starter import local_section
from cms.starter.files import FOLDER
from cms.starter.local_section import Block

_PROMPT = re.compile(r"```editor_note\n(.*?)\n```", re.DOTALL)


@cache
def read_prompts(markdown: str) -> frozenset[str]:
    return frozenset(map(yaml.safe_load, _PROMPT.findall(markdown)))


@cache
def _read_declared_prompts() -> dict[str, str | list[str]]:
    """Return the label of each question, and the questions of each prompt that is not itself one."""
    return dict(yaml.safe_load((FOLDER / "prompts.yaml").read_text("utf-8")))


def get_questions(block: Block) -> list[str]:
    """Return the questions that a prompt asks. Other blocks, and prompts that are only reminders, ask none."""
    if block["type"] != "editor_note":
        return []
    declared = _read_declared_prompts().get(block["value"])
    return declared if isinstance(declared, list) else [block["value"]]


def get_label(question: str) -> str:
    """Return the subheading for the answer. A question from older starter text may have none."""
    declared = _read_declared_prompts().get(question)
    return declared if isinstance(declared, str) else ""


def get_answer_id(question: str) -> str:
    return str(uuid5(NAMESPACE_URL, f"local-detail/{question}"))


def get_answer(body: Iterable[Block], question: str) -> str:
    answer_id = get_answer_id(question)
    for block in body:
        if block.get("id") == answer_id:
            return str(block["value"])
    return ""


def set_answer(body: list[Block], question: str, html: str) -> None:
    """Add or replace the answer, or remove it if `html` is empty. One that is already in the page keeps its place."""
    if not html:
        local_section.remove_blocks(body, _get_block_ids(question))
        return
    blocks = [{"type": "paragraph", "value": html, "id": get_answer_id(question)}]
    label = get_label(question)
    if label and not get_answer(body, question):
        blocks.insert(0, {"type": "paragraph", "value": f"<h3>{escape(label)}</h3>", "id": _get_label_id(question)})
    local_section.add_blocks(body, blocks)


def get_heading(body: list[Block], question: str) -> str:
    """Return the label or heading that the answer is under, or will go under."""
    heading = ""
    for block in body:
        if block["type"] == "heading":
            heading = block["value"]
        elif block.get("id") == _get_label_id(question):
            heading = unescape(strip_tags(block["value"]))
        elif block.get("id") == get_answer_id(question):
            return heading
    return get_label(question) or local_section.HEADING


def get_other_local_blocks(body: list[Block]) -> list[Block]:
    """Return the local text that did not come from the form, such as an old page's."""
    from_form = {block_id for question in _get_all_questions(body) for block_id in _get_block_ids(question)}
    return [block for block in local_section.get_blocks(body) if block.get("id") not in from_form]


def copy_answers(old_body: list[Block], new_body: list[Block]) -> None:
    """Carry the local section over to new starter text. Answers from elsewhere in the page join it."""
    local_section.copy_section(old_body, new_body)
    for question in _get_all_questions(old_body):
        set_answer(new_body, question, get_answer(old_body, question))


def _get_all_questions(body: list[Block]) -> list[str]:
    return [question for block in body for question in get_questions(block)]


def _get_label_id(question: str) -> str:
    return str(uuid5(NAMESPACE_URL, f"local-detail-label/{question}"))


def _get_block_ids(question: str) -> tuple[str, str]:
    return _get_label_id(question), get_answer_id(question)
