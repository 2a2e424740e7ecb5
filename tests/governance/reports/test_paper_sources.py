"""A report that became a paper follows its sources when one of them is made private."""

from datetime import timedelta
from decimal import Decimal

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from django.utils import timezone

from governance.exceptions import ActionError
from governance.indicators import actions as indicator_actions
from governance.indicators.areas import Area
from governance.indicators.periods import parse_period
from governance.meetings.actions import agenda, papers, private_session, schedule, takedowns
from governance.meetings.paper_sources.actions import review_papers
from governance.meetings.paper_sources.selectors import find_papers_to_review
from governance.models import Access, BoardReport, Indicator, LedgerEntry, Reading
from governance.reports import actions, briefing_note, formats, highlight, inspection_pack
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.reports.conftest import save
from tests.governance.support import officers
from tests.governance.support.todo import get_tasks

COVENTRY = Area("E08000026", "Coventry")
BUILDERS = {
    "highlight": lambda board, day: highlight.build(save(board, BoardReport.Kind.HIGHLIGHT, as_at=day), day),
    "note": lambda board, day: briefing_note.build(save(board, as_at=day), day),
    "inspection": lambda board, day: inspection_pack.build_summary(day),
}


@pytest.fixture(autouse=True)
def word_papers(monkeypatch):
    """A Word file is quicker to make than a PDF."""
    monkeypatch.setattr(formats, "paper_extension", lambda: "docx")


@pytest.fixture
def indicator(send_board):
    return add_indicator("appeals")


@pytest.fixture
def clerk(send_board):
    return officers.signed_in(send_board.clerk, role="Governance officer")


def add_indicator(slug):
    indicator = indicator_actions.save_indicator(indicator=Indicator(slug=slug, title=slug.title()), by=BY)
    period = parse_period("2024", "December")
    indicator_actions.add_reading(indicator=indicator, area=COVENTRY, period=period, value=Decimal(731), by=BY)
    return indicator


def make_private(indicator):
    indicator.is_public = False
    indicator_actions.save_indicator(indicator=indicator, by=BY)


def add_item(board):
    meeting = schedule.schedule_meeting(body=board.body, starts_at=timezone.now() + timedelta(days=40), by=board.clerk)
    return agenda.list_item(meeting=meeting, title="Progress", by=board.clerk)


def attach(board, item, kind="highlight"):
    outline = BUILDERS[kind](board, timezone.localdate())
    return actions.attach_outline(outline=outline, agenda_item=item, by=board.clerk)


def publish(board, paper):
    papers.publish_papers(meeting=paper.meeting, by=board.clerk)
    paper.refresh_from_db()
    return paper


def can_download(client, paper):
    url = reverse("governance:paper-file", args=[paper.meeting_id, paper.number, paper.file.name])
    response = client.get(url)
    response.getvalue()  # reading a file closes it
    return response.status_code == 200


def open_review(client):
    """Return each paper's answers, latest meeting first: the one that takes it down, and the one that keeps it."""
    page = BeautifulSoup(client.get(reverse("governance_admin:papers-to-review")).content, "html.parser")
    return [{radio["name"]: radio["value"]} for radio in page.select("input[type=radio][name^=paper_]")]


def send_review(client, answers):
    return client.post(reverse("governance_admin:papers-to-review"), answers)


def count_tasks(person):
    return [task.action for task in get_tasks(person)].count("Review papers")


@pytest.mark.parametrize("kind", BUILDERS)
def test_a_report_is_written_again_before_it_is_published(send_board, upcoming_item, indicator, kind):
    paper = attach(send_board, upcoming_item, kind)
    make_private(indicator)

    with raises_code(ActionError, "source_private"):
        publish(send_board, paper)

    takedowns.remove_paper(paper=paper, by=send_board.clerk)
    assert publish(send_board, attach(send_board, upcoming_item, kind)).published_at


def test_a_forecast_is_a_source(send_board, upcoming_item, indicator):
    today = timezone.localdate()
    values = {"value": Decimal(900), "kind": Reading.Kind.FORECAST, "by": BY}
    period = parse_period(str(today.year), f"{today:%B}")
    forecast = indicator_actions.add_reading(indicator=indicator, area=COVENTRY, period=period, publish=True, **values)
    paper = publish(send_board, attach(send_board, upcoming_item))

    indicator_actions.correct_reading(reading=forecast, publish=False, **values)

    assert list(find_papers_to_review()) == [paper]


def test_a_paragraph_that_is_left_out_has_no_sources(send_board, indicator):
    today = timezone.localdate()
    note = save(send_board, as_at=today)
    for paragraph in briefing_note.list_paragraphs(note, today):
        if paragraph.code == "appendix-scorecard":
            actions.edit_paragraph(report=note, paragraph=paragraph, is_left_out=True, by=BY)

    assert briefing_note.build(note, today).sources == set()


def test_a_paper_that_is_carried_forward_keeps_its_sources(send_board, upcoming_item, indicator):
    attach(send_board, upcoming_item)
    [copy] = papers.carry_papers(item=upcoming_item, onto=add_item(send_board), by=send_board.clerk)
    make_private(indicator)

    with raises_code(ActionError, "source_private"):
        publish(send_board, copy)


def test_a_private_paper_can_be_issued_but_not_made_public(send_board, upcoming_item, indicator):
    paper = attach(send_board, upcoming_item)
    item = {"agenda_item": upcoming_item, "by": send_board.clerk}
    private_session.make_item_private(
        access=Access.NOT_FOR_PUBLICATION, public_title="Figures", closed_reason="Not checked.", **item
    )
    make_private(indicator)
    publish(send_board, paper)
    assert not find_papers_to_review()

    with raises_code(ActionError, "source_private"):
        private_session.make_item_public(reason="Checked.", **item)

    takedowns.take_down_paper(paper=paper, reason="It has a private figure.", by=send_board.clerk)
    assert private_session.make_item_public(reason="Checked.", **item).access == Access.OPEN


def test_the_clerk_takes_one_paper_down_and_keeps_another(send_board, upcoming_item, indicator, clerk, client):
    first = publish(send_board, attach(send_board, upcoming_item))
    second = publish(send_board, attach(send_board, add_item(send_board), "note"))
    make_private(indicator)
    assert can_download(client, first)
    assert count_tasks(send_board.clerk) == 1

    _, keep_second, take_down_first, _ = open_review(clerk)
    send_review(clerk, take_down_first | keep_second | {"reason": "It has a private figure."})

    assert not can_download(client, first)
    assert can_download(client, second)
    assert LedgerEntry.objects.get(action="paper.kept_public").subject == f"paper:{second.pk}"
    assert count_tasks(send_board.clerk) == 0


def test_keeping_covers_only_the_sources_that_were_shown(send_board, upcoming_item, indicator, clerk):
    other = add_indicator("exclusions")
    publish(send_board, attach(send_board, upcoming_item))
    make_private(indicator)
    _, keep = open_review(clerk)
    make_private(other)

    assert send_review(clerk, keep).status_code == 422
    assert count_tasks(send_board.clerk) == 1


def test_identical_files_need_the_same_choice(send_board, upcoming_item, indicator):
    paper = publish(send_board, attach(send_board, upcoming_item))
    [copy] = papers.carry_papers(item=upcoming_item, onto=add_item(send_board), by=send_board.clerk)
    make_private(indicator)

    with raises_code(ActionError, "same_file"):
        review_papers(take_down=[paper], keep=[copy], reason="Private.", by=send_board.clerk)


def test_only_the_papers_own_clerk_chooses(send_board, upcoming_item, indicator):
    paper = publish(send_board, attach(send_board, upcoming_item))
    make_private(indicator)
    other_clerk = making.board("Another board").clerk

    assert count_tasks(other_clerk) == 0
    assert open_review(officers.signed_in(other_clerk, role="Governance officer")) == []
    with pytest.raises(ActionError):
        review_papers(take_down=[], keep=[paper], reason="", by=other_clerk)


def test_the_officer_is_warned_and_the_clerk_is_emailed_once(
    send_board, upcoming_item, indicator, mailoutbox, django_capture_on_commit_callbacks
):
    paper = publish(send_board, attach(send_board, upcoming_item))
    lead = officers.signed_in(send_board.lead, role="Lead officer")
    edit_url = reverse("indicators_admin:edit", args=[indicator.pk])
    review_url = reverse("governance_admin:papers-to-review")

    with django_capture_on_commit_callbacks(execute=True):
        values = {"title": "Appeals", "slug": "appeals", "unit": "count", "question": "other", "projection_years": 0}
        response = lead.post(edit_url, values)
        make_private(Indicator.objects.get(pk=indicator.pk))

    assert any(review_url in str(message) for message in response.wsgi_request._messages)
    assert paper.title in officers.words(lead.get(review_url))
    assert [email.to for email in mailoutbox if review_url in email.body] == [[send_board.clerk.user.email]]
