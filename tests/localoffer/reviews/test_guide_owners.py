"""An owner checks guides from an email, and an editor deals with the answers."""

import re
from datetime import date, timedelta

import pytest
from bs4 import BeautifulSoup
from django.core import mail
from django.test import Client
from django.urls import reverse

from cms.launch.starter_pages.actions import add_drafts
from cms.starter import files
from cms.starter.files import StarterFile
from localoffer.guides.exporter import export_guides
from localoffer.models import GuideCheck, GuideOwner, GuidePage, ReviewRequest, ReviewSettings, Term
from localoffer.reviews.actions.request import send_review_requests
from tests.accounts import signed_in
from tests.localoffer.support.editors import dashboard_links, form_of

MONDAY = date(2026, 3, 2)
FEE = "Give your fee."
ASHA = {"name": "Asha Quill", "email": "aq@council.example", "post": "Head of Transport"}
CHECKED = "Checked by Head of Transport on 2 March 2026."

pytestmark = pytest.mark.usefixtures("send_email_without_a_commit", "guides")


def build_guide(name, topic):
    body = f"## Help\n\nWait six weeks.\n\n```editor_note\n{FEE}\n```\n"
    return StarterFile("guides", name, f"---\ntitle: {name}\nsummary: Summary.\ntopics: [{topic}]\n---\n{body}")


@pytest.fixture
def guides(directory, monkeypatch, settings):
    """Only "buses" is published."""
    settings.TODAY = MONDAY
    travel = "Travel and transport"
    shipped = [build_guide("buses", travel), build_guide("taxis", travel), build_guide("grants", "Money and benefits")]
    monkeypatch.setattr(files, "read_files", lambda: shipped)
    add_drafts(shipped)
    get("buses").latest_revision.publish()
    GuidePage.objects.update(review_by=None)


@pytest.fixture
def editor(guides):
    return signed_in("Editor")


@pytest.fixture
def link(editor):
    submit(editor, reverse("reviews:add_owner"), **ASHA, topics=Term.objects.get(code="travel-and-transport").pk)
    assert not mail.outbox
    submit(editor, reverse("reviews:ask_owners"))
    return find_link()


def get(slug):
    return GuidePage.objects.get(slug=slug)


def find_link():
    return re.search(r"/local-offer/confirm-listings/\S+", mail.outbox[-1].body)[0]


def submit(client, url, status=302, **values):
    response = client.post(url, form_of(client, url) | values)
    assert response.status_code == status
    return response


def open_form(link, slug):
    url = f"{link}{get(slug).pk}/"
    wording = BeautifulSoup(Client().get(url).text, "html.parser").select_one("[name=wording]")["value"]
    return lambda **values: Client().post(url, {"wording": wording, **values}, HTTP_ORIGIN="http://testserver")


def answer(link, slug, answer="correct", **values):
    assert open_form(link, slug)(answer=answer, **values).status_code == 302
    return reverse("reviews:answer", args=[GuideCheck.objects.first().pk])


def reword(slug, old="six", new="eight", publish=True):
    draft = get(slug).get_latest_revision_as_object()
    draft.body = draft.body.replace(old, new)
    revision = draft.save_revision()
    if publish:
        revision.publish()


def read(slug):
    return Client().get(get(slug).url).text


def test_one_email_leads_to_every_guide_on_the_topic_and_no_other(client, link):
    assert [email.to for email in mail.outbox] == [[ASHA["email"]]]
    listed = BeautifulSoup(client.get(link).text, "html.parser").select("main .govuk-task-list a")
    assert [each.text.strip() for each in listed] == ["buses", "taxis"]
    draft = client.get(listed[1]["href"])
    assert "Wait six weeks" in draft.text
    assert "no-store" in draft["Cache-Control"]
    assert client.get(f"{link}{get('grants').pk}/").status_code == 410
    assert client.get(link.replace("/guides/", "x/guides/")).status_code == 410
    assert client.get(link.removesuffix("guides/")).status_code == 410


def test_an_accepted_check_names_only_the_post_until_the_wording_changes(editor, link, tmp_path):
    url = answer(link, "buses")
    assert "Checked by" not in read("buses")
    assert reverse("reviews:owners") in dashboard_links(editor).values()

    submit(editor, url)

    export_guides(tmp_path / "out")
    public = read("buses") + (tmp_path / "out/buses.md").read_text()
    assert CHECKED in public
    assert "Quill" not in public
    assert ASHA["email"] not in public
    reword("buses", publish=False)
    assert CHECKED in read("buses")
    get("buses").latest_revision.publish()
    assert "Checked by" not in read("buses")
    assert "Changed since the answer" in editor.get(reverse("reviews:owners")).text


def test_a_check_of_a_draft_survives_the_page_editor_and_publication(editor, link):
    submit(editor, answer(link, "taxis"))
    reword("taxis", "six", "**six**")

    assert CHECKED in read("taxis")


def test_a_check_of_a_draft_says_nothing_about_the_live_text(editor, link):
    reword("buses", publish=False)
    submit(editor, answer(link, "buses"))

    assert "Checked by" not in read("buses")
    assert get("buses").review_by is None


def test_an_answer_is_refused_if_the_text_changed_while_it_was_being_read(link):
    send = open_form(link, "buses")
    reword("buses")

    response = send(answer="correct", note="All good")

    assert "This guide has changed" in response.text
    assert "All good" in response.text
    assert not GuideCheck.objects.exists()


def test_an_answer_cannot_be_accepted_after_the_text_has_changed(editor, link):
    url = answer(link, "buses")
    opened = form_of(editor, url)
    reword("buses")

    assert editor.post(url, opened).status_code == 422
    submit(editor, url, accept="on")
    assert not GuideCheck.objects.get().is_accepted


def test_needs_a_change_takes_a_note_ends_the_check_and_gets_a_reply(editor, link):
    submit(editor, answer(link, "buses"))
    assert "Say what needs to change" in open_form(link, "buses")(answer="change").text
    answer(link, "buses", "change", note="It is eight weeks.")
    url = answer(link, "buses", "change", note="It is eight weeks.")

    assert GuideCheck.objects.waiting().count() == 1
    assert "Checked by" not in read("buses")
    submit(editor, url, status=422)
    submit(editor, url, reply="Now corrected.")
    assert mail.outbox[-1].to == [ASHA["email"]]
    assert "Now corrected." in mail.outbox[-1].body


def test_local_answers_reach_the_guide_only_through_an_editor(editor, link):
    url = answer(link, "buses", **{"local-give-your-fee": "It costs £10 <b>a term. See https://example.org/fees"})
    assert "£10" not in read("buses")

    submit(editor, url)

    assert "It costs £10 &lt;b&gt;a term" in read("buses")
    assert 'href="https://example.org/fees"' in read("buses")
    assert "Checked by" in read("buses")
    assert FEE not in Client().get(f"{link}{get('buses').pk}/").text


def test_a_local_answer_that_the_editor_rewords_needs_a_new_check(editor, link):
    url = answer(link, "buses", **{"local-give-your-fee": "It costs £10 a term."})

    submit(editor, url, **{"local-give-your-fee": "It costs £20 a term."})

    assert "It costs £20" in read("buses")
    assert "Checked by" not in read("buses")


def test_an_editors_own_note_is_not_shown_to_the_owner(client, link):
    reword("taxis", "Wait six weeks.", '```editor_note\n"Asha is always late"\n```', publish=False)

    assert "always late" not in client.get(f"{link}{get('taxis').pk}/").text


def test_the_link_stops_when_the_owner_changes(client, editor, link):
    send = open_form(link, "taxis")
    bo = {"name": "Bo Reed", "email": "br@council.example", "post": "Manager"}
    submit(editor, reverse("reviews:add_owner"), **bo, guides=get("taxis").pk)

    assert client.get(f"{link}{get('taxis').pk}/").status_code == 410
    assert send(answer="correct").status_code == 410
    assert "taxis" not in client.get(link).text

    url = reverse("reviews:edit_owner", args=[GuideOwner.objects.get(name=ASHA["name"]).pk])
    submit(editor, url, email="successor@council.example")
    assert client.get(link).status_code == 410
    submit(editor, url, guides=[])
    assert [owner.name for owner in GuideOwner.objects.all()] == ["Bo Reed"]


def test_the_link_expires(client, link, settings):
    settings.TODAY = MONDAY + timedelta(days=61)

    assert client.get(link).status_code == 410


def test_a_post_cannot_hold_the_name(editor):
    values = ASHA | {"post": "Asha Quill, Head of Transport", "guides": get("buses").pk}

    assert "cannot include their name" in submit(editor, reverse("reviews:add_owner"), 422, **values).text


def test_an_owner_is_reminded_twice_and_then_called_though_providers_are_not_emailed(editor, link):
    answer(link, "buses")
    ReviewSettings.objects.update(pauses_in_holidays=False)
    for days in (1, 14, 28, 42):
        send_review_requests(today=MONDAY + timedelta(days=days))

    assert len(mail.outbox) == 3
    assert "- taxis" in mail.outbox[-1].body
    assert "- buses" not in mail.outbox[-1].body
    request = ReviewRequest.objects.to_call().get()
    assert "<li>taxis</li>" in editor.get(reverse("reviews:call", args=[request.pk])).text
    editor.post(reverse("reviews:correct_email", args=[request.pk]), {"address": "Asha@council.example"})
    assert Client().get(link).status_code == 410
    answer(find_link(), "taxis")
    assert not ReviewRequest.objects.open().exists()


def test_the_same_email_goes_out_once_when_a_guide_is_due(editor, link):
    answer(link, "taxis")
    submit(editor, answer(link, "buses"), review_by="2026-09-14")
    ReviewSettings.objects.update(pauses_in_holidays=False)

    for day in (11, 14, 15):
        send_review_requests(today=date(2026, 9, day))

    first, due = mail.outbox
    assert due.subject == first.subject
    assert "- buses" in due.body


def test_only_editors_see_owners(link):
    for role in ("Auditor", "Administrator", "Lead officer"):
        assert signed_in(role).get(reverse("reviews:owners")).status_code == 302


def test_review_emails_are_changed_on_the_reviews_screen_only_by_an_editor(editor):
    url = reverse("reviews:overview")
    signed_in("Auditor").post(url, form_of(editor, url) | {"is_on": "on"})
    assert not ReviewSettings.load().is_on

    submit(editor, url, is_on="on")

    assert ReviewSettings.load().is_on
    assert "reviewsettings" not in editor.get(reverse("settings-index")).text
