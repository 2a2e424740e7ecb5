"""Discarding a draft or meeting that was made by accident."""

import re
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.audit import timeline
from governance.core.ledger import chain
from governance.core.redaction import actions as redaction_actions
from governance.documents.actions import editions
from governance.meetings.actions import agenda, schedule, status, unfinished_business
from governance.models import Document, PlanYear
from governance.overview.discard import actions
from governance.plan.actions import content, years
from governance.privacy.actions import erase
from governance.states import SubmissionState
from signpost.dates import format_date
from signpost.errors import error_codes
from tests.governance.support import approval_rounds

TITLE = "Zebrafish"
REASON = "Made by accident."
# The pages that must still name a discarded record.
AUDIT_TRAIL = re.compile(r"/ledger|/records?/|site-history")
UNRELATED = re.compile(r"logout|local-?offer|\.zip|/(static|api|account|bulk|images|pages/(add|create|\d+))/")


@pytest.fixture(scope="module")
def module_data(module_db):
    approval_rounds.strategies_page()
    return {"cast": approval_rounds.boards()}


def begin(cast):
    document = Document.objects.filter(slug="zebrafish").first() or editions.create_document(
        title=TITLE, slug="zebrafish", kind="strategy", overseen_by=cast.board, by=cast.lead
    )
    return editions.begin_edition(document=document, title=TITLE, period="2030", by=cast.lead)


@pytest.fixture
def meeting(cast):
    starts_at = timezone.now() + timedelta(days=9)
    return schedule.schedule_meeting(body=cast.board, starts_at=starts_at, place=TITLE, by=cast.clerk)


def action_url(kind, row, name="discard"):
    return reverse("governance_admin:act", args=[kind, row.pk, name])


def crawl(client, *starts):
    """Return the text of one page of each kind that links and menus lead to."""
    pages = {}
    queue = list(starts)
    seen = set()
    while queue:
        path = queue.pop(0)
        pages[path] = client.get(path).getvalue().decode(errors="ignore")
        for link in re.findall(r'(?:href=|"url": )"(/[^"#?]*)', pages[path]):
            kind = re.sub(r"\d+", "0", link)
            if kind not in seen and not UNRELATED.search(link):
                seen.add(kind)
                queue.append(link)
    return pages


def test_only_the_audit_trail_shows_what_was_discarded(cast, clerk, lead, meeting):
    approval_rounds.submit(cast, approval_rounds.draft(cast))
    edition = begin(cast)
    edition.page.specific.save_revision(user=cast.lead.user, log_action=True)
    plan = years.start_plan(
        title=f"{TITLE} plan",
        starts_on=date(2030, 1, 1),
        ends_on=date(2031, 1, 1),
        overseen_by=cast.board,
        by=cast.lead,
    )
    content.add_priority(year=plan, title=TITLE, by=cast.lead)
    agenda.list_item(meeting=meeting, title=TITLE, by=cast.clerk)
    index = approval_rounds.strategies_page().pk
    starts = [
        reverse("wagtailadmin_home"),
        reverse("wagtailadmin_explore", args=[index]),
        reverse("wagtailadmin_choose_page_child", args=[index]),
        reverse("wagtailadmin_pages:search"),
        reverse("governance:meetings"),
    ]
    traces = re.compile(f"{TITLE}|{format_date(timezone.localdate(meeting.starts_at))}|/pages/{edition.page_id}/")
    assert [path for path in starts if not traces.search(lead.get(path).text)] == []

    clerk.post(action_url("meeting", meeting), {"reason": REASON}, follow=True)
    for draft in (edition, plan.edition):
        lead.post(action_url("edition", draft), {"reason": REASON, "with_document": "on"}, follow=True)

    pages = crawl(lead, *starts, "/sitemap.xml") | {"clerk’s tasks": clerk.get(starts[0]).text}
    showing = [path for path, text in pages.items() if traces.search(text)]
    assert reverse("governance_admin:ledger") in showing
    assert [path for path in showing if not AUDIT_TRAIL.search(path)] == []
    assert lead.get(reverse("governance:meeting", args=[meeting.pk])).status_code == 404


@pytest.mark.parametrize("with_document", [False, True])
def test_title_and_url_can_be_used_again(cast, with_document):
    first = begin(cast)
    url = first.get_absolute_url()

    discarded = actions.discard_draft(edition=first, reason=REASON, with_document=with_document, by=cast.lead)

    assert begin(cast).get_absolute_url() == url
    assert timeline.of_record(discarded)[-1].why == REASON
    assert chain.matches_ledger(discarded, Document._base_manager.get(pk=first.document_id))


def test_a_years_plan_starts_again_empty(cast):
    first = years.start_first_year(overseen_by=cast.board, start_year=2030, by=cast.lead)
    content.add_priority(year=first, title=TITLE, by=cast.lead)
    actions.discard_draft(edition=first.edition, reason=REASON, by=cast.lead)
    assert not PlanYear.objects.exists()

    second = years.start_year(document=first.edition.document, start_year=2030, by=cast.lead)

    assert second.edition.slug == "2030-31"
    assert list(content.descendants(second)) == []


def test_meeting_releases_its_draft_and_its_time(cast, meeting):
    submission = approval_rounds.submit(cast, approval_rounds.draft(cast))
    agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)
    later = meeting.starts_at + timedelta(days=1)
    onto = status.postpone_meeting(meeting=meeting, starts_at=later, reason="Snow.", by=cast.clerk)

    actions.discard_meeting(meeting=onto, reason=REASON, by=cast.clerk)

    submission.refresh_from_db()
    assert submission.state == SubmissionState.PROPOSED
    again = unfinished_business.carry_forward_to_new_meeting(meeting=meeting, starts_at=later, by=cast.clerk)
    assert again.agenda.get().submission == submission


def test_records_in_use_are_refused(cast, meeting):
    edition = approval_rounds.draft(cast)
    assert error_codes(actions.validate_draft(edition=edition, by=cast.clerk)) == ["not_lead_officer"]
    assert error_codes(actions.validate_meeting(meeting=meeting, by=cast.lead)) == ["not_clerk"]
    assert error_codes(actions.validate_document(document=edition.document, by=cast.lead)) == ["document_has_editions"]

    agenda.list_item(meeting=meeting, title="Early sight", edition=edition, by=cast.clerk)
    assert error_codes(actions.validate_draft(edition=edition, by=cast.lead)) == ["in_use"]

    approval_rounds.submit(cast, edition)
    assert error_codes(actions.validate_draft(edition=edition, by=cast.lead)) == ["not_a_new_draft"]

    cancelled = status.cancel_meeting(meeting=meeting, reason="Snow.", by=cast.clerk)
    assert error_codes(actions.validate_meeting(meeting=cancelled, by=cast.clerk)) == ["meeting_not_discardable"]


def test_discarded_draft_can_be_erased_but_not_edited(cast, lead, monitoring, protection):
    edition = actions.discard_draft(edition=begin(cast), reason=REASON, by=cast.lead)
    record = lead.post(action_url("edition", edition, "edit"), {"title": "Back", "period": "2030"}, follow=True)
    assert REASON in record.text
    assert lead.get(reverse("wagtailadmin_pages:edit", args=[edition.page_id])).status_code == 302

    redaction_actions.withhold(subject=edition, ground="personal", by=monitoring)
    request = erase.request_erasure(subject=edition, basis="person", reason="They asked.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)

    edition.refresh_from_db()
    assert TITLE not in edition.title + edition.page.title
