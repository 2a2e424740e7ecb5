"""Finding, editing and confirming listings in the admin."""

from datetime import timedelta
from typing import Any
from urllib.parse import urlencode

import pytest
from bs4 import BeautifulSoup
from django.test import Client
from django.urls import reverse
from wagtail.test.utils.form_data import nested_form_data, streamfield

from cms.models import User
from localoffer.imports.actions.run import import_services
from localoffer.listings.admin.home_tasks import get_task_condition
from localoffer.listings.questionnaire import SEN_REPORT_QUESTION
from localoffer.models import (
    GuideIndexPage,
    GuidePage,
    Language,
    Location,
    Organization,
    SavedView,
    Schedule,
    Service,
    ServiceTerm,
    SourceRecord,
    Status,
    Term,
)
from localoffer.reviews.admin.confirm import CONFIRM
from localoffer.search import documents
from signpost import settable_clock
from tests.accounts import signed_in
from tests.localoffer.support.editors import dashboard_links, form_of
from tests.localoffer.support.feeds import a_service, at_a_place

EDITOR = "editor@example.org"
OFFICER = {"what": "listing", "by": "council", "way": "reading", "role": "Local Offer officer"}


def create_guide(**values: Any) -> GuidePage:
    index_page = GuideIndexPage.objects.get()
    guide = GuidePage(title=f"A guide {index_page.numchild + 1}", summary="What to do.", body="Ask.", **values)
    index_page.add_child(instance=guide)
    return guide


@pytest.fixture(scope="module", autouse=True)
def listings(module_db: None) -> None:
    import_services(
        [
            a_service(
                description="Music and play",
                funding=[{"source": "The lottery"}],
                attributes=[{"taxonomy_term": {"name": "Autism"}}, {"taxonomy_term": {"name": "Older people"}}],
                schedules=[{"byday": "SA", "freq": "WEEKLY", "opens_at": "10:00", "send": {"except": ["2026-11-28"]}}],
                cost_options=[{"option": "Child", "amount": 3}],
                service_at_locations=at_a_place(accessibility=[{"send": {"point": "hoist", "answer": "yes"}}]),
                send={"also_called": ["toddler music"], "referral": ["self", "gp"]},
            ),
            a_service("Another club"),
        ],
        source="feed",
    )


@pytest.fixture
def sunbeams(editor: Client) -> Service:
    return Service.objects.get(name="Saturday Sunbeams")


def edit_url(service: Service) -> str:
    return reverse("service:edit", args=[service.pk])


def test_a_rows_checkbox_is_described_by_its_linked_name(client, db):
    client.force_login(User.objects.create_superuser("ada@example.org", "correct horse battery"))
    (listing,) = Service.objects.bulk_create([Service(name="Otters", slug="otters")])

    html = BeautifulSoup(client.get(reverse("service:index"), {"ordering": "name"}).content, "html.parser")

    name = html.find(id=html.select_one(f"[data-object-id='{listing.pk}']")["aria-describedby"])
    assert name.text == "Otters"
    assert name.parent["href"].startswith(reverse("service:edit", args=[listing.pk]))
    assert name.find_parent("td").select(".actions a")


def test_an_editor_finds_a_listing(editor: Client, sunbeams: Service) -> None:
    page = editor.get(reverse("service:index"), {"q": "sunbeams"}).content.decode()

    assert "Saturday Sunbeams" in page
    assert "Another club" not in page


def test_edit_page_shows_source_and_unmapped_terms(editor: Client, sunbeams: Service) -> None:
    page = editor.get(edit_url(sunbeams)).content.decode()

    assert "Imported from feed" in page
    assert "Older people" in page
    assert "The lottery" in page


def test_editing_a_listing_updates_its_search_document(editor: Client, sunbeams: Service) -> None:
    values = form_of(editor, edit_url(sunbeams))
    values |= {"name": "Sunday Sunbeams", "cost_options-0-amount": "4.50", "also_called": "toddler music\nbaby music"}

    response = editor.post(edit_url(sunbeams), values)

    sunbeams.refresh_from_db()
    assert response.status_code == 302, response.context["form"].errors
    assert sunbeams.name == "Sunday Sunbeams"
    assert sunbeams.slug == "saturday-sunbeams"  # the URL does not change
    assert sunbeams.also_called == ["toddler music", "baby music"]
    assert sunbeams.referral == ["self", "gp"]
    assert sunbeams.schedules.get().except_dates == ["2026-11-28"]
    assert str(sunbeams.cost_options.get().amount) == "4.50"
    assert sunbeams.checked_on is None  # editing does not count as confirming
    assert sunbeams.history.first().history_user_id == User.objects.get(email=EDITOR).pk
    document = documents.service_document(str(sunbeams.pk))
    assert document is not None
    assert (document.title, document.card["cost"]) == ("Sunday Sunbeams", "£4.50")


def test_an_editor_confirms_a_listing_for_the_council(editor: Client, sunbeams: Service) -> None:
    url = reverse("service:confirm", args=[sunbeams.pk])
    assert editor.get(url).status_code == 200

    editor.post(url, OFFICER)

    sunbeams.refresh_from_db()
    assert (sunbeams.checked_by, sunbeams.checked_role) == ("council", "Local Offer officer")
    assert sunbeams.checked_on is not None
    assert sunbeams.history.first().history_change_reason == "Details confirmed"


@pytest.mark.parametrize(("role", "opens"), [("Editor", True), ("Action owner", False)])
def test_guides_menu_item_follows_permissions(db, role, opens):
    client, url = signed_in(role), reverse("guides:index")

    assert (url in client.get(reverse("wagtailadmin_home")).content.decode()) is opens
    assert (client.get(url).status_code == 200) is opens


def test_confirm_link_is_in_row_menu_edit_page_and_success_message(editor: Client, sunbeams: Service) -> None:
    url = reverse("service:confirm", args=[sunbeams.pk])

    row = editor.get(reverse("service:index"), {"q": "sunbeams", "status": "active"})
    form = editor.get(edit_url(sunbeams))
    saved = editor.post(edit_url(sunbeams), form_of(editor, edit_url(sunbeams)), follow=True)

    menu = BeautifulSoup(row.content, "html.parser").select_one(f'table a[href^="{url}"]')
    assert menu is not None
    assert menu.text.strip() == CONFIRM
    assert "status%3Dactive" in str(menu["href"])
    assert BeautifulSoup(form.content, "html.parser").select(f'#main form a.button[href="{url}"]')
    assert BeautifulSoup(saved.content, "html.parser").select(f'.messages a[href="{url}"]')


def bulk_action_url(action: str) -> str:
    """Return the URL of a bulk action with every listing selected."""
    keys = "&".join(f"id={key}" for key in Service.objects.values_list("pk", flat=True))
    return f"/admin/bulk/localoffer/service/{action}/?{keys}&next=/admin/service/"


def test_bulk_status_change_records_the_reason(editor: Client, sunbeams: Service) -> None:
    assert 'aria-label="Change the status of the selected listings"' in editor.get("/admin/service/").content.decode()
    assert (
        editor.post(bulk_action_url("status"), {"status": Status.TEMPORARILY_CLOSED}).status_code == 200
    )  # a reason is required

    response = editor.post(
        bulk_action_url("status"), {"status": Status.TEMPORARILY_CLOSED, "reason": "The hall has flooded"}
    )

    assert response.url == "/admin/service/"
    assert set(Service.objects.values_list("status", flat=True)) == {Status.TEMPORARILY_CLOSED}
    for service in Service.objects.all():
        last = service.history.first()
        assert last.history_change_reason == "The hall has flooded"
        assert User.objects.get(pk=last.history_user_id).email == EDITOR


def bulk_action_labels(client: Client) -> list[str]:
    response = client.get("/admin/service/")
    assert response.status_code == 200
    page = BeautifulSoup(response.content, "html.parser")
    return [button.text.strip() for button in page.select(".bulk-actions-buttons a")]


def test_bulk_actions_follow_permissions(editor: Client, sunbeams: Service) -> None:
    assert bulk_action_labels(editor) == [
        "Add topic or need",
        "Remove topic or need",
        "Set type",
        "Record consent",
        "Withdraw consent",
        "Change status",
        "Confirm details",
        "Flag for checking",
    ]
    assert bulk_action_labels(signed_in("Moderator")) == ["Suspend now"]
    assert bulk_action_labels(signed_in("Auditor")) == []


def test_bulk_suspend_requires_permission(editor: Client, sunbeams: Service) -> None:
    page = editor.get(bulk_action_url("suspend")).content.decode()

    assert "You do not have permission to do this for" in page
    editor.post(bulk_action_url("suspend"), {"reason": "Because"})
    assert not Service.objects.suspended().exists()


def test_filtered_list_can_be_exported(editor: Client, sunbeams: Service) -> None:
    Service.objects.filter(pk=sunbeams.pk).update(name="=1+1", status=Status.TEMPORARILY_CLOSED)

    response = editor.get("/admin/service/", {"status": Status.TEMPORARILY_CLOSED, "export": "csv"})

    heading, *rows = b"".join(response.streaming_content).decode().splitlines()
    assert heading.startswith("\ufeffName,Organisation,Kind,Status")  # Excel needs the BOM to read UTF-8
    assert [row.partition(",")[0] for row in rows] == ["'=1+1"]
    assert editor.get("/admin/service/", {"export": "xlsx"}).status_code == 200


@pytest.mark.parametrize(
    ("taken_down", "status"), [("suspended_on", "Suspended"), ("hidden_on", "Hidden until confirmed")]
)
def test_hidden_listing_is_not_shown_as_open(editor: Client, sunbeams: Service, taken_down: str, status: str) -> None:
    Service.objects.filter(pk=sunbeams.pk).update(**{taken_down: settable_clock.today()})

    listed = BeautifulSoup(editor.get("/admin/service/", {"q": sunbeams.name}).content, "html.parser")
    table = b"".join(editor.get("/admin/service/", {"q": sunbeams.name, "export": "csv"}).streaming_content).decode()

    for row in (listed.select_one("main tbody").text, table.splitlines()[1]):
        assert status in row
        assert Status.ACTIVE.label not in row


def test_confirm_redirects_to_a_safe_next_url(editor: Client, sunbeams: Service) -> None:
    url, back = reverse("service:confirm", args=[sunbeams.pk]), reverse("service:index") + "?to_do=never"

    response = editor.post(url, OFFICER | {"next": back})
    elsewhere = editor.post(url, OFFICER | {"next": "https://evil.example/"})

    assert response.headers["Location"] == back
    assert elsewhere.headers["Location"] == edit_url(sunbeams)


def test_confirm_form_remembers_the_role(editor: Client, sunbeams: Service) -> None:
    assert form_of(editor, reverse("service:confirm", args=[sunbeams.pk]))["role"] == [""]
    editor.post(reverse("service:confirm", args=[sunbeams.pk]), OFFICER)

    other = Service.objects.get(name="Another club")

    assert form_of(editor, reverse("service:confirm", args=[other.pk]))["role"] == ["Local Offer officer"]


def terms(service: Service) -> set[tuple[str, str]]:
    return {(link.term.vocabulary.code, link.term.code) for link in service.terms.all()}


def test_needs_and_topics_are_separate_nested_fields(editor: Client, sunbeams: Service) -> None:
    page = BeautifulSoup(editor.get(edit_url(sunbeams)).content, "html.parser")

    for field, code in (("needs", "need"), ("topics", "topic")):
        offered = {int(str(box["value"])) for box in page.select(f"input[name={field}]")}
        assert offered == set(Term.objects.of(code).values_list("pk", flat=True))
    parent = Term.objects.get(code="communication-and-interaction")
    box = page.select_one(f"input[name=needs][value='{parent.pk}']")
    assert box is not None
    children = {int(str(part["value"])) for part in box.find_parent("li").select("ul ul input")}  # type: ignore[union-attr]
    assert children == set(parent.children.values_list("pk", flat=True))


def test_editor_sets_listing_terms(editor: Client, sunbeams: Service) -> None:
    autism, dyslexia, play = (
        Term.objects.get(code=code) for code in ("autism", "dyslexia-dyspraxia-and-dyscalculia", "things-to-do")
    )
    existing = sunbeams.terms.get(term=autism)
    language = ServiceTerm.objects.create(service=sunbeams, term=Term.objects.of("language").first())
    values = form_of(editor, edit_url(sunbeams))
    assert values["needs"] == [str(autism.pk)]

    editor.post(edit_url(sunbeams), values | {"needs": [autism.pk, dyslexia.pk], "topics": [play.pk]})

    assert {link.term for link in sunbeams.terms.all()} == {autism, dyslexia, play, language.term}
    assert sunbeams.terms.get(term=autism).pk == existing.pk
    document = documents.service_document(str(sunbeams.pk))
    assert document is not None
    assert "things-to-do" in document.codes["topic"]


def test_a_term_of_another_vocabulary_is_refused(editor: Client, sunbeams: Service) -> None:
    values = form_of(editor, edit_url(sunbeams))

    response = editor.post(edit_url(sunbeams), values | {"needs": [Term.objects.get(code="things-to-do").pk]})

    assert "needs" in response.context["form"].errors
    assert terms(sunbeams) == {("need", "autism")}


def test_saving_without_a_change_of_terms_leaves_their_history_alone(editor: Client, sunbeams: Service) -> None:
    before = ServiceTerm.history.count()

    editor.post(edit_url(sunbeams), form_of(editor, edit_url(sunbeams)) | {"name": "Sunday Sunbeams"})

    assert ServiceTerm.history.count() == before


@pytest.mark.parametrize(
    ("term", "whole"), [("autism", "things-to-do"), ("communication-and-interaction", "autism"), ("autism", "autism")]
)
def test_term_parent_must_be_another_term_in_its_vocabulary(editor: Client, term: str, whole: str) -> None:
    url = reverse("term:edit", args=[Term.objects.get(code=term).pk])

    response = editor.post(url, form_of(editor, url) | {"parent": Term.objects.get(code=whole).pk})

    assert "parent" in response.context["form"].errors


def test_dashboard_tasks_link_to_filtered_lists(editor: Client, sunbeams: Service) -> None:
    other = Service.objects.get(name="Another club")
    Service.objects.filter(pk=other.pk).update(checked_on=settable_clock.today() - timedelta(days=366))
    other.sources.update(gone_on=settable_clock.today())
    ServiceTerm.objects.create(service=other, term=Term.objects.get(code="things-to-do"))
    create_guide(review_by=settable_clock.today() - timedelta(days=1))
    create_guide(review_by=settable_clock.today())

    site_wide = (
        "coverage",
        "crisis contact",
        "urgent help number",
        "school term",
        "with nobody assigned",
        "email address to add",
    )
    lines = {
        line: url for line, url in dashboard_links(editor).items() if not any(phrase in line for phrase in site_wide)
    }

    assert list(lines) == [
        "1 listing overdue for a check",
        "1 guide overdue for review",
        "1 listing never confirmed",
        "1 listing with imported categories that are not mapped",
        "1 listing with no topic (found only by searching)",
        "1 listing removed from the source: check if still running",
    ]
    expected = [other.name, "A guide 1", sunbeams.name, sunbeams.name, sunbeams.name, other.name]
    for url, name in zip(lines.values(), expected, strict=True):
        rows = BeautifulSoup(editor.get(url).content, "html.parser").select("table.listing tbody tr")
        assert [name in row.text for row in rows] == [True], url


def test_listing_in_another_source_is_not_gone(editor: Client, sunbeams: Service) -> None:
    sunbeams.sources.update(gone_on=settable_clock.today())
    import_services([a_service()], source="second feed")
    SourceRecord.objects.filter(source="second feed").update(service=sunbeams)

    assert not Service.objects.filter(get_task_condition("gone", today=settable_clock.today()), pk=sunbeams.pk).exists()


def test_unpublished_listings_create_no_tasks(editor: Client, sunbeams: Service) -> None:
    Service.objects.update(status=Status.DEFUNCT)

    assert [line for line in dashboard_links(editor) if "listing" in line] == []


def test_tasks_are_shown_only_to_editors(editor: Client, sunbeams: Service) -> None:
    client = signed_in("Lead officer")

    page = client.get(reverse("wagtailadmin_home")).content.decode()

    assert "?to_do=" not in page
    assert client.get(reverse("service:index")).status_code == 302


def test_editor_sets_guide_terms(editor: Client) -> None:
    guide = create_guide()
    url = reverse("wagtailadmin_pages:edit", args=[guide.pk])
    need, topic = Term.objects.get(code="adhd"), Term.objects.get(code="health-and-therapies")
    values = form_of(editor, url) | {"needs": [need.pk], "topics": [topic.pk], "action-publish": "action-publish"}
    values |= nested_form_data({"body": streamfield([("heading", "Getting help")])})

    response = editor.post(url, values)

    assert response.status_code == 302, response.context["form"].errors
    assert [link.term for link in guide.terms.all()] == [need, topic]


def test_editor_adds_a_schedule_for_one_venue(editor: Client, sunbeams: Service) -> None:
    place = sunbeams.places.get()
    url = reverse("serviceatlocation:edit", args=[place.pk])
    values = form_of(editor, url)
    values |= {
        "schedules-TOTAL_FORMS": "1",
        "schedules-0-byday": "SU",
        "schedules-0-interval": "1",
        "schedules-0-season": "term_time",
        "schedules-0-ORDER": "1",
    }

    response = editor.post(url, values)

    assert response.status_code == 302, response.context["form"].errors
    assert place.schedules.get().byday == "SU"
    assert response.url == reverse("service:edit", args=[sunbeams.pk])


def test_a_listing_links_to_the_details_at_each_venue(editor: Client, sunbeams: Service) -> None:
    place = sunbeams.places.get()
    form = editor.get(reverse("service:edit", args=[sunbeams.pk]))

    assert reverse("serviceatlocation:edit", args=[place.pk]) in form.text
    assert editor.get(reverse("serviceatlocation:history", args=[place.pk])).status_code == 200


def test_unreadable_schedule_days_are_rejected(editor: Client, sunbeams: Service) -> None:
    url = reverse("serviceatlocation:edit", args=[sunbeams.places.get().pk])
    time = {"byday": "most days", "interval": "1", "season": "all_year", "ORDER": "1"}
    values = form_of(editor, url) | {"schedules-TOTAL_FORMS": "1"}

    response = editor.post(url, values | {f"schedules-0-{name}": value for name, value in time.items()})

    assert "byday" in response.context["form"].formsets["schedules"].errors[0]


def test_fortnightly_schedule_needs_a_start_date_unless_imported(editor: Client, sunbeams: Service) -> None:
    place = sunbeams.places.get()
    url = reverse("serviceatlocation:edit", args=[place.pk])
    time = {"byday": "TH", "opens_at": "16:00", "interval": "2", "season": "all_year", "ORDER": "1"}
    values = form_of(editor, url) | {"schedules-TOTAL_FORMS": "1"}

    response = editor.post(url, values | {f"schedules-0-{name}": value for name, value in time.items()})

    assert "dtstart" in response.context["form"].formsets["schedules"].errors[0]

    imported = Schedule.objects.create(service_at_location=place, freq="WEEKLY", interval=2, byday="TH")
    editor.post(url, form_of(editor, url) | {"schedules-0-notes": "Bring a towel"})

    imported.refresh_from_db()
    assert imported.notes == "Bring a towel"


def test_an_editor_hides_an_address(editor: Client, sunbeams: Service) -> None:
    url = reverse("location:edit", args=[Location.objects.get().pk])
    values = form_of(editor, url) | {"mask_exact_address": "on"}

    response = editor.post(url, values)

    assert response.status_code == 302, response.context["form"].errors
    assert Location.objects.get().mask_exact_address
    assert Location.objects.get().accessibility.get().answer == "yes"


@pytest.mark.parametrize(
    ("changed", "point"),
    [
        ({"postal_code": "CV1 1AA"}, (None, None)),
        ({"postal_code": "CV1 1AA", "latitude": "52.41", "longitude": "-1.51"}, (52.41, -1.51)),
        ({"address_1": "2 High St"}, (52.43, -1.5)),
    ],
)
def test_changing_postcode_clears_stale_coordinates(
    editor: Client, sunbeams: Service, changed: dict[str, str], point: tuple[float | None, float | None]
) -> None:
    Location.objects.update(postal_code="CV6 1AA", latitude=52.43, longitude=-1.5)
    url = reverse("location:edit", args=[Location.objects.get().pk])

    editor.post(url, form_of(editor, url) | changed)

    place = Location.objects.get()
    assert (place.latitude, place.longitude) == point


@pytest.mark.parametrize("name", ["organization", "location", "term", "source", "schoolterm", "bankholiday", "service"])
def test_every_list_and_empty_form_opens(editor: Client, sunbeams: Service, name: str) -> None:
    assert editor.get(reverse(f"{name}:index")).status_code == 200
    assert editor.get(reverse(f"{name}:add")).status_code == 200


def test_records_used_by_a_listing_cannot_be_deleted(editor: Client, sunbeams: Service) -> None:
    organization = Organization.objects.create(name="Sunbeams")
    Service.objects.filter(pk=sunbeams.pk).update(organization=organization)

    for used in (organization, sunbeams.places.get().location, Term.objects.get(code="autism")):

        def admin_url(name: str, used: Any = used) -> str:
            return reverse(f"{used._meta.model_name}:{name}", args=[used.pk])

        form, usage, confirmation = (
            BeautifulSoup(editor.get(admin_url(name)).content, "html.parser") for name in ("edit", "usage", "delete")
        )
        assert "Used 1 time" in " ".join(form.text.split())
        assert usage.find("a", href=reverse("service:edit", args=[sunbeams.pk]))
        assert "prevent it from being deleted" in confirmation.text
        editor.post(admin_url("delete"))
        assert type(used).objects.filter(pk=used.pk).exists()


@pytest.mark.parametrize("code", ["communication-and-interaction", "hoist", "makaton"])
def test_term_with_children_or_code_references_cannot_be_deleted(editor: Client, sunbeams: Service, code: str) -> None:
    Language.objects.create(service=sunbeams, code="makaton")
    term = Term.objects.exclude(vocabulary__code="access", code="makaton").get(code=code)
    url = reverse("term:delete", args=[term.pk])
    assert "prevent it from being deleted" in editor.get(url).content.decode()
    editor.post(url)
    assert Term.objects.filter(pk=term.pk).exists()


def test_auditor_cannot_confirm_a_listing(editor: Client, sunbeams: Service) -> None:
    client = signed_in("Auditor")

    response = client.post(reverse("service:confirm", args=[sunbeams.pk]), {"role": "Auditor"})

    sunbeams.refresh_from_db()
    assert response.status_code in (302, 403)
    assert sunbeams.checked_on is None


@pytest.mark.parametrize("chooser", ["choose_listing", "choose_place", "choose_organisation"])
@pytest.mark.parametrize(
    "path", ["chosen/1/", "chosen/00000000-0000-0000-0000-000000000000/", "chosen-multiple/?id=1", "chosen/%00/"]
)
def test_chooser_returns_404_for_unknown_ids(editor: Client, chooser: str, path: str):
    response = editor.get(f"/admin/{chooser}/{path}")

    assert response.status_code == 404


def test_chooser_searches_by_name(editor: Client, sunbeams: Service):
    for chooser in ("choose_listing", "choose_place", "choose_organisation"):
        assert 'name="q"' in editor.get(f"/admin/{chooser}/").json()["html"]
    assert sunbeams.name in editor.get("/admin/choose_listing/results/?q=sunbeam").content.decode()
    assert sunbeams.name not in editor.get("/admin/choose_listing/results/?q=portage").content.decode()


def test_chooser_finds_a_listing_by_id(editor: Client, sunbeams: Service):
    for path in (f"chosen/{sunbeams.pk}/", f"chosen-multiple/?id={sunbeams.pk}"):
        response = editor.get(f"/admin/choose_listing/{path}")

        assert "Saturday Sunbeams" in response.content.decode()


def save_view_url(url_name: str, **parameters: Any) -> str:
    """Return the URL of a list's “Save this view” button."""
    return f"{reverse('saved_views:index', args=[url_name])}?{urlencode(parameters)}"


def saved_views(client: Client, url: str = "/admin/service/") -> dict[str, str]:
    page = BeautifulSoup(client.get(url).content, "html.parser")
    return {link.text: str(link["href"]) for link in page.select('nav[aria-label="Saved views"] a:not(.button)')}


def test_saved_view_is_private_or_shared(editor: Client) -> None:
    moderator = signed_in("Moderator")
    form = save_view_url("service:index", status="active", ordering="-checked_on", kind="", p=3, child="Sam")
    assert "Enter a name for the view" in editor.post(form, {"name": " "}).content.decode()
    about_one = editor.post(save_view_url("service:index", q="sam@example.org"), {"name": "Sam"})
    assert "Remove an email address" in about_one.content.decode()

    editor.post(form, {"name": "Overdue clubs"})
    expected = {"Overdue clubs": "/admin/service/?ordering=-checked_on&status=active"}
    assert (saved_views(editor), saved_views(moderator)) == (expected, {})

    editor.post(form, {"name": "Overdue clubs", "is_shared": "on"})
    assert (saved_views(editor), saved_views(moderator)) == (expected, expected)
    assert saved_views(editor, "/admin/guides/") == {}


def test_saved_views_follow_list_permissions(editor: Client) -> None:
    editor.post(save_view_url("webhook_messages:index", ordering="state"), {"name": "Not theirs to see"})
    assert not SavedView.objects.exists()
    editor.post(save_view_url("guides:index", live="true"), {"name": "Published", "is_shared": "on"})
    editor.post(save_view_url("service:index", kind="activity"), {"name": "Clubs", "is_shared": "on"})
    assert saved_views(editor, "/admin/guides/") == {"Published": "/admin/guides/?live=true"}
    remove = reverse("saved_views:remove", args=["service:index", SavedView.objects.get(name="Clubs").pk])

    assert signed_in("Auditor").post(remove).status_code == 404
    assert list(saved_views(editor)) == ["Clubs"]
    editor.post(remove)
    assert saved_views(editor) == {}


def test_form_says_where_to_enter_a_sen_report_and_venue_sessions(admin_client):
    content = admin_client.get("/admin/service/new/").content.decode()

    assert SEN_REPORT_QUESTION in content
    assert content.index("Only at this venue") < content.index("save the listing first") < content.index("Add venue")
