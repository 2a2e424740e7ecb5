"""What a member of a body, or whoever it asked to do something, finds in the admin."""

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments
from governance.ledger import chain
from governance.meetings.actions import action_items, private_session
from governance.models import Access, LegalKind, MeetingAction, Post, Withholding
from governance.redaction import actions as redaction_actions
from governance.scrutiny.actions import recommendations
from tests.factories import governance as making
from tests.governance.support import officers

pytestmark = pytest.mark.django_db

ADDRESS = reverse("governance_admin:own-papers")


def test_an_owner_says_how_far_their_own_action_is_and_that_of_nobody_else(cast):
    own = action_items.assign_action(body=cast.board, text="Ask the schools", owner=cast.lead, by=cast.clerk)
    other = action_items.assign_action(body=cast.board, text="Ask the NHS", owner=cast.chair, by=cast.clerk)
    owner = officers.signed_in(cast.lead, role="Board member")

    shown = officers.text(owner.get(ADDRESS))
    owner.post(ADDRESS, {"action": own.pk, "progress": "Two have answered."})
    refused = owner.post(ADDRESS, {"action": other.pk, "progress": "Done."})

    assert "Ask the schools" in shown
    assert "Ask the NHS" not in shown
    own.refresh_from_db()
    other.refresh_from_db()
    assert (own.progress, other.progress, refused.status_code) == ("Two have answered.", "", 404)


def test_who_has_no_seat_finds_what_they_were_asked_to_do_and_no_word_of_papers(cast):
    person = making.person("Ola Owner", signs_in=True)
    owner = officers.signed_in(person, role="Action owner")
    nothing = officers.text(owner.get(ADDRESS))
    action = action_items.assign_action(body=cast.board, text="Ask the schools", owner=person, by=cast.clerk)

    shown = officers.text(owner.get(ADDRESS))
    first_page = officers.text(owner.get(reverse("wagtailadmin_home")))
    owner.post(ADDRESS, {"action": action.pk, "progress": "Two have answered."})

    assert "You have no outstanding actions." in nothing
    assert "Ask the schools" in shown
    assert ADDRESS in first_page
    assert "Ask the schools" in first_page
    for text in (nothing, shown):
        assert "Your actions" in text
        assert "seat" not in text
        assert "papers are out" not in text
    action.refresh_from_db()
    assert action.progress == "Two have answered."


def test_a_responder_gives_the_answer_of_the_body_they_answer_for_and_of_no_other(db):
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
    answer = {"answer": "From May.", "answered_on": today.isoformat()}

    shown = officers.text(responder.get(ADDRESS))
    assert "Publish waiting times, Cabinet." in shown
    assert "Another Cabinet" not in shown
    assert responder.post(ADDRESS, {"action": asked.pk} | answer).status_code == 302
    assert responder.post(ADDRESS, {"action": not_theirs.pk} | answer).status_code == 404

    asked.refresh_from_db()
    assert (asked.answer, asked.answered_on) == ("From May.", today)
    assert "You have no outstanding actions." in officers.text(responder.get(ADDRESS))


def test_what_is_asked_in_private_is_read_by_who_is_to_do_it_or_answers_for_the_body(db):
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

    assert "Ring Larkspur" in officers.text(officers.signed_in(owner, role="Action owner").get(ADDRESS))
    assert "Pay Larkspur" in officers.text(officers.signed_in(answers, role="Responder").get(ADDRESS))


def test_an_answer_that_was_given_meanwhile_is_not_written_over_unread(db):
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
    opened = responder.get(ADDRESS).context["actions"][0]["seen"].value()
    recommendations.answer(action=asked, answer="From May.", answered_on=today, by=executive.clerk)

    sent = responder.post(
        ADDRESS, {"action": asked.pk, "answer": "From June.", "answered_on": today.isoformat(), "seen": opened}
    )

    asked.refresh_from_db()
    assert (asked.answer, sent.status_code) == ("From May.", 422)
    assert "Currently saved: From May." in officers.text(sent)
    assert "From June.</textarea>" in officers.text(sent)


def test_what_they_typed_of_an_action_that_was_closed_meanwhile_is_still_there(cast):
    action = action_items.assign_action(body=cast.board, text="Ask the schools", owner=cast.lead, by=cast.clerk)
    action.state = MeetingAction.State.DONE
    chain.save_with_entry(action, action="action.done", by=cast.clerk)

    sent = officers.signed_in(cast.lead, role="Board member").post(
        ADDRESS, {"action": action.pk, "progress": "Two have answered."}
    )

    assert sent.status_code == 422
    assert "This action has already been marked as" in officers.text(sent)
    assert "Two have answered.</textarea>" in officers.text(sent)


def test_a_notice_in_the_place_of_what_they_said_is_not_theirs_to_save(cast, monitoring):
    owner = making.person("Ola Owner", signs_in=True)
    action = action_items.assign_action(body=cast.board, text="Ask the schools", owner=owner, by=cast.clerk)
    action_items.report_progress(action=action, progress="Ana’s mother has answered.", by=owner)
    redaction_actions.withhold(
        subject=action, part="progress", ground=Withholding.Ground.PERSONAL, note="She asked.", by=monitoring
    )

    page = officers.text(officers.signed_in(owner, role="Board member").get(ADDRESS))

    assert page.split("<textarea")[1].split(">")[1].strip() == "</textarea"
