"""Read the starter files, which are Markdown with front matter, and order them for an editor to read."""

from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import yaml

from signpost.resources import package_path

FOLDER = package_path("cms.starter", "data")
# A page refers only to those in earlier folders, which are added first.
KINDS = ("guides", "topics", "pages", "translations")
START_HERE = "pages/start-here"
LANGUAGE_HELP = "pages/help-in-your-language"
NOTICE = (
    "An AI model wrote the starter pages. They have had no legal or clinical review, and no translator has checked "
    "the translations. Your council is responsible for what it publishes."
)
FIRST = "Read these first"
OUTLINES = "Outlines"
_KINDS = {"topics": "Topic pages", "guides": "More guides", "pages": "Other pages", "translations": "Translations"}
_HEADINGS = [FIRST, *_KINDS.values(), OUTLINES]


@dataclass(frozen=True)
class StarterFile:
    """`name` is the page's slug or, for a translation of the language help page, a language code."""

    kind: str
    name: str
    text: str

    @property
    def key(self) -> str:
        return f"{self.kind}/{self.name}"

    @property
    def folder(self) -> Path:
        return FOLDER / self.kind

    @cached_property
    def fields(self) -> dict[str, Any]:
        """The front matter, with the Markdown as "body"."""
        _, front_matter, body = self.text.split("---\n", 2)
        return {**yaml.safe_load(front_matter), "body": body.strip()}


@cache
def read_files() -> tuple[StarterFile, ...]:
    """Return every file, in the order for adding them."""
    files = []
    for kind in KINDS:
        paths = sorted((FOLDER / kind).glob("*.md"))
        in_folder = [StarterFile(kind, path.stem, path.read_text("utf-8")) for path in paths]
        if kind == "topics":
            in_folder.sort(key=lambda file: file.fields["position"])
        files += in_folder
    return tuple(files)


@cache
def read_outline_keys() -> frozenset[str]:
    slugs = yaml.safe_load((FOLDER / "outlines.yaml").read_text("utf-8"))
    return frozenset(f"guides/{slug}" for slug in slugs)


def read_age_guides() -> dict[str, list[str]]:
    """Return the slugs of the key guides, by the slug of their age page."""
    return dict(yaml.safe_load((FOLDER / "age_guides.yaml").read_text("utf-8")))


@cache
def read_first_keys() -> tuple[str, ...]:
    return tuple(yaml.safe_load((FOLDER / "read_first.yaml").read_text("utf-8")))


def get_reading_group(file: StarterFile) -> str:
    """Return the file's group. Those that most families need come first, and outlines last."""
    if file.key in read_first_keys():
        return FIRST
    if file.key in read_outline_keys():
        return OUTLINES
    return _KINDS[file.kind]


def get_reading_positions() -> dict[str, tuple[int, int]]:
    """Return a value to sort by, for each file's key. Further guides follow the order of the topics that list them."""
    all_files = read_files()
    topics = [file for file in all_files if file.kind == "topics"]
    key_guides = [f"guides/{slug}" for topic in topics for slug in topic.fields.get("guides", [])]
    keys = [*read_first_keys(), *key_guides, *(file.key for file in all_files)]
    return {file.key: (_HEADINGS.index(get_reading_group(file)), keys.index(file.key)) for file in all_files}
