"""The screen for comments held for safeguarding. All text is model-written."""

from django.urls import reverse

from governance.coproduction.consultations.actions import comments
from governance.models import ConsultationComment
from governance.privacy.actions import erase
from localoffer.models import SafeguardingAlert
from signpost.errors import error_codes
from tests import accounts
from tests.governance.coproduction.consultations.support import COMMENT_TEXT, CRISIS_TEXT
from tests.governance.support import officers


def test_only_a_moderator_reads_and_releases_a_referred_comment(lead, cast, consultation):
    comment = consultation.comments.create(token="t", section=0, text=COMMENT_TEXT)
    comments.approve_comment(comment=comment, public_text=COMMENT_TEXT, by=cast.lead)
    lead.post(f"/admin/consultations/comments/{comment.pk}/refer/")
    release_url = f"/admin/consultations/held/{comment.pk}/release/"
    lead.post(release_url)

    assert ConsultationComment.objects.held().get().public_text == ""
    assert SafeguardingAlert.objects.exists()
    for path in (f"{consultation.pk}/", f"comments/{comment.pk}/", "held/"):
        assert COMMENT_TEXT not in lead.get(f"/admin/consultations/{path}").text
    assert lead.get(reverse("governance_admin:record", args=["consultationcomment", comment.pk])).status_code == 404

    moderator = accounts.signed_in("Moderator")
    assert COMMENT_TEXT in moderator.get("/admin/consultations/held/").text
    moderator.post(release_url)
    assert ConsultationComment.objects.pending().get() == comment
    assert not SafeguardingAlert.objects.exists()


def test_a_comment_held_for_safeguarding_cannot_be_read_or_erased_as_a_record(consultation, protection):
    comment = consultation.comments.create(token="t", section=0, text=CRISIS_TEXT, status="held")
    url = reverse("governance_admin:record", args=["consultationcomment", comment.pk])

    assert officers.signed_in(protection, role="Governance officer").get(url).status_code == 404
    assert "comment_held" in error_codes(erase.validate_erasure_request(subject=comment, by=protection))
