"""Exempt items are readable in the admin only by users with access through a body."""

from collections.abc import Iterator

import pytest
from django.contrib.auth import get_user_model
from django.db import connection, transaction
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils.text import slugify
from wagtail.models import Page

from cms.models import StrategiesPage
from governance.audit import integrity
from governance.bodies.actions import appointments, memberships, registers
from governance.core.files import actions as file_actions
from governance.core.ledger import chain, visibility
from governance.core.ledger.serializers import subject_of
from governance.core.redaction import actions as redaction_actions
from governance.core.redaction import permissions as redaction_permissions
from governance.core.redaction.permissions import OfficerRedactor
from governance.decisions.actions import amend, confirm
from governance.meetings.actions import (
    action_items,
    attendance,
    papers,
    private_session,
    status,
    work_programme,
)
from governance.models import (
    Access,
    AgendaItem,
    Decision,
    LedgerEntry,
    LegalKind,
    Meeting,
    Person,
    Post,
    Route,
    Seat,
    Withholding,
)
from governance.models.base import UngovernedWriteError
from governance.models.hiding.reader import as_officer
from governance.states import Outcome
from governance.ui.record_urls import get_item_url
from tests import accounts, answers
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.governance.privacy.redaction.admin.support import find_leaking_urls, outsider_client
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db

SECRET = "Larkspur"
MORE = "Only members and officers of the Health Board can read the full text."


@pytest.fixture(scope="module")
def module_data(module_db):
    committee = making.board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE)
    return {"committee": committee, "item": _exempt_item(committee)}


def _exempt_item(committee) -> AgendaItem:
    """Create an exempt item with every kind of related row, each containing `SECRET`."""
    edition = making.draft(committee, f"What {SECRET} asks.", titled=f"{SECRET} and us", slug=f"{slugify(SECRET)}-road")
    Page.objects.get(pk=edition.page_id).move(StrategiesPage.objects.get(), "last-child")
    edition.refresh_from_db()
    submission = making.submit(edition, making.route(committee), committee)
    item = making.item(committee, submission, held=False)
    paper = file_actions.store_file(name=f"{SECRET}.pdf", data=pdf("the contract"), by=committee.clerk)
    papers.attach_paper(agenda_item=item, title=f"What {SECRET} offers", file=paper, by=committee.clerk)
    private_session.make_item_private(
        agenda_item=item,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        public_title="A contract",
        closed_reason=f"It would harm {SECRET}.",
        by=committee.clerk,
    )
    status.hold_meeting(meeting=item.meeting, by=committee.clerk)
    item = AgendaItem.objects.get(pk=item.pk)
    member = making.member(committee.body, Seat.COUNCILLOR, "Bola Seat")
    making.attend(item, committee.clerk, member)
    attendance.declare_interest(agenda_item=item, membership=member, nature=f"Works for {SECRET}.", by=committee.clerk)
    decision = making.record(
        committee,
        item,
        Outcome.APPROVED_WITH_CONDITIONS,
        wording=f"Resolved: to sign with {SECRET}.",
        reasons=f"{SECRET} is the cheapest.",
        conditions=[making.condition(text=f"That {SECRET} agrees.")],
    )
    confirm.confirm_decision(decision=decision, by=committee.chair)
    action_items.assign_action(agenda_item=item, text=f"Ring {SECRET}", owner_title="Head", by=committee.clerk)
    work_programme.plan_item(body=committee.body, title=f"What became of {SECRET}", arose_from=item, by=committee.clerk)
    return AgendaItem.objects.get(pk=item.pk)


@pytest.mark.parametrize("role", ["Governance officer", "Administrator", "Editor"])
def test_exempt_text_is_hidden_from_other_boards(item, monitoring, role):
    # An existing redaction makes the public redaction rules run as well.
    elsewhere = making.member(making.board("Forum").body, Seat.OTHER, "Ana Elsewhere")
    redaction_actions.withhold(subject=elsewhere, ground=Withholding.Ground.PERSONAL, note="She asked.", by=monitoring)
    client = outsider_client(role) if role == "Governance officer" else accounts.signed_in(role)

    assert find_leaking_urls(client, item, SECRET) == []


def test_outsider_sees_public_title_and_notice(item):
    client = outsider_client("Governance officer")

    page = officers.text(client.get(get_item_url(item)))
    decision = officers.text(client.get(reverse("governance_admin:decision", args=[item.decisions.get().pk])))

    assert "A contract" in page
    assert MORE in page
    assert MORE in decision


@pytest.mark.parametrize("who", ["clerk", "chair", "lead", "member", "monitoring officer", "data protection officer"])
def test_members_and_officers_can_read_exempt_item(committee, item, who):
    url = get_item_url(item)

    assert SECRET in officers.text(_get_entitled_client(committee, who).get(url))


def test_an_auditor_reads_it_and_a_superuser_does_not(item):
    url = get_item_url(item)
    administrator = get_user_model().objects.create_superuser("root@example.org")
    superuser = Client()
    superuser.force_login(administrator)

    assert SECRET in officers.text(accounts.signed_in("Auditor").get(url))
    assert SECRET not in answers.response_text(superuser.get(url))


def test_exempt_draft_preview_is_restricted(committee, item):
    draft = reverse("wagtailadmin_pages:view_draft", args=[item.submission.passage.edition.page_id])
    lead = officers.signed_in(committee.lead, role="Lead officer")

    assert SECRET in officers.text(lead.get(draft))
    assert SECRET not in answers.response_text(outsider_client("Lead officer", post=Post.LEAD_OFFICER).get(draft))
    assert SECRET not in answers.response_text(accounts.signed_in("Editor").get(draft))


def test_exempt_page_cannot_be_copied(committee, item):
    """The copy would not be marked as exempt."""
    page = item.submission.passage.edition.page
    to = {"new_title": "Copy", "new_slug": "copy", "new_parent_page": page.get_parent().pk}

    officers.signed_in(committee.lead, role="Lead officer").post(reverse("wagtailadmin_pages:copy", args=[page.pk]), to)

    assert not Page.objects.filter(slug="copy").exists()


@pytest.mark.parametrize("is_pinned", [False, True])
def test_changes_to_exempt_text_are_restricted(committee, item, is_pinned):
    """Both as a draft and as a snapshot that meets a condition, which is submitted to no body."""
    edition = item.submission.passage.edition
    making.write(edition, f"{SECRET} pays less.", author=committee.lead)
    if is_pinned:
        pin = amend.amend_under(decision=item.decisions.get(), by=committee.lead)
        assert f"pin:{pin.pk}" in visibility.grounds()
    page = reverse("governance_admin:edition-text", args=[edition.pk])

    assert "pays less" in answers.response_text(
        officers.signed_in(committee.clerk, role="Governance officer").get(page)
    )
    assert "pays less" not in answers.response_text(outsider_client("Governance officer").get(page))


def test_amending_body_keeps_access_during_referral(committee):
    scrutiny, edition = making.board("Scrutiny", kind=LegalKind.COUNCIL_COMMITTEE), making.draft(committee)
    making.submit(edition, making.route(committee, scrutiny), committee)
    private = {"exempt_paragraph": 3, "public_title": "A contract", "closed_reason": "It would harm them."}
    first = making.item(committee, making.pending_submission(edition))
    private_session.make_item_private(agenda_item=first, access=Access.EXEMPT, by=committee.clerk, **private)
    making.settle(committee, making.record(committee, first))
    item = making.item(scrutiny, making.pending_submission(edition))
    making.write(edition, f"{SECRET} pays less.", author=committee.lead)
    changed = amend.amend_in_meeting(agenda_item=item, by=committee.lead)
    assert _get_reader_names(changed) == {"Health Board", "Scrutiny"}

    making.settle(scrutiny, making.record(scrutiny, item, amended=changed))

    assert making.pending_submission(edition).pin == changed
    assert _get_reader_names(changed) == {"Health Board", "Scrutiny"}


def _get_reader_names(pin):
    (found,) = redaction_permissions.readers_of([subject_of(pin)]).values()
    return {each.name for each in found}


def _get_entitled_client(committee, who):
    if who in {"clerk", "chair", "lead"}:
        return officers.signed_in(getattr(committee, who), role="Governance officer")
    person = making.person("Noor Entitled", signs_in=True)
    if who == "member":
        memberships.seat_member(
            person=person, body=committee.body, seat=Seat.NHS, valid_from=making.LONG_AGO, by=making.BY
        )
    else:
        post = Post.MONITORING_OFFICER if who == "monitoring officer" else Post.DATA_PROTECTION_OFFICER
        appointments.appoint(person=person, body=None, post=post, valid_from=making.LONG_AGO, by=making.BY)
    return officers.signed_in(person, role="Governance officer")


def test_a_seat_that_has_ended_gives_no_right(committee, item):
    member = making.member(committee.body, Seat.NHS, "Noor Former")
    registers.save_record(row=_with_account(member.person), by=making.BY)
    appointments.end(dated=member, on=making.LONG_AGO, by=making.BY)
    client = officers.signed_in(Person.objects.get(name="Noor Former"), role="Governance officer")

    assert SECRET not in officers.text(client.get(get_item_url(item)))


def _with_account(person: Person) -> Person:
    person.user = officers.account("former")
    return person


def test_body_with_submission_can_read_earlier_decision(item):
    other = making.board("Cabinet")
    passage = item.submission.passage
    with chain.write_transaction():
        item.submission.pk, item.submission.stage, item.submission.body = None, 2, other.body
        item.submission._state.adding = True
        chain.save_with_entry(item.submission, action="submission.proposed", by=making.BY)

    reading = OfficerRedactor(other.clerk.user)

    assert passage.submissions.count() == 2
    assert f"decision:{item.decisions.get().pk}" not in reading.rights.private
    assert f"agendaitem:{item.pk}" not in reading.rights.private


def test_redacted_instance_cannot_be_saved(item):
    with as_officer(OfficerRedactor(officers.account("nobody"))):
        read = Meeting.objects.get(pk=item.meeting_id).agenda.get()

    assert SECRET not in read.closed_reason
    with pytest.raises(UngovernedWriteError), transaction.atomic():
        read.save()


def test_ledger_checks_use_unredacted_values(item):
    with as_officer(OfficerRedactor(officers.account("nobody"))):
        assert integrity.verify().is_whole
        assert chain.matches_ledger(Decision.records.get())
    assert LedgerEntry.objects.exists()


@pytest.fixture
def attached(committee):
    """A document attached to an exempt edition."""
    upload = approval_rounds.document(f"{SECRET}.txt", b"what it costs")
    edition = making.draft(committee)
    page = edition.page.specific
    page.body = approval_rounds.body_of("What we will do.", upload)
    page.save_revision(user=committee.lead.user)
    along = Route.objects.get(name="Health Board")
    item = making.item(committee, making.submit(edition, along, committee), held=False)
    private_session.make_item_private(
        agenda_item=item,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        public_title="A contract",
        closed_reason="It would harm.",
        by=committee.clerk,
    )
    return upload


@pytest.mark.parametrize("role", ["Governance officer", "Administrator", "Editor", "Moderator"])
def test_exempt_attachment_is_hidden_without_access(attached, role):
    client = outsider_client(role) if role == "Governance officer" else accounts.signed_in(role)
    urls = ["/admin/documents/", "/admin/documents/chooser/"]
    of_the_file = [f"/admin/documents/{act}/{attached.pk}/" for act in ("edit", "usage", "delete")]

    assert client.get(attached.url).status_code == 404
    leaking = [each for each in (*urls, *of_the_file) if SECRET in answers.response_text(client.get(each))]
    assert leaking == []


def test_the_lead_officer_opens_the_file_of_a_private_text(committee, attached):
    lead = officers.signed_in(committee.lead, role="Lead officer")

    assert b"".join(lead.get(attached.url).streaming_content) == b"what it costs"
    assert SECRET in answers.response_text(lead.get("/admin/documents/"))


def _iter_wagtail_urls(page: Page) -> Iterator[str]:
    """Yield every Wagtail listing, search, report and confirmation URL that shows page titles."""
    for name in ("wagtailadmin_explore", "wagtailadmin_choose_page_child"):
        yield from (reverse(name, args=[each.pk]) for each in (page.get_parent(), page))
    yield f"{reverse('wagtailadmin_pages:search')}?q=and"
    yield f"{reverse('wagtailadmin_choose_page_search')}?q=and"
    yield f"/admin/api/explorer/{page.get_parent().pk}/"
    yield f"/admin/api/explorer/{page.pk}/"
    for report in ("site-history", "page-types-usage", "workflow", "workflow_tasks", "locked", "aging-pages"):
        yield from (f"/admin/reports/{report}/", f"/admin/reports/{report}/?export=csv")
    yield reverse("wagtailadmin_pages:type_use", args=["cms", "strategypage"])
    yield reverse("wagtailadmin_pages:move_confirm", args=[page.pk, page.get_parent().pk])
    for action in ("publish", "unpublish", "move", "delete"):
        yield f"{reverse('wagtail_bulk_action', args=['wagtailcore', 'page', action])}?id={page.pk}"


@pytest.mark.parametrize("role", ["Editor", "Lead officer", "Administrator"])
def test_wagtail_views_hide_exempt_page_titles(item, role):
    client = outsider_client(role, post=Post.LEAD_OFFICER) if role == "Lead officer" else accounts.signed_in(role)
    edition = item.submission.passage.edition

    urls = [*_iter_wagtail_urls(edition.page), f"/admin/governance/records/edition/{edition.pk}/"]
    assert [each for each in urls if SECRET in answers.response_text(client.get(each))] == []


def test_the_lead_officer_finds_the_page_of_a_private_text(committee, item):
    lead = officers.signed_in(committee.lead, role="Lead officer")

    assert SECRET in answers.response_text(lead.get(f"{reverse('wagtailadmin_pages:search')}?q=and"))


def test_the_sidebar_lists_a_private_text_only_for_those_who_can_read_it(committee, item):
    page = item.submission.passage.edition.page
    siblings = reverse("wagtailadmin_api:explorer", args=[page.get_parent().pk])
    lead = officers.signed_in(committee.lead, role="Lead officer")
    editor = accounts.signed_in("Editor")

    assert SECRET in lead.get(siblings).text
    assert editor.get(siblings).json()["children"] == {"count": 0, "items": []}
    assert editor.get(reverse("wagtailadmin_api:explorer", args=[page.pk])).status_code == 404
    assert Client().get(siblings).status_code == 302


def test_access_rights_use_a_fixed_number_of_queries(committee, item):
    for_little = _count_queries(OfficerRedactor(officers.account("before")))
    for name in ("Schools Forum", "Cabinet", "Health Scrutiny"):
        other = making.board(name, kind=LegalKind.COUNCIL_COMMITTEE)
        private_session.make_item_private(
            agenda_item=making.item(other, held=False),
            access=Access.EXEMPT,
            exempt_paragraph=3,
            public_title="A contract",
            closed_reason="It would harm them.",
            by=other.clerk,
        )

    for_more = _count_queries(OfficerRedactor(officers.account("after")))
    once_more = _count_queries(OfficerRedactor(officers.account("later")))

    assert for_more == for_little == 37
    # Each user's posts are queried, and so are the table versions outside a request. The private rows are cached.
    assert once_more == 5


@pytest.mark.only_on("postgresql", reason="SQLite compiles no question")
def test_postgresql_jit_is_off(db):
    with connection.cursor() as cursor:
        cursor.execute("SHOW jit")

        assert cursor.fetchone() == ("off",)


def test_rolled_back_exemption_is_not_cached(send_board):
    officer = officers.account("somebody")
    item, before = making.item(send_board, held=False), OfficerRedactor(officer).rights.private

    with transaction.atomic():
        ground = {"access": Access.NOT_FOR_PUBLICATION, "public_title": "A lease", "closed_reason": "It is not agreed."}
        private_session.make_item_private(agenda_item=item, by=send_board.clerk, **ground)
        assert f"agendaitem:{item.pk}" in OfficerRedactor(officer).rights.private
        transaction.set_rollback(True)

    assert OfficerRedactor(officer).rights.private == before


def _count_queries(reading: OfficerRedactor) -> int:
    with CaptureQueriesContext(connection) as queries:
        assert reading.rights.private
        assert not reading.rights.hidden
        assert reading.rights.pages
    return len(queries)
