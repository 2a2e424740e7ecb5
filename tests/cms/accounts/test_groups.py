"""Test each role's access to every admin URL, with every HTTP method."""

import hashlib
from collections.abc import Iterator

import pytest
from bs4 import BeautifulSoup
from django.apps import apps
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection, models
from django.test import Client
from django.urls import reverse
from wagtail.images.models import Image
from wagtail.images.tests.utils import get_test_image_file
from wagtail.models import Page, Revision

from cms.accounts import groups
from cms.models import StrategyPage
from governance import verify
from governance.core.ledger import chain
from governance.meetings.packs.tasks import build_pack
from governance.meetings.volumes import list_volumes
from governance.models import CLOSED, AgendaItem, Edition, LedgerEntry, Meeting
from governance.states import EditionState
from tests import databases
from tests.admin_titles import repeats_title
from tests.cms.support.admin_sweep import SKIPPED_URLS, create_sweep_client
from tests.cms.support.admin_urls import get_admin_urls
from tests.cms.support.rendering import skip_rendering
from tests.governance.support import approval_rounds, governed_page

ROLES = ("Editor", "Governance officer", "Lead officer", "Chair", "Auditor", "Administrator")
# The (role, edition state) pairs that can edit a governed page's draft. A role that can view governance data may
# also prepare an amendment after approval. The public always reads the snapshot.
WRITERS = {
    ("Editor", EditionState.DRAFTING),
    ("Lead officer", EditionState.DRAFTING),
    ("Lead officer", EditionState.IN_FORCE),
}
WRITES = ("post", "put", "patch", "delete")
# Views treat the other methods the same for every role and state, so they are tried only once, by a writer.
METHODS_BY_CASE = {("Editor", EditionState.DRAFTING): ("get", *WRITES)}
METHODS = ("get", "head", "options", *WRITES)
GOVERNANCE_ENTRIES = ("/admin/governance/", "Audit trail", "Meetings", "Committees and boards")


def edition_in(state: EditionState) -> Edition:
    """Return an edition, with its page, that reached `state` through the real actions."""
    cast = approval_rounds.boards()
    edition = approval_rounds.draft(cast, governed_page.DECIDED)
    if state == EditionState.IN_GOVERNANCE:
        approval_rounds.submit(cast, edition)
    elif state == EditionState.IN_FORCE:
        approval_rounds.adopt(cast, edition)
    edition.refresh_from_db()
    assert edition.state == state
    return edition


def client_with_role(role: str) -> Client:
    """Return a client signed in as a user with this role and no appointment."""
    user = get_user_model().objects.create_user(f"somebody.{role.lower().replace(' ', '.')}@example.org")
    user.groups.add(Group.objects.get(name=role))
    return create_sweep_client(user)


def latest_draft(page: Page) -> tuple[int, dict[str, object]]:
    """Return the latest revision's ID and raw content, which is faster than deserialising it."""
    return Revision.objects.for_instance(page).values_list("pk", "content").latest("pk")


def text_of(page: Page) -> dict[str, object]:
    """Return the latest draft's snapshot content."""
    return StrategyPage.objects.get(pk=page.pk).get_latest_revision_as_object().pinned_content()


def form_payloads(method: str, url: str, page: StrategyPage) -> Iterator[dict[str, str]]:
    """Yield the data to send to a URL: the page editor's form with each button, plus the fields of other forms."""
    if method != "post":
        yield {}
        return
    yield governed_page.editor_form(page) | {
        "new_title": "Copy",
        "new_slug": "copy",
        "copy_subpages": "1",
        "alias": "1",
    }
    if url.endswith("/edit/"):
        for intent in ("publish", "unpublish", "submit", "restart-workflow", "cancel-workflow"):
            yield governed_page.editor_form(page) | {f"action-{intent}": "1"}


@pytest.mark.django_db
class TestGovernedPages:
    @pytest.fixture(scope="class", params=[EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.IN_FORCE])
    @classmethod
    def shared_edition(cls, request, django_db_setup, django_db_blocker):
        with django_db_blocker.unblock(), databases.rolled_back():
            yield edition_in(request.param)

    @pytest.fixture(scope="class")
    @classmethod
    def urls(cls, shared_edition):
        by_name = get_admin_urls(approval_rounds.page_of(shared_edition))
        page_views = ("wagtailadmin_pages:", "wagtail_bulk_action", "wagtailadmin_api:")
        return [url for name, url in by_name.items() if name.startswith(page_views)]

    @pytest.fixture
    def edition(self, shared_edition):
        return Edition.objects.get(pk=shared_edition.pk)

    @pytest.mark.release
    @pytest.mark.parametrize("role", ROLES)
    def test_only_writers_edit_governed_pages_and_no_page_view_changes_governance_data(self, role, edition, urls):
        state = edition.state
        page, client, before = approval_rounds.page_of(edition), client_with_role(role), governance_digests()
        content, public = text_of(page), governed_page.public_responses(edition)
        draft, written_at = latest_draft(page), set()

        for url in urls:
            for method in METHODS_BY_CASE.get((role, state), ("post",)):
                for form in form_payloads(method, url, page):
                    with skip_rendering():
                        getattr(client, method)(url, form)
                    if latest_draft(page) != draft:
                        draft = latest_draft(page)
                        if text_of(page) != content:
                            written_at.add(url)
                            content = text_of(page)

        allowed = {reverse("wagtailadmin_pages:edit", args=[page.pk])} if (role, state) in WRITERS else set()
        assert written_at == allowed
        assert governance_digests() == before
        assert governed_page.public_responses(edition) == public
        assert StrategyPage.objects.get(pk=page.pk).live == page.live
        assert not StrategyPage.objects.exclude(pk=page.pk).filter(live=True).exists()


def governance_digests() -> dict[str, str]:
    return digests("governance")


def digests(*labels: str) -> dict[str, str]:
    """Return a digest of each table's contents for these apps."""
    return {
        model._meta.db_table: _digest(model) for label in labels for model in apps.get_app_config(label).get_models()
    }


def _digest(model: type[models.Model]) -> str:
    digest, names = hashlib.sha256(), connection.ops.quote_name
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT * FROM {names(model._meta.db_table)} ORDER BY {names(model._meta.pk.column)}")
        for row in cursor:
            digest.update(repr(row).encode())
    return digest.hexdigest()


# Editors


@pytest.mark.release
def test_an_editor_sees_nothing_of_the_governance_section(demonstration):
    client = signed_in("editor")
    page = Edition.objects.filter(state=EditionState.IN_GOVERNANCE).latest("pk").page.specific

    for name, url in get_admin_urls(page).items():
        if "governance" not in name and not name.startswith("wagtailadmin_reports:workflow"):
            continue
        for method in METHODS:
            response = getattr(client, method)(url)
            assert response.status_code in (302, 403), f"{method} {name}"
            assert response.status_code == 403 or response.url == reverse("wagtailadmin_home"), f"{method} {name}"


@pytest.mark.parametrize(
    "url", ["/admin/", "/admin/more/", "/admin/reports/", "/admin/reports/site-history/", "/admin/reports/locked/"]
)
def test_no_page_of_an_editor_leads_to_the_governance_section(demonstration, url):
    text = signed_in("editor").get(url).content.decode()

    assert "/admin/reports/workflow" not in text
    for named in GOVERNANCE_ENTRIES:
        assert named not in text


def test_a_clerk_is_led_to_the_governance_section(demonstration):
    text = signed_in("clerk").get("/admin/more/").text

    for named in GOVERNANCE_ENTRIES:
        assert named in text


def test_the_workflow_reports_lead_to_the_tracker(demonstration):
    client = signed_in("lead")

    for url in ("/admin/reports/workflow/", "/admin/reports/workflow_tasks/", "/admin/reports/workflow/results/"):
        assert client.get(url).url == reverse("governance_admin:editions")
    assert "/admin/reports/workflow/" not in client.get("/admin/reports/").content.decode()


def signed_in(name: str) -> Client:
    """Return a client signed in as one of the demo accounts."""
    return create_sweep_client(get_user_model().objects.get(email=f"{name}@example.org"))


# The auditor

# Everything that a site stores, except sessions and user preferences.
CHECKED_APPS = ("governance", "localoffer", "search", "cms", "wagtaildocs", "wagtailimages", "wagtailredirects", "auth")
CHECKED_WAGTAIL_TABLES = (
    *("wagtailcore_page", "wagtailcore_revision", "wagtailcore_collection", "wagtailcore_site"),
    *("wagtailcore_workflow", "wagtailcore_workflowtask", "wagtailcore_workflowstate", "wagtailcore_task"),
    *("wagtailcore_taskstate", "wagtailcore_grouppagepermission", "wagtailcore_pageviewrestriction"),
    *("wagtailcore_pagelogentry", "wagtailcore_modellogentry"),
)


def site_digests() -> dict[str, str]:
    of_wagtail = digests("wagtailcore")
    return digests(*CHECKED_APPS) | {table: of_wagtail[table] for table in CHECKED_WAGTAIL_TABLES}


@pytest.mark.release
def test_auditor_cannot_change_anything(demonstration):
    client, page = signed_in("auditor"), Edition.objects.exclude(page=None).latest("pk").page.specific
    assert client.get("/admin/").status_code == 200
    # The worker builds a pack on publication. With no worker, its first reader would record its page numbers.
    for meeting in Meeting.objects.all():
        for volume in list_volumes(meeting):
            build_pack.call(meeting_id=meeting.pk, slug=volume.slug)
    before, urls = site_digests(), get_admin_urls(page)
    last_entry = chain.head()
    assert len(urls) > 250

    for name, url in urls.items():
        if name.startswith(SKIPPED_URLS):
            continue
        response = client.get(url)
        response.getvalue()  # reading a download closes its file
        assert response.status_code < 500, f"get {name}"
        with skip_rendering():
            for form in [
                {"name": "Changed", "title": "Changed", "reason": "None", "role": "Auditor"},
                *forms_on(response),
            ]:
                client.post(url, form).getvalue()
            for method in ("put", "patch", "delete"):
                getattr(client, method)(url).getvalue()

    after = site_digests()
    # Viewing an image creates its thumbnail, which is only a cache.
    assert {table for table in before if before[table] != after[table]} <= {
        "wagtailimages_rendition",
        "cms_tableversion",
        "governance_ledgerentry",
        "governance_ledgerpayload",
    }
    # The ledger can only grow. It gains the fingerprint of the inspection pack that was downloaded, and nothing else.
    assert [entry.action for entry in LedgerEntry.objects.filter(seq__gt=last_entry.seq)] == [verify.PACK_ACTION]


def forms_on(response) -> Iterator[dict[str, str]]:
    """Yield the data that a browser would submit for each POST form on the page."""
    if response.streaming or response.status_code != 200 or "html" not in response["Content-Type"]:
        return
    for form in BeautifulSoup(response.content, "html.parser").select("form"):
        if str(form.get("method", "get")).lower() == "post":
            yield {
                str(field["name"]): str(field.get("value", "")) for field in form.select("input[name], button[name]")
            }


def test_auditor_can_view_governance_and_listings(demonstration):
    client = signed_in("auditor")

    for url in (
        "/admin/governance/meetings/",
        "/admin/governance/editions/",
        "/admin/governance/ledger/",
        "/admin/service/",
    ):
        assert client.get(url).status_code == 200, url


# Exempt items


@pytest.mark.parametrize("name", ["admin", "member"])
def test_exempt_text_is_hidden_from_other_roles_at_every_url(demonstration, name):
    item = AgendaItem.objects.filter(access__in=CLOSED).first()
    secrets = [item.title, *(each.wording for each in item.decisions.all())]
    page, client = Edition.objects.exclude(page=None).latest("pk").page.specific, signed_in(name)
    assert all(secrets)

    for url_name, url in get_admin_urls(page).items():
        if url_name.startswith(SKIPPED_URLS):
            continue
        response = client.get(url)
        assert response.status_code < 500, url_name
        assert not repeats_title(response), url_name
        content = b"".join(response.streaming_content) if response.streaming else response.content
        assert not [secret for secret in secrets if secret.encode() in content], url_name


def test_member_sees_only_their_own_bodys_papers(demonstration):
    html = signed_in("member").get("/admin/governance/your-papers/").content.decode()

    assert "SEND and AP Partnership Board" in html
    assert "Health and Wellbeing Board" not in html
    assert "Health and Wellbeing Board" in signed_in("hwb-chair").get("/admin/governance/your-papers/").text
    assert "/admin/governance/your-papers/" in signed_in("member").get("/admin/").content.decode()


@pytest.mark.django_db
def test_the_invitation_form_and_the_manual_say_what_each_role_is_for(client, admin, request):
    client.force_login(admin)
    form = BeautifulSoup(client.get("/admin/users/new/").content, "lxml")
    manual = (request.config.rootpath / "docs/reference/roles.md").read_text()

    hints = {
        box.parent.text.strip(): form.find(id=box["aria-describedby"]).text for box in form.select("[name=groups]")
    }

    assert hints == {role.name: role.purpose for role in groups.ROLES}
    assert [name for name, hint in hints.items() if f"| {name} | {hint} |" not in manual] == []


@pytest.mark.django_db
def test_an_administrator_can_upload_a_logo_but_not_browse_the_library(client, admin):
    Image.objects.create(title="From a draft", file=get_test_image_file())
    client.force_login(admin)

    logo = SimpleUploadedFile("logo.png", get_test_image_file().file.getvalue())
    upload = {"image-chooser-upload-title": "Logo", "image-chooser-upload-file": logo}
    uploaded = client.post(reverse("wagtailimages_chooser:create"), upload).json()

    assert uploaded["step"] == "chosen"
    assert "From a draft" not in client.get(reverse("wagtailimages_chooser:choose")).text
