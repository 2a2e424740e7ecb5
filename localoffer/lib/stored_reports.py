"""Convert a report's outline to and from the JSON that is stored when it is published."""

from dataclasses import asdict
from typing import Any

from signpost.exports.outline import Bullets, CommentExtract, Heading, Outline, Paragraph, Part, Table

_KINDS: dict[str, type[Part]] = {
    block_type.kind: block_type for block_type in (Heading, Paragraph, Bullets, Table, CommentExtract)
}


def serialize_report(paper: Outline) -> dict[str, Any]:
    """Serialise a report to JSON types."""
    parts = [{"kind": part.kind} | asdict(part) for part in paper.parts]
    return {"title": paper.title, "subtitle": paper.subtitle, "summary": paper.summary, "parts": parts}


def deserialize_report(values: dict[str, Any]) -> Outline:
    """Deserialise the output of `serialize_report()`. Raises KeyError or TypeError for anything else."""
    parts = tuple(_part(dict(part)) for part in values["parts"])
    return Outline(values["title"], values["subtitle"], parts, summary=values["summary"])


def _part(values: dict[str, Any]) -> Part:
    return _KINDS[values.pop("kind")](**{name: _frozen(value) for name, value in values.items()})


def _frozen(value: Any) -> Any:
    return tuple(map(_frozen, value)) if isinstance(value, list) else value
