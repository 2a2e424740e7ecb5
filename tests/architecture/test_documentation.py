"""The settings reference matches the environment variables that the code reads."""

import re

from tests.databases import ROOT


def test_every_setting_is_documented_and_every_documented_one_exists():
    read = set(re.findall(r'env(?:\.\w+)?\(\s*"([A-Z_]+)"', (ROOT / "cms" / "settings.py").read_text()))
    documented = set(
        re.findall(r"^\| `([A-Z_]+)` \|", (ROOT / "docs" / "reference" / "settings.md").read_text(), re.MULTILINE)
    )

    assert read == documented | {"SEARCH_RENEWS_ITSELF"}  # the former name of SEARCH_AUTO_REFRESH
