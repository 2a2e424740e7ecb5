"""A feature's `hooks.py` is found automatically, and its URLs do not depend on the order of loading."""

import sys
from types import SimpleNamespace

import pytest
from django.urls import resolve, reverse
from wagtail.admin.menu import Menu

from governance.ui import site as governance_site
from localoffer.ui import site as localoffer_site
from signpost import features

pytestmark = pytest.mark.everyday

SAMPLES = {"int": 1, "sha256": "0" * 64, "pack": "pack"}


def test_a_new_folder_adds_its_menu_entry(tmp_path, monkeypatch):
    folder = tmp_path / "grants" / "funders"
    folder.mkdir(parents=True)
    (folder / "hooks.py").write_text(
        "from signpost.features import MenuGroup\n"
        "MenuGroup('grants_menu', bool).add('Funders', 'wagtailadmin_home', icon='list-ul')\n"
    )
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(features.apps, "get_app_config", lambda label: SimpleNamespace(path=tmp_path / label))
    monkeypatch.setattr(sys, "dont_write_bytecode", True)

    features.load_hooks("grants")

    menu = Menu(register_hook_name="grants_menu")
    assert [item.label for item in menu.menu_items_for_request(SimpleNamespace(user=True))] == ["Funders"]
    assert menu.menu_items_for_request(SimpleNamespace(user=False)) == []


@pytest.mark.parametrize(
    ("namespace", "group"),
    [
        ("governance", governance_site.public_urls),
        ("governance_admin", governance_site.admin_urls),
        ("localoffer", localoffer_site.public_urls),
    ],
)
def test_no_url_is_hidden_by_another(namespace, group):
    patterns = [pattern for pattern in group.get_patterns() if "(?P" not in str(pattern.pattern)]
    assert len(patterns) > 40

    for pattern in patterns:
        if pattern.name is None:  # an old link that only redirects
            continue
        name = f"{namespace}:{pattern.name}"
        values = {key: _get_sample(key, str(pattern.pattern)) for key in pattern.pattern.converters}
        assert resolve(reverse(name, kwargs=values)).view_name == name


def _get_sample(key, route):
    for converter, sample in SAMPLES.items():
        if f"<{converter}:{key}>" in route:
            return sample
    return "sample"
