"""Read and write the answers in a page's body.

An answer is an ordinary text block after its prompt, with an ID made from the question. Page approval, history, search
and the link checker therefore treat it like the rest of the page.
"""

import re
from collections.abc import Iterable
from functools import cache
from typing import Any
from uuid import NAMESPACE_URL, uuid5

import yaml

from cms.starter.files import FOLDER

Block = dict[str, Any]

_PROMPT = re.compile(r"```editor_note\n(.*?)\n```", re.DOTALL)


@cache
def read_prompts(markdown: str) -> frozenset[str]:
    return frozenset(map(yaml.safe_load, _PROMPT.findall(markdown)))


@cache
def _read_special_prompts() -> dict[str, list[str]]:
    return dict(yaml.safe_load((FOLDER / "prompts.yaml").read_text("utf-8")))


def get_questions(block: Block) -> list[str]:
    """Return the questions that a prompt asks. Other blocks, and prompts that are only reminders, ask none."""
    if block["type"] != "editor_note":
        return []
    return _read_special_prompts().get(block["value"], [block["value"]])


def get_answer_id(question: str) -> str:
    return str(uuid5(NAMESPACE_URL, f"local-detail/{question}"))


def get_answer(body: Iterable[Block], question: str) -> str:
    answer_id = get_answer_id(question)
    for block in body:
        if block.get("id") == answer_id:
            return str(block["value"])
    return ""


def set_answer(body: list[Block], question: str, html: str) -> None:
    """Add or replace the answer, or remove it if `html` is empty. It keeps its place if an editor has moved it."""
    answer = {"type": "paragraph", "value": html, "id": get_answer_id(question)}
    block_ids = [block.get("id") for block in body]
    if answer["id"] in block_ids:
        position = block_ids.index(answer["id"])
        del body[position]
    else:
        position = _find_new_position(body, question)
    if html:
        body.insert(position, answer)


def _find_new_position(body: list[Block], question: str) -> int:
    for position, block in enumerate(body):
        if question in get_questions(block):
            return position + 1
    return len(body)


def copy_answers(old_body: list[Block], new_body: list[Block]) -> None:
    """Carry the answers over to new starter text. One whose prompt has gone stays under its heading, or goes last."""
    still_asked = [question for block in new_body for question in get_questions(block)]
    for question in still_asked:
        set_answer(new_body, question, get_answer(old_body, question))

    heading = ""
    for block in old_body:
        if block["type"] == "heading":
            heading = block["value"]
        for question in get_questions(block):
            html = get_answer(old_body, question)
            if html and question not in still_asked:
                new_body.insert(_find_section_end(new_body, heading), {"type": "paragraph", "value": html})


def _find_section_end(body: list[Block], heading: str) -> int:
    current = ""
    for position, block in enumerate(body):
        if block["type"] != "heading":
            continue
        if current == heading:
            return position
        current = block["value"]
    return len(body)
