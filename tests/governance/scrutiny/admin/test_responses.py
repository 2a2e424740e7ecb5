"""The scrutiny officer and the Cabinet Member make, answer and correct a recommendation."""

import io
from datetime import timedelta
from types import SimpleNamespace

import openpyxl
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from cms.weekly_email.actions import send_weekly_emails
from governance.audit import integrity
from governance.bodies.actions import appointments, memberships, registers, terms
from governance.core.ledger import visibility
from governance.core.redaction import actions as redaction_actions
from governance.exceptions import ActionError
from governance.meetings.actions import external, private_session
from governance.models import Access, Body, ErasureRequest, KeptFile, LegalKind, Post, Seat, Withholding
from governance.privacy.erasure import plan as erasure_plan
from governance.rules import notice_periods
from governance.scrutiny.actions import corrections, recommendations
from governance.scrutiny.admin.forms import ResponseForm
from signpost.errors import error_codes
from signpost.hidden_content.forms import TICK
from tests.factories import governance as making
from tests.governance.support import officers, todo

pytestmark = pytest.mark.django_db

TEXT = "Publish waiting times."
SINCE = {"valid_from": making.LONG_AGO, "by": making.BY}


@pytest.fixture(scope="module")
def module_data(module_db):
    board = making.board("Scrutiny", kind=LegalKind.SCRUTINY)
    executive = making.cabinet()
    officer = making.person("Sunniva Officer", signs_in=True)
    member = making.person("Nkechi Member", signs_in=True)
    monitoring = making.person("Mona Monitoring", signs_in=True)
    appointments.appoint(person=officer, body=board.body, post=Post.SCRUTINY_OFFICER, **SINCE)
    appointments.appoint(person=monitoring, body=None, post=Post.MONITORING_OFFICER, **SINCE)
    memberships.seat_member(person=member, body=executive.body, seat=Seat.COUNCILLOR, **SINCE)
    item = making.item(board, days_ago=70)
    day = timezone.localdate(item.meeting.starts_at)
    action = recommendations.recommend(agenda_item=item, to=executive.body, text=TEXT, received_on=day, by=officer)
    return {
        "council": SimpleNamespace(
            board=board,
            executive=executive,
            officer=officer,
            member=member,
            monitoring=monitoring,
            item=item,
            action=action,
        )
    }


@pytest.fixture
def council(initial_data):
    return initial_data["council"]


@pytest.fixture
def emails_of(django_capture_on_commit_callbacks, mailoutbox):
    def run(action, *args, **kwargs):
        mailoutbox.clear()
        with django_capture_on_commit_callbacks(execute=True):
            action(*args, **kwargs)
        return {mail.to[0]: f"{mail.subject}\n{mail.body}" for mail in mailoutbox}

    return run


def build_response(**changes):
    letter = SimpleUploadedFile("letter.txt", b"Dear Chair")
    return {
        "outcome": "rejected",
        "answer": "It costs too much.",
        "answered_on": timezone.localdate(),
        "attachment": letter,
    } | changes


def build_correction(council, **changed):
    return build_response(text=TEXT, received_on=council.action.received_on, **changed)


def respond(council, **changes):
    return recommendations.answer(action=council.action, by=council.member, **build_response(**changes))


def get_form_url(council, name):
    return reverse("governance_admin:act", args=["action", council.action.pk, name])


def download(client, council, page="governance:scrutiny-attachment"):
    response = client.get(reverse(page, args=[council.action.pk]))
    return None if response.status_code == 404 else response.getvalue()


@pytest.mark.parametrize("role", ["Chair", "Board member"])
def test_cabinet_member_responds_from_their_task(council, client, emails_of, role):
    member = officers.signed_in(council.member, role=role)
    (task,) = todo.get_tasks(council.member)
    assert "multipart/form-data" in member.get(task.url).text

    sent = emails_of(member.post, task.url, build_response(action=council.action.pk))

    page = client.get("/scrutiny/").text
    assert "Rejected" in page
    assert "letter.txt" in page
    assert download(client, council) == b"Dear Chair"
    for person in (council.member, council.officer):
        assert f"Recommendation rejected: {TEXT}" in sent[person.user.email]
        assert todo.get_tasks(person) == []


def test_non_voting_member_has_no_task_and_cannot_respond(council):
    observer = making.person("Opposition Leader")
    memberships.seat_member(person=observer, body=council.executive.body, seat=Seat.COUNCILLOR, voting=False, **SINCE)

    assert todo.get_tasks(observer) == []
    assert not recommendations.can_respond(council.action, observer)


@pytest.mark.usefixtures("every_day_is_a_working_day")
def test_overdue_response_is_chased(council, emails_of):
    (task,) = todo.get_tasks(council.officer)
    page = officers.signed_in(council.officer, role="Scrutiny officer").get(task.url)

    assert page.context["blocking_errors"] == []
    assert page.context["form"]["answered_on"].value() is None
    assert council.member.user.email in emails_of(send_weekly_emails, by=making.BY)


def test_officer_records_a_recommendation_of_a_board_that_another_team_runs(council, emails_of):
    today = timezone.localdate()
    body = registers.save_record(row=Body(name="Overview", slug="overview", official_record="external"), by=making.BY)
    terms.agree_terms(body=body, legal_kind=LegalKind.SCRUTINY, **SINCE)
    appointments.appoint(person=council.officer, body=body, post=Post.SCRUTINY_OFFICER, **SINCE)
    officers.signed_in(council.member, role="Board member")

    item = external.record_scrutiny_item(body=body, meeting_on=today, title="Travel", by=council.officer)
    assert item.meeting in [task.subject for task in todo.get_tasks(council.officer)]
    sent = emails_of(
        recommendations.recommend,
        agenda_item=item,
        to=council.executive.body,
        text="Add a bus.",
        received_on=today,
        by=council.officer,
    )

    assert "Add a bus." in sent[council.member.user.email]
    assert reverse("governance_admin:own-papers") in sent[council.member.user.email]
    assert item.meeting not in [task.subject for task in todo.get_tasks(council.officer)]
    corrections.correct_action(action=item.actions.get(), text="Add two.", reason="Misheard.", by=council.officer)


def test_form_checks_the_outcome_and_the_file(council):
    member = officers.signed_in(council.member, role="Chair")
    workbook = openpyxl.Workbook()
    workbook.create_sheet("Names").sheet_state = "hidden"
    workbook["Names"]["A1"] = "Ana"
    hidden = io.BytesIO()
    workbook.save(hidden)

    def post(**changes):
        return member.post(get_form_url(council, "answer"), build_response(**changes)).context["form"]

    form = post(outcome="")
    assert form.has_error("outcome", "required")
    assert form.has_error("attachment", "choose_again")
    assert post(attachment=SimpleUploadedFile("letter.pdf", b"Not a PDF")).has_error("attachment", "invalid_file")
    assert post(attachment=SimpleUploadedFile("costs.xlsx", hidden.getvalue())).has_error(TICK, "required")
    assert not KeptFile.objects.exists()


def test_outcome_and_attachment_can_be_corrected(council, client, emails_of):
    wrong = respond(council).attachments.get()
    member = officers.signed_in(council.member, role="Chair")
    url = get_form_url(council, "correct")
    data = build_correction(council, outcome="partly_accepted", reason="A slip.")

    sent = emails_of(member.post, url, data | {"attachment": SimpleUploadedFile("right.txt", b"Right")})

    assert "partly accepted (corrected response)" in sent[council.officer.user.email]
    assert "Attachment taken down" in sent[council.monitoring.user.email]
    assert "Corrected on" in client.get("/scrutiny/").text
    assert download(client, council) == b"Right"
    assert visibility.grounds(f"keptfile:{wrong.file_id}")
    old_url = reverse("governance_admin:record-file", args=["responseattachment", wrong.pk, "file"])
    assert member.get(old_url).status_code == 404
    assert officers.signed_in(council.monitoring, role="Monitoring officer").get(old_url).getvalue() == b"Dear Chair"

    member.post(url, data | {"attachment": "", "remove_attachment": "on"})
    assert download(client, council) is None
    assert integrity.verify().is_whole


def test_response_without_an_outcome_is_not_given_one(council, client):
    respond(council, outcome="", attachment=None)
    data = build_correction(council, outcome="", answer="Noted.", attachment="", reason="A slip.")

    saved = officers.signed_in(council.member, role="Chair").post(get_form_url(council, "correct"), data)

    assert saved.status_code == 302
    assert "Answered" in client.get("/scrutiny/").text


def test_exempt_response_is_only_for_the_two_bodies(council, client, emails_of):
    ground = {"exempt_paragraph": 3, "public_title": "A contract", "closed_reason": "It would show the price."}
    private_session.make_item_private(agenda_item=council.item, access=Access.EXEMPT, by=council.board.clerk, **ground)
    outsider = officers.signed_in(making.person("Other Lead", signs_in=True), role="Lead officer")
    member = officers.signed_in(council.member, role="Board member")

    sent = emails_of(respond, council)

    for shown in (sent[council.officer.user.email], outsider.get(reverse("scrutiny_admin:index")).text):
        assert not any(secret in shown.lower() for secret in ("waiting times", "rejected", "letter.txt"))
    assert download(client, council) is None
    assert download(outsider, council, "scrutiny_admin:attachment") is None
    assert download(member, council, "scrutiny_admin:attachment") == b"Dear Chair"


@pytest.mark.parametrize("part", ["answer", "name"])
def test_redacting_the_response_or_its_file_withholds_the_attachment(council, client, part):
    action = respond(council)
    subject = action if part == "answer" else KeptFile.objects.get()

    redaction_actions.withhold(subject=subject, part=part, ground=Withholding.Ground.PERSONAL, by=council.monitoring)

    assert "letter.txt" not in client.get("/scrutiny/").text
    assert download(client, council) is None
    with pytest.raises(ActionError) as refused:
        respond(council)
    assert "file_withheld" in refused.value.codes


def test_erasing_a_response_covers_current_and_replaced_attachments(council):
    respond(council)
    respond(council, attachment=SimpleUploadedFile("second.txt", b"Second"))

    affected = erasure_plan.affected_rows(ErasureRequest(subject=f"meetingaction:{council.action.pk}", part="answer"))

    assert {row.name for row in affected if isinstance(row, KeptFile)} == {"letter.txt", "second.txt"}


def test_only_the_executive_is_asked_to_respond(council):
    def get_task(person):
        return next(task for task in todo.get_tasks(person) if task.subject == council.action)

    assert get_task(council.member).action == "Respond"
    for officer in (council.executive.clerk, council.officer):
        task = get_task(officer)
        assert task.title.startswith("Record")
        assert task.action == "Record response"
        assert "Cabinet" in task.context


def test_form_for_a_questions_response_says_that_it_is_public():
    assert "public" in ResponseForm.base_fields["answer"].help_text


def test_only_the_boards_officers_make_or_correct_a_recommendation(council):
    by = council.monitoring

    assert error_codes(recommendations.validate_recommendation(agenda_item=council.item, by=by)) == [
        "not_board_officer"
    ]
    assert error_codes(corrections.validate_action_correction(action=council.action, by=by)) == ["not_board_officer"]


def test_addressee_and_date_received_can_be_corrected(council, emails_of):
    right = making.board("Cabinet Committee", kind=LegalKind.EXECUTIVE)
    officer = officers.signed_in(council.officer, role="Scrutiny officer")
    url = get_form_url(council, "correct")
    today = timezone.localdate()
    data = {field.name: field.value() for field in officer.get(url).context["form"]}

    sent = emails_of(officer.post, url, data | {"asked_of": right.body.pk, "received_on": today, "reason": "A slip."})

    action = right.body.recommended_to_it.get()
    assert action.owner_title == right.body.name
    assert action.due_on == notice_periods.response_due(today)
    assert "Please respond" in sent[right.chair.user.email]
    assert "You do not need to respond" in sent[council.member.user.email]
    assert integrity.verify().is_whole


def test_corrected_request_must_fit_the_record(council):
    def get_codes(by=council.officer, **values):
        with pytest.raises(ActionError) as refused:
            corrections.correct_action(action=council.action, reason="A slip.", by=by, **values)
        return refused.value.codes

    today = timezone.localdate()
    yesterday = today - timedelta(days=1)
    assert get_codes(asked_of=council.board.body) == ["not_executive"]
    assert get_codes(received_on=making.LONG_AGO) == ["received_before_made"]
    answered = respond(council, answered_on=yesterday, attachment=None)
    assert get_codes(received_on=today) == ["received_after_response"]
    assert get_codes(by=council.member, received_on=yesterday) == ["response_only"]
    assert "asked_of" not in corrections.list_correctable_fields(answered)
