"""Import guides from Markdown files with front matter, publishing each as a revision under the guide index page."""

import re
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path
from typing import Any

import yaml
from django.core.exceptions import ValidationError
from wagtail.models import Page, ReferenceIndex
from wagtail.signal_handlers import disable_reference_index_auto_update

from localoffer.exceptions import ActionError
from localoffer.guides.body_reader import BodyReader
from localoffer.guides.files import fingerprint
from localoffer.imports.actions.run import ImportCounts
from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.term_mapping import Terms, vocabularies_for
from localoffer.imports.values.text import collapse_whitespace
from localoffer.lib.guide_body import write_body
from localoffer.lib.safe_markdown import to_bounded_html
from localoffer.lib.text import strip_control_characters
from localoffer.models import GuideIndexPage, GuideKind, GuideLetter, GuidePage, GuideService, GuideTerm, Service
from signpost.blocks.links import convert_to_references, store_page_references
from signpost.blocks.raw_data import map_strings
from signpost.inputs import bounded_readers, limits
from signpost.inputs.limits import MAX_LONG_TEXT, MAX_SHORT_TEXT, LimitError
from signpost.inputs.text import read_text
from signpost.pages.indexing import skip_wagtail_indexing
from signpost.tables.dates import parse_uk_date
from signpost.tables.headings import normalise_heading
from signpost.transactions import batch_transaction

FRONT_MATTER = re.compile(
    r"\A\ufeff?\s*---[ \t]*\r?\n(?P<front>.*?)^---[ \t]*(?:\r?\n|\Z)(?P<body>.*)\Z", re.DOTALL | re.MULTILINE
)
FIELDS = ("title", "summary", "kind", "topics", "needs", "min_age", "max_age", "also_called", "services", "statutory", "reviewed_on", "review_by", "owner", "letter")  # fmt: skip
SLUG = re.compile(r"^[-a-z0-9_]+$")
# Word processors put a no-break space after a heading or list marker, where Markdown needs an ordinary space.
MARKER_WITH_NO_BREAK_SPACE = re.compile(r"^( *(?:#{1,6}|[-*+>]|\d{1,9}[.)]))\xa0", re.MULTILINE)
# One more than the most commas in the name of a need or topic.
MAX_NAME_PARTS = 4
UNKNOWN_TERM_MESSAGE = (
    "is not a known need or topic, so the guide was imported without it. "
    "Add it to Import mappings in the admin, then import again"
)
UNKNOWN_SERVICE_MESSAGE = (
    "is not the last part of a listing’s URL, so the guide was imported without it. Import listings before guides"
)


class _Loader(yaml.SafeLoader):
    """A YAML loader that leaves values as they were typed. YAML would read 0300 as 192, 1.10 as 1.1 and No as false."""


_Loader.yaml_implicit_resolvers = {
    first: [
        (tag, pattern) for tag, pattern in resolvers if tag in ("tag:yaml.org,2002:null", "tag:yaml.org,2002:merge")
    ]
    for first, resolvers in yaml.SafeLoader.yaml_implicit_resolvers.items()
}


class MissingIndexPageError(ActionError):
    """There is no guide index page to add guides to."""


@dataclass(slots=True)
class Guide:
    """A parsed guide file. The body in `values` is HTML.

    `unknown` holds (field, name) for each unrecognised need, topic or listing. `services` is None if the file has no
    such field, which keeps the editor's choice.
    """

    slug: str
    values: dict[str, Any]
    terms: list[tuple[str, str]] = field(default_factory=list)
    unknown: list[tuple[str, str]] = field(default_factory=list)
    services: list[Service] | None = None


def import_guides(folder: Path, *, say: Callable[[str], None] = lambda line: None) -> ImportCounts:
    """Import and publish the Markdown files in `folder`.

    Invalid files are reported and skipped, as are unrecognised needs and topics. Guides with no file are left alone,
    because a folder may hold only some of them. Raises MissingIndexPageError, or OSError if the folder does not
    exist.
    """
    index_page = GuideIndexPage.objects.live().order_by("path").first()
    if index_page is None:
        raise MissingIndexPageError("There is no guide index page. Run `signpost set_up` first.", code="no_index_page")
    terms = Terms()
    outcome = ImportCounts()
    saved_slugs = []
    for path in _list_files(folder):
        try:
            guide = parse_guide(path.stem, _read_markdown(path), terms)
            reader = BodyReader(folder)
            with batch_transaction():
                guide.values["body"] = reader.split_html(guide.values["body"])
                status = _publish(guide, index_page, terms)
        except InvalidRowError as error:
            outcome.refused += 1
            say(collapse_whitespace(f"refused {path.stem}: {error.field}: {error.reason}"))
            continue
        setattr(outcome, status, getattr(outcome, status) + 1)
        if status != "unchanged":
            saved_slugs.append(guide.slug)
        for problem in reader.problems:
            say(
                collapse_whitespace(
                    f"image {path.stem}: {problem}. The guide has a reference to it instead of the image"
                )
            )
        for name, value in guide.unknown:
            message = UNKNOWN_SERVICE_MESSAGE if name == "services" else UNKNOWN_TERM_MESSAGE
            say(collapse_whitespace(f"unknown {path.stem}: {name}: “{value[:60]}” {message}"))
    with batch_transaction():
        saved = GuidePage.objects.child_of(index_page).filter(slug__in=saved_slugs, has_unpublished_changes=False)
        store_page_references(saved)
    return outcome


def _list_files(folder: Path) -> list[Path]:
    return [
        path
        for path in sorted(folder.iterdir())
        if path.suffix.lower() in (".md", ".markdown")
        and path.name.lower() != "readme.md"
        and path.is_file()
        and not path.name.startswith("._")  # a Mac adds one for each file on a shared drive
    ]


def _read_markdown(path: Path) -> str:
    try:
        text = read_text(bounded_readers.read_file(path, limits.MAX_GUIDE_BYTES))
        return text.replace("\r\n", "\n").replace("\r", "\n")
    except LimitError as error:
        raise InvalidRowError("file", str(error), code=error.code) from None
    except OSError as error:
        raise InvalidRowError("file", f"cannot be read: {error.strerror}", code="unreadable") from None


# Reading


def parse_guide(slug: str, text: str, terms: Terms) -> Guide:
    """Parse the text of a guide file. Raises InvalidRowError."""
    if not SLUG.match(slug) or len(slug) > 255:
        raise InvalidRowError(
            "file name", "must contain only lower-case letters, digits, hyphens and underscores", code="invalid_slug"
        )
    match = FRONT_MATTER.match(text)
    if match is None:
        raise InvalidRowError("front matter", "must be between two lines of ---", code="no_front_matter")
    front = _parse_front_matter(match["front"])
    if unknown := [name for name in front if name not in FIELDS]:
        # Ignoring a field such as "draft" could publish a guide that is not ready.
        reason = "is not a guide field" if len(unknown) == 1 else "are not guide fields"
        raise InvalidRowError(", ".join(unknown), reason, code="unknown_field")
    guide = Guide(
        slug,
        {
            "title": _parse_text(front, "title", 255),
            "summary": _parse_text(front, "summary", MAX_LONG_TEXT),
            "kind": _parse_choice(front, "kind", GuideKind.values) or GuideKind.GUIDE.value,
            "min_age": _parse_age(front, "min_age"),
            "max_age": _parse_age(front, "max_age"),
            "also_called": _parse_text_list(front, "also_called"),
            "statutory": _parse_text_list(front, "statutory"),
            "reviewed_on": _parse_date(front, "reviewed_on"),
            "review_by": _parse_date(front, "review_by"),
            "looked_after_by": _parse_text(front, "owner", 200),
            "letter": _parse_choice(front, "letter", GuideLetter.values),
        },
        *_match_terms(front, terms),
    )
    for name in ("title", "summary"):
        if not guide.values[name]:
            raise InvalidRowError(name, "is missing", code="required")
    guide.values["body"] = _render_body(match["body"])
    if "services" in front:
        slugs = dict.fromkeys(_parse_text_list(front, "services"))
        listings = Service.objects.in_bulk(slugs, field_name="slug")
        guide.services = [listings[name] for name in slugs if name in listings]
        guide.unknown += [("services", name) for name in slugs if name not in listings]
    return guide


def _render_body(text: str) -> str:
    text = text.replace("\r\n", "\n").replace("\x00", "")
    text = MARKER_WITH_NO_BREAK_SPACE.sub(r"\1 ", text).strip()
    if not text:
        raise InvalidRowError("body", "is empty", code="required")
    try:
        return to_bounded_html(text + "\n")
    except LimitError as error:
        raise InvalidRowError("body", str(error), code=error.code) from None


def _parse_front_matter(text: str) -> dict[Any, Any]:
    text = text.replace("\x00", "").replace("\xa0", " ")
    try:
        bounded_readers.check_front_matter(text)
        front = yaml.load(text, Loader=_Loader)  # noqa: S506 (a SafeLoader, see above)
    except LimitError as error:
        raise InvalidRowError("front matter", str(error), code="limit_exceeded") from None
    except (yaml.YAMLError, ValueError) as error:
        mark = getattr(error, "problem_mark", None)
        where = f" on line {mark.line + 2}" if mark else ""
        raise InvalidRowError(
            "front matter", f"is not valid YAML{where}: {getattr(error, 'problem', None) or error}", code="invalid_yaml"
        ) from None
    if not isinstance(front, dict):
        raise InvalidRowError("front matter", "must be a mapping, with one field per line", code="wrong_type")
    _validate_fields(text)
    return {_field_name(name): value for name, value in front.items()}


def _field_name(key: object) -> str:
    """Return the field that a key such as "Review by" stands for, or else the key."""
    return name if (name := normalise_heading(str(key))) in FIELDS else str(key)


def _validate_fields(text: str) -> None:
    """Raise InvalidRowError where YAML would drop text: a repeated field, or a "#" within a value."""
    root = yaml.compose(text, Loader=_Loader)
    pairs = root.value if root else []
    for name, count in Counter(_field_name(key.value) for key, _ in pairs).items():
        if count > 1:
            raise InvalidRowError(name, "appears more than once", code="repeated_field")
    for key, value in pairs:
        is_unquoted = isinstance(value, yaml.ScalarNode) and not value.style
        if is_unquoted and re.match(r" #\w", text[value.end_mark.index :]):
            raise InvalidRowError(key.value, "contains #, so it must be in quotation marks", code="unquoted_hash")


def _parse_text(front: dict[Any, Any], name: str, max_length: int = MAX_SHORT_TEXT) -> str:
    value = front.get(name)
    if value is None:
        return ""
    if not isinstance(value, str):
        raise InvalidRowError(name, "must be text", code="wrong_type")
    value = collapse_whitespace(strip_control_characters(value))
    if len(value) > max_length:
        raise InvalidRowError(name, f"is longer than {max_length:,} characters", code="too_long")
    return value


def _parse_choice(front: dict[Any, Any], name: str, choices: list[str]) -> str:
    value = _parse_text(front, name).casefold()
    if value and value not in choices:
        raise InvalidRowError(name, f"“{value[:40]}” is not one of {', '.join(choices)}", code="invalid_choice")
    return value


def _parse_text_list(front: dict[Any, Any], name: str) -> list[str]:
    value = front.get(name)
    if value is None:
        return []
    if isinstance(value, str):
        value = [value]
    if not isinstance(value, list) or not all(isinstance(item, str) for item in value):
        raise InvalidRowError(name, "must be a list of text values, such as [one, two]", code="wrong_type")
    return [text for item in value if (text := collapse_whitespace(strip_control_characters(item)))]


def _parse_age(front: dict[Any, Any], name: str) -> float | None:
    value = front.get(name)
    if value is None:
        return None
    if not re.fullmatch(r"\d*\.?\d+", str(value)) or float(value) > 150:
        raise InvalidRowError(name, "must be a number of years", code="wrong_type")
    return float(value)


def _parse_date(front: dict[Any, Any], name: str) -> date | None:
    value = front.get(name)
    if value is None:
        return None
    try:
        return parse_uk_date(_parse_text(front, name))
    except ValueError:
        raise InvalidRowError(
            name, f"“{str(value)[:40]}” is not a UK date, such as 21/09/2026 or 2026-09-21", code="invalid_date"
        ) from None


def _match_terms(front: dict[Any, Any], terms: Terms) -> tuple[list[tuple[str, str]], list[tuple[str, str]]]:
    """Return the matched terms, and (field, name) for the rest. The field only sets which vocabulary is tried first."""
    matched: dict[tuple[str, str], None] = {}
    unknown = []
    for name in ("topics", "needs"):
        names = _parse_text_list(front, name)
        while names:
            # YAML splits an unquoted name such as “Parents, carers and siblings” at the comma.
            for parts in range(min(len(names), MAX_NAME_PARTS), 0, -1):
                candidate = ", ".join(names[:parts])
                if term := terms.find(candidate, vocabularies_for(name)):
                    matched[term] = None
                    break
            else:
                if not terms.has_mapping(candidate):
                    unknown.append((name, candidate))
            del names[:parts]
    return list(matched), unknown


# Writing


def _publish(guide: Guide, index_page: GuideIndexPage, terms: Terms) -> str:
    """Create or update the page and publish it. Return "added", "changed" or "unchanged"."""
    page = GuidePage.objects.child_of(index_page).filter(slug=guide.slug).first()
    is_new = page is None
    if page is None:
        if Page.objects.child_of(index_page).filter(slug=guide.slug).exists():
            raise InvalidRowError("file name", "is already the web address of another page", code="slug_taken")
        page = GuidePage(slug=guide.slug)
    elif page.live and not page.has_unpublished_changes and _is_unchanged(page, guide, terms):
        return "unchanged"
    for name, value in guide.values.items():
        setattr(page, name, value)
    page.terms = [GuideTerm(term_id=terms.ids[code]) for code in guide.terms]
    if guide.services is not None:
        page.key_services = [
            GuideService(service=service, sort_order=position) for position, service in enumerate(guide.services)
        ]
    try:
        page.full_clean(exclude=["path", "depth", "url_path"] if is_new else None)
    except ValidationError as error:
        name, reasons = next(iter(error.message_dict.items()))
        raise InvalidRowError(name, " ".join(reasons), code="invalid_page") from None
    with skip_wagtail_indexing():
        if is_new:
            index_page.add_child(instance=page)
        revision = page.save_revision(log_action=True, clean=False)
    # Wagtail would index the whole guide's references again as it saved each term and service.
    with disable_reference_index_auto_update():
        revision.publish()
    ReferenceIndex.create_or_update_for_object(GuidePage.objects.get(pk=page.pk))
    return "added" if is_new else "changed"


def _is_unchanged(page: GuidePage, guide: Guide, terms: Terms) -> bool:
    term_ids = {link.term_id for link in page.terms.all()}
    # Bodies are compared as Markdown, which leaves out block ids and the editor's own markup.
    body = GuidePage.body.field.to_python(map_strings(guide.values["body"], convert_to_references))
    return (
        term_ids == {terms.ids[code] for code in guide.terms}
        and guide.services in (None, [link.service for link in page.key_services.all()])
        and all(getattr(page, name) == value for name, value in guide.values.items() if name != "body")
        and write_body(page.body, fingerprint) == write_body(body, fingerprint)
    )
