"""The screens for a document that is already in force."""

from io import BytesIO

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from governance.models import Document, KeptFile, PriorApproval
from signpost.hidden_content.forms import TICK
from tests.governance.support.prior_approvals import build_word_file, get_details, get_download_url
from tests.governance.support.public_pages import history_url
from tests.wording import CORRECTED_ON

ADD_URL = reverse("governance_admin:prior-approval-new")


def add(lead, cast, *, name="strategy.docx", data=None, **changes):
    file = SimpleUploadedFile(name, data or build_word_file())
    values = get_details(kind="strategy", overseen_by=cast.board.pk, file=file)
    return lead.post(ADD_URL, values | changes, follow=True)


def act(client, name, **data):
    url = reverse("governance_admin:act", args=["priorapproval", PriorApproval.objects.last().pk, name])
    return client.post(url, data, follow=True)


def test_a_text_correction_is_refused_for_a_document_with_no_page(cast, lead, clerk):
    add(lead, cast)
    act(clerk, "accept", is_checked="on")
    edition = PriorApproval.objects.get().edition
    assert edition.page is None
    url = reverse("governance_admin:edition-correct", args=[edition.pk])

    for response in (lead.get(url), lead.post(url, {"reason": "A slip."})):
        assert "Signpost does not hold the text of this document." in response.text
        assert 'name="reason"' not in response.text


def test_a_document_is_added_returned_corrected_and_published(cast, lead, clerk, client):
    assert ADD_URL in lead.get(reverse("governance_admin:editions")).text
    data = build_word_file()
    add(lead, cast, data=data)
    document_url = Document.objects.get().get_absolute_url()
    assert (
        reverse("governance_admin:prior-approval", args=[PriorApproval.objects.get().pk]) in clerk.get("/admin/").text
    )
    act(clerk, "return", reason="Full Council approved it.")
    assert "Correct or withdraw a returned document" in lead.get("/admin/").text
    act(lead, "correct", **get_details(approved_by="Full Council", reason="Wrong body."))
    assert act(clerk, "accept").context["form"].has_error("is_checked")
    assert client.get(document_url).status_code == 404

    act(clerk, "accept", is_checked="on")
    approval = PriorApproval.objects.last()
    assert "Download the document" in client.get(document_url).text
    page = client.get(approval.edition.get_absolute_url()).text + client.get(history_url(approval.edition)).text
    assert "approved by Full Council" in page
    assert "before this record began" in page
    assert approval.source_url in page
    assert CORRECTED_ON not in page
    assert client.get(get_download_url(approval)).getvalue() == data
    history = lead.get(reverse("governance_admin:edition", args=[approval.edition_id])).text
    assert reverse("governance_admin:prior-approval", args=[approval.pk]) in history
    assert add(lead, cast).context["form"].has_error("title", "document_exists")


@pytest.mark.parametrize(
    ("field", "changes"),
    [
        ("file", {"name": "strategy.txt", "data": b"Text"}),
        ("file", {"name": "strategy.pdf", "data": b"Text"}),
        ("approved_on", {"approved_on": "2099-01-01"}),
        ("review_by", {"review_by": "2001-01-01"}),
        ("period_ends", {"kind": "action_plan", "period_ends": ""}),
        ("source_url", {"source_url": "ftp://example.org/minutes"}),
        ("overseen_by", {"overseen_by": ""}),
    ],
)
def test_bad_input_saves_nothing(cast, lead, field, changes):
    assert add(lead, cast, **changes).context["form"].has_error(field)
    assert not Document.objects.exists()
    assert not KeptFile.objects.exists()


def test_both_officers_are_asked_about_hidden_content(cast, lead, clerk):
    word = docx.Document()
    word.add_paragraph("Our strategy").add_run("Sam Jones").font.hidden = True
    file = BytesIO()
    word.save(file)
    data = file.getvalue()
    form = add(lead, cast, data=data).context["form"]
    assert form.has_error(TICK)

    add(lead, cast, data=data, **{TICK: form.fields[TICK].widget.attrs["value"]})
    assert act(clerk, "accept", is_checked="on").context["form"].has_error(TICK)
