"""Review dates, and the status of an edition that is past its end date."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import historic
from governance.core.ledger.actors import Command
from governance.documents import review_dates
from governance.documents.actions import editions, reviews
from governance.models import Document, Edition
from governance.states import EditionState
from tests.factories.governance import BY, adopted, board, clock
from tests.governance.support import officers, todo
from tests.governance.support.rejections import assert_rejected

NIGHTLY = Command("bring_into_force")


@pytest.fixture(scope="module")
def module_data(module_db):
    send = board("SEND Board")
    editions.create_document(
        title="SEND Strategy",
        slug="send-strategy",
        kind=Document.Kind.STRATEGY,
        overseen_by=send.body,
        review_months=12,
        by=BY,
    )
    return {"send_board": send, "in_force": adopted(send)}


@pytest.fixture
def in_force(initial_data):
    return initial_data["in_force"]


def test_review_date_follows_review_cycle(in_force):
    today = timezone.localdate()

    assert 364 <= (in_force.review_by - today).days <= 366


@pytest.mark.parametrize(
    ("began", "months", "by"),
    [
        (date(2025, 1, 31), 1, date(2025, 2, 28)),
        (date(2024, 2, 29), 24, date(2026, 2, 28)),
        (date(2025, 11, 30), 3, date(2026, 2, 28)),
        (date(2025, 1, 1), 12, date(2026, 1, 1)),
    ],
)
def test_a_month_too_short_ends_on_its_last_day(began, months, by):
    edition = Edition(document=Document(review_months=months), effective_on=began)

    assert edition.review_due_on == by


def test_no_review_date_without_cycle_or_effective_date():
    assert Edition(document=Document(), effective_on=date(2025, 1, 1)).review_due_on is None
    assert Edition(document=Document(review_months=12)).review_due_on is None


def test_an_edition_known_only_by_its_year_comes_due(in_force, send_board):
    document = editions.create_document(
        title="JSNA", slug="jsna", kind=Document.Kind.JSNA, overseen_by=send_board.body, review_months=24, by=BY
    )
    jsna = historic.import_edition(
        document=document,
        slug="2021",
        title="JSNA",
        state=EditionState.IN_FORCE,
        period="2021",
        source="A paper",
        by=BY,
    )

    assert not any(review.is_due or review.is_past_its_end for review in review_dates.register(date(2023, 9, 1)))
    assert [review.edition for review in review_dates.register(date(2023, 11, 1)) if review.is_due] == [jsna]
    assert jsna.standing == "In force, its review was due by 31 December 2023."
    tracker = officers.signed_in(send_board.lead, role="Lead officer").get(reverse("governance_admin:editions"))
    assert [row.review.edition for row in tracker.context["rows"]] == [jsna, in_force]
    assert reviews.begin_due_reviews(by=NIGHTLY) == [jsna]


def test_due_review_starts_automatically_once(in_force):
    assert reviews.begin_due_reviews(by=NIGHTLY) == []
    lead = in_force.document.overseen_by.appointments.get(post="lead_officer").person
    reviews.set_review(edition=in_force, review_by=timezone.localdate() + timedelta(days=90), by=lead)

    assert reviews.begin_due_reviews(by=NIGHTLY) == [in_force]
    assert reviews.begin_due_reviews(by=NIGHTLY) == []

    in_force.refresh_from_db()
    assert (in_force.state, in_force.under_review_since) == (EditionState.IN_FORCE, timezone.localdate())


def test_lead_officer_can_start_review_early(in_force, send_board):
    assert_rejected("not_lead_officer", reviews.begin_review, edition=in_force, by=send_board.clerk)

    begun = reviews.begin_review(edition=in_force, by=send_board.lead)

    assert_rejected("already_under_review", reviews.begin_review, edition=begun, by=send_board.lead)


def test_a_review_that_changes_nothing_ends_and_the_next_one_comes(in_force, send_board):
    ending = {
        "reason": "It serves as it is.",
        "review_by": timezone.localdate() + timedelta(days=365),
        "by": send_board.lead,
    }
    assert_rejected("not_under_review", reviews.end_review, edition=in_force, **ending)
    begun = reviews.begin_review(edition=in_force, by=send_board.lead)
    assert_rejected("reason_required", reviews.end_review, edition=begun, **ending | {"reason": " "})
    with clock(timezone.now() + timedelta(days=400)):
        assert any(each.action == "Close review with no changes" for each in todo.get_tasks(send_board.lead))

    ended = reviews.end_review(edition=begun, **ending)

    assert ended.standing == "In force."
    with clock(timezone.now() + timedelta(days=300)):
        assert reviews.begin_due_reviews(by=NIGHTLY) == [ended]


def test_review_date_cannot_be_in_the_past(in_force, send_board):
    yesterday = timezone.localdate() - timedelta(days=1)

    assert_rejected("date_in_past", reviews.set_review, edition=in_force, review_by=yesterday, by=send_board.lead)


@pytest.mark.parametrize(
    ("fields", "sentence"),
    [
        ({}, "In force."),
        ({"period_ends": date(2022, 12, 31)}, "In force, its end date passed in 2022."),
        (
            {"period_ends": date(2022, 12, 31), "under_review_since": date(2025, 3, 3)},
            "In force, its end date passed in 2022, under review since 3 March 2025.",
        ),
        ({"review_by": date(2025, 3, 1)}, "In force, its review was due on 1 March 2025."),
        ({"period_ends": date(2025, 3, 13)}, "In force."),
        (
            {"state": EditionState.SUPERSEDED, "effective_on": date(2022, 1, 1)},
            "No longer in force: a later version took its place.",
        ),
        (
            {"state": EditionState.SUPERSEDED},
            "It never came into force: a newer version was in force before its day.",
        ),
        ({"state": EditionState.LAPSED}, "No longer in force: it ended, and nothing took its place."),
        ({"state": EditionState.ADOPTED}, "Adopted, not in force yet."),
        ({"state": EditionState.DRAFTING}, "Drafting."),
    ],
)
def test_status_sentence(fields, sentence):
    edition = Edition(document=Document(), **{"state": EditionState.IN_FORCE} | fields)

    assert edition.standing_on(date(2025, 3, 13)) == sentence
