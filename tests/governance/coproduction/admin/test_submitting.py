"""Submitting a strategy asks about the stakeholder groups that it has not engaged."""

from datetime import timedelta

from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import submit
from governance.approvals.admin.forms import SubmitForm, SubmitPrivatelyForm
from governance.coproduction import actions, selectors
from governance.documents.actions import editions
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, papers, schedule
from governance.models import Route
from governance.states import EditionState
from governance.ui.record_urls import get_item_url
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

REASON = "The care session was postponed."


def test_both_submit_forms_name_the_groups_and_require_a_reason(edition, engage):
    for name in actions.DEFAULT_GROUPS[:4]:
        engage(name)

    for form in (SubmitForm({}, routes=Route.objects.all(), edition=edition), SubmitPrivatelyForm({}, about=edition)):
        assert "Not yet engaged: Care; Voluntary sector." in form.fields["engagement_reason"].help_text
        assert form.has_error("engagement_reason", "required")


def test_no_reason_is_asked_for_once_every_group_is_engaged(cast, edition, engage):
    for name in actions.DEFAULT_GROUPS:
        engage(name)

    assert SubmitForm({"route": cast.route.pk}, routes=Route.objects.all(), edition=edition).is_valid()


def test_only_strategies_must_engage_every_group(cast):
    document = editions.create_document(title="JSNA", slug="jsna", kind="jsna", overseen_by=cast.board, by=cast.lead)
    assessment = editions.create_edition(document=document, slug="2026", title="JSNA 2026", by=cast.lead)

    assert selectors.groups_not_engaged(assessment) == []


def test_the_action_refuses_a_blank_reason(cast, edition):
    with raises_code(ActionError, "gap_reason_required"):
        submit.submit_edition(edition=edition, route=cast.route, by=cast.lead, engagement_reason=" ")


def test_a_reason_is_not_shown_with_a_later_submission(cast, edition):
    with making.clock(timezone.now() - timedelta(days=2)):
        first = submit.submit_edition(edition=edition, route=cast.route, by=cast.lead, engagement_reason=REASON)
    submit.return_to_draft(edition=edition, reason="Too early.", by=cast.lead)

    assert selectors.get_gap(approval_rounds.submit(cast, edition)).reason != REASON
    assert selectors.get_gap(first).reason == REASON


def test_the_reason_typed_at_submission_reaches_the_board(cast, lead, clerk, client, edition):
    url = reverse("governance_admin:edition-submit", args=[edition.pk])
    assert "Not yet engaged: Children" in lead.get(reverse("governance_admin:edition", args=[edition.pk])).text
    assert lead.post(url, {"route": cast.route.pk}).context["form"].has_error("engagement_reason")
    assert REASON in lead.post(url, {"route": 0, "engagement_reason": REASON}).text
    edition.refresh_from_db()
    assert edition.state == EditionState.DRAFTING

    lead.post(url, {"route": cast.route.pk, "engagement_reason": REASON})
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(weeks=3), by=cast.clerk)
    item = agenda.list_item(meeting=meeting, submission=making.pending_submission(edition), by=cast.clerk)
    papers.publish_papers(meeting=meeting, by=cast.clerk)

    for response in (
        clerk.get(get_item_url(item)),
        client.get(reverse("governance:paper", args=[meeting.pk, 1])),
        client.get(reverse("governance:printed", args=[meeting.pk, "agenda"])),
    ):
        assert REASON in officers.words(response)
        assert "Care; Voluntary sector" in officers.words(response)
