"""An exempt draft's images and documents are hidden from, and cannot be used by, anyone who may not read it."""

import json
from copy import deepcopy
from datetime import date
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.core.files.base import ContentFile
from django.test import Client
from django.urls import reverse
from wagtail.images.models import Image
from wagtail.models import PageViewRestriction, Site

from cms.models import SiteSettings, StandardPage
from governance.core.redaction.permissions import can_read_draft
from governance.meetings.actions import private_session
from governance.models import Access, LegalKind
from localoffer.models import Provider, ProviderAccess, Service, Status
from localoffer.providers import auth
from tests.factories import governance as making
from tests.factories.files import located_photo
from tests.governance.support import approval_rounds, governed_page, officers
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.django_db

SECRET = "Foxglove"


def make_image(name=SECRET):
    return Image.objects.create(title=name, file=ContentFile(located_photo(), name=f"{name}.jpg"))


def image_block(image):
    return ("image", {"image": image, "alt": "A site plan", "caption": ""})


@pytest.fixture(scope="module")
def module_exempt(module_db):
    """An exempt draft with an image and a document. One board oversees it, and it went only to another."""
    overseer, committee = making.board("Partnership"), making.board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE)
    image, document = make_image(), approval_rounds.document(f"{SECRET}.txt")
    edition = making.draft(overseer)
    page = edition.page.specific
    page.body = [image_block(image), ("attachment", document)]
    page.save_revision(user=overseer.lead.user)
    item = making.item(committee, making.submit(edition, making.route(committee), overseer), held=False)
    private_session.make_item_private(
        agenda_item=item,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        public_title="A contract",
        closed_reason="It would harm.",
        by=committee.clerk,
    )
    return SimpleNamespace(overseer=overseer, committee=committee, edition=edition, image=image, document=document)


@pytest.fixture
def exempt(module_exempt):
    return deepcopy(module_exempt)


def statuses(client, image):
    """Return the statuses of the image's original and of a rendition."""
    responses = [client.get(url) for url in (image.file.url, image.get_rendition("max-165x165").url)]
    for response in responses:
        response.getvalue()  # Reading the stream closes the file.
    return {response.status_code for response in responses}


def test_only_those_who_may_read_the_draft_open_its_image(client, exempt, editor):
    lead = officers.signed_in(exempt.overseer.lead, role="Lead officer")

    assert statuses(client, exempt.image) == statuses(editor, exempt.image) == {404}
    assert statuses(governed_page.superuser(), exempt.image) == {404}
    assert statuses(lead, exempt.image) == {200}
    assert lead.head(exempt.image.file.url)["Cache-Control"] == "private, no-store"
    assert SECRET in lead.get("/admin/images/").text


def test_the_overseeing_chair_reads_a_draft_that_went_only_to_another_board(exempt):
    chair = exempt.overseer.chair

    assert can_read_draft(exempt.edition, chair.user)
    assert statuses(officers.signed_in(chair, role="Chair"), exempt.image) == {200}


def test_only_those_who_may_read_the_submitted_version_open_its_attachment(exempt):
    chair = officers.signed_in(exempt.committee.chair, role="Chair")
    outsider = officers.signed_in(making.board("Schools Forum").chair, role="Chair")
    file = exempt.edition.pins.get().files.get(name__startswith=SECRET)
    page = reverse("governance_admin:edition-text", args=[exempt.edition.pk])
    url = reverse("governance_admin:record-file", args=["pinnedfile", file.pk, "file"])

    assert url in chair.get(page).text
    assert chair.get(url).getvalue() == Path(exempt.document.file.path).read_bytes()
    assert url not in outsider.get(page).text
    assert outsider.get(url).status_code == governed_page.superuser().get(url).status_code == 404


@pytest.mark.parametrize("is_superuser", [False, True])
def test_the_admin_does_not_name_or_show_the_files(exempt, editor, is_superuser):
    client, pk = governed_page.superuser() if is_superuser else editor, exempt.image.pk
    lead = officers.signed_in(exempt.overseer.lead, role="Lead officer")
    lead.post(f"/admin/images/{pk}/", {"title": f"{SECRET} plan", "collection": exempt.image.collection_id})
    make_image("Bus")
    pages = ["", "?q=foxglove", "chooser/", "chooser/results/?q=foxglove", f"chooser/chosen-multiple/?id={pk}"]
    of_image = [f"{pk}/", f"{pk}/delete/", f"usage/{pk}/", f"chooser/chosen/{pk}/", f"chooser/{pk}/select_format/"]
    urls = [
        *(f"/admin/images/{each}" for each in (*pages, *of_image)),
        f"/admin/bulk/wagtailimages/image/add_tags/?id={pk}",
        f"/admin/bulk/wagtaildocs/document/add_tags/?id={exempt.document.pk}",
        "/admin/reports/site-history/",
    ]

    assert [url for url in urls if SECRET in client.get(url).text] == []
    assert client.get(f"/admin/images/{pk}/preview/original/").status_code == 302
    assert "Bus" in client.get("/admin/images/").text


def rich_text(entity_type, pk):
    text = {"key": "a", "type": "unstyled", "text": "Plan", "entityRanges": [{"offset": 0, "length": 4, "key": 0}]}
    entity = {"type": entity_type, "mutability": "MUTABLE", "data": {"id": pk, "format": "left", "alt": ""}}
    return json.dumps({"blocks": [text | {"depth": 0, "inlineStyleRanges": []}], "entityMap": {"0": entity}})


def page_form(block_type, values):
    body = {"type": block_type, "deleted": "", "order": "0"} | values
    return {"title": "News", "slug": "news", "body-count": "1"} | {f"body-0-{name}": body[name] for name in body}


def forms_using(image, document):
    row = {"value-count": "1", "value-0-deleted": "", "value-0-order": "0", "value-0-value-text": "A plan."}
    return [
        page_form("attachment", {"value": document.pk}),
        page_form("image", {"value-image": image.pk, "value-alt": "A plan"}),
        page_form("easy_read", row | {"value-0-value-image": image.pk}),
        page_form("paragraph", {"value": rich_text("DOCUMENT", document.pk)}),
        page_form("paragraph", {"value": rich_text("DOCUMENT", f"0{document.pk}")}),
    ]


def test_an_editor_cannot_publish_save_or_preview_a_page_with_the_files(exempt, editor, home):
    target = ["cms", "standardpage", home.pk]
    add, preview = (reverse(f"wagtailadmin_pages:{name}", args=target) for name in ("add", "preview_on_add"))

    for form in forms_using(exempt.image, exempt.document):
        for button in ({"action-publish": "1"}, {}):
            response = editor.post(add, form | button)
            assert list(response.context["form"].errors) == ["body"]
            assert SECRET not in response.text
        assert not editor.post(preview, form).json()["is_valid"]

    assert not StandardPage.objects.filter(slug="news").exists()
    for form in forms_using(make_image("Bus"), approval_rounds.document()):
        assert editor.post(preview, form).json()["is_valid"]


def test_an_image_posted_in_rich_text_is_left_out(client, exempt, editor, home):
    form = page_form("paragraph", {"value": rich_text("IMAGE", exempt.image.pk)}) | {"action-publish": "1"}

    editor.post(reverse("wagtailadmin_pages:add", args=["cms", "standardpage", home.pk]), form)

    assert "embed" not in StandardPage.objects.get(slug="news").body[0].value.source
    assert statuses(client, exempt.image) == {404}


def test_listings_and_settings_refuse_the_image(exempt, editor):
    add, root = reverse("service:add"), governed_page.superuser()
    values = {"name": "Club", "photo": exempt.image.pk, "photo_alt": "A plan", "logo": exempt.image.pk}
    settings = reverse("wagtailsettings:edit", args=["cms", "sitesettings", Site.objects.get().pk])

    listing = editor.post(add, form_of(editor, add) | values)
    site = root.post(settings, values)

    for response, field in ((listing, "photo"), (listing, "logo"), (site, "logo")):
        assert response.context["form"].has_error(field, "private_file")
        assert SECRET not in response.text


@pytest.mark.parametrize("place", ["page", "listing", "header"])
def test_the_image_keeps_working_where_it_is_already_public(client, exempt, editor, home, place):
    match place:
        case "page":
            home.add_child(instance=StandardPage(title="News", body=[image_block(exempt.image)]))
        case "listing":
            Service.objects.create(name="Club", status=Status.ACTIVE, logo=exempt.image)
        case "header":
            SiteSettings.objects.update_or_create(site=Site.objects.get(), defaults={"logo": exempt.image})

    assert statuses(client, exempt.image) == {200}
    assert SECRET in editor.get("/admin/images/").text


def test_a_file_of_the_edition_in_force_can_still_be_used(exempt, editor):
    edition = making.draft(exempt.overseer, slug="2020")
    page = edition.page.specific
    page.body = [image_block(exempt.image)]
    page.save_revision()
    making.submit(edition, making.route(exempt.overseer), exempt.overseer)
    assert SECRET not in editor.get("/admin/images/").text

    making.decide(exempt.overseer, edition)

    assert SECRET in editor.get("/admin/images/").text


def test_an_image_is_public_only_while_its_page_is(client, home, django_assert_num_queries):
    image = make_image()
    page = home.add_child(instance=StandardPage(title="News", body=[image_block(image)], live=False))
    assert statuses(client, image) == {404}

    page.save_revision().publish()
    assert statuses(client, image) == {200}
    first = client.head(image.file.url)
    assert (first["Cache-Control"], first.get("Vary")) == ("no-cache", None)
    with django_assert_num_queries(1):
        assert client.get(image.file.url, headers={"If-None-Match": first["ETag"]}).status_code == 304

    page.create_alias(update_slug="alias")
    restriction = PageViewRestriction.objects.create(page=page, restriction_type="password", password="open")
    assert client.get(image.file.url, headers={"If-None-Match": first["ETag"]}).status_code == 404
    client.post(
        f"/_util/authenticate_with_password/{restriction.pk}/{page.pk}/", {"password": "open", "return_url": "/"}
    )
    assert statuses(client, image) == {200}


def test_an_unpublished_listings_image_is_shown_to_its_provider_but_not_the_public(client):
    image = make_image()
    listing = Service.objects.create(name="Club", status=Status.INACTIVE, logo=image)
    provider = Provider.objects.create(email="club@example.org", joined_on=date(2026, 1, 5))
    ProviderAccess.objects.create(provider=provider, service=listing, given_on=provider.joined_on)
    session = client.session
    session[auth.SESSION_KEY] = provider.pk
    session.save()

    assert statuses(client, image) == {200}
    assert statuses(Client(), image) == {404}
