"""Release 1 rich text, and its revisions, become blocks."""

import json
from importlib import import_module

import pytest
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.utils import timezone

from tests import databases
from tests.compat.releases import restore_release

MIGRATION = ("cms", "0007_page_blocks_and_footer_links")
LIVE = '<p>First</p><h2 data-block-key="a">Q &amp; A</h2><ul><li><a linktype="document" id="1">Form</a></li></ul>'
DRAFT = "<h2>Draft</h2><p>Not yet <b>published</b></p>"


@pytest.fixture
def release_1(django_db_setup, django_db_blocker, tmp_path):
    usual = connection.settings_dict["NAME"]
    with django_db_blocker.unblock():
        name = restore_release(tmp_path)
        try:
            yield
        finally:
            databases.drop(name)
            databases.use(usual)


def migrate(target):
    return MigrationExecutor(connection).migrate([target]).apps


def values(blocks):
    return [(block["type"], block["value"]) for block in blocks]


def test_pages_revisions_references_and_the_menu_carry_over(release_1):
    old = migrate(import_module(f"cms.migrations.{MIGRATION[1]}").Migration.dependencies[0])
    pages = old.get_model("cms", "StandardPage").objects
    pages.filter(slug="privacy").update(body=LIVE)
    page = pages.get(slug="privacy")
    source = {"content_type": page.content_type, "base_content_type": page.content_type, "object_id": page.pk}
    revisions = old.get_model("wagtailcore", "Revision").objects
    draft = revisions.create(**source, created_at=timezone.now(), content={"title": "Draft", "body": DRAFT})
    reference = old.get_model("wagtailcore", "ReferenceIndex").objects.create(
        **source, to_content_type=page.content_type, to_object_id=1, model_path="body.", content_path_hash="0" * 32
    )

    new = migrate(MIGRATION)

    assert values(new.get_model("cms", "StandardPage").objects.get(pk=page.pk).body.raw_data) == [
        ("paragraph", "<p>First</p>"),
        ("heading", "Q & A"),
        ("paragraph", '<ul><li><a linktype="document" id="1">Form</a></li></ul>'),
    ]
    draft.refresh_from_db()
    assert draft.content["title"] == "Draft"
    assert values(json.loads(draft.content["body"])) == [
        ("heading", "Draft"),
        ("paragraph", "<p>Not yet <b>published</b></p>"),
    ]
    reference.refresh_from_db()
    assert reference.model_path == "body.paragraph."
    in_menu = new.get_model("wagtailcore", "Page").objects.filter(show_in_menus=True)
    assert {each.slug for each in in_menu} == {"local-offer", "strategies"}
    assert revisions.filter(content_type__model="localofferpage").latest("pk").content["show_in_menus"]
