"""The budget gap, and the private figures that only a board's members see."""

from datetime import date
from decimal import Decimal

import pytest
from django.contrib.auth.models import Permission
from django.db.models import Max
from django.http import HttpResponse
from django.test import Client
from django.urls import reverse

from governance.bodies.actions import appointments, registers
from governance.core.ledger import chain
from governance.core.permissions import PERMISSION
from governance.core.redaction.read_guard import UnredactedReadError
from governance.exceptions import ActionError
from governance.indicators import actions
from governance.indicators.periods import parse_period
from governance.indicators.selectors import get_series
from governance.meetings.admin.my_papers import PAPERS
from governance.middleware import OfficerReadingMiddleware, PublicReadingMiddleware
from governance.models import Body, Indicator, LedgerPayload, Measure, Pin, Post, Reading
from governance.models.hiding.reader import unredacted
from governance.plan.actions import content, years
from governance.plan.scorecard import get_scorecard
from tests.errors import raises_code
from tests.factories import governance as factories
from tests.governance.indicators.tables import BY, set_council
from tests.governance.support import approval_rounds, plans
from tests.governance.support.officers import words

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("initial_data")]

TODAY = date(2081, 1, 20)
OVERSPEND = "Spending was £4.2m over budget in 2079/80."


def add_indicator(title, **fields):
    return actions.save_indicator(indicator=Indicator(slug=title.lower(), title=title, **fields), by=BY)


def save(indicator, year, value, **values):
    period = parse_period(f"{year}/{year + 1}", "Financial year")
    return actions.save_figure(indicator=indicator, period=period, value=Decimal(value), by=BY, **values)


@pytest.fixture(scope="module")
def module_data(module_db):
    """The main plan measures Exclusions, another board's plan measures Waits, and no plan measures the money."""
    cast = approval_rounds.boards()
    with plans.on_day(2081, 1, 10):
        plan = plans.draft_plan(cast)
        set_council("E08000026")
        other = years.start_plan(
            title="Health plan",
            starts_on=date(2080, 4, 1),
            ends_on=date(2083, 3, 31),
            overseen_by=cast.wellbeing,
            by=cast.lead,
        )
        other_priority = content.add_priority(year=other, title="Therapy", by=BY)
        content.add_action(priority=other_priority, title="Recruit", due_on=other.ends_on, by=BY)
        for title, priority in (("Exclusions", plan.priority), ("Waits", other_priority)):
            indicator = add_indicator(title, definition=f"How we count {title}", is_public=False)
            save(indicator, 2079, 40)
            content.add_measure(priority=priority, indicator=indicator, baseline=40, target=30, by=BY)
        budget = add_indicator("Budget", unit="pounds")
        spending = add_indicator("Spending", unit="pounds", compare_with=budget, is_compared_with_budget=True)
        for year, allowed, spent in ((2078, 60, 59), (2079, 66, "70.2"), (2080, 72, "78.5")):
            save(budget, year, allowed * 1_000_000)
            save(spending, year, Decimal(spent) * 1_000_000)
    for day, year in ((11, plan.year), (12, other)):
        with plans.on_day(2081, 1, day):
            approval_rounds.adopt(cast, year.edition)
    return {"cast": cast, "budget": budget, "spending": spending, "other": other}


@pytest.fixture(autouse=True)
def today():
    with plans.on_day(2081, 1, 20):
        yield


def list_private(scorecard):
    return [row.indicator.title for row in scorecard.rows if row.is_private]


def test_the_public_gets_the_last_actual_gap_in_the_headline(client):
    text = words(client.get("/plan/indicators/"))

    assert get_scorecard(TODAY).summary == OVERSPEND
    assert f"{OVERSPEND} That is £70,200,000 against a budget of £66,000,000." in text
    assert not any(secret in text for secret in ("78,5", "6.5m", "Exclusions", "Waits"))


def test_the_table_of_spending_says_which_way_its_difference_runs(initial_data):
    table = get_series(initial_data["spending"]).table

    assert table.columns[-1] == "Spending minus budget"
    assert ["2079/80", "£70,200,000", "£66,000,000", "£4,200,000"] in table.rows


def test_the_board_also_gets_the_forecast_gap(cast):
    scorecard = get_scorecard(TODAY, for_board=cast.board)

    assert [(line.gap, line.is_forecast, line.is_private) for line in scorecard.budgets] == [
        ("£4.2m over budget", False, False),
        ("£6.5m over budget", True, True),
    ]
    assert "Spending for 2080/81 is £6.5m over budget (private forecast)." in scorecard.summary


def test_a_gap_is_private_if_its_budget_is(cast, initial_data):
    budget = initial_data["budget"]
    budget.is_public = False
    actions.save_indicator(indicator=budget, by=BY)

    assert get_scorecard(TODAY).budgets == []
    assert get_scorecard(TODAY, for_board=cast.wellbeing).budgets == []
    assert all(line.is_private for line in get_scorecard(TODAY, for_board=cast.board).budgets)


def test_spending_so_far_is_not_called_an_underspend(initial_data):
    save(initial_data["spending"], 2080, 50_000_000, kind="so_far")

    assert get_scorecard(TODAY).budgets[-1].gap == "£22m short of the full budget"
    with raises_code(ActionError, "period_not_ended"):
        save(initial_data["spending"], 2080, 50_000_000, kind="actual")


def list_gaps(board, title):
    lines = get_scorecard(TODAY, for_board=board).budgets
    return [(line.period, line.gap, line.is_private) for line in lines if line.title == title]


def list_reasons(board=None):
    return [note.reason for note in get_scorecard(TODAY, for_board=board).budget_notes]


def link(spending, budget):
    spending.compare_with = budget
    spending.is_compared_with_budget = True
    actions.save_indicator(indicator=spending, by=BY)


def test_the_board_gets_next_years_gap_and_the_public_does_not(cast, initial_data):
    save(initial_data["budget"], 2081, 74_000_000)
    assert list_reasons(cast.board) == ["No spending or forecast has been entered for 2081/82."]
    assert list_reasons() == []

    save(initial_data["spending"], 2081, 92_000_000)

    assert list_gaps(cast.board, "Spending")[-1] == ("2081/82", "£18m over budget", True)
    assert list_gaps(None, "Spending") == [("2079/80", "£4.2m over budget", False)]
    assert list_reasons(cast.board) == []


def test_a_forecast_without_a_budget_is_explained_only_to_the_board(cast, initial_data):
    save(initial_data["spending"], 2081, 92_000_000)

    assert list_reasons(cast.board) == ["No budget is available for 2081/82."]
    assert list_reasons() == []


@pytest.mark.parametrize("is_linked_first", [True, False])
def test_the_order_of_entering_and_linking_does_not_change_the_gap(cast, is_linked_first):
    budget = add_indicator("Allowance", unit="pounds")
    spending = add_indicator("Transport", unit="pounds")
    if is_linked_first:
        link(spending, budget)
    for year, allowed, spent in ((2079, 9_000_000, 8_800_000), (2080, 9_500_000, 11_200_000)):
        save(budget, year, allowed)
        save(spending, year, spent)
    link(spending, budget)

    assert list_gaps(cast.board, "Transport") == [
        ("2079/80", "£200,000 under budget", False),
        ("2080/81", "£1.7m over budget", True),
    ]


def test_figures_from_before_the_link_give_no_false_saving_and_no_private_budget(cast):
    budget = add_indicator("Allowance", unit="pounds")
    spending = add_indicator("Transport", unit="pounds")
    save(budget, 2080, 9_500_000)
    save(spending, 2080, 7_500_000, kind="actual")
    link(spending, budget)

    assert list_gaps(cast.board, "Transport") == [("2080/81", "£2m short of the full budget", True)]
    assert list_gaps(None, "Transport") == []
    assert list_reasons() == ["No budget is available for 2080/81."]


def test_spending_and_its_budget_must_use_the_same_periods(initial_data):
    budget = add_indicator("Allowance", unit="pounds")
    with raises_code(ActionError, "budget_period_mismatch"):
        link(add_indicator("Breaks", unit="pounds", frequency="quarterly"), budget)

    schools = add_indicator("Schools", unit="pounds")
    actions.save_figure(indicator=schools, period=parse_period("2078/79", "Academic year"), value=Decimal(9), by=BY)
    with raises_code(ActionError, "budget_period_mismatch"):
        link(schools, initial_data["budget"])

    link(add_indicator("Transport", unit="pounds"), budget)
    budget.frequency = "quarterly"
    with raises_code(ActionError, "budget_period_mismatch"):
        actions.save_indicator(indicator=budget, by=BY)


def test_the_scorecard_explains_a_stored_link_that_cannot_be_compared(cast, client, initial_data):
    breaks = add_indicator("Breaks", unit="pounds", frequency="quarterly")
    breaks.compare_with = initial_data["budget"]
    breaks.is_compared_with_budget = True
    with chain.write_transaction():
        chain.save_with_entry(breaks, action="indicator.updated", by=BY)
    breaks.owner = cast.lead
    actions.save_indicator(indicator=breaks, by=BY)

    sentence = "Breaks is not compared with its budget. The spending is quarterly and the budget is yearly"
    url = reverse("governance_admin:board-scorecard", args=[cast.board.pk])
    assert sentence in words(sign_in(cast.chair.user).get(url))
    assert sentence in words(client.get("/plan/indicators/"))


def test_a_budget_must_be_chosen_and_in_pounds():
    with raises_code(ActionError, "invalid_budget"):
        add_indicator("Transport", unit="pounds", is_compared_with_budget=True)
    with raises_code(ActionError, "invalid_budget"):
        add_indicator("Places", compare_with=add_indicator("Demand"), is_compared_with_budget=True)


def test_each_board_gets_only_its_own_private_rows(cast, initial_data):
    health = get_scorecard(TODAY, plan=initial_data["other"], for_board=cast.wellbeing)

    assert list_private(get_scorecard(TODAY)) == []
    assert list_private(get_scorecard(TODAY, for_board=cast.board)) == ["Exclusions", "Spending"]
    assert list_private(health) == ["Waits"]
    assert health.rows[0].measure.target == "30"


def sign_in(user):
    user.user_permissions.set(Permission.objects.filter(codename__in=["access_admin", PAPERS.partition(".")[2]]))
    client = Client()
    client.force_login(user)
    return client


def test_a_member_opens_the_boards_scorecard_from_the_home_page(cast):
    chair = sign_in(cast.chair.user)
    url = reverse("governance_admin:board-scorecard", args=[cast.board.pk])

    assert url in chair.get("/admin/").content.decode()
    text = words(chair.get(url))
    assert "Spending Private 2080/81 £72,000,000 £78,500,000 (private forecast) £6.5m over budget" in text
    assert "Exclusions Private 40 in 2079/80" in text
    assert "Waits" not in text


def test_nobody_else_opens_it(cast, client, django_user_model):
    outsider = sign_in(django_user_model.objects.create_user("outsider"))
    url = reverse("governance_admin:board-scorecard", args=[cast.board.pk])

    assert url not in outsider.get("/admin/").content.decode()
    assert outsider.get(url).status_code == client.get(url).status_code == 302


def read_governance_screens(person, plan):
    """Return each screen that shows an indicator or the plan's measures, without its commas."""
    person.user.user_permissions.set(Permission.objects.filter(codename__in=["access_admin", PERMISSION.split(".")[1]]))
    client = Client()
    client.force_login(person.user)
    index = reverse("indicators_admin:index")
    urls = [index, f"{index}?export=csv", reverse("governance_admin:ledger-entries")]
    urls += [f"{reverse('plan_admin:year', args=[plan.pk])}?priority={plan.priorities.get().number}"]
    for indicator in Indicator.objects.all():
        urls.append(reverse("indicators_admin:detail", args=[indicator.pk]))
        urls.append(reverse("governance_admin:record", args=["indicator", indicator.pk]))
    for measure in Measure.objects.all():
        urls.append(reverse("governance_admin:record", args=["measure", measure.pk]))
    for reading in Reading.objects.all():
        urls.append(reverse("readings_admin:correct", args=[reading.pk]))
        urls.append(reverse("readings_admin:delete", args=[reading.pk]))
    return {url: client.get(url).getvalue().decode().replace(",", "") for url in urls}


def appoint(post, body):
    person = factories.person(f"Robin {post.label}", signs_in=True)
    appointments.appoint(person=person, body=body, post=post, valid_from=TODAY, by=BY)
    return person


def list_screens_with(figure, screens):
    return [url for url, text in screens.items() if figure in text]


@pytest.mark.release
def test_governance_screens_show_a_private_figure_only_to_its_board_and_the_officers(cast):
    exclusions = Indicator.objects.get(slug="exclusions")
    save(exclusions, 2079, 79_130_246)
    plan = exclusions.measures.get().priority.year
    neighbour = appoint(Post.VICE_CHAIR, cast.wellbeing)

    own_chair = read_governance_screens(cast.chair, plan)
    other_chair = read_governance_screens(neighbour, plan)
    lead = read_governance_screens(cast.lead, plan)

    for figure in ("78500000", "79130246", "Exclusions"):
        assert list_screens_with(figure, other_chair) == []
        assert reverse("indicators_admin:index") in list_screens_with(figure, own_chair)
        assert reverse("governance_admin:ledger-entries") in list_screens_with(figure, lead)
    measure_page = reverse("governance_admin:record", args=["measure", exclusions.measures.get().pk])
    assert "Baseline" in lead[measure_page]
    assert "Baseline" not in other_chair[measure_page]
    assert any("/plan/" in url for url in list_screens_with("79130246", own_chair))
    assert reverse("indicators_admin:index") in list_screens_with("70200000", other_chair)


# Built when the module loads, as a view's `queryset` is.
EVERY_INDICATOR = Indicator.objects.all()
SECRETS = ["Exclusions", "How we count Exclusions", "79130246", "61357", "78500000"]


def careless_view(request):
    """List every indicator, target and figure, by each way of reaching them."""
    rows = [*EVERY_INDICATOR.all(), *Measure.objects.all(), *Reading.objects.all()]
    rows += [*Measure._base_manager.all(), *Reading._base_manager.all()]
    rows += [measure.indicator for measure in Measure._base_manager.select_related("indicator")]
    rows += [reading for row in EVERY_INDICATOR.prefetch_related("readings") for reading in row.readings.all()]
    return HttpResponse(str([getattr(row, field.attname) for row in rows for field in row._meta.fields]))


def find_secrets(response):
    return [secret for secret in SECRETS if secret in response.content.decode()]


@pytest.fixture
def open_as(rf, cast):
    """Give Exclusions a figure and a target that nothing else has, and return a function that opens an admin view."""
    exclusions = Indicator.objects.get(slug="exclusions")
    save(exclusions, 2079, 79_130_246)
    draft = years.start_plan(
        title="Next plan",
        starts_on=date(2082, 4, 1),
        ends_on=date(2083, 3, 31),
        overseen_by=cast.board,
        by=cast.lead,
    )
    priority = content.add_priority(year=draft, title="Inclusion", by=BY)
    content.add_measure(priority=priority, indicator=exclusions, baseline=70_000, target=61_357, by=BY)

    def open_view(person, view):
        request = rf.get("/admin/trial/")
        request.user = person.user
        return OfficerReadingMiddleware(view)(request)

    return open_view


def test_a_screen_written_with_no_thought_of_privacy_shows_another_board_nothing(cast, open_as):
    response = open_as(appoint(Post.VICE_CHAIR, cast.wellbeing), careless_view)

    assert find_secrets(response) == []
    assert b"How we count Waits" in response.content
    assert b"70200000" in response.content
    assert find_secrets(open_as(cast.chair, careless_view)) == SECRETS


@pytest.mark.usefixtures("open_as")
def test_such_a_page_shows_a_visitor_nothing(rf):
    assert find_secrets(PublicReadingMiddleware(careless_view)(rf.get("/trial/"))) == []


def test_scripts_and_snapshots_read_everything(cast, open_as):
    assert find_secrets(careless_view(None)) == SECRETS
    assert find_secrets(open_as(appoint(Post.VICE_CHAIR, cast.wellbeing), unredacted()(careless_view))) == SECRETS


def test_a_figure_cannot_be_read_through_a_join(cast, open_as):
    with pytest.raises(UnredactedReadError):
        open_as(cast.chair, lambda request: list(Indicator.objects.annotate(Max("readings__value"))))


def test_the_ledger_does_not_give_a_private_figure_away(cast, open_as):
    def view(request):
        return HttpResponse(str([payload.canonical for payload in LedgerPayload.objects.all()]))

    assert find_secrets(open_as(appoint(Post.VICE_CHAIR, cast.wellbeing), view)) == []


def test_a_snapshot_shows_a_private_target_only_to_the_boards_that_were_sent_it(cast, open_as):
    def view(request):
        return HttpResponse(str([pin.html for pin in Pin.objects.all()]))

    forum = registers.save_record(row=Body(name="Schools Forum", slug="schools-forum"), by=BY)

    assert find_secrets(open_as(appoint(Post.CHAIR, forum), view)) == []
    assert find_secrets(open_as(appoint(Post.VICE_CHAIR, cast.wellbeing), view)) == ["Exclusions"]


@pytest.mark.parametrize(
    ("post", "board", "code"),
    [(Post.SCRUTINY_OFFICER, "board", "not_lead_or_clerk"), (Post.CLERK, "wellbeing", "other_boards_indicator")],
)
def test_only_the_overseeing_boards_lead_and_clerk_change_an_indicator(cast, post, board, code):
    officer = appoint(post, getattr(cast, board))
    exclusions = Indicator.objects.get(slug="exclusions")
    reading = exclusions.readings.get()
    exclusions.is_public = True

    with raises_code(ActionError, code):
        actions.save_indicator(indicator=exclusions, by=officer)
    with raises_code(ActionError, code):
        actions.correct_reading(reading=reading, value=Decimal(41), by=officer)
    with raises_code(ActionError, code):
        actions.delete_reading(reading=reading, by=officer)

    exclusions.owner = officer
    actions.save_indicator(indicator=exclusions, by=cast.clerk)
    assert actions.correct_reading(reading=reading, value=Decimal(41), by=officer).value == 41


def test_any_lead_or_clerk_changes_an_indicator_that_no_plan_measures(cast, initial_data):
    forecast = initial_data["spending"].readings.get(is_private=True)
    clerk = appoint(Post.CLERK, cast.wellbeing)

    assert not actions.correct_reading(reading=forecast, value=forecast.value, publish=True, by=clerk).is_private
