"""Coverage of the sample council, on the public page and in the admin."""

from datetime import date

import pytest
from django.contrib.admin.utils import quote
from django.test import Client

from localoffer.coverage.selectors import CoverageStatus, get_checklist
from localoffer.models import CoverageRow, GuidePage, Service
from tests.accounts import signed_in
from tests.cms.launch.onboarding.support import finish_list
from tests.localoffer.coverage.support import get_checklist_line, set_requirement
from tests.localoffer.support.council import page, text
from tests.localoffer.support.editors import form_of

COVERAGE = "/local-offer/coverage/"


@pytest.mark.usefixtures("council")
def test_a_published_guide_counts_and_a_draft_does_not() -> None:
    set_requirement("LO33", guides=1)
    GuidePage.objects.filter(slug="sleep").update(statutory=["LO33"])
    assert get_checklist_line("LO33").standing == CoverageStatus.COVERED

    GuidePage.objects.filter(slug="sleep").update(live=False)

    assert get_checklist_line("LO33").standing == CoverageStatus.MISSING


@pytest.mark.usefixtures("council")
def test_page_shows_coverage_without_claiming_compliance(client: Client) -> None:
    set_requirement("LO44", listings=1)
    Service.objects.filter(slug="saturday-swimming").update(statutory=["LO44"])

    soup = page(client, COVERAGE)

    row = soup.select_one("#LO44")
    assert "Covered" in text(row)
    assert row.select_one("a[href='/local-offer/services/saturday-swimming/']")
    assert "complian" not in text(soup).lower()


@pytest.mark.usefixtures("council")
def test_unverified_reference_is_not_shown(client: Client) -> None:
    soup = page(client, COVERAGE)

    assert text(soup).count("Some references have not been checked yet.") == 1
    assert "Legal reference" not in text(soup.select_one("#LO33"))
    assert "paragraph" not in text(soup.select_one("#LO01"))
    assert "The law says we must" in text(soup.select_one("#LO47"))


@pytest.mark.usefixtures("council")
def test_page_paraphrases_the_law_and_shows_the_verification_date(client: Client) -> None:
    CoverageRow.objects.filter(code="LO02").update(verified_on=date(2026, 3, 9))

    soup = page(client, COVERAGE)

    assert "The law says we must cover this. In summary: Special educational" in text(soup.select_one("#LO01"))
    assert "paragraph 1(b). We checked this against the law in force on 9 March 2026." in text(soup.select_one("#LO02"))
    assert "Legal reference" in text(soup.select_one("#LO02"))
    assert "“" not in text(soup.select_one("#LO01"))


@pytest.fixture
def editor(council: None) -> Client:
    return signed_in("Editor")


def test_editor_sees_gaps_and_edits_a_requirement(editor: Client) -> None:
    row = CoverageRow.objects.get(code="LO44")
    html = editor.get("/admin/coverage/checklist/").content.decode()
    assert "Gaps to fill" in html
    assert "Things to do" in html
    form = {name: getattr(row, name) for name in ("plain_words", "covers", "code", "group", "position", "duty")}

    editor.post(f"/admin/coverage/edit/{row.pk}/", form | {"listings_needed": 0, "guides_needed": 7, "reference": ""})

    row.refresh_from_db()
    assert (row.listings_needed, row.guides_needed) == (0, 1)
    assert get_checklist_line("LO44").lacks == "a guide"
    assert row.history.count() == 2


def test_listing_form_rejects_unknown_row_codes(editor: Client) -> None:
    service = Service.objects.get(slug="saturday-swimming")
    url = f"/admin/service/edit/{quote(service.pk)}/"
    values = form_of(editor, url)

    response = editor.post(url, values | {"statutory": ["LO32", "LO99"]})
    editor.post(url, values | {"statutory": ["LO32", "LO44"]})

    assert response.context["form"].has_error("statutory", "invalid_choice")
    assert f"{CoverageRow.objects.get(code='LO32').plain_words} (LO32)" in response.text
    service.refresh_from_db()
    assert service.statutory == ["LO32", "LO44"]


def test_a_listing_keeps_a_code_that_came_with_its_feed(editor: Client) -> None:
    service = Service.objects.get(slug="saturday-swimming")
    Service.objects.filter(pk=service.pk).update(statutory=["SEND 7"])
    url = f"/admin/service/edit/{quote(service.pk)}/"

    editor.post(url, form_of(editor, url) | {"fees": "Ask about bursaries"})

    service.refresh_from_db()
    assert (service.fees, service.statutory) == ("Ask about bursaries", ["SEND 7"])


def test_row_code_cannot_be_changed(editor: Client) -> None:
    row = CoverageRow.objects.get(code="LO44")
    url = f"/admin/coverage/edit/{row.pk}/"

    editor.post(url, form_of(editor, url) | {"code": "LO440", "plain_words": "Fun"})

    row.refresh_from_db()
    assert (row.code, row.plain_words) == ("LO44", "Fun")


@pytest.mark.everyday
def test_dashboard_counts_missing_rows(editor: Client) -> None:
    missing = len(get_checklist().of(CoverageStatus.MISSING))
    finish_list(editor)

    html = " ".join(editor.get("/admin/").content.decode().split())

    assert f"{missing} requirements marked missing on the coverage checklist" in html


def test_auditor_has_read_only_access(editor: Client) -> None:
    auditor = signed_in("Auditor")

    assert auditor.get("/admin/coverage/checklist/").status_code == 200
    edit = f"/admin/coverage/edit/{CoverageRow.objects.get(code='LO44').pk}/"
    assert auditor.get(edit).status_code == 302
    assert signed_in("Chair").get("/admin/coverage/checklist/").status_code == 302
