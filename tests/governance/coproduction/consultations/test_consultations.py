"""Running a consultation: its fixed version, dates, moderation, export and results. All text is model-written."""

from datetime import timedelta

import pytest

from governance.approvals.actions import submit as submit_actions
from governance.audit import integrity, timeline
from governance.coproduction import actions as coproduction
from governance.coproduction.consultations.actions import comments, consultations
from governance.coproduction.sections import section_headings
from governance.core.ledger import chain
from governance.documents import draft_diff
from governance.exceptions import ActionError
from governance.models import Access, Consultation, Edition, LedgerPayload, Pin, Submission
from governance.rules.types import Privacy
from governance.states import EditionState
from tests import accounts
from tests.errors import raises_code
from tests.governance.coproduction.consultations.support import add_comment, consultation_details
from tests.governance.support import approval_rounds, officers
from tests.governance.support.public_pages import text_at

DRAFT_TEXT = "Every child is heard."


def test_fixed_version_is_labelled_and_ignores_later_edits(client, cast, edition, consultation):
    page = edition.page.specific
    page.body = approval_rounds.body_of("A later idea.")
    page.save_revision(user=cast.lead.user)

    text = text_at(client, consultation.get_absolute_url())

    assert "This is a draft for consultation" in text
    assert DRAFT_TEXT in text
    assert "A later idea." not in text
    assert "Our new strategy" in text_at(client, "/have-your-say/")


def test_consultation_neither_publishes_nor_submits_the_draft(client, edition, consultation):
    edition.refresh_from_db()

    assert edition.state == EditionState.DRAFTING
    assert not Submission.objects.exists()
    assert draft_diff.compare(edition).pin is None
    assert edition.page.specific.get_lock() is None
    assert client.get(edition.get_absolute_url()).status_code == 404
    assert client.get(edition.document.get_absolute_url()).status_code == 404


@pytest.mark.everyday
def test_sections_follow_the_headings():
    pin = Pin(html="<p>Summary</p><h2>Health &amp; care</h2><h3>Detail</h3><h2>Money</h2><p>Costs</p>")

    assert section_headings(pin) == {0: "The whole draft", 1: "Health & care", 2: "Money"}


def test_scheduled_and_cancelled_consultations_are_not_public(cast, edition, consultation):
    consultations.create_consultation(edition=edition, by=cast.lead, **consultation_details(8, 9))
    consultations.cancel_consultation(consultation=consultation, reason="Wrong draft", by=cast.lead)

    assert not Consultation.objects.public().exists()


def test_exempt_draft_is_removed_from_public_view(client, cast, edition, consultation):
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Prices")
    submit_actions.submit_edition(edition=edition, route=cast.route, privacy=privacy, public_title="X", by=cast.lead)

    assert client.get(consultation.get_absolute_url()).status_code == 404
    assert (
        accounts.signed_in("Scrutiny officer").get(f"/admin/consultations/{consultation.pk}/comments.csv").status_code
        == 404
    )
    with raises_code(ActionError, "edition_exempt"):
        consultations.create_consultation(edition=edition, by=cast.lead, **consultation_details(8, 9))


def test_attachments_are_public_only_through_the_consultation(client, cast):
    edition = approval_rounds.draft(cast, slug="2027", attachment=approval_rounds.document())
    consultation = consultations.create_consultation(edition=edition, by=cast.lead, **consultation_details())
    file = consultation.pin.files.get()
    path = f"files/{file.sha256}/{file.name}"

    assert client.get(consultation.get_absolute_url() + path).getvalue() == b"the plan as it was"
    assert client.get(edition.get_absolute_url() + path).status_code == 404


def test_boards_can_approve_a_draft_that_was_consulted_on_between_meetings(client, cast, edition, consultation):
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition)
    consultations.create_consultation(edition=edition, by=cast.lead, **consultation_details(8, 9))
    approval_rounds.decide(cast, edition)

    assert DRAFT_TEXT in text_at(client, edition.get_absolute_url())
    assert integrity.verify().problems == ()


@pytest.mark.parametrize(
    ("opens_in", "closes_in", "field"), [(-9, 0, "opens_on"), (9, 8, "closes_on"), (7, 9, "closes_on")]
)
def test_dates_cannot_be_past_reversed_or_overlapping(edition, opens_in, closes_in, field):
    dates = {name: value for name, value in consultation_details(opens_in, closes_in).items() if name.endswith("_on")}

    assert field in consultations.validate_dates(edition=edition, **dates)


def test_closing_date_can_be_extended_but_opening_date_is_fixed(cast, consultation):
    updated = consultations.update_consultation(consultation=consultation, by=cast.lead, **consultation_details(0, 14))

    assert updated.closes_on == consultation.closes_on + timedelta(days=7)
    with raises_code(ActionError, "already_opened"):
        consultations.update_consultation(consultation=consultation, by=cast.lead, **consultation_details(1, 14))


def test_only_the_lead_runs_it_and_only_officers_moderate(cast, edition, consultation):
    with raises_code(ActionError, "not_lead_officer"):
        consultations.create_consultation(edition=edition, by=cast.clerk, **consultation_details(8, 9))
    with raises_code(ActionError, "not_partnership_officer"):
        comments.approve_comment(comment=add_comment(consultation), public_text="Clubs", by=cast.chair)


@pytest.mark.parametrize("text", ["Call 01632 960123", "Call (01632) 960123", "My son, born 3 March 2016"])
def test_personal_data_cannot_be_approved(cast, consultation, text):
    with raises_code(ActionError, "personal_data"):
        comments.approve_comment(comment=add_comment(consultation), public_text=text, by=cast.lead)


def test_moderation_is_audited_without_the_text(cast, consultation):
    comment = add_comment(consultation)
    comments.approve_comment(comment=comment, public_text=comment.text, by=cast.clerk)

    last = timeline.of_record(consultation)[-1]
    assert (last.sentence, last.why) == ("Rowan Clerk approved a comment on Our new strategy.", f"Comment {comment.pk}")
    assert not LedgerPayload.objects.filter(canonical__contains=comment.text).exists()


def test_results_wait_for_the_closing_date_and_moderation(client, cast, consultation, days_later):
    add_comment(consultation)

    with raises_code(ActionError, "consultation_not_closed"):
        consultations.publish_results(consultation=consultation, results="Summary", by=cast.lead)
    days_later(8)
    with raises_code(ActionError, "comments_pending"):
        consultations.publish_results(consultation=consultation, results="Summary", by=cast.lead)
    assert client.get(f"{consultation.get_absolute_url()}results/").status_code == 404


@pytest.mark.everyday
def test_results_show_only_approved_text_and_answered_themes(client, cast, edition, consultation, days_later):
    answered, unanswered = (
        coproduction.save_theme(edition=edition, title=title, you_said="Feedback", engagements=[], by=cast.lead)
        for title in ("Weekend clubs", "Unanswered theme")
    )
    coproduction.respond_to_theme(theme=answered, response_type="will", response="We will fund two.", by=cast.lead)
    approved, rejected = add_comment(consultation, "Sam wants <b>clubs</b>"), add_comment(consultation, "Rude words")
    add_comment(consultation, "Held words", status="held")
    comments.approve_comment(comment=approved, public_text="My son wants <b>clubs</b>", by=cast.lead)
    comments.reject_comment(comment=rejected, reason="vexatious", by=cast.lead)
    comments.tag_comment(comment=approved, themes=[answered, unanswered], by=cast.lead)
    days_later(8)
    consultations.publish_results(consultation=consultation, results="People want clubs.", by=cast.lead)

    text = text_at(client, f"{consultation.get_absolute_url()}results/")

    for shown in ("People want clubs.", "received 3 comments", "My son wants &lt;b&gt;clubs", "We will fund two."):
        assert shown in text
    for hidden in ("Sam", "Rude words", "Held words", "Unanswered theme"):
        assert hidden not in text


def test_an_invented_draft_is_marked_once(client, edition, consultation):
    edition.provenance, edition.source = Edition.Provenance.INVENTED, "Invented for the demonstration"
    chain.save_with_entry(edition, action="edition.marked", by=approval_rounds.BY)

    page = officers.words(client.get(consultation.get_absolute_url()))

    assert "Invented for the demonstration" in page
    assert page.count("Invented") == 1
