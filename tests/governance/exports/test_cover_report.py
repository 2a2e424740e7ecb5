"""The cover report on a submitted draft, and the other papers that go with it."""

from io import BytesIO

import docx
import pytest
from django.urls import reverse
from django.utils import timezone

from governance.documents.actions import implications
from governance.models import Submission
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(module_db):
    return {"cast": approval_rounds.boards()}


@pytest.fixture
def edition(cast):
    edition = approval_rounds.draft(cast, attachment=approval_rounds.document())
    approval_rounds.submit(cast, edition)
    return edition


def latest():
    return Submission.objects.latest("pk")


def download(cast, name="cover", submission=None):
    url = reverse(f"governance_admin:submission-{name}", args=[(submission or latest()).pk, "docx"])
    response = officers.signed_in(cast.lead).get(url)
    return "\n".join(each.text for each in docx.Document(BytesIO(response.content)).paragraphs)


def test_the_report_has_earlier_decisions_implications_and_appendices(cast, edition):
    decision = approval_rounds.decide(cast, edition)
    kind = implications.add_implication_type(body=cast.wellbeing, name="Finance", by=cast.clerk)
    signed = {"signed_off_by_post": "Treasurer", "signed_off_on": timezone.localdate()}
    implications.record_implication(edition=edition, kind=kind, text="Within budget", by=cast.lead, **signed)

    text = download(cast)

    assert "To: Health and Wellbeing Board" in text
    assert f"SEND Board, {decision.date_text}: Approved." in text
    assert "Finance: Within budget (Signed off by the Treasurer" in text
    assert "Attachment 1: plan" in text
    assert decision.pin.fingerprint in text
    assert "Earlier decisions" not in download(cast, submission=decision.submission)


def test_the_draft_and_its_attachments_can_be_downloaded(cast, edition):
    pin = latest().pin
    client = officers.signed_in(cast.lead)
    file_url = reverse("governance_admin:record-file", args=["pinnedfile", pin.files.get().pk, "file"])

    assert file_url in officers.text(client.get(reverse("governance_admin:submission-papers", args=[latest().pk])))
    assert client.get(file_url).getvalue() == b"the plan as it was"
    text = download(cast, "draft")
    assert "Every child is heard." in text
    assert pin.fingerprint in text
