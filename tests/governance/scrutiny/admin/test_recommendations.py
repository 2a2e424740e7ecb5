"""The forms that make and answer a recommendation."""

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.models import LegalKind, MeetingAction
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.action_forms import submit_action, today
from tests.governance.support.officers import signed_in

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_recommendation_is_made_and_answered_and_actions_reassigned():
    scrutiny, executive = making.board("Scrutiny", kind=LegalKind.SCRUTINY), making.cabinet()
    clerk, answering = (signed_in(each.clerk, "Governance officer") for each in (scrutiny, executive))
    asked_at = making.item(scrutiny, days_ago=70)
    received = timezone.localdate(asked_at.meeting.starts_at).isoformat()
    words = {"to": executive.body.pk, "text": "Publish waiting times.", "received_on": received}
    submit_action(clerk, "item", asked_at, "recommend", **words)
    asked = MeetingAction.objects.get()

    assert "Record a response to scrutiny" in officers.text(answering.get(reverse("wagtailadmin_home")))
    submit_action(answering, "action", asked, "answer", answer="From May.", outcome="accepted", answered_on=today())
    asked.refresh_from_db()
    assert (asked.answer, asked.answered_on.isoformat()) == ("From May.", today())

    submit_action(clerk, "item", asked_at, "action", text="Count them.", owner=scrutiny.lead.pk)
    names = {"owner": scrutiny.lead.pk, "to": scrutiny.chair.pk, "reason": "They left."}
    submit_action(clerk, "body", scrutiny.body, "reassign", **names)
    assert MeetingAction.objects.get(text="Count them.").owner == scrutiny.chair
