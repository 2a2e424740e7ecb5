"""Circulating a draft privately. All text is model-written."""

import io

import pytest
from django.contrib.auth import get_user_model
from django.core.exceptions import ValidationError
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from PIL import Image
from wagtail.images import get_image_model
from wagtail.images.tests.utils import get_test_image_file

from governance.approvals.actions.submit import submit_edition
from governance.audit import integrity
from governance.bodies.actions import registers
from governance.coproduction.consultations.actions import circulations, comments, consultations
from governance.coproduction.consultations.admin.circulations import ReviewersField
from governance.coproduction.consultations.permissions import can_review
from governance.coproduction.consultations.signal_handlers import revoke_stopped_links
from governance.coproduction.sections import split_sections
from governance.coproduction.selectors import public_editions
from governance.core.ledger import chain
from governance.core.redaction.actions import lift, withhold
from governance.exceptions import ActionError
from governance.models import Access, ErasureRequest, LedgerPayload, Person
from governance.privacy import subject_access
from governance.privacy.actions import erase
from governance.privacy.erasure import scope as erasure_scope
from governance.reports import pack_pages
from governance.rules.types import Privacy
from tests.errors import raises_code
from tests.form_messages import ALARM, TO_READ_TODAY
from tests.governance.coproduction.consultations.support import (
    CIRCULATION_MESSAGE,
    CLINICIAN,
    COMMENT_TEXT,
    CRISIS_TEXT,
    DRAFT_TEXT,
    SAME_ORIGIN,
    circulate,
    select_element,
)
from tests.governance.support import approval_rounds, officers


@pytest.fixture(scope="module")
def module_data(circulated_draft_data):
    return circulated_draft_data


@pytest.fixture
def reviewer(consultation):
    return consultation.reviewers.first()


@pytest.fixture
def comment(reviewer):
    return comments.submit_review(reviewer=reviewer, texts={1: COMMENT_TEXT}, form_id="")[0]


def send(client, reviewer, text=COMMENT_TEXT, overall=""):
    data = {"comment-0": overall, "comment-1": text, "form_id": "f"}
    return client.post(reviewer.get_private_url(), data, headers=SAME_ORIGIN, follow=True)


def test_reviewers_can_be_typed_or_pasted_from_outlook():
    typed = 'Sam Lee, sam@example.org\r\n\r\n"O’Neil, Jo" <jo@example.org>; Forum;'

    assert ReviewersField().clean(typed) == [
        ("Sam Lee", "sam@example.org"),
        ("O’Neil, Jo", "jo@example.org"),
        ("Forum", ""),
    ]
    for bad in ("100% sam@example", "a@example.org, b@example.org", ";"):
        with pytest.raises(ValidationError) as raised:
            ReviewersField().clean(bad)
        assert raised.value.messages


def test_subheadings_start_sections_unless_inside_a_block():
    markup = "<h2>Aims</h2><div><h3>Note</h3></div><h3>Health</h3>"

    assert [each.heading for each in split_sections(markup, at_subheadings=True)[1:]] == ["Aims", "Health"]


def test_inviting_again_resends_the_same_link(
    cast, consultation, reviewer, mailoutbox, django_capture_on_commit_callbacks
):
    with django_capture_on_commit_callbacks(execute=True):
        circulations.add_reviewers(consultation=consultation, reviewers=[CLINICIAN, CLINICIAN], by=cast.lead)

    assert [(each.to, reviewer.get_private_url() in each.body) for each in mailoutbox] == [([CLINICIAN.email], True)]


def test_every_box_is_saved_once_and_shown_only_to_its_writer(client, consultation, reviewer):
    send(client, reviewer, overall="A good draft.")
    response = send(client, reviewer, overall="A good draft.")

    assert list(reviewer.comments.values_list("section", "text")) == [(0, "A good draft."), (1, COMMENT_TEXT)]
    assert COMMENT_TEXT in response.text
    assert "no-store" in response["Cache-Control"]
    assert COMMENT_TEXT not in Client().get(reviewer.get_private_url()).text
    assert COMMENT_TEXT not in client.get(consultation.reviewers.last().get_private_url()).text


@pytest.mark.parametrize("overall", ["x " * 2600, "One too many."], ids=["too long", "too many"])
def test_refused_comments_are_returned(client, reviewer, monkeypatch, overall):
    monkeypatch.setattr(comments, "MAX_COMMENTS_PER_LINK", 1)

    response = send(client, reviewer, overall=overall)

    assert select_element(response, ".govuk-error-summary")
    assert select_element(response, "details[open] #comment-1").text.strip() == COMMENT_TEXT
    assert not reviewer.comments.exists()


def test_danger_is_held_for_safeguarding(client, lead, consultation, reviewer):
    assert select_element(send(client, reviewer, CRISIS_TEXT), ".urgent")
    assert CRISIS_TEXT not in lead.get(f"/admin/circulations/{consultation.pk}/").text
    assert [each.kind for each in subject_access.search_by_name(CLINICIAN.name)] == ["reviewer"]


@pytest.mark.parametrize(("text", "help_selector"), TO_READ_TODAY)
def test_a_flagged_comment_gets_calm_help_and_is_not_held(client, reviewer, text, help_selector):
    response = send(client, reviewer, text)

    assert select_element(response, help_selector)
    assert not select_element(response, ALARM)
    assert reviewer.comments.get().status == "pending"


def test_expired_link_returns_late_comments_and_can_be_extended(client, lead, cast, consultation, reviewer, days_later):
    days_later(8)

    assert client.get(reviewer.get_private_url()).status_code == 410
    assert select_element(send(client, reviewer), "textarea").text.strip() == COMMENT_TEXT
    assert not reviewer.comments.exists()

    lead.force_login(cast.lead.user)
    lead.post(
        f"/admin/circulations/{consultation.pk}/edit/",
        {"introduction": CIRCULATION_MESSAGE, "closes_on": timezone.localdate()},
    )
    assert client.get(reviewer.get_private_url()).status_code == 200


def test_pictures_open_only_through_a_link_that_is_not_revoked(client, cast, edition):
    page, image = edition.page.specific, get_image_model().objects.create(title="Map", file=get_test_image_file())
    page.body = [("image", {"image": image, "alt": "A map", "caption": ""})]
    page.save_revision(user=cast.lead.user)
    circulation = circulate(cast, edition)
    (first, second), file = circulation.reviewers.all(), circulation.pin.files.get()
    source = select_element(client.get(first.get_private_url()), "img[alt='A map']")["src"]

    assert Image.open(io.BytesIO(client.get(source).getvalue())).width
    for public in (circulation, edition):
        assert client.get(f"{public.get_absolute_url()}files/{file.sha256}/{file.name}").status_code == 404
    circulations.revoke_link(reviewer=first, by=cast.lead)
    assert client.get(source).status_code == 404
    assert can_review(second)


def test_exempt_draft_cannot_be_shared(client, cast, edition, reviewer):
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Prices")
    submit_edition(edition=edition, route=cast.route, privacy=privacy, public_title="X", by=cast.lead)

    response = client.get(reviewer.get_private_url())

    assert response.status_code == 410
    assert edition.title not in response.text
    assert not reviewer.consultation.reviewers.filter(revoked_on=None).exists()
    with raises_code(ActionError, "edition_exempt"):
        circulate(cast, edition)


@pytest.mark.parametrize("name", ["document", "edition", "snapshot", "circulation"])
def test_redaction_stops_the_links(client, edition, consultation, reviewer, monitoring, name):
    rows = {"document": edition.document, "edition": edition, "snapshot": consultation.pin, "circulation": consultation}
    redaction = withhold(subject=rows[name], ground="personal", by=monitoring)
    assert client.get(reviewer.get_private_url()).status_code == 410

    lift(withholding=redaction, reason="Made in error.", by=monitoring)

    assert client.get(reviewer.get_private_url()).status_code == 410


def test_an_upgrade_revokes_the_links_that_a_redaction_only_stopped(client, edition, reviewer, monitoring):
    redaction = withhold(subject=edition, ground="personal", by=monitoring)
    reviewer.consultation.reviewers.update(revoked_on=None)

    revoke_stopped_links()
    lift(withholding=redaction, reason="Made in error.", by=monitoring)

    assert client.get(reviewer.get_private_url()).status_code == 410


def test_lead_can_edit_consult_and_submit_during_a_round(client, cast, edition, consultation, reviewer):
    page = edition.page.specific
    assert page.get_lock() is None
    assert not consultations.validate_dates(
        edition=edition, opens_on=consultation.opens_on, closes_on=consultation.closes_on
    )
    page.body = approval_rounds.body_of("A later idea.")
    page.save_revision(user=cast.lead.user)

    assert "A later idea." in approval_rounds.submit(cast, edition).pin.html
    assert DRAFT_TEXT in client.get(reviewer.get_private_url()).text


def test_circulation_is_not_public(client, consultation, reviewer, tmp_path):
    chain.export(tmp_path / "ledger.jsonl")

    assert CIRCULATION_MESSAGE not in (tmp_path / "ledger.jsonl").read_text()
    assert consultation.title not in client.get("/have-your-say/").text
    assert consultation.title not in str(pack_pages.coproduction(timezone.localdate()))
    assert not public_editions().exists()
    for path in ("", "comment/", "results/"):
        assert client.get(consultation.get_absolute_url() + path).status_code == 404
    for private in (*CLINICIAN, reviewer.token):
        assert not LedgerPayload.objects.filter(canonical__contains=private).exists()


def test_comments_cannot_be_published(cast, consultation, comment):
    with raises_code(ActionError, "consultation_private"):
        comments.approve_comment(comment=comment, public_text=COMMENT_TEXT, by=cast.lead)
    with raises_code(ActionError, "consultation_private"):
        consultations.publish_results(consultation=consultation, results="Summary", by=cast.lead)


def test_subject_access_and_erasure_cover_reviewers_and_comments(edition, reviewer, comment, protection, monitoring):
    found = subject_access.search_by_name(CLINICIAN.email, since=timezone.localdate())
    assert [each.subject for each in found] == [f"reviewer:{reviewer.pk}", f"consultationcomment:{comment.pk}"]
    assert subject_access.search_by_name("weekend clubs") == found[1:]
    assert {reviewer, comment} <= set(erasure_scope.disposed_with(edition))
    officer = officers.signed_in(protection, role="Governance officer")

    for row in (comment, reviewer):
        url = reverse("governance_admin:act", args=[row._meta.model_name, row.pk, "erase"])
        assert reviewer.token not in officer.post(url, {"basis": "person", "reason": "Asked."}, follow=True).text
        erase.approve_erasure(request=ErasureRequest.objects.get(state="asked"), by=monitoring)
        row.refresh_from_db()

    assert {reviewer.name, reviewer.email, comment.text} == {"[erased]"}
    assert not can_review(reviewer)
    assert integrity.verify().problems == ()


@pytest.mark.parametrize(
    ("account_email", "person_email"), [("Asha@example.org", ""), ("a@example.org", CLINICIAN.email)]
)
def test_deactivating_an_account_revokes_its_owners_link(consultation, account_email, person_email):
    user = get_user_model().objects.create_user(account_email)
    registers.save_record(row=Person(name="Asha", email=person_email, user=user), by=approval_rounds.BY)

    user.is_active = False
    user.save()

    assert [can_review(reviewer) for reviewer in consultation.reviewers.all()] == [False, True]
