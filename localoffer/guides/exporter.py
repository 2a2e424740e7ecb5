"""Export guides as Markdown files with front matter, in the format that `import_guides` reads."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import yaml

from localoffer.guides.files import UnreadableFileError, export_file, export_path
from localoffer.imports.actions.run import ImportCounts
from localoffer.imports.values.text import collapse_whitespace
from localoffer.lib.guide_body import PathOf, write_body
from localoffer.models import GuidePage


def export_guides(folder: Path, *, say: Callable[[str], None] = lambda line: None) -> ImportCounts:
    """Write each public guide to a file named after its slug.

    Files for guides that no longer exist are reported but not deleted. Raises OSError if `folder` is not writable.
    """
    folder.mkdir(parents=True, exist_ok=True)
    outcome = ImportCounts()
    written = set()
    for guide in (
        GuidePage.objects.in_english().live().public().order_by("slug").prefetch_related("terms__term__vocabulary")
    ):
        path = folder / f"{guide.slug}.md"
        text = render_guide_file(guide, partial(_copy, folder, guide, say))
        if not path.exists():
            status = "added"
        elif path.read_bytes() == text.encode():
            status = "unchanged"
        else:
            status = "changed"
        if status != "unchanged":
            path.write_bytes(text.encode())
        setattr(outcome, status, getattr(outcome, status) + 1)
        written.add(path)
    for path in sorted(set(folder.glob("*.md")) - written):
        if path.name.lower() != "readme.md":
            outcome.gone += 1
            say(collapse_whitespace(f"gone {path.stem}"))
    return outcome


def _copy(folder: Path, guide: GuidePage, say: Callable[[str], None], item: Any) -> str:
    """Copy one of a guide's images or documents into `folder` and return its path there."""
    path = export_path(item)
    try:
        export_file(item, folder / path)
    except UnreadableFileError as error:
        say(collapse_whitespace(f"file {guide.slug}: “{item.title}” {error}"))
    return path


def render_guide_file(guide: GuidePage, path_of: PathOf) -> str:
    """Return the Markdown file for a guide, omitting empty fields."""
    front_matter: dict[str, Any] = {
        "title": guide.title,
        "summary": guide.summary,
        "kind": str(guide.kind),
        "topics": [term.current.name for term in guide.topics()],
        "needs": [term.current.name for term in guide.needs()],
        "min_age": _age(guide.min_age),
        "max_age": _age(guide.max_age),
        "also_called": list(guide.also_called),
        "services": [link.service.slug for link in guide.key_services.select_related("service")],
        "statutory": list(guide.statutory),
        "reviewed_on": guide.reviewed_on,
        "review_by": guide.review_by,
        "owner": guide.looked_after_by,
        "letter": str(guide.letter),
    }
    fields = {name: value for name, value in front_matter.items() if value not in (None, "", [])}
    lines = yaml.safe_dump(fields, allow_unicode=True, sort_keys=False, default_flow_style=None, width=10**9)
    return f"---\n{lines}---\n{write_body(guide.body, path_of)}\n"


def _age(years: float | None) -> float | int | None:
    return int(years) if years is not None and years == int(years) else years
