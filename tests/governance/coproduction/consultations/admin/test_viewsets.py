"""The screens that create, moderate and export a consultation. All text is model-written."""

import csv
import io

from governance.coproduction import actions as coproduction
from governance.coproduction.consultations.admin.forms import ModerationForm
from governance.models import Consultation, ConsultationComment
from tests.governance.coproduction.consultations.support import add_comment, consultation_details


def test_export_escapes_formulas_and_omits_held_comments(lead, consultation):
    add_comment(consultation, "=1+1")
    add_comment(consultation, "Held words", status="held")

    response = lead.get(f"/admin/consultations/{consultation.pk}/comments.csv")

    rows = csv.DictReader(io.StringIO(response.content.decode("utf-8-sig")))
    assert [(row["Section"], row["Text"]) for row in rows] == [("What we will do", "'=1+1")]


def test_lead_creates_moderates_tags_and_publishes_in_the_admin(lead, cast, edition, days_later):
    theme = coproduction.save_theme(edition=edition, title="Clubs", you_said="More", engagements=[], by=cast.lead)
    invalid = lead.post("/admin/consultations/new/", consultation_details(9, 8) | {"edition": edition.pk})
    assert list(invalid.context["form"].errors) == ["closes_on"]
    assert "Tell us more." in invalid.text

    lead.post("/admin/consultations/new/", consultation_details(8, 9) | {"edition": edition.pk})
    consultation = Consultation.objects.get(title="Second round")
    comment = add_comment(consultation)
    assert [row.pending for row in lead.get("/admin/consultations/").context["object_list"] if row.received] == [1]
    assert comment.text in lead.get(f"/admin/consultations/comments/{comment.pk}/").text
    moderation = {"status": "approved", "public_text": "More clubs.", "themes": [theme.pk]}
    assert "Answers: Clubs" in lead.post(f"/admin/consultations/comments/{comment.pk}/", moderation, follow=True).text
    assert ConsultationComment.objects.approved().get().public_text == "More clubs."

    days_later(10)
    lead.force_login(cast.lead.user)
    lead.post(f"/admin/consultations/{consultation.pk}/results/", {"results": "People want clubs."})
    consultation.refresh_from_db()
    assert consultation.status == Consultation.Status.RESULTS


def test_moderation_asks_for_themes_only_when_there_are_some(cast, edition, consultation):
    comment = add_comment(consultation)
    assert ModerationForm(about=comment)["themes"].is_hidden

    coproduction.save_theme(edition=edition, title="Clubs", you_said="More", engagements=[], by=cast.lead)
    assert not ModerationForm(about=comment)["themes"].is_hidden
