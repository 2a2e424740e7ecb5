"""The actions on a document or edition."""

from datetime import timedelta

import pytest
from django.contrib.auth import get_user_model
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import submit
from governance.models import Edition
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.action_forms import action_url, submit_action
from tests.governance.support.officers import signed_in

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_an_edition_is_submitted_in_private_and_opened_later(board_lead, send_board, monitoring):
    edition, route = making.draft(send_board, slug="2030"), making.route(send_board)
    url = action_url("edition", edition, "submit-privately")
    data = {"route": route.pk, "access": "exempt", "public_title": "A contract", "closed_reason": "One child."}

    rejected = board_lead.post(url, data | {"exempt_paragraph": "3"})

    assert rejected.status_code == 422
    assert "rules on exempt information do not apply" in officers.text(rejected)
    assert 'value="A contract"' in officers.text(rejected)
    submit_action(board_lead, "edition", edition, "submit-privately", **data | {"access": "not_for_publication"})
    submission = making.pending_submission(edition)
    assert (submission.access, submission.public_title) == ("not_for_publication", "A contract")
    submit_action(signed_in(monitoring, "Monitoring officer"), "edition", edition, "make-public", reason="It is over.")
    submission.refresh_from_db()
    assert submission.access == "open"


def test_submitting_a_draft_that_a_colleague_has_submitted_gives_back_the_typed_text(submission, edition, board_lead):
    url = reverse("governance_admin:edition-submit", args=[edition.pk])

    refused = board_lead.post(url, {"recommendation": "That it be praised."})

    assert refused.status_code == 422
    assert "That it be praised." in refused.text
    assert f'action="{url}"' not in refused.text


def test_edit_document_and_edition_details(send_board, wellbeing, submission, edition, board_lead):
    said = {"title": edition.title, "period": edition.period, "period_ends": "2029-12-31"}
    submit_action(board_lead, "edition", edition, "edit", **said)
    renamed = board_lead.post(action_url("edition", edition, "edit"), said | {"title": "Another name"})
    submit_action(
        board_lead, "document", edition.document, "edit", title="The SEND Strategy", overseen_by=wellbeing.body.pk
    )

    edition.refresh_from_db()
    assert "The title cannot be changed" in officers.text(renamed)
    assert (edition.period, edition.period_ends.isoformat()) == (said["period"], "2029-12-31")
    assert (edition.document.title, edition.document.overseen_by) == ("The SEND Strategy", wellbeing.body)
    submit.return_to_draft(edition=edition, reason="It is theirs now.", by=wellbeing.lead)


def test_a_review_is_set_begun_and_ended(send_board, wellbeing, edition, board_lead):
    making.decide(send_board, edition)
    making.decide(wellbeing, edition)

    submit_action(
        board_lead, "edition", edition, "review", review_by=(timezone.localdate() + timedelta(days=300)).isoformat()
    )
    submit_action(board_lead, "edition", edition, "begin-review")

    edition.refresh_from_db()
    assert edition.under_review_since == timezone.localdate()

    next_one = (timezone.localdate() + timedelta(days=365)).isoformat()
    submit_action(board_lead, "edition", edition, "end-review", reason="It serves as it is.", review_by=next_one)

    edition.refresh_from_db()
    assert (edition.under_review_since, edition.review_by.isoformat()) == (None, next_one)


def test_page_unlocks_between_meeting_and_decision(send_board, edition, submission, board_lead):
    def is_locked():
        writer = get_user_model().objects.get(pk=send_board.lead.user.pk)
        return Edition.objects.get(pk=edition.pk).page.specific.get_lock().for_user(writer)

    assert is_locked()
    agenda_item = making.item(send_board, submission)
    assert not is_locked()
    making.record(send_board, agenda_item)
    assert is_locked()
