"""Answering what people said about a draft. All text is model-written."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import default_route
from governance.approvals.workshops.actions import complete_workshop
from governance.audit import integrity, timeline
from governance.coproduction import actions, selectors
from governance.coproduction.actions import answers
from governance.coproduction.comments import count_open_comments, list_comments
from governance.coproduction.consultations.actions import circulations, comments, consultations
from governance.coproduction.consultations.selectors import tagged_themes
from governance.core.ledger import chain
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.models import FeedbackTheme, LedgerPayload
from governance.models.hiding.reader import as_the_public
from governance.privacy import subject_access
from governance.privacy.actions import erase
from tests import accounts
from tests.errors import raises_code
from tests.governance.coproduction.consultations.support import add_comment, circulate, consultation_details
from tests.governance.support import officers, plans, todo

TEN_DAYS = "Ten days is too long. We want five."
ANSWER = {
    "title": "Quicker replies",
    "you_said": "Replies are slow.",
    "response_type": "did",
    "response": "We halved the wait.",
    "section": "What we will do",
}
PRIORITIES = ("Help families earlier", "Train all school staff", "Plan services together")


@pytest.fixture
def circulation(cast, edition):
    return circulate(cast, edition)


@pytest.fixture
def review(circulation):
    return add_comment(circulation, TEN_DAYS, reviewer=circulation.reviewers.first())


@pytest.fixture
def consultation(cast, edition):
    return consultations.create_consultation(edition=edition, by=cast.lead, **consultation_details())


@pytest.fixture
def hold_workshop(cast, edition):
    default_route.create_default_route(partnership_board=cast.board, health_board=cast.wellbeing, by=cast.clerk)

    def hold(*priorities):
        return complete_workshop(
            edition=edition,
            held_on=timezone.localdate(),
            organisations="Forum",
            shared_priorities="\n".join(priorities),
            by=cast.lead,
        )

    return hold


@pytest.fixture
def everything(edition, review, consultation, hold_workshop, engage):
    """Return the keys of one comment from each source."""
    consultation.comments.create(token="a", section=1, text="Raw", public_text="More clubs.", status="approved")
    hold_workshop(PRIORITIES[0])
    engage(summary="Buses are late.")
    return [comment.key for comment in list_comments(edition)]


@pytest.fixture
def answer(cast, edition):
    def write(keys=None, **changes):
        keys = [comment.key for comment in list_comments(edition)] if keys is None else keys
        return answers.answer_comments(edition=edition, keys=keys, **ANSWER | {"by": cast.lead} | changes)

    return write


def list_open(edition):
    return [comment.text for comment in list_comments(edition) if comment.is_open]


def export_ledger(tmp_path):
    chain.export(tmp_path / "ledger.jsonl")
    return (tmp_path / "ledger.jsonl").read_text()


def list_missed(cast, on):
    return [task for task in todo.get_tasks(cast.lead, on=on) if "We will" in task.title]


def test_the_list_has_every_source_by_section_with_open_comments_first(edition, everything, answer):
    answer([everything[0], everything[2]])

    assert [(comment.section, comment.text, comment.is_open) for comment in list_comments(edition)] == [
        ("The whole draft", "Buses are late.", True),
        ("The whole draft", PRIORITIES[0], False),
        ("What we will do", "More clubs.", True),
        ("What we will do", TEN_DAYS, False),
    ]
    assert count_open_comments([edition]) == {edition.pk: 2}


def test_held_withdrawn_and_unmoderated_comments_are_not_listed(cast, edition, review, consultation, answer):
    key = list_comments(edition)[0].key
    comments.withdraw_comment(comment=review)
    add_comment(review.consultation, reviewer=review.reviewer, status="held")
    for status in ("pending", "rejected", "held"):
        consultation.comments.create(token=status, section=1, text="Private", status=status)

    assert list_comments(edition) == []
    with raises_code(ActionError, "comment_not_listed"):
        answer([key])


def test_comments_from_every_source_can_be_closed_answered_and_reopened(cast, edition, everything, answer):
    selection = {"edition": edition, "keys": everything, "by": cast.lead}
    answers.close_comments(**selection)
    assert list_open(edition) == []
    answers.reopen_comments(**selection)
    assert len(list_open(edition)) == 4

    theme = answer()
    assert [comment.answers for comment in list_comments(edition)] == [[theme]] * 4
    answers.reopen_comments(**selection)
    assert len(list_open(edition)) == 4
    assert integrity.verify().problems == ()
    assert not [line.sentence for line in timeline.sentences(timeline.entries()) if "_" in line.sentence]


def test_answering_again_corrects_the_answer_to_every_source(edition, everything, answer):
    first = [answer([key]) for key in everything]

    versions = {comment.key: answers.get_answers_version([comment]) for comment in list_comments(edition)}
    second = [answer([key], response="We cut the wait.", replaces=versions[key]) for key in everything]

    assert second == first
    assert [[theme.response for theme in comment.answers] for comment in list_comments(edition)] == [
        ["We cut the wait."]
    ] * 4
    assert integrity.verify().problems == ()


def test_only_the_lead_officer_answers_closes_publishes_and_sends(cast, edition, review, answer):
    theme = answer()
    with raises_code(ActionError, "not_lead_officer"):
        answer(by=cast.clerk)
    with raises_code(ActionError, "not_lead_officer"):
        answers.close_comments(edition=edition, keys=[list_comments(edition)[0].key], by=cast.clerk)
    with raises_code(ActionError, "not_lead_officer"):
        answers.publish_answer(theme=theme, you_said="Slow.", by=cast.clerk)
    assert circulations.validate_send_answers(consultation=review.consultation, by=cast.clerk)


def test_a_refused_answer_saves_nothing(edition, review, answer):
    with raises_code(ActionError, "response_link_required"):
        answer(section="")

    assert not FeedbackTheme.objects.exists()
    assert list_open(edition) == [TEN_DAYS]


@pytest.mark.everyday
def test_an_answer_to_a_reviewer_is_private_until_a_summary_is_published(
    client, cast, edition, everything, consultation, answer, tmp_path
):
    theme = answer()
    actions.respond_to_theme(theme=theme, response_type="will_not", response="It costs too much.", by=cast.lead)
    page = reverse("governance:coproduction", args=[edition.document.slug, edition.slug])

    assert selectors.get_record(edition).themes == []
    assert not tagged_themes(consultation)
    assert "Buses are late." in export_ledger(tmp_path)
    for text in (export_ledger(tmp_path), client.get(page, follow=True).text):
        assert "costs too much" not in text
        assert "Quicker replies" not in text

    answers.publish_answer(theme=theme, you_said="People asked for speed.", by=cast.lead)

    assert selectors.get_record(edition).themes == [theme]
    for text in (export_ledger(tmp_path), client.get(page, follow=True).text):
        assert "costs too much" in text
        assert ANSWER["you_said"] not in text
        assert ANSWER["response"] not in text
    assert not LedgerPayload.objects.filter(canonical__icontains="ten days").exists()


def test_an_officer_of_another_body_cannot_read_a_private_answer(cast, review, answer):
    record = reverse("governance_admin:record", args=["feedbacktheme", answer().pk])
    outsider = accounts.signed_in("Governance officer")

    assert ANSWER["response"] in officers.signed_in(cast.lead).get(record).text
    page = outsider.get(record)
    assert page.status_code == 404
    assert ANSWER["response"] not in page.text
    assert ANSWER["title"] not in page.text


def test_a_published_answer_stays_public_for_a_reviewer_unless_it_is_reworded(cast, edition, engage, review, answer):
    engage(summary="Replies take ages.")
    heard, reviewed = [comment.key for comment in list_comments(edition)]
    theme = answer([heard])

    assert not answers.answer_comments(edition=edition, keys=[reviewed], theme=theme, by=cast.lead).is_private
    assert answer([reviewed], theme=theme, response="We did as your council asked.").is_private


@pytest.mark.parametrize("pasted", [TEN_DAYS, "They said: “TEN days is too long”!"])
def test_a_reviewers_comment_cannot_be_pasted_anywhere(cast, edition, review, answer, pasted):
    theme = answer()
    for paste in (
        lambda: answer(title=pasted, theme=theme),
        lambda: answers.publish_answer(theme=theme, you_said=pasted, by=cast.lead),
        lambda: actions.save_theme(edition=edition, title="Days", you_said=pasted, by=cast.lead),
        lambda: actions.respond_to_theme(theme=theme, response_type="will_not", response=pasted, by=cast.lead),
    ):
        with raises_code(ActionError, "comment_copied"):
            paste()


def test_an_answer_may_quote_the_draft_that_a_reviewer_quoted(circulation, answer):
    add_comment(circulation, "What we will do: every child is heard. Really?", reviewer=circulation.reviewers.first())

    assert answer(response="We kept “What we will do: every child is heard”.").response_type == "did"


def test_answers_are_sent_only_once_there_is_one(cast, circulation, review, answer):
    with raises_code(ActionError, "no_answers"):
        circulations.send_answers(consultation=circulation, by=cast.lead)
    answer()
    circulations.send_answers(consultation=circulation, by=cast.lead)

    circulation.refresh_from_db()
    assert circulation.answers_sent_on == timezone.localdate()


def test_a_missed_promise_is_a_task_until_it_is_done(cast, review, answer):
    today = timezone.localdate()
    tomorrow = today + timedelta(days=1)
    with raises_code(ActionError, "due_required"):
        answer(response_type="will")
    with raises_code(ActionError, "date_in_past"):
        answer(response_type="will", due_on=today - timedelta(days=1))
    theme = answer(response_type="will", due_on=today)
    actions.respond_to_theme(theme=theme, response_type="will", response="We will halve it.", by=cast.lead)

    assert list_missed(cast, today) == []
    (task,) = list_missed(cast, tomorrow)
    assert officers.signed_in(cast.lead).get(task.url, follow=True).status_code == 200

    assert answer([], theme=theme).due_on is None
    assert list_missed(cast, tomorrow) == []


def test_a_promise_with_a_plan_action_is_missed_after_the_actions_date(cast, review, answer):
    action = plans.draft_plan(cast).action
    answer(response_type="will", action=action)

    assert list_missed(cast, action.due_on) == []
    assert [task.on for task in list_missed(cast, action.due_on + timedelta(days=1))] == [action.due_on]


def test_answers_follow_their_priorities_when_the_workshop_is_corrected(cast, edition, hold_workshop, answer):
    hold_workshop(*PRIORITIES)
    earlier, training, together = [comment.key for comment in list_comments(edition)]
    answer([earlier, training])
    answers.close_comments(edition=edition, keys=[together], by=cast.lead)

    hold_workshop("More places", PRIORITIES[2], "Shorter waits", "Train all the school staff")

    assert list_open(edition) == ["More places", "Shorter waits"]
    assert [comment.text for comment in list_comments(edition) if comment.is_answered] == ["Train all the school staff"]


def test_subject_access_finds_the_answers_that_a_reviewer_was_given(review, answer):
    answer()

    assert any(ANSWER["response"] in match.says for match in subject_access.search_by_name(review.reviewer.name))


def test_a_withdrawn_summary_can_be_erased_from_the_audit_trail(review, answer, monitoring, protection):
    theme = answer(you_said="Zoë Quill waited.")
    comments.withdraw_comment(comment=review)
    assert subject_access.search_by_name("Quill")

    withhold(subject=theme, ground="personal", by=monitoring)
    request = erase.request_erasure(subject=theme, part="", basis="person", reason="Asked.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)

    assert subject_access.search_by_name("Quill") == []
    assert integrity.verify().problems == ()


def test_an_answer_can_be_redacted_and_erased(cast, edition, review, answer, monitoring, protection):
    theme = answer(response="We rang Zoë Quill.")
    answers.publish_answer(theme=theme, you_said="Slow.", by=cast.lead)
    withhold(subject=theme, ground="personal", by=monitoring)
    with as_the_public():
        assert "Quill" not in selectors.get_themes(edition).get().response

    for row in (theme, review):
        request = erase.request_erasure(subject=row, part="", basis="person", reason="Asked.", by=protection)
        erase.approve_erasure(request=request, by=monitoring)

    assert subject_access.search_by_name("Quill") == []
    assert list_comments(edition) == []
    assert integrity.verify().problems == ()


def test_the_header_says_that_a_consultation_has_made_the_draft_known(cast, edition, consultation):
    page = officers.signed_in(cast.lead).get(reverse("governance_admin:edition-people", args=[edition.pk]))

    assert "answers are public" in page.text
