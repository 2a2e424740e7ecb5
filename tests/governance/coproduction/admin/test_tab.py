"""Answering comments from a draft's Co-production tab. All text is model-written."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.coproduction.comments import list_comments
from governance.coproduction.consultations.actions import comments as review_comments
from tests.governance.coproduction.consultations.support import circulate, select_element

SAID = "Ten days is <too> long. We want five."
SECTION = "What we will do"
ANSWER = {"you_said": "Replies are slow.", "response_type": "did", "response": "Halved it.", "section": SECTION}


def url(name, edition, *keys):
    query = "&".join(f"keys={key}" for key in keys)
    return f"{reverse(f'coproduction_admin:{name}', args=[edition.pk])}?{query}"


def open_tab(client, edition):
    return client.get(reverse("governance_admin:edition-people", args=[edition.pk]))


def list_open(edition):
    return [comment.key for comment in list_comments(edition) if comment.is_open]


@pytest.fixture
def keys(cast, edition, engage):
    """The keys of a circulated comment and of what was heard at an event."""
    reviewer = circulate(cast, edition).reviewers.first()
    (comment,) = review_comments.submit_review(reviewer=reviewer, texts={1: SAID}, form_id="")
    return [f"comment-{comment.pk}", f"engagement-{engage(summary='Nobody rings back.').pk}"]


def test_several_comments_get_one_answer_which_is_private_until_published(lead, clerk, edition, keys):
    assert [row.unanswered_count for row in lead.get("/admin/coproduction/").context["object_list"]] == [2]
    page = open_tab(lead, edition)
    assert SAID in select_element(page, f"#{keys[0]}").text
    assert lead.get(select_element(page, "a[href$='comments.xlsx']")["href"]).status_code == 200

    lead.post(lead.post(url("select", edition), {"keys": keys}).url, ANSWER)

    theme = edition.feedback_themes.get()
    assert (theme.title, list_open(edition)) == ("Replies are slow", [])
    assert "Halved it." in select_element(open_tab(lead, edition), f"#{keys[1]}").text
    others_see = open_tab(clerk, edition).text
    assert "Nobody rings back." in others_see
    assert [text for text in ("We want five", "Halved it.", "Replies are slow") if text in others_see] == []
    assert clerk.get(reverse("themes_admin:remove", args=[theme.pk])).status_code == 404
    assert "We want five" not in clerk.get(url("answer", edition, *keys), follow=True).text

    lead.post(reverse("themes_admin:publish", args=[theme.pk]), ANSWER | {"title": "Replies"})

    others_see = open_tab(clerk, edition).text
    assert "Halved it." in others_see
    assert "We want five" not in others_see


def test_an_answer_that_names_a_reviewer_is_queried_before_it_is_saved_or_published(lead, edition, keys):
    named = ANSWER | {"title": "Replies", "you_said": "Asha Okafor and the forum find replies slow."}

    queried = lead.post(url("answer", edition, keys[0]), named)

    assert "This names a reviewer: Asha Okafor, Forum." in queried.text
    assert not edition.feedback_themes.exists()

    seen = select_element(queried, "[name=names_seen]")["value"]
    lead.post(url("answer", edition, keys[0]), named | {"names_seen": seen})
    theme = edition.feedback_themes.get()
    publish_url = reverse("themes_admin:publish", args=[theme.pk])

    assert lead.post(publish_url, named).context["form"].has_error("__all__", "reviewer_named")
    assert edition.feedback_themes.get().is_private

    lead.post(publish_url, named | {"you_said": "Replies are slow."})

    assert not edition.feedback_themes.get().is_private


def test_we_did_shows_the_change_or_says_that_there_is_none(lead, edition, keys):
    assert lead.get(url("answer", edition, keys[0])).context["form"]["section"].value() == SECTION
    assert "has not changed since" in lead.post(url("answer", edition, keys[0]), ANSWER, follow=True).text

    page = edition.page.specific.get_latest_revision_as_object()
    page.body = f"<h2>{SECTION}</h2><p>We reply within a week.</p><h2>Money</h2><p>A new budget.</p>"
    page.save_revision()

    change = select_element(open_tab(lead, edition), ".comparison").text
    assert "week" in change
    assert "budget" not in change


def test_we_will_needs_a_date_and_can_later_become_we_did(lead, edition, keys):
    promise = ANSWER | {"response_type": "will"}
    refused = lead.post(url("answer", edition, keys[0]), promise)
    assert list(refused.context["form"].errors) == ["due_on"]
    assert "Halved it." in refused.text

    due_on = timezone.localdate() + timedelta(days=30)
    lead.post(url("answer", edition, keys[0]), promise | {"due_on": due_on})
    theme = edition.feedback_themes.get()
    assert (theme.due_on, theme.section) == (due_on, "")

    emailed_url = f"/admin/coproduction/themes/{theme.pk}/respond/"
    lead.post(lead.get(emailed_url).url, ANSWER)
    theme.refresh_from_db()
    assert (theme.response_type, theme.due_on, theme.section) == ("did", None, SECTION)


def test_an_earlier_answer_can_be_used_again_and_sent(lead, edition, keys):
    lead.post(url("answer", edition, keys[1]), ANSWER)
    assert "Send answers to reviewers" not in open_tab(lead, edition).text

    page = lead.post(url("answer", edition, keys[0]), {"theme": edition.feedback_themes.get().pk}, follow=True)
    assert "Not sent" in page.text
    assert "Send answers to reviewers" in page.text
    lead.post(select_element(page, "a[href*='send-answers']")["href"])

    tab = open_tab(lead, edition).text
    assert "Sent to the reviewer on" in tab
    assert "Send answers to reviewers" not in tab

    assert list_open(edition) == []
    assert edition.consultations.get().answers_sent_on == timezone.localdate()


def test_a_private_answer_is_marked_among_the_earlier_ones(lead, edition, keys):
    lead.post(url("answer", edition, keys[0]), ANSWER)

    earlier = select_element(lead.get(url("answer", edition, keys[1])), "select[name=theme]")

    assert "(Private) " in earlier.get_text()


def test_only_the_lead_closes_and_reopens_and_a_rows_button_ignores_the_ticks(lead, clerk, edition, keys):
    clerk.post(url("close", edition), {"keys": keys})
    lead.post(url("close", edition, keys[0]), {"keys": keys[1]})
    assert list_open(edition) == [keys[1]]

    lead.post(url("close", edition), {"keys": keys[1]})
    lead.post(url("reopen", edition, keys[0]))
    assert list_open(edition) == [keys[0]]


@pytest.mark.parametrize("name", ["select", "close"])
def test_selecting_nothing_is_an_error(lead, edition, name):
    assert "Select at least one comment." in lead.post(url(name, edition), follow=True).text


def test_a_consultation_started_from_the_tab_has_its_draft_selected(lead, edition):
    link = select_element(open_tab(lead, edition), "a[href*='consultations/new/']")["href"]

    assert lead.get(link).context["form"]["edition"].value() == str(edition.pk)
