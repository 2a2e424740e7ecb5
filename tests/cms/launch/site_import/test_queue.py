"""Deciding each old page, adding its text to a guide, and answering every old address."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from bs4 import BeautifulSoup
from django.core.files.base import ContentFile
from django.forms import modelform_factory
from django.urls import reverse
from wagtail.documents.models import Document
from wagtail.models import GroupPagePermission, Page, Site

from cms.launch.site_import import actions
from cms.launch.site_import.extraction.content import extract_content
from cms.launch.starter_pages.actions import add_drafts
from cms.models import HomePage, SiteSettings, User
from cms.models.settings_form import SiteSettingsForm
from cms.starter.files import read_files
from localoffer.models import GuidePage, GuideTerm

TRAVEL = "School transport"
TAXIS = "Taxis to school"
OFFICE = "Who we are"
SITE = {
    TRAVEL: '<p>Apply by 12 June.</p><p>The law is strict.</p><p>See <a href="/times.txt">the bus times</a> '
    'and <a href="/send/2.html">our office</a>.</p>',
    TAXIS: "<p>The school taxi driver waits for three minutes.</p>",
    OFFICE: "<p>Our office opened in 1998.</p>",
}
HAVE_CHANGED = "have changed"


@pytest.fixture
def draft_guide(home):
    add_drafts(file for file in read_files() if "/travel" in file.key)
    return GuidePage.objects.get()


@pytest.fixture
def guide(draft_guide):
    draft_guide.latest_revision.publish()
    return GuidePage.objects.get()


def read(by, site=SITE):
    archive = BytesIO()
    with ZipFile(archive, "w") as zip_file:
        zip_file.writestr("times.txt", "Every hour")
        for number, (title, body) in enumerate(site.items()):
            path = f"send/{number}.html"
            link = f'<link rel="canonical" href="https://old.example.org/{path}">'
            zip_file.writestr(path, f"<head>{link}</head><main><h1>{title}</h1>{body}</main>")
    return actions.start_import(parent=HomePage.objects.get(), by=by, upload=ContentFile(archive.getvalue(), "a.zip"))


def url_of(screen, site_import, title=None):
    old_page_ids = [site_import.pages.get(title=title).pk] if title else []
    return reverse(f"site_import:{screen}", args=[site_import.pk, *old_page_ids])


def decide(client, site_import, title, untick=None, **changes):
    """Press the first button, after any changes."""
    url = url_of("preview", site_import, title)
    form = BeautifulSoup(client.get(url).text, "lxml").select_one("form.site-import")
    data = {option.parent["name"]: option["value"] for option in form.select("option[selected]")}
    data["decision"] = form.select_one("[name=decision]")["value"]
    ticks = form.select("[name=parts][checked], [name=parts][type=hidden]")
    data["parts"] = [tick["value"] for tick in ticks if not (untick and untick in tick["aria-label"])]
    return client.post(url, data | changes)


def finish(client, site_import):
    client.post(url_of("tree", site_import), {"create": ""})
    return client.post(url_of("publish", site_import), follow=True)


def read_draft(guide):
    return GuidePage.objects.get(pk=guide.pk).get_latest_revision_as_object().html


def test_a_page_with_no_close_guide_names_those_on_its_topic(signed_in_editor, guide, client):
    site_import = read(signed_in_editor)
    site_import.pages.filter(title=OFFICE).update(
        topic=GuideTerm.objects.filter(term__vocabulary__code="topic")[0].term
    )

    page = client.get(url_of("preview", site_import, OFFICE)).text

    assert f"guides on its topic: “{guide.title}”." in page


@pytest.mark.release
def test_main_buttons_add_to_the_guide_or_keep_the_page(signed_in_editor, guide, client):
    site_import = read(signed_in_editor)
    assert "No guide is close" in client.get(url_of("preview", site_import, OFFICE)).text

    assert decide(client, site_import, TRAVEL, untick="The law").url == url_of("preview", site_import, TAXIS)
    decide(client, site_import, TAXIS)
    assert decide(client, site_import, OFFICE).url == url_of("tree", site_import)
    client.post(url_of("tree", site_import), {"create": ""})
    assert "12 June" not in read_draft(guide)
    result = finish(client, site_import)

    client.logout()
    text = client.get("/send/0.html", follow=True).text
    assert text.index("In your area") < text.index("Apply by 12 June") < text.index("waits for three minutes")
    assert "The law is strict" not in text
    assert f'href="{Page.objects.get(title=OFFICE).url}"' in read_draft(guide)
    assert Document.objects.get().url in text
    assert client.get("/times.txt", follow=True).getvalue() == b"Every hour"
    assert result.context["answers"] == [("A guide", 2), ("Its own new page", 1)]


def test_another_guide_is_shown_before_it_is_chosen(signed_in_editor, guide, client):
    site_import = read(signed_in_editor)

    shown = decide(client, site_import, OFFICE, decision="show", guide=guide.pk)

    assert shown.context["guide"].pk == guide.pk
    assert all(part["is_ticked"] for part in shown.context["parts"])
    assert site_import.pages.get(title=OFFICE).needs_decision
    decide(client, site_import, OFFICE, decision="add", guide=guide.pk)
    finish(client, site_import)
    assert "opened in 1998" in read_draft(guide)


def test_adding_needs_some_text(signed_in_editor, guide, client):
    response = decide(client, read(signed_in_editor), TAXIS, untick="driver")

    assert response.context["form"].has_error("parts", "required")


@pytest.mark.release
def test_importing_again_keeps_an_editors_change(signed_in_editor, guide, client):
    first = read(signed_in_editor)
    decide(client, first, TAXIS)
    finish(client, first)
    draft = GuidePage.objects.get().get_latest_revision_as_object()
    draft.body = [block for block in draft.body.raw_data if "three minutes" not in str(block)]
    revision = draft.save_revision()

    second = read(signed_in_editor, SITE | {TAXIS: "<p>The school taxi driver waits for five minutes.</p>"})
    decide(client, second, TAXIS)
    finish(client, second)
    finish(client, first)

    assert GuidePage.objects.get().latest_revision == revision
    assert HAVE_CHANGED in second.pages.get(title=TAXIS).notes[0]


def test_a_draft_guide_keeps_the_text_and_takes_the_address_when_published(signed_in_editor, draft_guide, client):
    site_import = read(signed_in_editor)
    decide(client, site_import, TRAVEL)
    finish(client, site_import)
    assert not GuidePage.objects.get().live
    assert client.get("/send/0.html").url == "/local-offer/"
    waiting = client.get("/times.txt")
    assert (waiting.status_code, waiting.url) == (302, "/local-offer/")

    actions.discard(site_import=site_import, by=signed_in_editor)
    GuidePage.objects.get().latest_revision.publish()

    assert client.get("/times.txt").url == Document.objects.get().url
    assert Document.objects.get().url in client.get("/send/0.html", follow=True).text


def test_an_address_still_leads_somewhere_after_its_page_goes(signed_in_editor, guide, client):
    site_import = read(signed_in_editor)
    decide(client, site_import, TRAVEL)
    decide(client, site_import, OFFICE)
    finish(client, site_import)
    client.logout()

    GuidePage.objects.get().unpublish()
    Page.objects.get(title=OFFICE).delete()

    for address in ("/send/0.html", "/send/2.html", "/times.txt"):
        response = client.get(address)
        assert (response.status_code, response.url) == (302, "/local-offer/")
    GuidePage.objects.get().latest_revision.publish()
    assert client.get("/send/0.html").url == guide.url
    assert client.get("/times.txt", follow=True).getvalue() == b"Every hour"


def test_a_link_to_added_text_opens_at_its_own_heading(signed_in_editor, guide, client):
    site = {
        TRAVEL: '<p>Apply by 12 June.</p><h2>Stage 2</h2><p>Wait, <a href="1.html#panel">ask for a panel</a>, '
        'check <a href="1.html#dates">the dates</a> or read <a href="1.html">about taxis</a> before you apply.</p>',
        TAXIS: '<p>The school taxi driver waits, or see <a href="#panel">below</a>.</p><h2 id="panel">Stage 2</h2>'
        '<p>A panel hears it.</p><h3 id="dates">Dates</h3><p>Monthly.</p>',
    }
    site_import = read(signed_in_editor, site)
    for title in site:
        decide(client, site_import, title, decision="add", guide=guide.pk)
    finish(client, site_import)

    page = BeautifulSoup(read_draft(guide), "lxml")
    expected = {"ask for a panel": "A panel", "the dates": "A panel", "below": "A panel", "about taxis": "The school"}
    for text, opening in expected.items():
        anchor = page.find("a", string=text)["href"].partition("#")[2]
        assert page.find(id=anchor).find_next("p").get_text().startswith(opening)
    finish(client, site_import)
    assert [note for old_page in site_import.pages.all() for note in old_page.notes if HAVE_CHANGED in note] == []


@pytest.mark.parametrize(
    "box",
    [
        "<div><h2>How did this page do?</h2><form>{questions}</form></div>",
        "<h2>How did this page do?</h2><form>{questions}</form>",
        "<form><h2>How did this page do?</h2>{questions}</form>",
    ],
)
def test_a_feedback_box_goes_with_its_form(box):
    thanks = "<p>Tell us what went wrong, but do not include any personal details.</p>" * 4
    questions = f'<button aria-expanded="false">Badly</button>{thanks}<textarea></textarea>'
    html = f"<main><h1>Travel</h1><p>Apply by 12 June.</p>{box.format(questions=questions)}<p>Ask us.</p></main>"

    content = extract_content(html, "https://old.example.org/travel")

    assert content.body.get_text(" ").split() == ["Apply", "by", "12", "June.", "Ask", "us."]


def test_several_pages_go_for_approval_together(signed_in_editor, guide, client):
    User.objects.create_user("reviewer@example.org").groups.set(signed_in_editor.groups.all())
    form_class = modelform_factory(SiteSettings, SiteSettingsForm, fields=[])
    form_class({"requires_page_approval": True}, instance=SiteSettings.for_site(Site.objects.get())).save()
    site_import = read(signed_in_editor)
    decide(client, site_import, TRAVEL)
    decide(client, site_import, TAXIS)

    finish(client, site_import)

    assert GuidePage.objects.get().workflow_in_progress
    assert "12 June" in read_draft(guide)
    assert "three minutes" in read_draft(guide)
    assert "12 June" not in client.get(guide.url).text


def test_text_that_the_user_cannot_publish_is_reported_and_waits(signed_in_editor, guide, client):
    GroupPagePermission.objects.filter(permission__codename="publish_page").delete()
    site_import = read(signed_in_editor)
    decide(client, site_import, TAXIS)

    result = finish(client, site_import)

    assert "three minutes" not in read_draft(guide)
    assert "The text was not added" in result.text
    assert result.context["can_publish"]


def test_ticked_pages_each_redirect_to_their_nearest_page(signed_in_editor, guide, client):
    site_import = read(signed_in_editor)
    ticked = site_import.pages.exclude(title=TAXIS)

    client.post(url_of("tree", site_import), {"redirect": "", "pages": [old_page.pk for old_page in ticked]})

    assert [old_page.destination.url for old_page in ticked.all()] == [guide.url, "/local-offer/"]
    assert site_import.pages.get(needs_decision=True).title == TAXIS


def test_skipped_unreadable_and_undecided_pages_are_answered(signed_in_editor, draft_guide, client):
    topic_page = Page.objects.get(slug="travel")
    topic_page.latest_revision.publish()
    site_import = read(signed_in_editor)
    site_import.pages.create(url="https://old.example.org/send/3.html", error="It is too large.")
    decide(client, site_import, TRAVEL, decision="skip")
    client.post(url_of("tree", site_import), {"create": ""})
    assert "2 pages are not decided" in client.get(url_of("publish", site_import)).text

    result = finish(client, site_import)

    urls = [client.get(f"/send/{number}.html").url for number in range(4)]
    assert urls == [topic_page.url, topic_page.url, "/local-offer/", "/local-offer/"]
    assert result.context["answers"] == [("A topic page", 2), ("The Local Offer’s front page", 2)]
    assert not Document.objects.exists()


def test_an_undecided_page_can_be_kept_after_publishing(signed_in_editor, client):
    site_import = read(signed_in_editor)
    site_import.pages.filter(title=OFFICE).update(url="https://old.example.org/office/")
    finish(client, site_import)
    assert client.get("/office/").status_code == 302

    decide(client, site_import, OFFICE)
    finish(client, site_import)

    assert "opened in 1998" in client.get("/office/").text
