"""Subject access and erasure for listings' contacts and text, families' comments and library files."""

from datetime import date, timedelta
from uuid import uuid4

import pytest
from django.core.files.base import ContentFile
from django.urls import reverse
from django.utils import timezone
from wagtail.documents.models import Document
from wagtail.log_actions import log
from wagtail.models import ModelLogEntry

from cms.integrations.personal_data import actions
from governance.audit import integrity
from governance.bodies.actions import registers
from governance.exceptions import ActionError
from governance.models import Person, Post
from governance.privacy.subject_access import search_by_name
from localoffer.imports.actions.apply import apply
from localoffer.imports.actions.plan import create_plan, populate_plan
from localoffer.imports.actions.undo import undo
from localoffer.listings.actions.restore import restore
from localoffer.merging import actions as merging
from localoffer.models import (
    AnnualReport,
    Claim,
    Comment,
    Contact,
    GuideIndexPage,
    GuideOwner,
    GuidePage,
    Organization,
    Patch,
    Phone,
    Provider,
    ReviewRequest,
    Schedule,
    Service,
    SharedContact,
    Source,
)
from localoffer.providers.editable_fields.base import NEW
from localoffer.reviews.guides import actions as guide_actions
from localoffer.reviews.guides.selectors import list_owned_guides
from tests import accounts
from tests.cms.integrations.support import SEARCH, erase_from_first_result, tick_all
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import officers, prior_approvals
from tests.governance.support.database_dump import dump_rows
from tests.localoffer.providers.support import submit_changes
from tests.localoffer.support import editors, oruk_feed
from tests.localoffer.support.content import add_listing
from tests.localoffer.support.council import create_council, page, titles
from tests.localoffer.support.feeds import a_service, at_a_place
from tests.signpost.hidden_content.support import build_pdf, show_text

pytestmark = pytest.mark.django_db
NAME = "Zoë O'Quernby"
DETAILS = {"name": NAME, "email": "z.oquernby@example.org", "phone": "07700 900461"}
DESCRIPTION = f"Run by {NAME} from her home."
DAY = date(2025, 1, 6)
PROPOSAL = {f"contact-{NEW}": DETAILS | {"role": "Coach", "agreed": str(DAY)}}


@pytest.fixture(autouse=True)
def folders(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    settings.MEDIA_ROOT = tmp_path / "media"


@pytest.fixture
def user():
    return officers.account("dpo")


@pytest.fixture
def officer(user):
    person = making.council_officer(Post.DATA_PROTECTION_OFFICER)
    person.user = user
    registers.save_record(row=person, by=making.BY)
    return officers.signed_in(person, role="Data protection officer")


def add_contact(listing, **values):
    consent = {"is_personal": True, "agreed_on": DAY, "agreed_with": "By phone"}
    return Contact.objects.create(service=listing, **DETAILS | consent | values)


def add_comment(**values):
    return Comment.objects.create(token=uuid4().hex, words=f"{NAME} was kind.", received_on=DAY, due_on=DAY, **values)


def plan_import(name, **values):
    source, _ = Source.objects.get_or_create(name=name)
    return populate_plan(create_plan(source=source), [a_service(name, **values)])


def erase(officer, name=NAME, **options):
    erase_from_first_result(officer, name, **options)


def find_traces():
    """Return the tables that have the name, its misspelling, the email or the number in any column."""
    return {row.partition(":")[0] for row in dump_rows() if "quernb" in row.lower() or " 900461" in row}


@pytest.mark.release
def test_one_erasure_clears_every_copy(officer, user, client, tmp_path):
    create_council(tmp_path)
    owner = Organization.objects.create(name="Swim Trust", description=f"Founded by {NAME}.")
    kept = add_listing("Puffins", organization=owner, description="Ask ZOE O’QUERNBY on 07700 900461.")
    duplicate = add_listing("Puffin club", application_process=f"Write to {NAME}.")
    contact = add_contact(duplicate, name="Zoe O'Quernbey")
    contact.name = NAME
    contact.save()
    merged = merging.merge(duplicate=duplicate, kept=kept, by=user)
    deleted = add_listing(f"{NAME} Tutoring")
    add_contact(deleted, name=f"Mrs {NAME} (SENCO)")
    log(deleted, "wagtail.delete", user=user)
    deleted.delete()
    add_listing(f"Music with {NAME}", url="https://example.org/zoe-oquernby")
    imported = [DETAILS | {"id": str(uuid4())}]
    apply(plan=plan_import("Terns", contacts=imported), by=user)
    removal = apply(plan=plan_import("Terns", contacts=[]), by=user)
    venue = at_a_place()[0] | {"contacts": imported}
    apply(plan=plan_import("Auks", service_at_locations=[venue]), by=user)
    waiting = plan_import("Gulls", contacts=imported)
    provider = Provider.objects.create(email="club@example.org", joined_on=DAY)
    provider.accesses.create(service=kept, given_on=DAY)
    submit_changes(kept, provider, **PROPOSAL)
    Claim.objects.create(name="Skuas", is_new=True, received_on=DAY, details=PROPOSAL)
    add_comment(service=kept)
    editor = accounts.signed_in("Editor")
    assert "Puffins" in titles(page(client, q="O'Quernby"))
    assert {"localoffer_planrow", "localoffer_patchrow", "localoffer_listingmerge"} <= find_traces()
    assert "Puffins" in editor.get(reverse("admin_find"), {"q": "Quernby"}).text

    erase(officer, tick=tick_all)

    assert find_traces() == set()
    assert "Puffins" not in editor.get(reverse("admin_find"), {"q": "Quernby"}).text
    assert "No matching records" in officer.get(SEARCH, {"name": "Quernby"}).text
    assert "Puffins" not in titles(page(client, q="O'Quernby"))
    assert "Ask [erased] on [erased]." in client.get(kept.get_absolute_url()).text
    assert "quernb" not in str(oruk_feed.get(client, f"/services/{kept.pk}")).lower()
    assert not Patch.objects.waiting().exists()
    assert kept.history.latest().history_user_id == user.pk
    assert integrity.verify().is_whole

    contacts = list(Contact.objects.all())
    merging.undo(merged=merged, by=user)
    undo(plan=removal, by=user)
    apply(plan=waiting, by=user)
    apply(plan=plan_import("Auks", service_at_locations=[venue]), by=user)
    assert list(Contact.objects.all()) == contacts
    assert Service.objects.filter(name="Gulls").exists()


def plan_sheet(folder, *, description=DESCRIPTION, month="May", website=""):
    (folder / "clubs.csv").write_text(
        "Ref,Name,Description,Organisation,Venue,Postcode,Email,Website,Notes\n"
        f"1,Puffins,{description},{NAME} Ltd,{NAME}’s studio,CV1 1AA,zoe.oquernby@example.org,,\n"
        f"2,Terns,A chess club.,,,,,{website},Spoke to ZOE O’QUERNBY in {month}\n"
    )
    source, _ = Source.objects.get_or_create(name="Family Information Service")
    return populate_plan(create_plan(source=source, place=str(folder / "clubs.csv")))


@pytest.mark.release
def test_a_name_in_imported_text_is_found_and_erased_everywhere(officer, user, client, tmp_path):
    create_council(tmp_path)
    apply(plan=plan_sheet(tmp_path, website=f"Ask {NAME}"), by=user)
    listing = Service.objects.get(name="Puffins")
    editor = accounts.signed_in("Editor")
    edit_url = reverse("service:edit", args=[listing.pk])
    changes = {"name": f"Puffins with {NAME}", "description": f"{DESCRIPTION} Bring a towel."}
    assert editor.post(edit_url, editors.form_of(editor, edit_url) | changes, follow=True).redirect_chain
    apply(plan=plan_sheet(tmp_path, month="June"), by=user)
    plan_sheet(tmp_path, month="July")
    assert titles(page(client, q="O'Quernby")) == [changes["name"]]
    tables = {
        "localoffer_historicalservice",
        "localoffer_planrow",
        "localoffer_importplan",
        "wagtailcore_modellogentry",
    }
    assert tables <= find_traces()

    results = page(officer, SEARCH, name="zoe o'quernby").select_one(".governance-list")
    assert f"description: “{DESCRIPTION} Bring a towel.”" in results.text
    assert "unpublished imported data: “Spoke to ZOE O’QUERNBY in June”" in results.text
    url = results.a["href"]
    form = page(officer, url).select_one(".governance-form")
    assert f"Run by {NAME} from her home." in [quote.text for quote in form.select(".erasure-mentions__quote")]
    assert "Imported from Family Information Service." in form.text
    assert officer.post(url, {"mentions": [box["value"] for box in form.select("input[name=mentions]")]}).url == SEARCH

    assert find_traces() == set()
    assert "No matching records" in officer.get(SEARCH, {"name": NAME}).text
    assert not titles(page(client, q="O'Quernby"))
    assert "Puffins" not in editor.get(reverse("admin_find"), {"q": "Quernby"}).text
    listing.refresh_from_db()
    public_page = client.get(listing.get_absolute_url()).text
    assert "Run by [erased] from her home. Bring a towel." in public_page
    assert "quernb" not in public_page.lower()
    assert "quernb" not in str(oruk_feed.get(client, f"/services/{listing.pk}")).lower()
    entry = ModelLogEntry.objects.get(action="cms.erase_name")
    assert entry.user == user
    assert f"listing, organisation or venue {listing.pk}" in entry.message
    assert integrity.verify().is_whole


def test_a_changed_row_in_a_later_import_does_not_publish_the_name_again(officer, user, tmp_path, client):
    apply(plan=plan_sheet(tmp_path), by=user)
    erase(officer, tick=tick_all)

    apply(plan=plan_sheet(tmp_path), by=user)
    assert find_traces() == set()

    apply(plan=plan_sheet(tmp_path, description=f"{DESCRIPTION} All welcome."), by=user)
    listing = Service.objects.get(name="Puffins")
    assert listing.description == "Run by [erased] from her home."
    published = client.get(listing.get_absolute_url()).text + str(oruk_feed.get(client, f"/services/{listing.pk}"))
    assert "[erased] Ltd" in published
    assert "quernb" not in published.lower()


@pytest.mark.release
def test_an_imported_columns_heading_is_erased(officer, user, tmp_path):
    (tmp_path / "rota.csv").write_text("Name,Description,Li,Quernby\nPuffins,A lively club.,Monday,Friday\n")
    source = Source.objects.create(name="Rota")
    apply(plan=populate_plan(create_plan(source=source, place=str(tmp_path / "rota.csv"))), by=user)

    erase(officer, "Quernby", tick=tick_all)
    erase(officer, "Li", tick=tick_all)

    assert find_traces() == set()
    assert search_by_name("Li") == []
    listing = Service.objects.get()
    assert listing.description == "A lively club."
    assert "Monday" in str(listing.extra)
    assert "Friday" in str(listing.extra)


@pytest.mark.release
def test_a_day_code_and_a_date_are_left(officer):
    listing = add_listing(description="Ask Mo or May. We open on 3 May 2027.")
    Schedule.objects.create(service=listing, freq="WEEKLY", byday="MO")

    erase(officer, "Mo", tick=tick_all)
    erase(officer, "May", tick=lambda label: "2027" not in label)

    assert Service.objects.get().description == "Ask [erased] or [erased]. We open on 3 May 2027."
    assert {Schedule.objects.get().byday, Schedule.history.get().byday} == {"MO"}


def test_each_account_that_would_be_deleted_has_its_own_tick(officer):
    for email in ("mia@example.org", "mia@example.com"):
        Provider.objects.create(email=email, joined_on=DAY)

    erase(officer, "Mia", tick=lambda label: "example.org" in label)

    assert Provider.objects.get().email == "mia@example.com"


def test_a_ticked_website_is_removed_and_an_unticked_one_stays(officer):
    add_listing("Puffins", url="https://mia.com")
    add_listing("Terns", url="https://example.org/mia/")

    erase(officer, "Mia", tick=lambda label: "mia.com" in label)

    assert dict(Service.objects.values_list("name", "url")) == {"Puffins": "", "Terns": "https://example.org/mia/"}


def test_a_name_is_erased_only_from_the_result_that_was_opened(officer):
    for name in ("Puffins", "Terns"):
        add_listing(name, description=DESCRIPTION)

    erase(officer)

    assert {each.description for each in Service.objects.all()} == {DESCRIPTION, "Run by [erased] from her home."}


def test_namesakes_in_imports_that_await_review_are_separate_results(officer, user):
    plans = [plan_import(name, description=DESCRIPTION) for name in ("Gulls", "Auks")]

    erase(officer)
    for plan in plans:
        apply(plan=plan, by=user)

    assert {each.description for each in Service.objects.all()} == {DESCRIPTION, "Run by [erased] from her home."}


@pytest.mark.parametrize(
    ("name", "before", "after"),
    [
        ("Will", "Will will meet Willow.", "[erased] will meet Willow."),
        ("mcrae", "Ask McRae or MCRAE.", "Ask [erased] or [erased]."),
        ("robin", "ask robin first", "ask [erased] first"),
        ("Robin Lowe", "See https://example.org/robin-lowe, or ring.", "See [erased], or ring."),
    ],
)
def test_a_name_is_erased_however_it_is_written(officer, name, before, after):
    add_listing(description=before)

    erase(officer, name, tick=tick_all)

    assert Service.objects.get().description == after


def test_a_shared_contact_keeps_no_trace_of_an_erased_name(officer):
    SharedContact.objects.create(name=f"{NAME}, transport")

    erase(officer)

    assert SharedContact.objects.get().name == "[erased], transport"
    assert find_traces() == set()


@pytest.mark.release
def test_erasing_a_name_deletes_a_contact_who_has_it(officer):
    add_contact(add_listing(description="Ask O'Quernby on 07700 900461."))
    assert (
        f"This contact will be deleted, with every copy: {NAME}"
        in page(officer, search_by_name("O'Quernby")[0].url).text
    )

    erase(officer, "O'Quernby", tick=tick_all)

    assert find_traces() == set()
    assert not Contact.objects.exists()


def test_markup_in_a_listing_is_shown_as_text_before_erasure(officer):
    add_listing("<i>Puffins</i>", description=f"Ask {NAME} & <Pat>")

    form = page(officer, search_by_name(NAME)[0].url).select_one(".governance-form")

    assert "<i>Puffins</i>" in form.text
    assert f"Ask {NAME} & <Pat>" in form.text


def test_restoring_a_version_leaves_the_contact_out(officer, user):
    listing = add_contact(add_listing()).service
    yesterday = timezone.now() - timedelta(days=1)
    for model in (Service, Contact):
        model.history.update(history_date=yesterday)
    erase(officer)

    restore(service=listing, at=yesterday, by=user)

    assert not Contact.objects.exists()


def test_a_successor_a_namesake_and_a_switchboard_stay(officer):
    listing = add_listing(description="Ring 07700 900461.")
    Phone.objects.create(service=listing, number=DETAILS["phone"])
    contact = add_contact(listing)
    contact.name = "Pat Lowe"
    contact.email = "pat@example.org"
    contact.save()
    add_contact(add_listing("Terns"), email="terns@example.org", phone="")

    erase(officer, DETAILS["email"], tick=lambda label: "another name" not in label)

    assert list(Contact.objects.values_list("name", "phone")) == [("Pat Lowe", DETAILS["phone"]), (NAME, "")]
    assert Service.objects.get(pk=listing.pk).description == "Ring 07700 900461."
    assert len(search_by_name(NAME)) == 1


def test_a_masked_venue_number_is_erased_and_not_revealed(officer, user):
    apply(plan=plan_import("Terns", service_at_locations=at_a_place()), by=user)
    listing = Service.objects.get()
    Phone.objects.create(service_at_location=listing.places.get(), number=DETAILS["phone"])
    add_contact(listing, agreed_on=None, agreed_with="")

    erase(officer)

    assert find_traces() == set()
    assert not Phone.objects.exists()


def test_a_phone_number_finds_its_contact_however_it_is_spaced(officer):
    add_contact(add_listing(description="Ring (07700) 900-461."))

    erase(officer, "+44 7700 900461", tick=tick_all)

    assert not Contact.objects.exists()
    assert "900" not in Service.objects.get().description


def test_a_contact_that_was_only_proposed_can_be_erased(officer):
    Claim.objects.create(name="Skuas", is_new=True, received_on=DAY, details=PROPOSAL)

    erase(officer)

    assert Claim.objects.get().details == {}


def test_a_contact_is_erased_from_an_import_that_awaits_review(officer, user):
    contacts = [{"id": str(uuid4()), "name": name} for name in ("Pat Lowe", NAME)]
    plan = plan_import("Gulls", contacts=contacts)

    erase(officer)
    apply(plan=plan, by=user)

    assert Contact.objects.get().name == "Pat Lowe"


def test_results_and_exports_say_how_to_remove_each_match(officer, django_capture_on_commit_callbacks):
    add_contact(add_listing())
    add_comment()
    AnnualReport.objects.create(begins=2023, frozen_on=DAY, values={"comments": [f"{NAME} was kind."]})
    data = build_pdf(*[show_text("Lessons are held in the week.")] * 20, show_text("Ask Quernby at the kiosk."))
    with django_capture_on_commit_callbacks(execute=True):
        Document.objects.create(title="Handbook", file=ContentFile(data, "handbook.pdf"))

    shown = page(officer, SEARCH, name="quernby").get_text()
    held = officer.get(SEARCH, {"name": "quernby", "as": "json"}).json()["held"]
    exported = officer.get(SEARCH, {"name": "quernby", "as": "csv"}).text

    assert [each["subject"].partition(":")[0] for each in held] == ["directory", "annualreport", "comment", "file"]
    assert "Ask Quernby at the kiosk." in shown
    for each in held:
        assert f"To remove: {each['removal']}" in shown
        assert each["url"].startswith("http")
        assert each["url"] in exported
    assert search_by_name("quernby", until=date(2020, 1, 1)) == []


def test_a_comment_is_erased_from_its_result(officer):
    add_comment(contact=DETAILS["email"])

    officer.post(search_by_name(DETAILS["email"])[0].url)

    assert find_traces() == set()


@pytest.mark.parametrize("values", [{"state": "referred"}, {"flagged_at": "2025-01-06T09:00Z"}])
def test_a_safeguarding_comment_is_reported_but_neither_shown_nor_changed(officer, values):
    comment = add_comment(service=add_contact(add_listing()).service, **values)

    erase(officer)

    (match,) = search_by_name(NAME)
    assert (match.subject, match.says, match.url) == (f"comment:{comment.pk}", "This record has the name.", "")
    assert officer.post(reverse("erase-comment", args=[comment.pk])).status_code == 404
    assert NAME in Comment.objects.get().words


def test_only_an_information_officer_can_erase():
    add_contact(add_listing(description=DESCRIPTION))
    comment = add_comment()
    auditor = accounts.signed_in("Auditor")
    outsider = registers.save_record(row=Person(name="Pat Lowe"), by=making.BY)

    for match in search_by_name(NAME):
        assert auditor.get(match.url).url == reverse("wagtailadmin_home")
    with raises_code(ActionError, "not_data_protection_officer"):
        actions.erase_name(name=NAME, mentions=[mention.key for mention in actions.find_mentions(NAME)], by=outsider)
    with raises_code(ActionError, "not_data_protection_officer"):
        actions.erase_comment(comment=comment, by=outsider)


def test_an_empty_form_erases_nothing(officer):
    add_contact(add_listing())
    add_listing("Terns", description=DESCRIPTION)

    assert [officer.post(match.url).status_code for match in search_by_name(NAME)] == [422, 422]
    assert officer.post(reverse("erase-name", query={"name": " "})).status_code == 404
    assert Contact.objects.exists()
    assert Service.objects.get(name="Terns").description == DESCRIPTION


def test_search_reads_a_document_that_was_already_in_force():
    approval = prior_approvals.publish(making.board())

    assert [match.subject for match in search_by_name("hydrotherapy pool")] == [f"keptfile:{approval.file_id}"]


@pytest.mark.parametrize("email", ["transport.lead@example.org", "ida.quernby@example.org"])
def test_a_guides_owner_is_shown_their_answers_and_is_erased_with_their_address(officer, email):
    guide = GuideIndexPage.objects.get().add_child(instance=GuidePage(title="Buses", summary="Buses.", body="Text."))
    owner = GuideOwner(name="Ida Quernby", email=email, post="Head of Transport")
    guide_actions.save_owner(owner=owner, guides=[guide])
    guide_actions.ask_owners(owners=[owner])
    (owned,) = list_owned_guides(owner.ownerships.all())
    guide_actions.record_answer(guide=owned, is_correct=False, note="The fare is wrong.", local_answers={})

    found = officer.get(SEARCH, {"name": "Ida Quernby"}).text
    assert email in found
    assert "The fare is wrong." in found

    erase(officer, "Ida Quernby")

    assert find_traces() == set()
    assert not ReviewRequest.objects.exists()
    assert guide.checks.get().owner is None
