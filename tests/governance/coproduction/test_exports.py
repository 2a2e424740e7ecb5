"""A board is told who commented and what came of it, and the lead officer can download the list."""

from datetime import timedelta
from io import BytesIO

import docx
import pytest
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from governance.approvals import exports as cover_report
from governance.coproduction import actions
from governance.coproduction.actions import answers
from governance.coproduction.consultations.actions import comments
from governance.core.redaction.actions import withhold
from governance.meetings.actions import agenda, external, papers, schedule
from governance.models import FeedbackTheme, StakeholderGroup, Submission, Withholding
from governance.models.hiding.reader import as_the_public
from signpost.exports.outline import as_text
from tests.governance.coproduction.consultations.support import CLINICIAN, circulate
from tests.governance.privacy.support import erase_row
from tests.governance.support import approval_rounds, officers
from tests.wording import NOT_COUNTED

pytestmark = pytest.mark.django_db

SAID = {
    "wait": "Ten days is too long. We want five.",
    "bus": "Pay for everybody's bus fare.",
    "hall": "=Use our hall on Tuesdays.",
    "typo": "There is a typo on line two.",
    "open": "What about the summer holidays?",
    "held": "Something about one child.",
}
CHANGED = "We cut the wait to 5 working days."
DECLINED = "There is no budget for it."
PRIVATE = "We booked the venue that you offered."


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    actions.create_default_groups(by=approval_rounds.BY)
    edition = approval_rounds.draft(cast)
    circulation = circulate(cast, edition)
    reviewer = circulation.reviewers.first()
    said = {
        name: comments.submit_review(reviewer=reviewer, texts={1: text}, form_id="")[0] for name, text in SAID.items()
    }
    keys = {name: [f"comment-{comment.pk}"] for name, comment in said.items()}
    comments.refer_comment(comment=said["held"], by=cast.lead)
    actions.record_groups(event=circulation, groups=[StakeholderGroup.objects.get(name="Families")], by=cast.lead)
    for name, kind, response in (("wait", "did", CHANGED), ("bus", "will_not", DECLINED), ("hall", "did", PRIVATE)):
        theme = answer(cast, edition, keys[name], f"About the {name}", kind, response)
        if response != PRIVATE:
            answers.publish_answer(theme=theme, you_said=f"People raised the {name}.", by=cast.lead)
    answers.close_comments(edition=edition, keys=keys["typo"], by=cast.lead)
    return {"cast": cast, "edition": edition, "keys": keys}


def answer(cast, edition, keys, title, kind, response):
    values = {"title": title, "you_said": "A first summary.", "response_type": kind, "response": response}
    return answers.answer_comments(edition=edition, keys=keys, section="Waiting", by=cast.lead, **values)


def publish(cast, submission):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(weeks=3), by=cast.clerk)
    agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)
    papers.publish_papers(meeting=meeting, by=cast.clerk)


def send(cast, submission):
    external.list_submission(submission=submission, day=timezone.localdate() + timedelta(weeks=3), by=cast.lead)


def read_report():
    with as_the_public():
        text = as_text(cover_report.for_submission(Submission.objects.latest("pk")))
    return text[text.index("Consultation and co-production") : text.rindex("Implications")]


def test_the_report_says_who_commented_and_what_came_of_it(cast, edition):
    approval_rounds.submit(cast, edition)

    text = read_report()

    assert (
        "answered 3 of 5 comments on this draft. It closed 1 as needing no answer. It has not yet answered 1." in text
    )
    assert "Groups that commented: Families." in text
    assert f"What changed:\n- People raised the wait. (Reviewers of the draft): {CHANGED} (section: Waiting)" in text
    assert f"What was declined:\n- People raised the bus. (Reviewers of the draft): {DECLINED}" in text
    assert "1 comment was answered privately." in text
    for hidden in (NOT_COUNTED, "A first summary", PRIVATE, CLINICIAN.name, *SAID.values()):
        assert hidden not in text


@pytest.mark.parametrize("issue", [publish, send])
def test_nothing_done_later_the_same_day_alters_an_issued_report(cast, edition, initial_data, issue):
    issue(cast, approval_rounds.submit(cast, edition))
    before = read_report()
    changed, declined, private = FeedbackTheme.objects.all()

    late = answer(cast, edition, initial_data["keys"]["open"], "Holidays", "did", "We added a club.")
    for theme in (late, private):
        answers.publish_answer(theme=theme, you_said="Published late.", by=cast.lead)
    actions.respond_to_theme(theme=changed, response_type="will_not", response="We thought again.", by=cast.lead)
    actions.remove_theme(theme=declined, reason="A mistake.", by=cast.lead)
    answers.reopen_comments(edition=edition, keys=initial_data["keys"]["typo"], by=cast.lead)

    assert "answered 3 of 5" in before
    assert CHANGED in before
    assert read_report() == before


def test_redaction_and_erasure_reach_an_answer_that_has_since_been_edited(cast, edition, monitoring, protection):
    publish(cast, approval_rounds.submit(cast, edition))
    theme = FeedbackTheme.objects.first()
    actions.respond_to_theme(theme=theme, response_type="will_not", response="We thought again.", by=cast.lead)

    withhold(subject=theme, ground=Withholding.Ground.PERSONAL, by=monitoring)

    assert CHANGED not in read_report()
    assert DECLINED in read_report()
    erase_row(theme, monitoring, protection)
    assert CHANGED not in as_text(cover_report.for_submission(Submission.objects.latest("pk")))


def test_submitting_names_open_comments_and_private_answers(cast, edition):
    lead = officers.signed_in(cast.lead)

    for url in (
        reverse("governance_admin:edition-submit", args=[edition.pk]),
        reverse("governance_admin:act", args=["edition", edition.pk, "submit-privately"]),
    ):
        text = officers.words(lead.get(url))
        assert SAID["open"] in text
        assert "The board will not see this answer, because it is still private: About the hall" in text
        assert SAID["wait"] not in text


def download(client, edition, extension):
    response = client.get(reverse(f"governance_admin:coproduction-comments-{extension}", args=[edition.pk]))
    file = BytesIO(response.content)
    if extension == "docx":
        return [cell.text for table in docx.Document(file).tables for row in table.rows for cell in row.cells]
    return [cell.value for row in load_workbook(file).active for cell in row if cell.data_type == "s"]


@pytest.mark.parametrize("extension", ["docx", "xlsx"])
def test_the_list_downloads_for_those_who_may_read_it(cast, edition, extension):
    cells = download(officers.signed_in(cast.lead), edition, extension)

    assert set(SAID.values()) - set(cells) == {SAID["held"]}
    assert f"We did: {PRIVATE} (section: Waiting) (not published)" in cells
    assert {"Not answered", "Needs no answer"} <= set(cells)
    assert CLINICIAN.name not in str(cells)
    assert not set(SAID.values()) & set(download(officers.signed_in(cast.clerk), edition, extension))
