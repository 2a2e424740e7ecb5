"""More documents add no queries to the pages that list them, or to the officers' home pages, even when nothing is cached."""

import pytest
from django.test import Client
from django.urls import reverse

from cms.models import StandardPage
from tests import accounts
from tests.governance.support import approval_rounds, officers
from tests.governance.support.large_plans import count_queries
from tests.governance.support.many_documents import Documents

pytestmark = pytest.mark.django_db


def count_all(documents, editor):
    lead = officers.signed_in(documents.cast.lead)
    pages = documents.list_pages() | {
        "Public list": (Client(), "/strategies/"),
        "Action owner's home page": (officers.signed_in(documents.cast.chair), "/admin/"),
        "Rounds": (lead, reverse("rounds_admin:index")),
        "New circulation": (lead, reverse("circulations_admin:add")),
        "New consultation": (lead, reverse("consultations_admin:add")),
        "Choice of version": (editor, reverse("choose-document-version", args=[StandardPage.objects.first().pk])),
        "Editor's list": (editor, reverse("drafts:index")),
    }
    return {name: count_queries(client, url) for name, (client, url) in pages.items()}


def test_twice_the_documents_take_no_more_queries():
    documents = Documents(approval_rounds.boards())
    documents.grow_to(10)
    editor = accounts.signed_in("Editor")
    count_all(documents, editor)  # Django loads some rows only once, such as content types
    with_ten = count_all(documents, editor)

    documents.grow_to(20)

    assert count_all(documents, editor) == with_ten
