"""The admin view for board members, action owners and responders."""

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments
from governance.core.ledger import chain
from governance.core.redaction import actions as redaction_actions
from governance.meetings.actions import action_items, private_session
from governance.models import Access, LegalKind, MeetingAction, Post, Withholding
from governance.scrutiny.actions import recommendations
from tests.factories import governance as making
from tests.governance.support import officers

pytestmark = pytest.mark.django_db

URL = reverse("governance_admin:own-papers")


def test_owner_can_update_only_their_own_action(cast):
    own = action_items.assign_action(body=cast.board, text="Ask the schools", owner=cast.lead, by=cast.clerk)
    other = action_items.assign_action(body=cast.board, text="Ask the NHS", owner=cast.chair, by=cast.clerk)
    owner = officers.signed_in(cast.lead, role="Board member")

    shown = officers.text(owner.get(URL))
    owner.post(URL, {"action": own.pk, "progress": "Two have answered."})
    rejected = owner.post(URL, {"action": other.pk, "progress": "Done."})

    assert "Ask the schools" in shown
    assert "Ask the NHS" not in shown
    own.refresh_from_db()
    other.refresh_from_db()
    assert (own.progress, other.progress, rejected.status_code) == ("Two have answered.", "", 404)


def test_owner_without_seat_sees_actions_but_no_papers(cast):
    person = making.person("Ola Owner", signs_in=True)
    owner = officers.signed_in(person, role="Action owner")
    nothing = officers.text(owner.get(URL))
    action = action_items.assign_action(body=cast.board, text="Ask the schools", owner=person, by=cast.clerk)

    shown = officers.text(owner.get(URL))
    first_page = officers.text(owner.get(reverse("wagtailadmin_home")))
    owner.post(URL, {"action": action.pk, "progress": "Two have answered."})

    assert "You have no outstanding actions." in nothing
    assert "Ask the schools" in shown
    assert URL in first_page
    assert "Ask the schools" in first_page
    for text in (nothing, shown):
        assert "Your actions" in text
    assert not owner.get(URL).context["reads_papers"]
    action.refresh_from_db()
    assert action.progress == "Two have answered."


def test_responder_answers_only_for_their_own_body(db):
    scrutiny = making.board("Scrutiny", kind=LegalKind.SCRUTINY)
    executive, other = making.cabinet(), making.cabinet("Another Cabinet")
    item, today = making.item(scrutiny), timezone.localdate()
    asked, not_theirs = (
        recommendations.recommend(
            agenda_item=item,
            to=each.body,
            text=f"Publish waiting times, {each.body}.",
            received_on=today,
            by=scrutiny.clerk,
        )
        for each in (executive, other)
    )
    answers = making.person("Rhys Responder", signs_in=True)
    appointments.appoint(person=answers, body=executive.body, post=Post.RESPONDER, valid_from=today, by=making.BY)
    responder = officers.signed_in(answers, role="Responder")
    answer = {"answer": "From May.", "outcome": "accepted", "answered_on": today.isoformat()}

    shown = officers.text(responder.get(URL))
    assert "Publish waiting times, Cabinet." in shown
    assert "Another Cabinet" not in shown
    assert responder.post(URL, {"action": asked.pk} | answer).status_code == 302
    assert responder.post(URL, {"action": not_theirs.pk} | answer).status_code == 404

    asked.refresh_from_db()
    assert (asked.answer, asked.answered_on) == ("From May.", today)
    assert "You have no outstanding actions." in officers.text(responder.get(URL))


def test_owner_and_responder_can_read_exempt_action(db):
    scrutiny, executive = making.board("Scrutiny", kind=LegalKind.SCRUTINY), making.cabinet()
    item, today = making.item(scrutiny), timezone.localdate()
    owner, answers = (making.person(name, signs_in=True) for name in ("Ola Owner", "Rhys Responder"))
    appointments.appoint(person=answers, body=executive.body, post=Post.RESPONDER, valid_from=today, by=making.BY)
    action_items.assign_action(agenda_item=item, text="Ring Larkspur", owner=owner, by=scrutiny.clerk)
    recommendations.recommend(
        agenda_item=item, to=executive.body, text="Pay Larkspur", received_on=today, by=scrutiny.clerk
    )
    private_session.make_item_private(
        agenda_item=item,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        public_title="A contract",
        closed_reason="It would show the price.",
        by=scrutiny.clerk,
    )

    assert "Ring Larkspur" in officers.text(officers.signed_in(owner, role="Action owner").get(URL))
    assert "Pay Larkspur" in officers.text(officers.signed_in(answers, role="Responder").get(URL))


def test_concurrent_answer_is_not_overwritten(db):
    scrutiny, executive, today = (
        making.board("Scrutiny", kind=LegalKind.SCRUTINY),
        making.cabinet(),
        timezone.localdate(),
    )
    told = {"to": executive.body, "text": "Publish waiting times.", "received_on": today, "by": scrutiny.clerk}
    asked = recommendations.recommend(agenda_item=making.item(scrutiny), **told)
    answers = making.person("Rhys Responder", signs_in=True)
    appointments.appoint(person=answers, body=executive.body, post=Post.RESPONDER, valid_from=today, by=making.BY)
    responder = officers.signed_in(answers, role="Responder")
    opened = responder.get(URL).context["actions"][0]["seen"].value()
    recommendations.answer(action=asked, answer="From May.", answered_on=today, by=executive.clerk)

    sent = responder.post(
        URL, {"action": asked.pk, "answer": "From June.", "answered_on": today.isoformat(), "seen": opened}
    )

    asked.refresh_from_db()
    assert (asked.answer, sent.status_code) == ("From May.", 422)
    assert "The saved value is now “From May.”" in officers.text(sent)
    assert "From June.</textarea>" in officers.text(sent)


def test_input_is_preserved_when_action_was_closed(cast):
    action = action_items.assign_action(body=cast.board, text="Ask the schools", owner=cast.lead, by=cast.clerk)
    action.state = MeetingAction.State.DONE
    chain.save_with_entry(action, action="action.done", by=cast.clerk)

    sent = officers.signed_in(cast.lead, role="Board member").post(
        URL, {"action": action.pk, "progress": "Two have answered."}
    )

    assert sent.status_code == 422
    assert "This action has already been marked as" in officers.text(sent)
    assert "Two have answered.</textarea>" in officers.text(sent)


def test_redaction_notice_is_not_prefilled_in_form(cast, monitoring):
    owner = making.person("Ola Owner", signs_in=True)
    action = action_items.assign_action(body=cast.board, text="Ask the schools", owner=owner, by=cast.clerk)
    action_items.report_progress(action=action, progress="Ana’s mother has answered.", by=owner)
    redaction_actions.withhold(
        subject=action, part="progress", ground=Withholding.Ground.PERSONAL, note="She asked.", by=monitoring
    )

    page = officers.text(officers.signed_in(owner, role="Board member").get(URL))

    assert page.split("<textarea")[1].split(">")[1].strip() == "</textarea"
