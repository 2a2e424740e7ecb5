"""Access to every governance admin URL, by role and HTTP method."""

import pytest
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.urls import URLPattern, reverse

from governance.approvals.prior_approvals.actions import add_document
from governance.approvals.text_corrections.actions import send_correction
from governance.bodies.admin.viewsets import BodyAdmin, PersonAdmin
from governance.core.files import actions as file_actions
from governance.core.redaction import actions as redaction_actions
from governance.decisions.conditions.actions import send_changes
from governance.documents.actions.editions import create_document
from governance.meetings.actions import papers
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import (
    COUNCIL_WIDE,
    Body,
    Decision,
    Edition,
    ErasureRequest,
    Meeting,
    Minutes,
    Paper,
    Person,
    PriorApproval,
    Route,
    TextCorrection,
    Withholding,
)
from governance.privacy.actions import erase
from governance.states import Outcome
from governance.ui import site
from governance.ui.buttons import registry as action_registry
from tests import accounts
from tests.admin_titles import repeats_title
from tests.cms.support.rendering import discard_messages
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.governance.support import approval_rounds, officers
from tests.governance.support.url_walk import VIEWSETS

pytestmark = pytest.mark.django_db

METHODS = ("get", "head", "post", "put", "patch", "delete", "options")
VERIFY = "governance_admin:ledger-verify"
OWN_PAPERS = "governance_admin:own-papers"


@pytest.fixture(scope="module")
def module_data(module_db):
    return {"addresses": _build_urls()}


@pytest.fixture
def admin_url_map(initial_data) -> dict[str, str]:
    """Every governance admin URL by name, with arguments that refer to existing rows."""
    return initial_data["addresses"]


def _build_urls() -> dict[str, str]:
    cast = approval_rounds.boards()
    approval_rounds.adopt(cast, approval_rounds.draft(cast))
    meeting = Meeting.objects.first()
    item = meeting.agenda.get()
    ids = {
        "edition": item.submission.passage.edition_id,
        "coproduction": item.submission.passage.edition_id,
        "page": item.submission.passage.edition.page_id,
        "document": item.submission.passage.edition.document_id,
        "meeting": meeting.pk,
        "item": item.pk,
        "submission": item.submission_id,
        "decision": item.decisions.get().pk,
        "board": cast.board.pk,
        "terms": cast.board.pk,
        "appointment": cast.board.pk,
        "membership": cast.board.pk,
        "erasure": _create_erasure().pk,
        "minutes": _signed_minutes(meeting, cast.clerk).pk,
        "correction": _send_correction(cast, item.submission.passage.edition).pk,
        "changes": _send_changes(cast).pk,
        "paper": _upload_paper(cast).pk,
        "prior": _send_document_in_force(cast).pk,
        "route": Route.objects.first().pk,
        "handover": cast.chair.pk,
    }
    urls = {}
    for pattern in site.admin_urls.get_patterns():
        name = f"governance_admin:{pattern.name}"
        urls[name] = reverse(name, kwargs=_arguments(pattern, ids, cast.board.terms.get().pk))
    for register in (BodyAdmin(), PersonAdmin()):
        row = register.model.objects.first()
        for pattern in register.get_admin_urls_for_registration():
            urls[pattern.name] = reverse(pattern.name, kwargs=dict.fromkeys(pattern.pattern.converters, row.pk))
    for viewset in VIEWSETS:
        for pattern in viewset.get_urlpatterns():
            arguments = [viewset.model.objects.first().pk] if pattern.pattern.converters else []
            urls[viewset.get_url_name(pattern.name)] = viewset.get_url(pattern.name, *arguments)
    return urls


def _send_changes(cast: approval_rounds.Boards) -> Decision:
    """Return an approval subject to changes, for which a version awaits sign-off."""
    edition = approval_rounds.draft(cast, slug="2030")
    approval_rounds.submit(cast, edition)
    board, asked = making.Board(cast.board, cast.lead, cast.clerk, cast.chair), making.condition(changes_text=True)
    decision = making.decide(board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[asked])
    send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    return decision


def _send_correction(cast: approval_rounds.Boards, edition: Edition) -> TextCorrection:
    cast.clerk.user.groups.add(Group.objects.get(name="Governance officer"))
    making.write(edition, "Every child is heard!", author=cast.lead)
    return send_correction(edition=edition, reason="A slip.", by=cast.lead)


def _send_document_in_force(cast: approval_rounds.Boards) -> PriorApproval:
    document = create_document(title="JSNA", slug="jsna", kind="jsna", overseen_by=cast.board, by=cast.lead)
    file = file_actions.store_file(name="jsna.pdf", data=pdf("Needs"), by=cast.lead)
    return add_document(document=document, file=file, title="JSNA", period="2024", by=cast.lead)


def _upload_paper(cast: approval_rounds.Boards) -> Paper:
    item = making.item(making.Board(cast.board, cast.lead, cast.clerk, cast.chair), held=False)
    file = file_actions.store_file(name="costs.csv", data=b"a,b", by=cast.clerk)
    return papers.attach_paper(agenda_item=item, file=file, by=cast.clerk)


def _signed_minutes(meeting: Meeting, clerk: Person) -> Minutes:
    minutes = minutes_actions.write_minutes(meeting=meeting, text="All came.", by=clerk)
    signed = file_actions.store_file(name="signed.pdf", data=pdf("All came."), by=clerk)
    return minutes_actions.sign_minutes(minutes=minutes, signed=signed, by=clerk)


def _create_erasure() -> ErasureRequest:
    """Return an approved request to erase a file."""
    first, second = map(making.council_officer, COUNCIL_WIDE)
    file = file_actions.store_file(name="letter.pdf", data=pdf("a letter"), by=making.BY)
    redaction_actions.withhold(subject=file, ground=Withholding.Ground.PERSONAL, by=first)
    request = erase.request_erasure(subject=file, basis=ErasureRequest.Basis.PERSON, reason="They asked.", by=second)
    erase.approve_erasure(request=request, by=first)
    return request


def _arguments(pattern: URLPattern, numbers: dict[str, int], terms: int) -> dict[str, object]:
    if pattern.name == "act":
        return {"kind": "decision", "pk": numbers["decision"], "name": "publish"}
    if pattern.name.startswith("decision-changes"):
        return {"pk": numbers["changes"]}
    if pattern.name in ("edition-download", "submission-cover", "submission-draft"):
        return {"pk": numbers[pattern.name.partition("-")[0]], "form": "docx"}
    others = {"edition-draft": ("edition", {"number": 1}), "pack-file": ("meeting", {"slug": "pack"})}
    if pattern.name in others:
        kind, arguments = others[pattern.name]
        return {"pk": numbers[kind], **arguments}
    if pattern.name == "pack-original":
        paper = Paper.objects.get(pk=numbers["paper"])
        return {"pk": paper.meeting_id, "sha256": paper.file.sha256}
    if pattern.name == "end":
        return {"kind": "terms", "pk": terms}
    if pattern.name == "record-file":
        return {"kind": "minutes", "pk": numbers["minutes"], "column": "signed"}
    if pattern.name == "record":
        return {"kind": "decision", "pk": numbers["decision"]}
    if pattern.name.startswith("printed"):
        return {"pk": numbers["meeting"], "kind": "agenda"} | (
            {"form": "docx"} if "form" in pattern.pattern.converters else {}
        )
    return {"pk": numbers[pattern.name.partition("-")[0]]} if pattern.pattern.converters else {}


@pytest.mark.release
@pytest.mark.parametrize("role", ["Editor", "Administrator", "Board member", "Action owner", "Responder"])
def test_roles_without_governance_access_are_denied(admin_url_map, role):
    client, before = accounts.signed_in(role), officers.entries()

    for name, url in admin_url_map.items():
        if name == OWN_PAPERS and role not in ("Editor", "Administrator"):
            continue
        discard_messages(client)
        for method in METHODS:
            response = getattr(client, method)(url)
            assert response.status_code in (302, 403), f"{method} {name}"
            assert response.status_code == 403 or response.url == reverse("wagtailadmin_home"), f"{method} {name}"
    assert officers.entries() == before


def test_anonymous_user_is_redirected_to_login(client, admin_url_map):
    for name, url in admin_url_map.items():
        response = client.get(url)
        assert response.status_code == 302, name
        assert "/account/login/" in response.url, name


@pytest.mark.release
def test_the_auditor_reads_every_screen(admin_url_map):
    client = accounts.signed_in("Auditor")
    writes_only = (
        "submit",
        "list",
        "withdraw",
        "hold",
        "attendance",
        "items",
        "verify",
        "confirm",
        "disposal-request",
        "disposal-approve",
        "discard-edits",
        "item-heading",
    )

    for name, url in admin_url_map.items():
        if name.endswith((*writes_only, "admin:item", "_create", "_edit", ":add", ":edit")):
            continue
        if name.startswith("governance_admin:edition-draft"):  # Only its editors and the two officers read a draft.
            continue
        if name == "governance_admin:board-scorecard":  # It has the figures that are private to the board.
            continue
        response = client.get(url, follow=name == "governance_admin:desk")
        assert response.status_code == 200, name
        assert not repeats_title(response), name
        if response.streaming:
            assert b"".join(response.streaming_content)


@pytest.mark.release
def test_the_auditor_changes_nothing(admin_url_map):
    client, before = accounts.signed_in("Auditor"), officers.entries()

    for name, url in admin_url_map.items():
        discard_messages(client)
        for method in ("post", "put", "patch", "delete"):
            if name != VERIFY:  # read-only
                response = getattr(client, method)(url, {"reason": "none", "name": "Changed"})
                assert response.status_code in (302, 403, 405) or "_modeladmin_" in name, f"{method} {name}"
    assert officers.entries() == before
    assert not get_user_model().objects.filter(person__name="Changed").exists()


def test_auditor_can_run_integrity_check(admin_url_map):
    client, before = accounts.signed_in("Auditor"), officers.entries()

    response = client.post(admin_url_map[VERIFY], follow=True)

    assert "Integrity check passed" in officers.text(response)
    assert officers.entries() == before


def test_superuser_without_person_cannot_write(admin_url_map, client):
    client.force_login(get_user_model().objects.create_superuser("root@example.org"))
    before = officers.entries()

    for name, url in admin_url_map.items():
        if name != VERIFY and "_modeladmin_" not in name:
            assert client.post(url, {"reason": "none"}).status_code in (302, 403, 405), name
    assert officers.entries() == before


def test_registers_have_no_delete_view_and_decisions_no_form(admin_url_map):
    assert not [name for name in admin_url_map if "delete" in name]
    editable = {name.partition(":")[0] for name in admin_url_map if name.endswith((":add", ":edit"))}
    assert editable == {"routes_admin", "route_stages_admin"}


@pytest.mark.release
def test_clerk_cannot_change_another_board(admin_url_map):
    stranger = making.board("Schools Forum").clerk
    stranger.user.groups.add(Group.objects.get(name="Governance officer"))
    client, before = accounts.client_for(stranger.user), officers.entries()

    for word, model in action_registry.MODELS.items():
        # One row per model is enough: the permission check is the same for all.
        for row in model._base_manager.exclude(pk__in=own_body_ids(model))[:1]:
            for name in action_registry.ACTIONS[word]:
                client.post(reverse("governance_admin:act", args=[word, row.pk, name]), FORM_DATA)
    for name, url in admin_url_map.items():
        if name != VERIFY and "_modeladmin_" not in name:
            client.post(url, FORM_DATA)

    assert officers.entries() == before


FORM_DATA = {"reason": "None.", "ground": "personal", "title": "Changed", "text": "Changed", "purpose": "discuss"} | {
    "wording": "Changed.",
    "outcome": "approved",
    "decided_on": "2026-01-01",
    "review_by": "2030-01-01",
    "on": "2026-01-01",
}


def own_body_ids(model) -> list[int]:
    """Return the ID of the other clerk's own body, which they may change."""
    return [each.pk for each in Body.objects.filter(name="Schools Forum")] if model is Body else []


@pytest.mark.parametrize(
    "query", ["body=x", "outcome=x", "nobody=1", "decided_on_from=x", "p=999", "ordering=9", "q=%00"]
)
def test_register_handles_bad_query_strings(query):
    client = accounts.signed_in("Auditor")

    response = client.get(f"{reverse('decisions_admin:index')}?{query}")

    assert response.status_code == 200


@pytest.mark.parametrize(
    "query", ["kind=x", "since=x", "until=0000-00-00", "p=x", "p=-1", "since=9999-12-31&until=9999-12-31", "kind=%00"]
)
def test_ledger_handles_bad_query_strings(query):
    client = accounts.signed_in("Auditor")

    assert client.get(f"{reverse('governance_admin:ledger')}?{query}").status_code == 200
