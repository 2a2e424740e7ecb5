"""The order for reading starter pages: those that most families need first, and outlines last."""

from functools import cache

import yaml

from cms.starter import files
from cms.starter.files import StarterFile

FIRST = "Read these first"
OUTLINES = "Outlines"
_KINDS = {"topics": "Topic pages", "guides": "More guides", "pages": "Other pages", "translations": "Translations"}
_HEADINGS = [FIRST, *_KINDS.values(), OUTLINES]


@cache
def read_first_keys() -> tuple[str, ...]:
    return tuple(yaml.safe_load((files.FOLDER / "read_first.yaml").read_text("utf-8")))


def get_heading(file: StarterFile) -> str:
    if file.key in read_first_keys():
        return FIRST
    if file.key in files.read_outline_keys():
        return OUTLINES
    return _KINDS[file.kind]


def get_positions() -> dict[str, tuple[int, int]]:
    """Return a value to sort by, for each file's key. Further guides follow the order of the topics that list them."""
    all_files = files.read_files()
    topics = [file for file in all_files if file.kind == "topics"]
    key_guides = [f"guides/{slug}" for topic in topics for slug in topic.fields.get("guides", [])]
    keys = [*read_first_keys(), *key_guides, *(file.key for file in all_files)]
    return {file.key: (_HEADINGS.index(get_heading(file)), keys.index(file.key)) for file in all_files}
