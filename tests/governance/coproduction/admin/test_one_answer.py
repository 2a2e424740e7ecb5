"""A comment has one answer, however often it is saved. All text is model-written."""

import pytest
from django.urls import reverse

from governance.bodies.actions import appointments
from governance.coproduction import actions, selectors
from governance.coproduction.actions import answers
from governance.coproduction.comments import list_comments
from governance.coproduction.consultations.actions import comments, consultations
from governance.exceptions import ActionError
from governance.models import Post
from tests.errors import raises_code
from tests.governance.coproduction.consultations.support import add_comment, consultation_details
from tests.governance.support import approval_rounds, officers

NO = {"title": "Clubs", "you_said": "More clubs.", "response_type": "will_not", "response": "There is no mony."}
YES = NO | {"response_type": "did", "response": "We opened two.", "section": "What we will do"}


@pytest.fixture
def keys(engage):
    return [f"engagement-{engage(name, summary='More clubs.').pk}" for name in ("Families", "Health")]


@pytest.fixture
def save(edition):
    def post(client, keys, data):
        return client.post(reverse("coproduction_admin:answer", args=[edition.pk], query={"keys": keys}), data)

    return post


@pytest.fixture
def replace(save):
    def post_twice(client, keys, data):
        return save(client, keys, data | accept_warning(save(client, keys, data)))

    return post_twice


def list_responses(edition):
    return [[answer.response for answer in comment.answers] for comment in list_comments(edition)]


def list_public(edition):
    return [theme.response for theme in selectors.get_record(edition).themes]


def accept_warning(response):
    form = response.context["form"]
    assert form.has_error("__all__", "already_answered")
    assert f'name="replaces" value="{form["replaces"].value()}"' in response.text
    return {"replaces": form["replaces"].value()}


def test_going_back_and_saving_again_corrects_the_answer_after_a_warning(lead, edition, keys, save, replace):
    save(lead, keys, NO)

    assert replace(lead, keys, NO | {"response": "There is no money."}).status_code == 302

    assert list_public(edition) == ["There is no money."]
    assert edition.feedback_themes.count() == 1


def test_a_second_officer_sees_the_first_answer_before_replacing_it(cast, lead, edition, keys, save, replace):
    appointments.appoint(
        person=cast.clerk,
        post=Post.LEAD_OFFICER,
        body=cast.board,
        valid_from=approval_rounds.LONG_AGO,
        by=approval_rounds.BY,
    )
    colleague = officers.signed_in(cast.clerk)
    save(lead, keys, NO)

    refused = save(colleague, keys, YES)

    assert NO["response"] in refused.text
    assert YES["response"] in refused.text
    assert list_public(edition) == [NO["response"]]
    with raises_code(ActionError, "already_answered"):
        answers.answer_comments(edition=edition, keys=keys, by=cast.clerk, **YES)

    replace(lead, keys, NO | {"response": "Not this year."})
    refused_again = save(colleague, keys, YES | accept_warning(refused))
    save(colleague, keys, YES | accept_warning(refused_again))

    assert list_public(edition) == [YES["response"]]
    assert NO["response"] in lead.get(reverse("governance_admin:ledger-entries")).text


def test_a_shared_answer_stays_as_it_is_for_the_other_comments(lead, edition, keys, save, replace):
    save(lead, keys, NO)

    replace(lead, keys[:1], YES)

    assert sorted(list_responses(edition)) == [[NO["response"]], [YES["response"]]]


def test_choosing_an_earlier_answer_removes_the_one_that_it_replaces(lead, edition, keys, save, replace):
    save(lead, keys[:1], NO)
    save(lead, keys[1:], YES)

    replace(lead, keys[:1], {"theme": edition.feedback_themes.last().pk})

    assert list_responses(edition) == [[YES["response"]]] * 2
    assert list_public(edition) == [YES["response"]]


def test_several_stored_answers_are_all_shown_and_are_replaced_only_after_a_warning(cast, lead, edition, engage, save):
    heard = engage(summary="More clubs.")
    keys = [f"engagement-{heard.pk}"]
    for response in ("Not in town.", "Not on Sundays."):
        theme = actions.save_theme(edition=edition, title="Clubs", you_said="More.", engagements=[heard], by=cast.lead)
        actions.respond_to_theme(theme=theme, response_type="will_not", response=response, by=cast.lead)

    refused = save(lead, keys, YES)

    for page in (refused, lead.get(reverse("governance_admin:edition-people", args=[edition.pk]))):
        assert "Not in town." in page.text
        assert "Not on Sundays." in page.text
    save(lead, keys, YES | accept_warning(refused))
    assert list_public(edition) == [YES["response"]]


def test_moderation_gives_no_second_answer_but_keeps_stored_ones(cast, edition, keys):
    themes = [answers.answer_comments(edition=edition, keys=[key], by=cast.lead, **NO) for key in keys]
    comment = add_comment(consultations.create_consultation(edition=edition, by=cast.lead, **consultation_details()))

    with raises_code(ActionError, "already_answered"):
        comments.tag_comment(comment=comment, themes=themes, by=cast.lead)

    comment.themes.set(themes)
    comments.tag_comment(comment=comment, themes=themes, by=cast.lead)
    assert comment.themes.count() == 2
