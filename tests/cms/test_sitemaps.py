"""The sitemap lists only public pages."""

import re

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from governance.meetings.actions import private_session
from governance.models import Access
from tests.factories import governance as making
from tests.governance.support import approval_rounds
from tests.governance.support.many_documents import Documents

pytestmark = pytest.mark.django_db

FINDERS = ("/local-offer/whats-on/", "/local-offer/places-to-go/", "/local-offer/schools/")


def test_the_sitemap_names_public_decisions_and_none_that_is_private(client):
    send = making.board()
    public, private = making.record(send, making.item(send)), making.item(send, days_ago=3)
    ground = {"access": Access.NOT_FOR_PUBLICATION, "public_title": "A person", "closed_reason": "One child."}
    hidden = making.record(send, private_session.make_item_private(agenda_item=private, by=send.clerk, **ground))
    making.draft(send)

    text = client.get("/sitemap.xml").content.decode()

    assert f"{public.get_absolute_url()}</loc>" in text
    assert f"{hidden.get_absolute_url()}</loc>" not in text
    assert text.count("/strategies/</loc>") == 1
    assert "/bodies/</loc>" in text
    assert "/meetings/</loc>" in text
    assert "strategy-2026" not in text


def test_the_sitemap_makes_no_more_queries_for_more_approved_documents(client):
    documents = Documents(approval_rounds.boards())

    def count_queries(approved):
        documents.grow_to(approved * 5)
        client.get("/sitemap.xml")
        connection.version_tracker.renew_uncommitted()
        with CaptureQueriesContext(connection) as queries:
            text = client.get("/sitemap.xml").text
        assert len(re.findall(r"/strategies/[^<]+</loc>", text)) == approved
        return len(queries)

    assert count_queries(approved=2) == count_queries(approved=4)


def test_the_sitemap_leaves_out_finders_with_nothing_to_show(client):
    text = client.get("/sitemap.xml").text

    assert [url for url in FINDERS if f"{url}</loc>" in text] == []


def test_robots_are_shown_the_sitemap_and_kept_from_the_admin(client):
    text = client.get("/robots.txt").content.decode()

    assert "Disallow: /admin/" in text
    assert "Sitemap: http://testserver/sitemap.xml" in text
