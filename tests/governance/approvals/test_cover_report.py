"""The cover report on a submitted draft, and the other papers that go with it."""

from datetime import timedelta
from io import BytesIO

import docx
import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions.submit import submit_edition
from governance.core.redaction.actions import withhold
from governance.documents.actions import implications
from governance.meetings.actions import external
from governance.models import Access, Decision, Submission, Withholding
from governance.rules.types import Privacy
from governance.states import Outcome
from signpost.dates import format_weekday_date
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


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
    document = docx.Document(BytesIO(response.content))
    return "\n".join(each.text for each in (*document.sections[0].header.paragraphs, *document.paragraphs))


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
    assert "Audit trail: Check" in text
    assert "Earlier decisions" in text
    assert "Earlier decisions" not in download(cast, submission=decision.submission)


def test_the_report_has_the_summary_of_the_draft(cast, monitoring):
    edition = approval_rounds.draft(cast)
    making.write(edition, "Help comes sooner.", author=cast.lead)
    approval_rounds.submit(cast, edition)

    assert "Summary of the draft: Help comes sooner." in download(cast)
    withhold(subject=latest().pin, ground=Withholding.Ground.PERSONAL, by=monitoring)
    assert "Help comes sooner." not in download(cast)


def test_the_draft_and_its_attachments_can_be_downloaded(cast, edition):
    pin = latest().pin
    client = officers.signed_in(cast.lead)
    file_url = reverse("governance_admin:record-file", args=["pinnedfile", pin.files.get().pk, "file"])

    assert file_url in officers.text(client.get(reverse("governance_admin:submission-papers", args=[latest().pk])))
    assert client.get(file_url).getvalue() == b"the plan as it was"
    text = download(cast, "draft")
    assert "Every child is heard." in text
    assert "Audit trail: Check" in text


def test_a_corrected_decision_is_listed_once_with_its_conditions(cast, edition):
    board = making.Board(cast.board, cast.lead, cast.clerk, cast.chair)
    wrong = approval_rounds.decide(cast, edition, Outcome.REFERRED_BACK)
    fields = {"kind": Decision.Kind.CORRECTION, "concerns": wrong, "reasons": "Misheard."}
    making.settle(board, making.record(board, making.item(board), Outcome.APPROVED_WITH_CONDITIONS, **fields))

    text = download(cast)

    assert f"{wrong.date_text}: Approved with conditions. Corrected on" in text
    assert "Condition 1 (not met): That the finance officer agrees" in text
    assert Outcome.REFERRED_BACK.label not in text


def test_redacted_text_is_left_out_even_for_the_lead(cast, edition, monitoring):
    decision = approval_rounds.decide(cast, edition)
    assert decision.wording in download(cast)
    for row in (decision, decision.pin):
        withhold(subject=row, ground=Withholding.Ground.PERSONAL, by=monitoring)

    text = download(cast) + download(cast, "draft")

    assert decision.wording not in text
    assert "Every child is heard." not in text
    assert "Attachment 1: Withheld" in text


def test_private_papers_are_marked_and_refused_to_other_officers(cast):
    edition = approval_rounds.draft(cast)
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It names a child.")
    submit_edition(edition=edition, route=cast.route, privacy=privacy, public_title="A placement", by=cast.lead)
    decision = approval_rounds.decide(cast, edition, public_wording="It was agreed.")
    outsider = accounts.signed_in("Governance officer")

    text = download(cast)

    assert "It was agreed." in text
    assert decision.wording not in text
    for name in ("cover", "draft"):
        assert "Not for publication" in download(cast, name)
        url = reverse(f"governance_admin:submission-{name}", args=[latest().pk, "docx"])
        assert outsider.get(url).url == reverse("wagtailadmin_home")


def test_the_date_is_that_of_the_meeting_that_the_draft_was_sent_to(cast, edition):
    assert "Date: To be confirmed" in download(cast)
    day = timezone.localdate() + timedelta(days=20)

    external.list_submission(submission=latest(), day=day, by=cast.lead)

    assert f"Date: {format_weekday_date(day)}" in download(cast)
