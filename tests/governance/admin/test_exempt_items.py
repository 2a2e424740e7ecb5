"""What was taken in private is read in the admin by right of a body, and by nobody else, at any address."""

from collections.abc import Iterator
from urllib.parse import quote_plus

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
from governance.bodies.actions import appointments, registers
from governance.decisions.actions import amend, confirm
from governance.files import actions as file_actions
from governance.ledger import chain, visibility
from governance.ledger.serializers import subject_of
from governance.meetings.actions import action_items, attendance, papers, private_session, schedule, work_programme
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
from governance.models.base import UngovernedWrite
from governance.models.redaction.reader import as_officer
from governance.redaction import actions as redaction_actions
from governance.redaction import permissions as redaction_permissions
from governance.redaction.permissions import OfficerReading
from governance.states import Outcome
from tests import answers
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.governance.support import approval_rounds, officers, url_walk

pytestmark = pytest.mark.django_db

SECRET = "Larkspur"
MORE = "Only members and officers of the Health Board can read the full text."


@pytest.fixture(scope="module")
def standing(once_a_module):
    committee = making.board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE)
    return {"committee": committee, "item": _exempt_item(committee)}


@pytest.fixture
def item(beginning) -> AgendaItem:
    return beginning["item"]


def _exempt_item(committee) -> AgendaItem:
    """With everything that can hang on it, each with the secret in its words."""
    edition = making.draft(committee, f"What {SECRET} asks.", titled=f"{SECRET} and us", slug=f"{slugify(SECRET)}-road")
    Page.objects.get(pk=edition.page_id).move(StrategiesPage.objects.get(), "last-child")
    edition.refresh_from_db()
    submission = making.submit(edition, making.route(committee), committee)
    item = making.item(committee, submission, held=False)
    paper = file_actions.keep_file(name=f"{SECRET}.pdf", data=pdf("the contract"), by=committee.clerk)
    papers.attach_paper(agenda_item=item, title=f"What {SECRET} offers", file=paper, by=committee.clerk)
    private_session.make_item_private(
        agenda_item=item,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        public_title="A contract",
        closed_reason=f"It would harm {SECRET}.",
        by=committee.clerk,
    )
    schedule.hold_meeting(meeting=item.meeting, by=committee.clerk)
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


def leaking(client: Client, item: AgendaItem, words: str) -> list[str]:
    """The addresses at which the words are read, as they are or in an address that is made of them."""
    found = []
    for address in url_walk.of_the_admin(item, words=words):
        response = client.get(address)
        assert response.status_code < 500, address
        text = answers.response_text(response).replace(f"q={quote_plus(words)}", "").replace(f'value="{words}"', "")
        text = text.replace(f"“{words}”", "").replace(f"<em>{words}</em>", "")
        if words in text or f"{slugify(words)}-road" in text:
            found.append(address)
    return found


def stranger(role: str, *, post: Post = Post.CLERK):
    """Somebody who acts for another board."""
    other = making.board("Schools Forum")
    person = {Post.CLERK: other.clerk, Post.LEAD_OFFICER: other.lead}[post]
    return officers.signed_in(person, role=role)


@pytest.mark.slow
@pytest.mark.parametrize("role", ["Governance officer", "Administrator", "Editor"])
def test_what_is_exempt_is_read_at_no_address_by_who_acts_for_another_body(item, monitoring, role):
    # Where something is withheld, rows are read as the public would read them as well.
    elsewhere = making.member(making.board("Forum").body, Seat.OTHER, "Ana Elsewhere")
    redaction_actions.withhold(subject=elsewhere, ground=Withholding.Ground.PERSONAL, note="She asked.", by=monitoring)
    client = stranger(role) if role == "Governance officer" else officers.of_role(role)

    assert leaking(client, item, SECRET) == []


def test_they_read_the_lawful_public_part_and_that_there_is_more(item):
    client = stranger("Governance officer")

    page = officers.text(client.get(reverse("governance_admin:meeting", args=[item.meeting_id])))
    decision = officers.text(
        client.get(reverse("governance_decisions_modeladmin_inspect", args=[item.decisions.get().pk]))
    )

    assert "A contract" in page
    assert MORE in page
    assert MORE in decision


@pytest.mark.slow
@pytest.mark.parametrize("who", ["clerk", "chair", "lead", "member", "monitoring officer", "data protection officer"])
def test_those_with_a_post_or_seat_there_and_the_councils_officers_read_it(committee, item, who):
    meeting = reverse("governance_admin:meeting", args=[item.meeting_id])

    assert SECRET in officers.text(_entitled(committee, who).get(meeting))


def test_an_auditor_reads_it_and_a_superuser_does_not(item):
    meeting = reverse("governance_admin:meeting", args=[item.meeting_id])
    administrator = get_user_model().objects.create_superuser("root@example.org")
    superuser = Client()
    superuser.force_login(administrator)

    assert SECRET in officers.text(officers.of_role("Auditor").get(meeting))
    assert SECRET not in answers.response_text(superuser.get(meeting))


def test_the_lead_officer_opens_the_draft_and_who_has_no_right_there_does_not(committee, item):
    draft = reverse("wagtailadmin_pages:view_draft", args=[item.submission.passage.edition.page_id])
    lead = officers.signed_in(committee.lead, role="Lead officer")

    assert SECRET in officers.text(lead.get(draft))
    assert SECRET not in answers.response_text(stranger("Lead officer", post=Post.LEAD_OFFICER).get(draft))
    assert SECRET not in answers.response_text(officers.of_role("Editor").get(draft))


def test_a_private_text_is_copied_by_nobody(committee, item):
    """Nobody would know of the copy that it is private."""
    page = item.submission.passage.edition.page
    to = {"new_title": "Copy", "new_slug": "copy", "new_parent_page": page.get_parent().pk}

    officers.signed_in(committee.lead, role="Lead officer").post(reverse("wagtailadmin_pages:copy", args=[page.pk]), to)

    assert not Page.objects.filter(slug="copy").exists()


@pytest.mark.slow
@pytest.mark.parametrize("is_pinned", [False, True])
def test_what_is_changed_in_a_private_text_is_read_by_the_people_of_its_body_alone(committee, item, is_pinned):
    """As a draft, and once it is pinned to meet a condition: no body has that before it."""
    edition = item.submission.passage.edition
    making.write(edition, f"{SECRET} pays less.", author=committee.lead)
    if is_pinned:
        pin = amend.amend_under(decision=item.decisions.get(), by=committee.lead)
        assert f"pin:{pin.pk}" in visibility.grounds()
    page = reverse("governance_admin:edition", args=[edition.pk])

    assert "pays less" in answers.response_text(officers.signed_in(committee.clerk, role="Governance officer").get(page))
    assert "pays less" not in answers.response_text(stranger("Governance officer").get(page))


@pytest.mark.slow
def test_a_body_reads_the_text_that_it_changed_also_while_the_one_before_is_asked_again(committee):
    scrutiny, edition = making.board("Scrutiny", kind=LegalKind.COUNCIL_COMMITTEE), making.draft(committee)
    making.submit(edition, making.route(committee, scrutiny), committee)
    private = {"exempt_paragraph": 3, "public_title": "A contract", "closed_reason": "It would harm them."}
    first = making.item(committee, making.waiting(edition))
    private_session.make_item_private(agenda_item=first, access=Access.EXEMPT, by=committee.clerk, **private)
    making.settle(committee, making.record(committee, first))
    item = making.item(scrutiny, making.waiting(edition))
    making.write(edition, f"{SECRET} pays less.", author=committee.lead)
    changed = amend.amend_in_meeting(agenda_item=item, by=committee.lead)
    assert _who_reads(changed) == {"Health Board", "Scrutiny"}

    making.settle(scrutiny, making.record(scrutiny, item, amended=changed))

    assert making.waiting(edition).pin == changed
    assert _who_reads(changed) == {"Health Board", "Scrutiny"}


def _who_reads(pin):
    (found,) = redaction_permissions.readers_of([subject_of(pin)]).values()
    return {each.name for each in found}


def _entitled(committee, who):
    if who in {"clerk", "chair", "lead"}:
        return officers.signed_in(getattr(committee, who), role="Governance officer")
    person = making.person("Noor Entitled", signs_in=True)
    if who == "member":
        appointments.seat_member(
            person=person, body=committee.body, seat=Seat.NHS, valid_from=making.LONG_AGO, by=making.BY
        )
    else:
        post = Post.MONITORING_OFFICER if who == "monitoring officer" else Post.DATA_PROTECTION_OFFICER
        appointments.appoint(person=person, body=None, post=post, valid_from=making.LONG_AGO, by=making.BY)
    return officers.signed_in(person, role="Governance officer")


def test_a_seat_that_has_ended_gives_no_right(committee, item):
    member = making.member(committee.body, Seat.NHS, "Noor Former")
    registers.enter(row=_with_account(member.person), by=making.BY)
    appointments.end(dated=member, on=making.LONG_AGO, by=making.BY)
    client = officers.signed_in(Person.objects.get(name="Noor Former"), role="Governance officer")

    assert SECRET not in officers.text(client.get(reverse("governance_admin:meeting", args=[item.meeting_id])))


def _with_account(person: Person) -> Person:
    person.user = officers.account("former")
    return person


def test_a_body_before_which_the_text_was_put_reads_what_was_decided_on_it(item):
    other = making.board("Cabinet")
    passage = item.submission.passage
    with chain.write_transaction():
        item.submission.pk, item.submission.stage, item.submission.body = None, 2, other.body
        item.submission._state.adding = True
        chain.save_with_entry(item.submission, action="submission.proposed", by=making.BY)

    reading = OfficerReading(other.clerk.user)

    assert passage.submissions.count() == 2
    assert f"decision:{item.decisions.get().pk}" not in reading.rights.private
    assert f"agendaitem:{item.pk}" not in reading.rights.private


def test_a_row_that_was_read_without_right_is_not_saved(item):
    with as_officer(OfficerReading(officers.account("nobody"))):
        read = Meeting.objects.get(pk=item.meeting_id).agenda.get()

    assert SECRET not in read.closed_reason
    with pytest.raises(UngovernedWrite), transaction.atomic():
        read.save()


def test_whoever_asks_the_ledger_is_checked_against_what_is_held(item):
    with as_officer(OfficerReading(officers.account("nobody"))):
        assert integrity.verify().is_whole
        assert chain.matches_ledger(Decision.objects.get())
    assert LedgerEntry.objects.exists()


@pytest.fixture
def attached(committee):
    """The file of a text that a committee took in private."""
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
def test_the_file_of_a_private_text_is_opened_and_named_nowhere_without_right(attached, role):
    client = stranger(role) if role == "Governance officer" else officers.of_role(role)
    addresses = ["/admin/documents/", "/admin/documents/chooser/", "/admin/api/main/documents/"]
    of_the_file = [f"/admin/documents/{act}/{attached.pk}/" for act in ("edit", "usage", "delete")]

    assert client.get(attached.url).status_code == 404
    leaking = [each for each in (*addresses, *of_the_file) if SECRET in answers.response_text(client.get(each))]
    assert leaking == []


def test_the_lead_officer_opens_the_file_of_a_private_text(committee, attached):
    lead = officers.signed_in(committee.lead, role="Lead officer")

    assert b"".join(lead.get(attached.url).streaming_content) == b"what it costs"
    assert SECRET in answers.response_text(lead.get("/admin/documents/"))


def _of_pages(page: Page) -> Iterator[str]:
    """Every list, search, report and question in which Wagtail names pages."""
    for name in ("wagtailadmin_explore", "wagtailadmin_choose_page_child"):
        yield from (reverse(name, args=[each.pk]) for each in (page.get_parent(), page))
    yield f"{reverse('wagtailadmin_pages:search')}?q=and"
    yield f"{reverse('wagtailadmin_choose_page_search')}?q=and"
    yield f"/admin/api/main/pages/?child_of={page.get_parent().pk}"
    yield f"/admin/api/main/pages/{page.pk}/"
    for report in ("site-history", "page-types-usage", "workflow", "workflow_tasks", "locked", "aging-pages"):
        yield from (f"/admin/reports/{report}/", f"/admin/reports/{report}/?export=csv")
    yield reverse("wagtailadmin_pages:type_use", args=["cms", "strategypage"])
    yield reverse("wagtailadmin_pages:move_confirm", args=[page.pk, page.get_parent().pk])
    for action in ("publish", "unpublish", "move", "delete"):
        yield f"{reverse('wagtail_bulk_action', args=['wagtailcore', 'page', action])}?id={page.pk}"


@pytest.mark.slow
@pytest.mark.parametrize("role", ["Editor", "Lead officer", "Administrator"])
def test_wagtail_names_no_page_whose_text_is_private_to_whoever_asks(item, role):
    client = stranger(role, post=Post.LEAD_OFFICER) if role == "Lead officer" else officers.of_role(role)
    edition = item.submission.passage.edition

    addresses = [*_of_pages(edition.page), f"/admin/governance/records/edition/{edition.pk}/"]
    assert [each for each in addresses if SECRET in answers.response_text(client.get(each))] == []


def test_the_lead_officer_finds_the_page_of_a_private_text(committee, item):
    lead = officers.signed_in(committee.lead, role="Lead officer")

    assert SECRET in answers.response_text(lead.get(f"{reverse('wagtailadmin_pages:search')}?q=and"))


def test_what_an_officer_may_read_is_asked_in_as_many_queries_however_much_there_is(committee, item):
    making.person("Somebody new")  # what was kept of before is worked out anew
    for_little = _queries(OfficerReading(officers.account("before")))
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

    for_more = _queries(OfficerReading(officers.account("after")))
    once_more = _queries(OfficerReading(officers.account("later")))

    assert for_more == for_little == 11
    # Whose they are is asked again; what is kept from them only once something else is entered.
    assert once_more == 5


@pytest.mark.only_on("postgresql", reason="SQLite compiles no question")
def test_postgresql_does_not_compile_for_a_minute_what_it_answers_at_once(db):
    with connection.cursor() as cursor:
        cursor.execute("SHOW jit")

        assert cursor.fetchone() == ("off",)


def test_what_is_private_in_a_change_that_is_taken_back_is_remembered_by_nobody(send):
    officer = officers.account("somebody")
    item, before = making.item(send, held=False), OfficerReading(officer).rights.private

    with transaction.atomic():
        ground = {"access": Access.NOT_FOR_PUBLICATION, "public_title": "A lease", "closed_reason": "It is not agreed."}
        private_session.make_item_private(agenda_item=item, by=send.clerk, **ground)
        assert f"agendaitem:{item.pk}" in OfficerReading(officer).rights.private
        transaction.set_rollback(True)

    assert OfficerReading(officer).rights.private == before


def _queries(reading: OfficerReading) -> int:
    with CaptureQueriesContext(connection) as asked:
        assert reading.rights.private
        assert not reading.rights.hidden
        assert reading.rights.pages
    return len(asked)
