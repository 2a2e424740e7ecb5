"""Adding news, as an editor or from a meeting."""

import pytest
from django.urls import reverse
from django.utils import timezone
from wagtail.images.models import Image
from wagtail.images.tests.utils import get_test_image_file

from cms.models import NewsIndexPage, NewsPage
from cms.models.approval import turn_on_approval
from cms.news.admin import HIDDEN_LINK
from signpost.dates import format_date
from tests.accounts import signed_in
from tests.cms.news.support import add_news
from tests.factories import governance as making
from tests.localoffer.support.content import add_guide
from tests.localoffer.support.council import page
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.django_db
WRITE = "Write what this meeting means for families"


def follow(client, url, label):
    return next(link["href"] for link in page(client, url).select("main a") if label in link.text)


def save(client, url, action="publish", **values):
    form = page(client, url).select_one("form[data-edit-form]")
    data = form_of(client, url) | {"body-count": 0, f"action-{action}": "1"} | values
    return client.post(form["action"], data)


@pytest.fixture
def meeting():
    return making.item(making.board()).meeting


def test_an_editor_publishes_from_the_home_page_on_one_screen(client):
    editor = signed_in("Editor")
    url = follow(editor, "/admin/", "Add news")

    for _ in range(2):
        save(editor, url, title="Summer clubs", slug="summer-clubs", summary="Book now.")

    links = [link["href"] for link in page(client, "/").select("[aria-labelledby=latest-news] li a")]
    assert links == ["/latest-news/summer-clubs-1/", "/latest-news/summer-clubs/"]


@pytest.mark.parametrize("needs_approval", [False, True])
def test_publish_is_the_main_button_for_news_alone(needs_approval):
    editor = signed_in("Editor")
    if needs_approval:
        turn_on_approval()
    item = add_news("Summer clubs")
    edit_urls = [reverse("wagtailadmin_pages:edit", args=[edited.pk]) for edited in (item, item.get_parent())]

    buttons = [
        page(editor, url).select_one("footer [type=submit] em").text for url in (reverse("add-news"), *edit_urls)
    ]

    expected = "Save draft" if needs_approval else "Publish"
    assert buttons == [expected, expected, "Save draft"]


def test_pressing_enter_in_a_field_does_not_publish_news():
    form = page(signed_in("Editor"), reverse("add-news")).select_one("#page-edit-form")

    assert form.select_one("[type=submit]").has_attr("disabled")


@pytest.mark.everyday
@pytest.mark.parametrize("is_live", [True, False])
def test_an_editor_is_warned_of_a_link_that_families_cannot_see(is_live):
    editor = signed_in("Editor")

    response = save(editor, reverse("add-news"), title="A", slug="a", summary="B", guide=add_guide(live=is_live).pk)

    assert (HIDDEN_LINK in editor.get(response.url).text) != is_live


@pytest.mark.parametrize("is_unpublished", [True, False])
def test_an_item_gets_a_new_date_only_when_it_goes_live_again(client, is_unpublished):
    editor = signed_in("Editor")
    item = add_news(days_ago=120)
    expected = timezone.localdate() if is_unpublished else item.published_on
    if is_unpublished:
        editor.post(reverse("wagtailadmin_pages:unpublish", args=[item.pk]))

    save(editor, reverse("wagtailadmin_pages:edit", args=[item.pk]), title="Spring advice drop-in")

    shown = page(client, item.url).select_one("main").text
    assert "Spring advice drop-in" in shown
    assert format_date(expected) in shown
    assert ("This is older news" in shown) != is_unpublished
    assert ("Spring advice drop-in" in client.get("/").text) == is_unpublished


def test_a_picture_needs_alt_text_before_it_is_published(client, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    editor = signed_in("Editor")
    image = Image.objects.create(title="Pool", file=get_test_image_file())
    values = {"title": "Swim", "slug": "swim", "summary": "Book now.", "image": image.pk}

    refused = save(editor, reverse("add-news"), **values)
    assert refused.context["form"].has_error("image_alt", "no_alt_text")

    save(editor, reverse("add-news"), **values, image_alt="A pool")
    assert page(client, "/latest-news/swim/").select_one("main img")["alt"] == "A pool"
    assert page(client, "/latest-news/").select(".card__photo")


@pytest.mark.parametrize("role", ["Governance officer", "Lead officer"])
def test_an_officer_says_what_a_meeting_means_and_the_pages_link_to_each_other(client, meeting, role):
    officer = signed_in(role)
    admin_url = reverse("governance_admin:meeting", args=[meeting.pk])
    public_url = reverse("governance:meeting", args=[meeting.pk])

    save(officer, follow(officer, admin_url, WRITE), summary="More short breaks.")

    item = NewsPage.objects.get()
    assert follow(client, public_url, "means for families") == item.url
    assert follow(client, item.url, str(meeting)) == public_url
    assert follow(officer, admin_url, "Edit what this meeting") == reverse("wagtailadmin_pages:edit", args=[item.pk])


def test_an_officers_item_waits_for_approval_when_pages_need_it(client, meeting):
    turn_on_approval()
    clerk = signed_in("Governance officer")

    save(clerk, reverse("add-meeting-news", args=[meeting.pk]), "submit", summary="More short breaks.")

    item = NewsPage.objects.get()
    assert item.workflow_in_progress
    assert not item.live
    assert "means for families" not in client.get(reverse("governance:meeting", args=[meeting.pk])).text


def test_an_officer_cannot_edit_other_pages(meeting):
    clerk = signed_in("Governance officer")

    for other in (add_news(), NewsIndexPage.objects.get()):
        assert clerk.get(reverse("wagtailadmin_pages:edit", args=[other.pk])).status_code == 302


def test_other_roles_cannot_add_news(meeting):
    chair = signed_in("Chair")

    assert WRITE not in chair.get(reverse("governance_admin:meeting", args=[meeting.pk])).text
    assert chair.get(reverse("add-news")).status_code == 302
