"""Guides out of a folder of Markdown files with front matter (interchange 2), by Wagtail's own means:
a page below the guides' shelf, a revision, and that revision published."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path
from typing import Any

import yaml
from django.core.exceptions import ValidationError
from wagtail.models import Page

from localoffer.guides.body_reader import BodyReader
from localoffer.guides.body_writer import write_body
from localoffer.guides.files import fingerprint
from localoffer.imports.actions.run import Imported
from localoffer.imports.formats.row import Refused, on_one_line
from localoffer.imports.term_mapping import Terms, vocabularies_for
from localoffer.lib.safe_markdown import refusals
from localoffer.lib.text import legible
from localoffer.models import GuideIndexPage, GuideKind, GuidePage, GuideTerm
from signpost.inputs import bounded_readers, limits
from signpost.inputs.limits import LimitError
from signpost.transactions import batch_transaction

FRONT = re.compile(
    r"\A\ufeff?---[ \t]*\r?\n(?P<front>.*?)^---[ \t]*(?:\r?\n|\Z)(?P<body>.*)\Z", re.DOTALL | re.MULTILINE
)
FIELDS = ("title", "summary", "kind", "topics", "needs", "min_age", "max_age", "also_called", "statutory", "reviewed_on", "review_by", "owner")  # fmt: skip
SLUG = re.compile(r"^[-a-z0-9_]+$")
# The most commas in the name of a need or topic, and one.
MOST_PARTS = 4
NONE_OF_OURS = (
    "is none of our needs or topics, so the guide came in without it. "
    "Say under Local Offer, Words of sources, what it means, and import again"
)


class _Loader(yaml.SafeLoader):
    """YAML whose dates stay texts, so that a date that does not exist is refused by its field."""


_Loader.yaml_implicit_resolvers = {
    first: [(tag, pattern) for tag, pattern in resolvers if tag != "tag:yaml.org,2002:timestamp"]
    for first, resolvers in yaml.SafeLoader.yaml_implicit_resolvers.items()
}


class NoShelf(Exception):
    """There is no page for guides to hang from."""


@dataclass(slots=True)
class Guide:
    """One guide as its file gives it; `unknown` are its needs and topics that are none of ours, each with its field."""

    slug: str
    values: dict[str, Any]
    terms: list[tuple[str, str]] = field(default_factory=list)
    unknown: list[tuple[str, str]] = field(default_factory=list)


def import_guides(folder: Path, *, say: Callable[[str], None] = lambda line: None, by: Any = None) -> Imported:
    """Take in the Markdown files of `folder`. Each bad one is named with the field that is wrong; the
    others are published, without the needs and topics that are none of ours, which are named too. A guide whose file is
    missing stays: a folder may hold some of them only.
    Raises NoShelf, or OSError when there is no such folder."""
    shelf = GuideIndexPage.objects.live().order_by("path").first()
    if shelf is None:
        raise NoShelf("There is no page for guides yet: run `manage.py set_up` first.")
    terms, outcome = Terms(), Imported()
    for path in _files(folder):
        try:
            guide = read(path.stem, _text_of(path), terms)
            reader = BodyReader(folder)
            with batch_transaction():
                guide.values["body"] = reader.blocks(guide.values["body"])
                did = _publish(guide, shelf, terms, by)
        except Refused as refused:
            outcome.refused += 1
            say(on_one_line(f"refused {path.stem}: {refused.field}: {refused.reason}"))
            continue
        setattr(outcome, did, getattr(outcome, did) + 1)
        for problem in reader.problems:
            say(on_one_line(f"image {path.stem}: {problem}. The guide has a reference to it instead of the image"))
        for name, word in guide.unknown:
            say(on_one_line(f"unknown {path.stem}: {name}: “{word[:60]}” {NONE_OF_OURS}"))
    return outcome


def _files(folder: Path) -> list[Path]:
    return [
        path
        for path in sorted(folder.iterdir())
        if path.suffix.lower() in (".md", ".markdown") and path.name.lower() != "readme.md" and path.is_file()
    ]


def _text_of(path: Path) -> str:
    try:
        text = bounded_readers.read_file(path, limits.MAX_GUIDE_BYTES).decode("utf-8")
        return text.replace("\r\n", "\n").replace("\r", "\n")
    except LimitError as error:
        raise Refused("file", str(error)) from None
    except OSError as error:
        raise Refused("file", f"cannot be read: {error.strerror}") from None
    except UnicodeDecodeError:
        raise Refused("file", "is not UTF-8 text") from None


# Reading


def read(slug: str, text: str, terms: Terms) -> Guide:
    """A guide out of the text of its file. Raises Refused, naming the field."""
    if not SLUG.match(slug) or len(slug) > 255:
        raise Refused("file name", "may hold small letters, digits and - only")
    match = FRONT.match(text)
    if match is None:
        raise Refused("front matter", "must stand between two lines of ---")
    front = _front(match["front"])
    if unknown := [name for name in front if name not in FIELDS]:
        raise Refused(str(unknown[0]), "is no field of a guide")
    guide = Guide(
        slug,
        {
            "title": _text(front, "title", 255),
            "summary": _text(front, "summary"),
            "kind": _choice(front, "kind", GuideKind.values) or GuideKind.GUIDE.value,
            "min_age": _age(front, "min_age"),
            "max_age": _age(front, "max_age"),
            "also_called": _texts(front, "also_called"),
            "statutory": _texts(front, "statutory"),
            "reviewed_on": _day(front, "reviewed_on"),
            "review_by": _day(front, "review_by"),
            "looked_after_by": _text(front, "owner", 200),
            "body": match["body"].replace("\r\n", "\n").replace("\x00", "").strip() + "\n",
        },
        *_terms(front, terms),
    )
    for name in ("title", "summary"):
        if not guide.values[name]:
            raise Refused(name, "is missing")
    if not guide.values["body"].strip():
        raise Refused("body", "is empty")
    if refused := refusals(guide.values["body"]):
        raise Refused("body", refused[0])
    return guide


def _front(text: str) -> dict[Any, Any]:
    text = text.replace("\x00", "")
    try:
        bounded_readers.check_front_matter(text)
        front = yaml.load(text, Loader=_Loader)  # noqa: S506 (a SafeLoader, see above)
    except LimitError as error:
        raise Refused("front matter", str(error)) from None
    except (yaml.YAMLError, ValueError) as error:
        mark = getattr(error, "problem_mark", None)
        where = f" in line {mark.line + 2}" if mark else ""
        raise Refused("front matter", f"is not YAML{where}: {getattr(error, 'problem', None) or error}") from None
    if not isinstance(front, dict):
        raise Refused("front matter", "must be fields, one a line")
    return front


def _text(front: dict[Any, Any], name: str, longest: int = 10_000) -> str:
    value = front.get(name)
    if value is None:
        return ""
    if isinstance(value, int | float) and not isinstance(value, bool):
        value = str(value)
    if not isinstance(value, str):
        raise Refused(name, "must be text")
    value = on_one_line(legible(value))
    if len(value) > longest:
        raise Refused(name, f"is longer than {longest} characters")
    return value


def _choice(front: dict[Any, Any], name: str, choices: list[str]) -> str:
    value = _text(front, name).casefold()
    if value and value not in choices:
        raise Refused(name, f"“{value[:40]}” is none of {', '.join(choices)}")
    return value


def _texts(front: dict[Any, Any], name: str) -> list[str]:
    value = front.get(name)
    if value is None:
        return []
    if isinstance(value, str):
        value = [value]
    if not isinstance(value, list) or not all(isinstance(each, str | int) for each in value):
        raise Refused(name, "must be a list of texts, such as [one, two]")
    return [text for each in value if (text := on_one_line(legible(str(each))))]


def _age(front: dict[Any, Any], name: str) -> float | None:
    value = front.get(name)
    if value is None:
        return None
    if isinstance(value, bool) or not isinstance(value, int | float) or not 0 <= value <= 150:
        raise Refused(name, "must be a number of years")
    return float(value)


def _day(front: dict[Any, Any], name: str) -> date | None:
    value = front.get(name)
    if value is None:
        return None
    try:
        return date.fromisoformat(value)
    except (TypeError, ValueError):
        raise Refused(name, f"“{str(value)[:40]}” is not a date, such as 2026-09-01") from None


def _terms(front: dict[Any, Any], terms: Terms) -> tuple[list[tuple[str, str]], list[tuple[str, str]]]:
    """Our terms, and the words that are none of ours with their field, which says only where to look first."""
    found: dict[tuple[str, str], None] = {}
    unknown = []
    for name in ("topics", "needs"):
        words = _texts(front, name)
        while words:
            # “Parents, carers and siblings” is one topic, which YAML takes apart where it stands without quotation marks.
            for parts in range(min(len(words), MOST_PARTS), 0, -1):
                word = ", ".join(words[:parts])
                if term := terms.find(word, vocabularies_for(name)):
                    found[term] = None
                    break
            else:
                if not terms.is_told(word):
                    unknown.append((name, word))
            del words[:parts]
    return list(found), unknown


# Writing


def _publish(guide: Guide, shelf: GuideIndexPage, terms: Terms, by: Any) -> str:
    """Make or change the page and publish it; says which of the two it was, or that nothing differs."""
    page = GuidePage.objects.child_of(shelf).filter(slug=guide.slug).first()
    is_new = page is None
    if page is None:
        if Page.objects.child_of(shelf).filter(slug=guide.slug).exists():
            raise Refused("file name", "is the address of another page")
        page = GuidePage(slug=guide.slug)
    elif page.live and not page.has_unpublished_changes and _is_as(page, guide, terms):
        return "unchanged"
    for name, value in guide.values.items():
        setattr(page, name, value)
    page.terms = [GuideTerm(term_id=terms.ids[code]) for code in guide.terms]
    try:
        page.full_clean(exclude=["path", "depth", "url_path"] if is_new else None)
    except ValidationError as error:
        name, reasons = next(iter(error.message_dict.items()))
        raise Refused(name, " ".join(reasons)) from None
    if is_new:
        shelf.add_child(instance=page)
    page.save_revision(user=by, log_action=True).publish(user=by)
    return "added" if is_new else "changed"


def _is_as(page: GuidePage, guide: Guide, terms: Terms) -> bool:
    held = {link.term_id for link in page.terms.all()}
    # Bodies are compared as Markdown, which leaves out block ids and the editor's own markup.
    body = GuidePage.body.field.to_python(guide.values["body"])
    return (
        held == {terms.ids[code] for code in guide.terms}
        and all(getattr(page, name) == value for name, value in guide.values.items() if name != "body")
        and write_body(page.body, fingerprint) == write_body(body, fingerprint)
    )
