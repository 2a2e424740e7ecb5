"""Invented files with hidden content."""

from pathlib import Path

from bs4 import BeautifulSoup

from signpost.hidden_content.forms import TICK
from tests.databases import ROOT

FOLDERS = {
    ".docx": "tests/signpost/word/cases",
    ".pdf": "tests/governance/packs/cases",
    ".xlsx": "tests/signpost/hidden_content/cases",
}


def read_case(name: str) -> bytes:
    return (ROOT / FOLDERS[Path(name).suffix] / name).read_bytes()


def tick(html: str | bytes) -> dict[str, str]:
    """Return what a browser posts once the page's box is ticked."""
    box = BeautifulSoup(html, "html.parser").select_one(f"[name$={TICK}]")
    return {box["name"]: box["value"]}
