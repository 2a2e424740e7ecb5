"""The short breaks statement: its listings, text, gaps and approval draft."""

from datetime import date, time

import pytest
from django.test import Client
from jsonschema import Draft202012Validator

from cms.bootstrap.site import create_home_page, create_strategies_page
from cms.models import ShortBreaksStatementPage, User
from governance.approvals.actions.effects.rounds import set_edition_state
from governance.bodies.actions import appointments, registers
from governance.core.ledger import chain
from governance.core.ledger.actors import Command
from governance.documents.actions import editions
from governance.documents.drafting.selectors import get_sent_at
from governance.models import Body, Document, Edition, Post
from governance.states import EditionState
from localoffer.coverage.selectors import CoverageStatus, get_checklist
from localoffer.exceptions import ActionError
from localoffer.imports.actions.run import import_services
from localoffer.models import Kind, Schedule, Season, Service, ShortBreaksStatement, Status, Tier
from localoffer.oruk.openapi import send_schema
from localoffer.reports.actions import create_statement_draft
from localoffer.reports.short_breaks import get_short_breaks, infer_break_kinds
from tests.accounts import signed_in
from tests.errors import raises_code
from tests.factories import governance as making
from tests.localoffer.support.council import TODAY, page, text
from tests.localoffer.support.editors import form_of
from tests.localoffer.support.feeds import a_service
from tests.localoffer.support.oruk_feed import get

PUBLIC_URL = "/local-offer/short-breaks-statement/"
ADMIN_URL = "/admin/short_breaks/"
EVENING, MORNING = time(18), time(9)
NONE_LISTED = "None are listed yet."


@pytest.fixture
def offer(directory: None, settings) -> None:
    settings.TODAY = TODAY


def create_break(name: str, *kinds: str, tier: str = Tier.TARGETED, **more: object) -> Service:
    return Service.objects.create(name=name, short_break=True, short_break_kinds=list(kinds), tier=tier, **more)


def create_statement() -> ShortBreaksStatement:
    return ShortBreaksStatement.objects.create(
        targeted="A child who needs trained staff.",
        how_to_ask="Call us.",
        how_it_suits_carers="Weekends are hardest.",
        carers_said="We asked 70.",
        reviewed_on=date(2026, 10, 1),
        review_by=date(2027, 10, 1),
    )


def create_statement_document() -> Document:
    create_strategies_page(create_home_page())
    board = registers.save_record(row=Body(name="Board", slug="board"), by=Command("test"))
    return editions.create_document(
        title="Short breaks statement",
        slug="short-breaks",
        kind=Document.Kind.SHORT_BREAKS,
        overseen_by=board,
        by=Command("test"),
    )


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("schedule", "kinds"),
    [
        (Schedule(byday="TU", opens_at=MORNING, closes_at=time(12)), {"day"}),
        (Schedule(byday="TU", opens_at=EVENING, closes_at=time(20)), {"evening"}),
        (Schedule(byday="2SA", opens_at=MORNING), {"weekend"}),
        (Schedule(byday="FR", opens_at=EVENING, closes_at=MORNING), {"overnight"}),
        (Schedule(byday="MO,TU", opens_at=MORNING, season=Season.SCHOOL_HOLIDAYS), {"holiday"}),
        (Schedule(byday="SU", opens_at=EVENING), {"weekend", "evening"}),
        (Schedule(), set()),
    ],
)
def test_break_kind_is_inferred_from_schedule(schedule: Schedule, kinds: set[str]) -> None:
    assert set(infer_break_kinds(schedule)) == kinds


def test_selected_kinds_override_inferred_kinds(offer: None) -> None:
    ticked, timed = create_break("Night away", "overnight"), create_break("Club", kind=Kind.ACTIVITY)
    for service in (ticked, timed):
        Schedule.objects.create(service=service, byday="TU", opens_at=EVENING)

    kinds = {each.name: each.kinds for each in get_short_breaks().breaks}

    assert kinds == {"Night away": {"overnight"}, "Club": {"evening", "activity"}}


def test_public_page_shows_breaks_and_gaps(offer: None, client: Client) -> None:
    create_statement()
    club = create_break("Loft Nights", "evening")
    create_break("Hidden House", "overnight", status=Status.INACTIVE)
    Service.objects.create(name="No break", short_break=False)

    soup = page(client, PUBLIC_URL)

    assert soup.select_one(f"a[href='{club.get_absolute_url()}']")
    assert "Hidden House" not in text(soup)
    assert "No break" not in text(soup)
    assert f"Overnight {NONE_LISTED}" in text(soup)
    assert "Last reviewed on 1 October 2026." in text(soup)
    assert get_short_breaks().gaps[0] == "In the day"


def test_phone_number_is_linked(offer: None, client: Client) -> None:
    create_statement()
    ShortBreaksStatement.objects.update(how_to_ask="Call 01632 960120.")

    assert page(client, PUBLIC_URL).select('a[href="tel:01632960120"]')


def test_it_counts_on_the_checklist_while_its_review_is_not_overdue(offer: None, settings) -> None:
    def coverage_status() -> CoverageStatus:
        return next(each.standing for each in get_checklist().lines if each.row.code == "LO53")

    assert coverage_status() == CoverageStatus.MISSING
    create_statement()
    assert coverage_status() == CoverageStatus.COVERED
    settings.TODAY = date(2027, 10, 2)
    assert coverage_status() == CoverageStatus.MISSING
    assert "The statement is overdue for review." in get_short_breaks().to_do(today=settings.TODAY)


@pytest.mark.everyday
def test_draft_is_a_snapshot_of_the_statement(offer: None) -> None:
    editor = User.objects.create_user(email="somebody@example.org")
    document = create_statement_document()
    with raises_code(ActionError, "statement_incomplete"):
        create_statement_draft(by=editor)
    create_statement()
    club = create_break("Loft Nights", "evening")

    create_statement_draft(by=editor)
    club.delete()

    edition = Edition.objects.get(document=document)
    drafted = ShortBreaksStatementPage.objects.get(pk=edition.page_id)
    assert edition.slug == "october-2026"
    assert drafted.validate_draft() == []
    assert "Loft Nights" in drafted.readable_html()
    with raises_code(ActionError, "draft_locked"):  # the same month again, by someone who cannot edit drafts
        create_statement_draft(by=editor)
    with chain.write_transaction():
        set_edition_state(edition=edition, state=EditionState.IN_GOVERNANCE, by=making.BY)
    with raises_code(ActionError, "draft_not_created"):
        create_statement_draft(by=editor)
    assert ShortBreaksStatementPage.objects.count() == 1


def test_editor_edits_the_statement_and_sees_gaps(offer: None) -> None:
    create_statement_document()
    editor = signed_in("Editor")
    create_break("Loft Nights", "evening")
    assert "Add how to apply." in text(page(editor, ADMIN_URL))

    fields = {"how_to_ask": "Call us.", "targeted": "Any child.", "how_it_suits_carers": "Weekends are hardest."}
    refused = editor.post(ADMIN_URL, form_of(editor, ADMIN_URL) | fields | {"send": "yes"})
    assert refused.context["form"].has_error("__all__", "statement_incomplete")
    assert "Weekends are hardest." in refused.text
    editor.post(ADMIN_URL, form_of(editor, ADMIN_URL) | fields | {"reviewed_on": "2026-10-01", "send": "yes"})

    statement = ShortBreaksStatement.objects.get()
    assert statement.page is not None
    assert statement.history.count() >= 2
    content = text(page(editor, ADMIN_URL))
    assert "Add how to apply." not in content
    assert "No short break is listed: overnight." in content
    auditor = signed_in("Auditor")
    assert not page(auditor, ADMIN_URL).select(f"form[action='{ADMIN_URL}']")
    auditor.post(ADMIN_URL, {"how_to_ask": "Do not."})
    assert ShortBreaksStatement.objects.get().how_to_ask == "Call us."


def test_only_sending_changes_the_draft_and_tells_the_lead_officer(offer: None) -> None:
    document = create_statement_document()
    lead = making.person("Lee Lead", signs_in=True)
    appointments.appoint(
        person=lead, body=document.overseen_by, post=Post.LEAD_OFFICER, valid_from=making.LONG_AGO, by=making.BY
    )
    create_statement()
    editor = signed_in("Editor")

    def save(**fields: str) -> str:
        editor.post(ADMIN_URL, form_of(editor, ADMIN_URL) | fields)
        return ShortBreaksStatementPage.objects.get().get_latest_revision_as_object().readable_html()

    assert "Call us." in save(send="yes")
    assert get_sent_at(Edition.objects.get())
    assert "Write to us." not in save(how_to_ask="Write to us.")
    assert "Write to us." in save(send="yes")


@pytest.mark.everyday
@pytest.mark.usefixtures("new_council")
def test_break_kinds_are_imported_and_exported() -> None:
    row = a_service("Night stay", send={"short_break": True, "short_break_kinds": ["overnight"]})
    assert import_services([row], source="them").refused == 0

    shared = get(Client(), f"/services/{row['id']}")

    assert shared["send"]["short_break_kinds"] == ["overnight"]
    Draft202012Validator(send_schema("https://example.org/schema")).validate(shared)


def test_unwritten_statement_says_so_once_and_points_to_help(offer: None, client: Client) -> None:
    main = page(client, PUBLIC_URL).main

    assert text(main).count("not published") == 1
    assert NONE_LISTED not in text(main)
    assert main.select("a[href='/contact/']")
