"""Building, publishing and correcting the annual report."""

import csv
import io
from datetime import date
from typing import Any

import pytest
from bs4 import BeautifulSoup
from django.core.exceptions import ValidationError
from django.test import Client
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st
from wagtail.models import PageLogEntry

from cms.bootstrap.site import create_home_page, create_strategies_page
from cms.models import LocalOfferReportPage, StrategiesPage, User
from governance.bodies.actions import registers
from governance.core.ledger.actors import Command
from governance.documents.actions import editions
from governance.models import Body, Document, Edition
from governance.signals import draft_discarded
from governance.states import EditionState
from localoffer.coverage.selectors import get_checklist
from localoffer.exceptions import ActionError
from localoffer.feedback.actions import answer, record_change, withdraw
from localoffer.lib.stored_reports import deserialize_report, serialize_report
from localoffer.models import (
    AnnualReport,
    Comment,
    CommentState,
    Consultation,
    ConsultedGroup,
    CoverageRow,
    Ground,
    Location,
    OfferReview,
    Service,
    ServiceAtLocation,
    ServiceTerm,
    Term,
)
from localoffer.reports.actions import correct_report, create_report_draft, freeze_report
from localoffer.reports.annual_report import NO_RECORDS, build_annual_report
from localoffer.reports.exports import as_csv
from search.unmet_needs.actions import count_unmet_need
from search.unmet_needs.summary import SearchSummary
from signpost.dates import AcademicYear
from tests.accounts import signed_in
from tests.errors import raises_code
from tests.localoffer.support.council import TODAY, page, text
from tests.localoffer.support.editors import dashboard_links, form_of

pytestmark = pytest.mark.usefixtures("offer")
LAST = AcademicYear(2025)  # TODAY is in November 2026
THIS = AcademicYear(2026)
PUBLIC_URL = "/local-offer/annual-report/2025-26/"
ADMIN_URL = "/admin/annual_reports/2025-26/"


@pytest.fixture
def offer(directory: None, settings) -> None:
    """A Local Offer with its checklist and consultees but no listings, on a fixed date."""
    settings.TODAY = TODAY


@pytest.fixture
def editor(offer: None) -> Client:
    return signed_in("Editor")


def get_user() -> User:
    return User.objects.get_or_create(email="editor@example.org")[0]


def create_comment(received: date, answered: date | None = None, **more: object) -> Comment:
    """Create a comment, which is published with a response if `answered` is given."""
    response_fields = {
        "public_words": "The ramp was shut.",
        "response": "It was being mended.",
        "action": "We will open it.",
    }
    state = CommentState.ANSWERED if answered else CommentState.WAITING
    fields = {"about_name": "Quill Pool", "theme": "access", "words": "x", "state": state, "due_on": received}
    fields |= response_fields if answered else {}
    return Comment.objects.create(
        token=f"c{Comment.objects.count()}", received_on=received, answered_on=answered, **fields | more
    )


def create_review(year: AcademicYear = LAST) -> OfferReview:
    review = OfferReview(begins=year.begins, reviewed_on=year.last, how_families_took_part="Two evenings.")
    parents = ConsultedGroup.objects.get(code="parents")
    review.consultations.add(Consultation(group=parents, how="A survey", said="Fewer abbreviations."))
    review.save()
    return review


def figures(year: AcademicYear = LAST) -> dict[tuple[str, str, str], str]:
    """Return the report's values, keyed by (part, row, column)."""
    rows = csv.DictReader(io.StringIO(as_csv(build_annual_report(year, today=TODAY))))
    return {(row["part"], row["what"], row["column"]): row["value"] for row in rows}


def create_report_document() -> Document:
    create_strategies_page(create_home_page())
    board = registers.save_record(row=Body(name="Board", slug="board"), by=Command("test"))
    return editions.create_document(
        title="Local Offer annual report",
        slug="local-offer-report",
        kind=Document.Kind.LOCAL_OFFER_REPORT,
        overseen_by=board,
        by=Command("test"),
    )


# The year


@given(st.integers(2000, 2098))
def test_academic_year_slug_round_trips(begins: int) -> None:
    assert AcademicYear.from_slug(AcademicYear(begins).slug) == AcademicYear(begins)


@pytest.mark.parametrize("slug", ["2025", "2025-27", "2025-2026", "1925-26", "x", ""])
def test_invalid_academic_year_is_rejected(client: Client, slug: str) -> None:
    with pytest.raises(ValueError, match="academic year"):
        AcademicYear.from_slug(slug)


# Content


def test_comments_are_counted_by_year(client: Client) -> None:
    create_comment(date(2025, 8, 20), date(2025, 9, 10))  # received the year before
    create_comment(date(2026, 3, 1), date(2026, 3, 20))
    create_comment(date(2026, 8, 31))
    create_comment(date(2026, 9, 1), date(2026, 9, 2))  # the following year
    ground = {"state": CommentState.NOT_PUBLISHED, "ground": Ground.OWN_SERVICE}
    create_comment(date(2026, 4, 1), date(2026, 4, 2), **ground)

    values = figures()

    counts = {what: value for (part, what, _), value in values.items() if part == "What you told us"}
    assert counts["Received"] == "3"
    assert counts["Answered and published"] == "2"
    assert counts["Answered, not published: it is about the help that one person gets"] == "1"
    assert counts["Waiting for an answer"] == "1"
    assert sum(what.startswith("Comment ") for what in counts) == 2


def test_report_has_no_unpublished_text_or_contact_details() -> None:
    create_comment(date(2026, 3, 1), words="Samira Khan of CV6 1AA", contact="samira@example.org")
    create_comment(date(2026, 3, 1), date(2026, 3, 2), words="I am Samira Khan", contact="samira@example.org")

    content = as_csv(build_annual_report(LAST, today=TODAY))

    assert "Samira" not in content
    assert "samira" not in content
    assert "The ramp was shut." in content


def test_change_is_reported_in_the_year_it_was_made() -> None:
    changed = {"changed": "The ramp is open.", "changed_address": "/local-offer/", "changed_on": date(2026, 9, 3)}
    comment = create_comment(date(2026, 8, 1), date(2026, 8, 2), **changed)

    what = f"Comment {comment.pk}: Quill Pool"
    assert ("What changed", what, "We did on 3 September 2026") not in figures(LAST)
    assert figures(THIS)["What changed", what, "We did on 3 September 2026"] == "The ramp is open."


def test_coverage_and_freshness_match_their_pages() -> None:
    CoverageRow.objects.filter(code="LO44").update(listings_needed=1)
    topic = Term.objects.get(vocabulary__code="topic", code="things-to-do")
    for name, checked_on in (("Swimming", TODAY), ("Football", date(2025, 1, 10))):
        service = Service.objects.create(name=name, statutory=["LO44"], checked_on=checked_on)
        ServiceTerm.objects.create(service=service, term=topic)

    values = figures()

    part = "What the Local Offer covers"
    lines = dict(get_checklist().groups)["Social care"]
    assert values[part, "Social care", "Covered"] == str(sum(line.standing == "covered" for line in lines)) == "1"
    # One of the two listings is overdue for confirmation.
    assert values["How up to date listings are", "Things to do", "Overdue"] == "1"
    assert values["How up to date listings are", "Things to do", "Share overdue"] == "50%"


def test_unmet_needs_cover_the_year_and_suppress_small_numbers() -> None:
    for month, code, times in (
        (date(2026, 3, 1), "autism", 6),
        (date(2026, 4, 1), "autism", 5),
        (date(2026, 4, 1), "adhd", 3),
        (date(2026, 10, 1), "autism", 50),
    ):
        count_unmet_need(asking=SearchSummary((("need", code),), "5-10", "CV6"), month=month, times=times)

    values = figures()

    part = "What families could not find"
    assert values[part, "Autism", "Times"] == "11"
    assert values[part, "ADHD", "Times"] == "fewer than 5, or withheld"


def test_review_lists_consulted_and_unconsulted_groups() -> None:
    create_review()

    paper = build_annual_report(LAST, today=TODAY)

    assert figures()["Consultation", "Parents and carers", "What they said"] == "Fewer abbreviations."
    not_consulted = paper.parts[-1].lines
    assert "NHS England" in not_consulted
    assert "Parents and carers" not in not_consulted


def test_report_serialisation_round_trips() -> None:
    create_review()
    create_comment(date(2026, 3, 1), date(2026, 3, 2))

    paper = build_annual_report(LAST, today=TODAY)

    assert deserialize_report(serialize_report(paper)) == paper


# Publishing


def test_publishing_requires_a_finished_year_and_a_review() -> None:
    with raises_code(ActionError, "review_required"):
        freeze_report(LAST, by=get_user())
    create_review(THIS)
    with raises_code(ActionError, "year_not_ended"):
        freeze_report(THIS, by=get_user())
    create_review(LAST)
    freeze_report(LAST, by=get_user())
    with raises_code(ActionError, "already_published"):
        freeze_report(LAST, by=get_user())


def test_published_report_is_immutable() -> None:
    create_review()
    create_comment(date(2026, 3, 1), date(2026, 3, 2))
    before = as_csv(build_annual_report(LAST, today=TODAY))
    report = freeze_report(LAST, by=get_user())

    Comment.objects.update(public_words="Other outcomes.")
    Service.objects.create(name="New", statutory=["LO44"])
    CoverageRow.objects.filter(code="LO01").delete()
    OfferReview.objects.all().delete()

    report.refresh_from_db()
    assert as_csv(report.paper) == before != as_csv(build_annual_report(LAST, today=TODAY))
    report.values = {}
    with pytest.raises(ValidationError):
        report.save()


def test_report_becomes_a_draft_edition() -> None:
    document = create_report_document()
    create_review()
    create_comment(date(2026, 3, 1), date(2026, 3, 2), response="One.\nTwo <b>three</b>.")
    report = freeze_report(LAST, by=get_user())

    create_report_draft(report, by=get_user())
    Comment.objects.update(public_words="Other outcomes.")

    edition = Edition.objects.get(document=document)
    assert (edition.slug, edition.period, edition.state) == ("2025-26", "2025/26", EditionState.DRAFTING)
    drafted = LocalOfferReportPage.objects.get(pk=edition.page_id)
    assert drafted.get_parent().specific_class is StrategiesPage
    assert not drafted.live
    assert drafted.validate_draft() == []
    draft_text = text(BeautifulSoup(drafted.readable_html(), "html.parser"))
    for *_, value in map(tuple, csv.reader(io.StringIO(as_csv(report.paper)))):
        assert " ".join(value.split()) in draft_text or value == "value"
    with raises_code(ActionError, "draft_exists"):
        create_report_draft(report, by=get_user())

    draft_discarded.send(sender=Edition, page=edition.page)
    report.refresh_from_db()
    assert report.page is None


def test_draft_requires_a_governance_document() -> None:
    create_strategies_page(create_home_page())
    create_review()
    report = freeze_report(LAST, by=get_user())

    with raises_code(ActionError, "draft_not_created"):
        create_report_draft(report, by=get_user())

    assert not LocalOfferReportPage.objects.exists()


# Public pages


def test_only_published_reports_are_public(client: Client) -> None:
    page(client, PUBLIC_URL, status=404)
    create_review()
    create_comment(date(2026, 3, 1), date(2026, 3, 2))
    freeze_report(LAST, by=get_user())

    soup = page(client, PUBLIC_URL)

    assert "The ramp was shut." in text(soup)
    assert "Published 24 November 2026" in text(soup)
    assert page(client, "/local-offer/annual-report/").select_one(f"a[href='{PUBLIC_URL}']")
    assert page(client, "/have-your-say/you-said-we-did/").select_one("a[href='/local-offer/annual-report/']")
    page(client, "/local-offer/annual-report/2026-27/", status=404)
    page(client, "/local-offer/annual-report/2025-27/", status=404)
    rows = client.get(f"{PUBLIC_URL}report.csv").content.decode("utf-8-sig")
    assert "What you told us,Received,Comments,1" in rows
    pdf = client.get(f"{PUBLIC_URL}report.pdf")
    assert pdf.status_code == 404 or pdf.content.startswith(b"%PDF-")


@pytest.mark.parametrize(("day", "counts"), [(date(2027, 9, 1), True), (date(2027, 12, 1), False)])
def test_report_counts_towards_coverage_for_a_year(settings: Any, day: date, counts: bool) -> None:
    create_review()
    report = freeze_report(LAST, by=get_user())

    settings.TODAY = day

    line = next(each for each in get_checklist().lines if each.row.code == "LO48")
    assert (str(report) in [guide.name for guide in line.guides]) == counts


def test_withdrawn_comment_is_omitted(client: Client) -> None:
    create_review()
    comment = create_comment(date(2026, 3, 1), date(2026, 3, 2))
    freeze_report(LAST, by=get_user())

    withdraw(comment=comment)

    content = text(page(client, PUBLIC_URL))
    assert "The ramp was shut." not in content
    assert "1 comment in this report is no longer public, " in content
    assert "The ramp was shut." not in client.get(f"{PUBLIC_URL}report.csv").content.decode()
    assert AnnualReport.objects.get().paper.comments == {comment.pk}


@pytest.mark.parametrize("now", ["", "The ramp is mended."])
def test_removed_or_reworded_change_is_omitted(client: Client, now: str) -> None:
    create_review()
    changed = {"changed": "Sam mended the ramp.", "changed_on": date(2026, 3, 9)}
    comment = create_comment(date(2026, 3, 1), date(2026, 3, 2), **changed)
    freeze_report(LAST, by=get_user())
    assert "Sam mended the ramp." in text(page(client, PUBLIC_URL))

    record_change(comment=comment, changed=now, changed_address="", by=get_user())

    content = text(page(client, PUBLIC_URL))
    assert "Sam mended the ramp." not in content
    assert "The ramp was shut." in content  # the comment and its response remain


def test_newly_confidential_address_is_omitted(client: Client) -> None:
    create_review()
    service = Service.objects.create(name="Club at 12 Quiet Road")
    home = Location.objects.create(address_1="12 Quiet Road", postal_code="CV6 1AA")
    ServiceAtLocation.objects.create(service=service, location=home)
    create_comment(date(2026, 3, 1), date(2026, 3, 2), service=service, about_name=service.name)
    freeze_report(LAST, by=get_user())
    assert "12 Quiet Road" in text(page(client, PUBLIC_URL))

    home.mask_exact_address = True
    home.save()

    assert "12 Quiet Road" not in text(page(client, PUBLIC_URL))


def test_comment_edited_to_remove_a_name_is_omitted(client: Client) -> None:
    create_review()
    named, unchanged = (
        create_comment(date(2026, 3, 1), date(2026, 3, 2), public_words=f"{who} fell.") for who in ("Zoe", "He")
    )
    freeze_report(LAST, by=get_user())
    record_change(comment=unchanged, changed="The ramp is mended.", changed_address="", by=get_user())
    assert "Zoe fell." in text(page(client, PUBLIC_URL))

    answer(comment=named, public_words="A child fell.", response=named.response, action=named.action, by=get_user())

    content = text(page(client, PUBLIC_URL))
    assert ("Zoe fell." in content, "He fell." in content) == (False, True)


def test_correction_supersedes_the_original_and_links_to_it(client: Client) -> None:
    review = create_review()
    first = freeze_report(LAST, by=get_user())
    review.how_families_took_part = "Three evenings."
    review.save()

    second = correct_report(first, wrong="We met three times, not twice", by=get_user())

    new = "/local-offer/annual-report/2025-26-version-2/"
    old = page(client, PUBLIC_URL)
    assert "Two evenings." in text(old)
    assert "What was wrong: We met three times, not twice." in text(old)
    assert old.select_one(f".govuk-notification-banner a[href='{new}']")
    corrected = page(client, new)
    assert "Three evenings." in text(corrected)
    assert not corrected.select(".govuk-notification-banner")
    assert corrected.select_one(f"main a[href='{PUBLIC_URL}']")
    assert "Two evenings." in client.get(f"{PUBLIC_URL}report.csv").content.decode()
    assert "Three evenings." in client.get(f"{new}report.csv").content.decode()
    listed = page(client, "/local-offer/annual-report/").main
    assert [each["href"] for each in listed.select("ul a")] == [new]
    for slug in ("2025-26-version-1", "2025-26-version-02", "2025-26-version-3", "2025-26-version-x"):
        page(client, f"/local-offer/annual-report/{slug}/", status=404)
    with raises_code(ActionError, "already_corrected"):
        correct_report(first, wrong="Twice", by=get_user())
    assert [second] == list(AnnualReport.objects.latest_versions())


def test_withheld_versions_are_not_readable(client: Client) -> None:
    review = create_review()
    review.how_families_took_part = "Zoe Quill helped."
    review.save()
    first = freeze_report(LAST, by=get_user())
    second = correct_report(first, wrong="A figure.", by=get_user())
    OfferReview.objects.update(how_families_took_part="A girl helped.")

    correct_report(second, wrong="It named a child.", withholds=True, by=get_user())

    for report in (first, second):
        old = page(client, report.get_absolute_url())
        assert "This version is no longer available." in text(old)
        assert "Zoe" not in text(old)
        assert "Zoe" not in client.get(f"{report.get_absolute_url()}report.csv").content.decode()
    assert "A girl helped." in text(page(client, "/local-offer/annual-report/2025-26-version-3/"))


def test_corrected_draft_follows_the_original_edition() -> None:
    create_report_document()
    create_review()
    first = freeze_report(LAST, by=get_user())
    create_report_draft(first, by=get_user())

    create_report_draft(correct_report(first, wrong="A figure.", by=get_user()), by=get_user())

    before, after = Edition.objects.order_by("pk")
    assert (after.slug, after.predecessor) == ("2025-26-version-2", before)


# Admin


def test_an_editor_writes_the_review_and_freezes_the_report(editor: Client) -> None:
    create_report_document()
    create_comment(date(2026, 3, 1))
    assert dashboard_links(editor)["1 annual report to publish: 2025/26"] == "/admin/annual_reports/"
    assert "Complete the Local Offer review first" in text(page(editor, ADMIN_URL))
    form = form_of(editor, ADMIN_URL)
    parents = ConsultedGroup.objects.get(code="parents")
    consultation = {
        "consultations-TOTAL_FORMS": "1",
        "consultations-0-group": str(parents.pk),
        "consultations-0-how": "A survey",
        "consultations-0-ORDER": "1",
    }
    editor.post(ADMIN_URL, form | {"reviewed_on": "2026-07-01"} | consultation)
    assert OfferReview.objects.get(begins=2025).consultations.get().group == parents
    assert "Ready to publish" in text(page(editor, "/admin/annual_reports/"))
    editor.post(reverse("consulted_groups:delete", args=[parents.pk]))
    assert ConsultedGroup.objects.contains(parents)

    editor.post(f"{ADMIN_URL}publish/")
    editor.post(f"{ADMIN_URL}create-draft/")

    report = AnnualReport.objects.get()
    assert report.begins == 2025
    assert report.page is not None
    shown = page(editor, ADMIN_URL)
    assert shown.select_one(f"a[href='{PUBLIC_URL}']")
    assert not shown.select("form[action$='publish/']")
    status = "Published on 24 November 2026. Not yet submitted for approval."
    assert status in text(shown)
    assert status in text(page(editor, "/admin/annual_reports/"))
    assert Edition.objects.get().status_label == "Not yet submitted for approval"
    assert editor.get(f"{ADMIN_URL}file/csv/").status_code == 200


def test_correction_form_keeps_input_and_ignores_double_submit(editor: Client) -> None:
    create_review()
    freeze_report(LAST, by=get_user())
    assert "The figures update automatically" in text(page(editor, f"{ADMIN_URL}?now"))
    data = {"version": "1", "said": "Ring 01632 960001 to hear what was wrong."}

    html = editor.post(f"{ADMIN_URL}correct/", data).content.decode()

    assert "Remove a phone number from the reason for the correction." in html
    assert data["said"] in html
    for _ in range(2):  # double submission
        editor.post(f"{ADMIN_URL}correct/", data | {"said": "A figure."})
    assert list(AnnualReport.objects.values_list("version", "corrects")) == [(2, "A figure."), (1, "")]


def test_auditor_cannot_publish(editor: Client) -> None:
    create_review()
    auditor = signed_in("Auditor")

    assert not page(auditor, ADMIN_URL).select("form[action$='publish/']")
    assert auditor.post(f"{ADMIN_URL}publish/").status_code == 302
    assert not AnnualReport.objects.exists()
    auditor.post(ADMIN_URL, form_of(editor, ADMIN_URL) | {"what_changed": "Nothing."})
    assert OfferReview.objects.get().what_changed != "Nothing."


def test_a_review_that_is_left_blank_is_removed(editor: Client) -> None:
    OfferReview.objects.create(begins=2025, what_changed="The wrong year.")

    editor.post(ADMIN_URL, form_of(editor, ADMIN_URL) | {"what_changed": ""})

    assert not OfferReview.objects.exists()


@pytest.mark.parametrize(
    ("set_up_on", "is_counted", "is_partial"),
    [("2025-08-01", True, False), ("2026-03-01", True, True), ("2026-09-01", False, False)],
)
def test_no_figures_are_claimed_for_the_time_before_the_site_existed(set_up_on, is_counted, is_partial) -> None:
    PageLogEntry.objects.update(timestamp=f"{set_up_on}T12:00Z")

    report = str(build_annual_report(LAST, today=TODAY).parts)

    assert ("Received" in report) == is_counted
    assert report.count(NO_RECORDS) == (0 if is_counted else 2)
    assert ("1 March 2026" in report) == is_partial


def test_a_year_before_the_site_existed_is_not_ready_to_publish() -> None:
    PageLogEntry.objects.update(timestamp="2026-03-01T12:00Z")

    cells = page(signed_in("Editor"), "/admin/annual_reports/").select(".editor-confirm th + td")

    assert [text(cell) for cell in cells] == ["Year in progress", "Review not complete", "Before this site was set up"]


def test_the_reminder_stays_until_the_report_is_published(editor: Client, settings) -> None:
    PageLogEntry.objects.update(timestamp="2025-03-01T12:00Z")
    settings.TODAY = date(2028, 9, 1)
    OfferReview.objects.create(begins=2026, reviewed_on=date(2027, 7, 1))
    freeze_report(AcademicYear(2026), by=get_user())

    reminders = [line for line in dashboard_links(editor) if "annual report" in line]

    assert reminders == ["1 annual report to publish: 2025/26", "1 annual report to publish: 2027/28"]
    assert "2025/26" in text(page(editor, "/admin/annual_reports/"))
