"""A circulated copy names a child. All text is model-written."""

import pytest
from django.core.files.base import ContentFile
from django.urls import reverse
from django.utils import timezone
from wagtail.documents import get_document_model
from wagtail.models import Page

from governance.audit import integrity
from governance.coproduction.consultations.actions import circulations
from governance.coproduction.consultations.permissions import can_review
from governance.core.redaction.actions import withhold
from governance.documents.actions import snapshots
from governance.exceptions import ActionError
from governance.models import Pin
from governance.models.hiding.reader import as_the_public
from governance.privacy import subject_access
from governance.privacy.actions import erase
from governance.privacy.admin.forms import ApproveErasureForm
from tests.errors import raises_code
from tests.governance.support import approval_rounds

KEPT = "Every child is heard before their plan is written."
PRIVATE = "<b>Zoë</b> O’Quill waited two years for speech &amp; language therapy."


def circulate(cast, edition):
    reviewers = [circulations.Invitee("Forum")]
    return circulations.circulate_draft(
        edition=edition, introduction="Please read.", closes_on=timezone.localdate(), reviewers=reviewers, by=cast.lead
    )


def save_draft(cast, edition, text):
    page = Page.objects.get(pk=edition.page_id).specific
    page.body = approval_rounds.body_of(text, get_document_model().objects.get(title="Costs"))
    page.save_revision(user=cast.lead.user)


@pytest.fixture
def copy(cast, edition, monitoring):
    document = get_document_model().objects.create(title="Costs", file=ContentFile(b"Costs", name="costs.txt"))
    page = edition.page.specific
    page.body = approval_rounds.body_of(f"{KEPT}</p><p>{PRIVATE}", document)
    page.save()
    page.save_revision(user=cast.lead.user)
    pin = circulate(cast, edition).pin
    withhold(subject=pin, ground="personal", by=monitoring)
    return pin


def test_only_a_cleaned_draft_can_be_circulated_again(client, lead, cast, edition, copy):
    with raises_code(ActionError, "draft_not_cleaned"):
        circulate(cast, edition)
    save_draft(cast, edition, KEPT)
    url = reverse("circulations_admin:add")
    data = {"edition": edition.pk, "reviewers": "Forum", "introduction": "Again.", "closes_on": timezone.localdate()}

    assert lead.post(url, data).context["form"].has_error("is_cleaned", "required")
    assert lead.post(url, data | {"is_cleaned": "on"}).status_code == 302

    reviewer = edition.consultations.latest("pk").reviewers.get()
    assert KEPT in client.get(reviewer.get_private_url()).text
    assert not can_review(copy.consultation.reviewers.get())

    save_draft(cast, edition, PRIVATE)
    with raises_code(ActionError, "draft_not_cleaned"):
        circulate(cast, edition)


@pytest.mark.parametrize("part", ["", "html"])
def test_erasing_the_copy_leaves_the_cleaned_draft_whole(lead, cast, edition, copy, monitoring, protection, part):
    request = {"subject": copy, "part": part, "basis": "person", "reason": "Asked.", "by": protection}
    with raises_code(ActionError, "draft_not_cleaned"):
        erase.request_erasure(**request)
    save_draft(cast, edition, PRIVATE)
    save_draft(cast, edition, KEPT)

    erasure = erase.request_erasure(**request)
    assert "history will lose" in ApproveErasureForm(about=erasure).fields["checked"].help_text
    erase.approve_erasure(request=erasure, by=monitoring)

    assert subject_access.search_by_name("Quill") == []
    comparison = reverse("wagtailadmin_pages:revisions_compare", args=[edition.page_id, copy.revision_id, "latest"])
    assert lead.get(comparison).status_code == 200
    submission = approval_rounds.submit(cast, edition)
    with as_the_public():
        submitted = Pin.objects.get(pk=submission.pin_id)
        assert KEPT in submitted.html
        assert submitted.files.count() == 1
        if not part:
            assert snapshots.is_fully_readable(submitted)
    assert integrity.verify().problems == ()
