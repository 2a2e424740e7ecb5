"""The edition admin view, from a new draft to adoption."""

import pytest
from django.urls import reverse

from governance.approvals.actions import submit
from governance.bodies.actions import registers
from governance.models import Body, Condition, Document, Edition
from governance.states import EditionState
from tests import accounts
from tests.governance.support import approval_rounds, officers
from tests.governance.support.edition_page import module_data, page, tab

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db


def test_a_lead_officer_begins_an_edition_and_writes_it(lead, edition):
    sent = {"document": edition.document_id, "title": "Strategy 2030", "period": "2030 to 2033", "period_ends": ""}

    response = lead.post(reverse("governance_admin:edition-new"), sent)

    begun = Edition.objects.get(slug="2030-to-2033")
    assert response.url == reverse("wagtailadmin_pages:edit", args=[begun.page_id])
    assert not begun.page.live
    assert begun.state == EditionState.DRAFTING
    assert lead.get(response.url).status_code == 200
    assert reverse("governance_admin:edition", args=[begun.pk]) in officers.text(lead.get(response.url))


def test_public_page_is_linked_only_once_it_exists(lead, cast, edition):
    link, screens = (
        f'href="{edition.document.get_absolute_url()}"',
        [page(edition), reverse("governance_admin:document", args=[edition.document_id])],
    )
    assert not any(link in lead.get(url).text for url in screens)

    approval_rounds.submit(cast, edition)

    assert all(link in lead.get(url).text for url in screens)


def test_edition_can_start_from_word(lead, edition):
    sent = {"document": edition.document_id, "title": "Strategy 2030", "period": "2030", "from-word": ""}

    response = lead.post(reverse("governance_admin:edition-new"), sent)

    assert response.url == reverse("word:revise", args=[Edition.objects.get(slug="2030").page_id])


def test_type_with_no_page_cannot_be_drafted(lead, edition):
    sent = {"title": "Ours", "kind": "statement", "overseen_by": edition.document.overseen_by_id, "period": "2030"}

    assert "cannot be drafted" in officers.text(lead.post(reverse("governance_admin:edition-new"), sent))


def test_school_year_slug_is_hyphenated(lead, edition):
    sent = {"document": edition.document_id, "title": "Strategy 2030", "period": "2030/31"}

    lead.post(reverse("governance_admin:edition-new"), sent)

    assert Edition.objects.latest("pk").slug == "2030-31"


def test_duplicate_period_is_rejected_and_input_preserved(lead, edition):
    sent = {"document": edition.document_id, "title": "Another strategy", "period": "2026"}

    response = lead.post(reverse("governance_admin:edition-new"), sent)

    assert "already has a version with the web address “2026”" in officers.text(response)
    assert "Another strategy" in officers.text(response)
    assert Edition.objects.count() == 1


def test_period_can_be_reused_after_withdrawal(cast, lead, edition):
    submit.withdraw_edition(edition=edition, reason="It is not wanted so.", by=cast.lead)

    lead.post(
        reverse("governance_admin:edition-new"),
        {"document": edition.document_id, "title": "Another strategy", "period": "2026"},
    )

    assert Edition.objects.get(title="Another strategy").slug == "2026-2"


def test_a_lead_officer_enters_a_document_of_their_own_body_only(cast, lead):
    foreign = registers.save_record(row=Body(name="Another board", slug="another-board"), by=approval_rounds.BY)
    sent = {"title": "Area SEF", "slug": "area-sef", "kind": "sef"}

    rejected = lead.post(reverse("governance_admin:edition-new"), sent | {"overseen_by": foreign.pk})
    lead.post(reverse("governance_admin:edition-new"), sent | {"overseen_by": cast.board.pk})

    assert "Only the lead officer of the Another board can do this" in officers.text(rejected)
    assert Document.objects.get(slug="area-sef").overseen_by == cast.board


def test_only_a_lead_officer_begins_an_edition(cast, edition):
    clerk = officers.signed_in(cast.clerk)
    sent = {"document": edition.document_id, "title": "The clerk’s", "period": "2031"}

    shown = officers.text(clerk.get(reverse("governance_admin:edition-new")))
    clerk.post(reverse("governance_admin:edition-new"), sent)

    assert "Only an editor or a lead officer can start a draft" in shown
    assert Edition.objects.count() == 1


def test_withdrawal_requires_a_reason(lead, edition):
    url = reverse("governance_admin:act", args=["edition", edition.pk, "withdraw"])
    assert url in officers.text(lead.get(tab(edition, "more")))

    lead.post(url, {"reason": " "})
    edition.refresh_from_db()
    assert edition.state == EditionState.DRAFTING

    lead.post(url, {"reason": "Merged into the plan"})
    edition.refresh_from_db()
    assert edition.state == EditionState.WITHDRAWN


def test_unlisted_submission_can_return_to_draft(cast, lead, edition):
    approval_rounds.submit(cast, edition)
    assert "Return to draft" in officers.text(lead.get(tab(edition, "more")))

    lead.post(
        reverse("governance_admin:act", args=["edition", edition.pk, "return-to-draft"]), {"reason": "The wrong text"}
    )

    edition.refresh_from_db()
    assert edition.state == EditionState.DRAFTING
    assert "Check and submit" in officers.text(lead.get(page(edition)))


def test_a_draft_that_differs_from_the_pin_is_shown_line_by_line(cast, lead, edition):
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition, outcome="referred_back")
    draft = approval_rounds.page_of(edition)
    draft.body = approval_rounds.body_of("Every child and young person is heard.")
    draft.save_revision(user=cast.lead.user)

    shown = officers.text(lead.get(tab(edition, "text")))

    assert "The figures are of last year." in shown
    assert "The draft has been edited since: 1 paragraph changed." in shown
    assert "Every child <ins>and young person</ins> is heard." in shown
    assert shown.index('aria-label="Versions"') < shown.index("Version locked on")


def test_an_adopted_edition_shows_its_decisions_and_its_history(cast, edition):
    approval_rounds.adopt(cast, edition)

    auditor = accounts.signed_in("Auditor")
    shown = officers.text(auditor.get(page(edition)))
    timeline_url = reverse("governance_admin:edition-timeline", args=[edition.pk])

    assert "This document is in force." in shown
    assert timeline_url in shown
    shown = officers.text(auditor.get(timeline_url))
    assert "Rowan Chair confirmed a decision: Health and Wellbeing Board: approved, Strategy 2026." in shown


def test_an_auditor_sees_the_draft_in_the_tracker(cast, edition):
    assert "Strategy 2026" in officers.text(accounts.signed_in("Auditor").get(reverse("governance_admin:editions")))


def test_unavailable_actions_show_their_reason(lead, edition):
    shown = officers.text(lead.get(tab(edition, "more")))

    assert "Not available now" in shown
    assert "<dt>Bring into force</dt><dd>Strategy 2026 has not been adopted." in shown
    assert "<dt>Resubmit with minor changes</dt><dd>This draft has not been referred back" in shown


def test_condition_is_shown_with_its_actions(cast, edition):
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition, outcome="approved_with_conditions")
    condition = Condition.objects.get()

    shown = officers.text(officers.signed_in(cast.clerk).get(tab(edition, "decisions")))

    assert condition.text in shown
    assert reverse("governance_admin:act", args=["condition", condition.pk, "list"]) in shown
