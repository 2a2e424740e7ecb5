"""The forms that require and record implications."""

import pytest
from django.urls import reverse

from governance.meetings.actions import papers
from governance.models import ImplicationType
from tests.governance.documents.test_implications import TODAY, meeting, module_data
from tests.governance.support import officers

__all__ = ["meeting", "module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture
def edition(initial_data):
    return initial_data["edition"]


def test_implications_appear_in_admin_public_and_printed_papers(cast, clerk, lead, edition, meeting):
    assert "Required before the agenda can be published." in officers.text(lead.get(page(edition)))
    sent = {
        "kind": ImplicationType.objects.get().pk,
        "text": "Girls wait longer.",
        "signed_off_by_post": "Head of Equality",
        "signed_off_on": TODAY().isoformat(),
    }
    lead.post(reverse("governance_admin:act", args=["edition", edition.pk, "implication"]), sent)
    papers.publish_papers(meeting=meeting, by=cast.clerk)

    everywhere = (
        page(edition),
        reverse("governance:paper", args=[meeting.pk, 1]),
        reverse("governance:printed", args=[meeting.pk, "agenda"]),
    )
    for url in everywhere:
        text = officers.text(clerk.get(url))
        assert "Girls wait longer." in text, url
        assert "Signed off by the Head of Equality" in text, url


def test_clerk_adds_implication_type_in_admin(cast, clerk):
    url = reverse("governance_admin:act", args=["body", cast.board.pk, "implication"])

    clerk.post(url, {"name": "Finance", "document_kind": "", "required": "on"})

    kind = ImplicationType.objects.get(name="Finance")
    assert (kind.name, kind.code, kind.body, kind.required) == ("Finance", "finance", cast.board, True)


def page(edition) -> str:
    return reverse("governance_admin:edition-papers", args=[edition.pk])
