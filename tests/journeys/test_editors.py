"""An editor drafts a page, publishes it and corrects it, and a visitor sees only what was published."""

import pytest

from cms.models import StandardPage
from tests.journeys.support import Browser

pytestmark = pytest.mark.everyday


def test_an_editor_drafts_publishes_and_corrects_a_page(editor, home, client):
    admin = Browser(client=editor)
    text = {"title": "Drop-in", "slug": "drop-in", "introduction": "Come on Mondays.", "body-count": 0}

    admin.open(f"/admin/pages/{home.pk}/")
    admin.follow(f"/{home.pk}/add_subpage/")
    admin.submit("Save draft", text)
    assert client.get("/drop-in/").status_code == 404

    admin.submit("Publish", text)
    assert "Come on Mondays." in client.get("/drop-in/").text

    admin.follow(f"/{StandardPage.objects.get(slug='drop-in').pk}/edit/")
    admin.submit("Publish", text | {"introduction": "Come on Fridays."})
    assert "Come on Fridays." in client.get("/drop-in/").text
