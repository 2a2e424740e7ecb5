"""The environment variables of earlier releases keep working."""

import runpy

import pytest

from tests.databases import ROOT


@pytest.mark.parametrize(("new", "expected"), [(None, False), ("1", True)])
def test_former_search_setting_applies_unless_the_new_one_is_set(monkeypatch, new, expected):
    monkeypatch.setenv("SEARCH_RENEWS_ITSELF", "0")
    monkeypatch.delenv("SEARCH_AUTO_REFRESH")
    if new:
        monkeypatch.setenv("SEARCH_AUTO_REFRESH", new)

    assert runpy.run_path(str(ROOT / "cms" / "settings.py"))["SEARCH_AUTO_REFRESH"] is expected
