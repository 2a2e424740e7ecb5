"""The answers that reviewers and the public can read. All text is model-written."""

from datetime import timedelta
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from governance.approvals.actions.submit import submit_edition
from governance.coproduction.actions import answers
from governance.coproduction.comments import list_comments
from governance.coproduction.consultations import emails
from governance.coproduction.consultations.actions import circulations, comments, consultations
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, papers, schedule
from governance.models import Access, ConsultationComment
from governance.rules.types import Privacy
from tests.errors import raises_code
from tests.governance.coproduction.consultations.support import (
    CLINICIAN,
    COMMENT_TEXT,
    DRAFT_TEXT,
    add_comment,
    consultation_details,
    select_element,
)
from tests.governance.support import approval_rounds

ANSWER = "We added <two> Saturday sessions."
CHANGED_TEXT = "Clubs will open on Saturdays."


@pytest.fixture(scope="module")
def module_data(circulated_draft_data):
    return circulated_draft_data


@pytest.fixture
def reviewer(consultation):
    return consultation.reviewers.first()


@pytest.fixture
def answer(cast, edition):
    def answer_open_comments(**changes):
        values = {"title": "Clubs", "you_said": "Too little is on.", "response_type": "did", "response": ANSWER}
        keys = [comment.key for comment in list_comments(edition) if comment.is_open]
        return answers.answer_comments(edition=edition, keys=keys, by=cast.lead, **values | changes)

    return answer_open_comments


@pytest.fixture
def theme(reviewer, answer):
    comments.submit_review(reviewer=reviewer, texts={1: COMMENT_TEXT}, form_id="")
    return answer(section="What we will do")


@pytest.fixture
def sent(cast, consultation, theme):
    circulations.send_answers(consultation=consultation, by=cast.lead)


def read(url):
    return select_element(Client().get(url), "main").get_text(" ")


def rewrite(cast, edition, text):
    page = approval_rounds.page_of(edition)
    page.body = approval_rounds.body_of(text)
    page.save_revision(user=cast.lead.user)


def test_answers_are_recorded_as_sent_only_with_every_email_queued(cast, consultation, theme, queued, monkeypatch):
    consultation.reviewers.update(email="reviewer@example.org")
    add_comment(consultation, reviewer=consultation.reviewers.last()).themes.add(theme)
    emails_waiting = DBTaskResult.objects.filter(queue_name="email")
    emails_waiting.delete()
    send_link = emails.send_answers_link

    def stop_after_one(reviewer):
        if emails_waiting.exists():
            raise SystemExit
        send_link(reviewer)

    with monkeypatch.context() as stopping, pytest.raises(SystemExit):  # noqa: PT012
        stopping.setattr(emails, "send_answers_link", stop_after_one)
        circulations.send_answers(consultation=consultation, by=cast.lead)

    consultation.refresh_from_db()
    assert (consultation.answers_sent_on, emails_waiting.count()) == (None, 0)

    # `db` never commits, so this is what a server that stops just after the commit leaves.
    circulations.send_answers(consultation=consultation, by=cast.lead)

    assert emails_waiting.count() == consultation.reviewers.count() > 1


def test_only_a_reviewer_with_a_new_answer_gets_an_email_and_it_has_only_the_title_and_link(
    cast, consultation, reviewer, theme, mailoutbox, django_capture_on_commit_callbacks
):
    revoked = consultation.reviewers.create(name="Sam", email="sam@example.org")
    add_comment(consultation, reviewer=revoked).themes.add(theme)
    circulations.revoke_link(reviewer=revoked, by=cast.lead)
    consultation.reviewers.create(name="Silent", email="silent@example.org")

    with django_capture_on_commit_callbacks(execute=True):
        circulations.send_answers(consultation=consultation, by=cast.lead)

    (email,) = mailoutbox
    assert email.to == [CLINICIAN.email]
    assert reviewer.get_private_url() in email.body
    assert consultation.title in email.subject
    for private in (ANSWER, COMMENT_TEXT, theme.title):
        assert private not in email.subject + email.body


def test_a_link_shows_no_answer_before_it_is_sent(reviewer, theme, days_later):
    assert ANSWER not in read(reviewer.get_private_url())

    days_later(8)

    shown = read(reviewer.get_private_url())
    assert ANSWER not in shown
    assert "Keep this link" in shown


def test_a_later_answer_waits_to_be_sent_and_reaches_only_its_reviewer(cast, consultation, reviewer, sent, answer):
    with raises_code(ActionError, "no_answers"):
        circulations.send_answers(consultation=consultation, by=cast.lead)
    forum = consultation.reviewers.last()
    comments.submit_review(reviewer=forum, texts={0: "Can families turn down training?"}, form_id="later")

    answer(response_type="will_not", response="Still to be checked.")

    assert "Still to be checked" not in read(forum.get_private_url())
    assert "not yet answered 1 comment " in read(forum.get_private_url())
    assert circulations.send_answers(consultation=consultation, by=cast.lead) == [forum]
    assert "Still to be checked" in read(forum.get_private_url())


@pytest.mark.parametrize(
    "change", [{"you_said": "Corrected."}, {"response_type": "will_not", "response": "Corrected."}]
)
def test_a_corrected_answer_leaves_the_link_until_it_is_sent(
    cast, edition, consultation, reviewer, theme, sent, change
):
    answers.answer_comments(edition=edition, keys=[], theme=theme, by=cast.lead, **change)

    shown = read(reviewer.get_private_url())
    assert "We are updating our answer to 1 comment " in shown
    assert "Corrected." not in shown
    assert circulations.send_answers(consultation=consultation, by=cast.lead) == [reviewer]
    assert "Corrected." in read(reviewer.get_private_url())


def test_saving_without_a_change_or_publishing_needs_no_second_sending(cast, edition, reviewer, theme, sent):
    values = {"response_type": "did", "response": ANSWER, "section": theme.section}
    answers.answer_comments(edition=edition, keys=[], theme=theme, by=cast.lead, **values)
    answers.publish_answer(theme=theme, you_said="People wanted things to do.", by=cast.lead)

    assert ANSWER in read(reviewer.get_private_url())


@pytest.mark.parametrize("was_sent", [True, False])
def test_an_upgrade_keeps_readable_only_what_was_readable(cast, consultation, reviewer, theme, was_sent):
    if was_sent:
        circulations.send_answers(consultation=consultation, by=cast.lead)
        theme.sent_to_comments.clear()

    migration = import_module("governance.migrations.0079_answers_already_sent")
    migration.mark_as_sent(apps, SimpleNamespace(connection=connection))

    assert (ANSWER in read(reviewer.get_private_url())) == was_sent
    assert theme.sent_to_comments.exists() == was_sent


def test_an_open_link_shows_the_answers_and_the_draft(reviewer, sent):
    comments.submit_review(reviewer=reviewer, texts={0: "And a youth café."}, form_id="later")

    shown = read(reviewer.get_private_url())

    assert shown.index(ANSWER) < shown.index(DRAFT_TEXT)
    assert "not yet answered 1 comment " in shown


def test_a_closed_link_shows_the_answers_without_any_draft_or_comment(cast, edition, reviewer, sent, days_later):
    rewrite(cast, edition, CHANGED_TEXT)
    days_later(8)

    shown = read(reviewer.get_private_url())

    assert ANSWER in shown
    for private in (DRAFT_TEXT, CHANGED_TEXT, COMMENT_TEXT):
        assert private not in shown


def test_other_reviewers_and_the_public_read_an_answer_only_once_it_is_published(
    cast, edition, consultation, theme, sent, days_later
):
    public = consultations.create_consultation(edition=edition, by=cast.lead, **consultation_details())
    add_comment(public, status="approved", public_text="More clubs.").themes.add(theme)
    days_later(8)
    consultations.publish_results(consultation=public, results="Thank you.", by=cast.lead)
    urls = [
        consultation.reviewers.last().get_private_url(),
        reverse("you-said-we-did"),
        reverse("governance:consultation-results", args=[public.pk]),
    ]
    assert [url for url in urls if ANSWER in read(url)] == []

    answers.publish_answer(theme=theme, you_said="People wanted things to do.", by=cast.lead)

    for shown in map(read, urls):
        assert ANSWER in shown
        assert CLINICIAN.name not in shown
        assert COMMENT_TEXT not in shown


@pytest.mark.parametrize("cause", ["revoked", "all revoked", "exempt", "redacted"])
def test_a_link_that_must_not_work_shows_nothing(
    cast, edition, consultation, reviewer, sent, monitoring, days_later, cause
):
    if cause == "revoked":
        circulations.revoke_link(reviewer=reviewer, by=cast.lead)
    elif cause == "all revoked":
        circulations.end_circulation(consultation=consultation, reason="Sent in error.", groups=[], by=cast.lead)
    elif cause == "exempt":
        privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Prices")
        submit_edition(edition=edition, route=cast.route, privacy=privacy, public_title="X", by=cast.lead)
    else:
        withhold(subject=consultation.pin, ground="personal", by=monitoring)
    days_later(8)

    shown = read(reviewer.get_private_url())

    assert "This link no longer works" in shown
    assert ANSWER not in shown
    assert consultation.title not in shown


@pytest.mark.parametrize("status", [ConsultationComment.Status.HELD, ConsultationComment.Status.WITHDRAWN])
def test_the_answer_to_a_held_or_withdrawn_comment_is_not_shown(reviewer, sent, status):
    reviewer.comments.update(status=status)

    assert ANSWER not in read(reviewer.get_private_url())


def test_a_promise_shows_its_date_and_says_when_it_is_late(cast, consultation, reviewer, answer, days_later):
    comments.submit_review(reviewer=reviewer, texts={1: COMMENT_TEXT}, form_id="")
    answer(response_type="will", due_on=timezone.localdate())
    circulations.send_answers(consultation=consultation, by=cast.lead)
    assert "Due by" in read(reviewer.get_private_url())
    assert "overdue" not in read(reviewer.get_private_url())

    days_later(1)

    assert "(overdue)" in read(reviewer.get_private_url())


def test_the_changed_section_is_shown_once_its_text_is_public(cast, edition, reviewer, theme, sent):
    rewrite(cast, edition, CHANGED_TEXT)
    answers.publish_answer(theme=theme, you_said="People wanted things to do.", by=cast.lead)
    consultations.create_consultation(edition=edition, by=cast.lead, **consultation_details())
    urls = [reviewer.get_private_url(), reverse("you-said-we-did")]
    for shown in map(read, urls):
        assert ANSWER in shown
        assert CHANGED_TEXT not in shown

    approval_rounds.adopt(cast, edition)

    for shown in map(read, urls):
        assert CHANGED_TEXT in shown


def test_a_board_paper_is_quoted_only_if_it_can_have_the_change(cast, edition, reviewer, theme, sent):
    rewrite(cast, edition, CHANGED_TEXT)
    submission = approval_rounds.submit(cast, edition)
    starts_at = timezone.now() + timedelta(days=21)
    meeting = schedule.schedule_meeting(body=submission.body, starts_at=starts_at, place="Room 2", by=cast.clerk)
    agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)
    assert CHANGED_TEXT not in read(reviewer.get_private_url())

    papers.publish_papers(meeting=meeting, by=cast.clerk)
    assert CHANGED_TEXT in read(reviewer.get_private_url())

    rewrite(cast, edition, "Clubs will open on Sundays.")
    assert "Clubs will open" not in read(reviewer.get_private_url())
