"""From a strategy to its plans: the links, the main plan, shared measures, and what an old page says."""

from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from django.utils import timezone

from cms.integrations import document_search
from cms.launch.demo.dates import as_of
from governance.core.redaction.actions import withhold
from governance.documents import approval_status
from governance.documents.actions import editions, reviews
from governance.exceptions import ActionError
from governance.indicators.actions import save_indicator
from governance.models import Document, Edition, Indicator, Post, Priority, Withholding
from governance.plan import measures, selectors
from governance.plan.actions import carry_over, content, progress, years
from governance.plan.actions.strategy import link_plan
from governance.plan.outturn.actions import publish_outturn
from governance.plan.strategy import PublicStrategy, choose_public_titles, section_key
from signpost.dates import format_date
from tests.errors import raises_code
from tests.factories.governance import council_officer
from tests.governance.support import approval_rounds, officers, plans

STRATEGY_URL = "/strategies/send-strategy/"
JOBS = section_key("Good jobs")


def draft_strategy(cast, slug, body):
    edition = approval_rounds.draft(cast, slug=slug)
    page = edition.page.specific
    page.body = body
    page.save_revision(user=cast.lead.user)
    return edition


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    promises = [{"title": title, "text": "Soon."} for title in ("Early help", "Good jobs")]
    strategy = draft_strategy(cast, "first", [{"type": "priorities", "value": promises}])
    plan = plans.draft_plan(cast)
    longer = plans.start_three_year_plan(cast)
    draft = plans.start_three_year_plan(cast, title="Unapproved plan")
    indicator = save_indicator(indicator=Indicator(slug="wait", title="Weeks of waiting"), by=cast.lead)
    for year, target in ((plan.year, 24), (longer, 18), (draft, 12)):
        priority = year.priorities.get()
        content.add_measure(priority=priority, indicator=indicator, baseline=30, target=target, by=cast.lead)
    for edition in (strategy, plan.year.edition, longer.edition):
        approval_rounds.adopt(cast, edition)
    return {"cast": cast, "plan": plan, "longer": longer, "draft": draft, "strategy": strategy}


@pytest.fixture
def link(cast, initial_data):
    def save(year, **changes):
        values = {
            "strategy": initial_data["strategy"].document,
            "sections": {year.priorities.get().pk: JOBS},
            "is_main": False,
            "by": cast.lead,
        }
        link_plan(year=year, **values | changes)

    return save


def read(client, url):
    return BeautifulSoup(client.get(url).text, "html.parser").main


def after(year):
    return as_of(timezone.localtime() + (year.ends_on - timezone.localdate()) + timedelta(days=2))


def start_next_year(cast, plan):
    return years.start_next_plan(previous=plan.year, by=cast.lead)


def test_one_form_links_a_promise_to_its_progress(client, lead, plan, initial_data):
    strategy = initial_data["strategy"]
    url = reverse("plan_admin:strategy", args=[plan.year.pk])
    assert url in lead.get(reverse("plan_admin:year", args=[plan.year.pk])).text

    lead.post(url, {"strategy": strategy.document_id, f"section-{plan.priority.pk}": JOBS})

    early_help, jobs = read(client, STRATEGY_URL).select(".pinned-text > ol > li")
    assert early_help.a is None
    assert jobs.a["href"] == plan.priority.get_absolute_url()
    assert jobs.select_one(".live-progress").text.strip().endswith("0 of 1 action complete")
    assert "not part of the approved text" in jobs.parent.find_next_sibling().text
    assert "“Good jobs”" in read(client, jobs.a["href"]).text
    assert read(client, "/plan/").find(href=STRATEGY_URL)
    for page in (strategy, strategy.document, plan.year.edition, plan.year.edition.document):
        assert read(client, page.get_absolute_url()).find(href=plan.year.get_absolute_url())


def test_families_read_the_strategys_title_for_a_matched_priority(client, plan, link):
    assert "Adulthood" in read(client, "/plan/").select_one(".plan-card h3").text

    link(plan.year)

    page = read(client, plan.priority.get_absolute_url())
    assert read(client, "/plan/").select_one(".plan-card h3 a").text == page.h1.text == "Good jobs"
    assert "The approved plan calls this priority “Adulthood”." in page.text
    [document] = document_search.build_priority_documents([plan.priority.pk])
    assert (document.title, document.other_names) == ("Good jobs", "Adulthood")


@pytest.mark.everyday
def test_priorities_that_share_a_section_keep_their_own_titles():
    priorities = [Priority(pk=pk, title=title, strategy_section=JOBS) for pk, title in enumerate(("College", "Work"))]

    assert choose_public_titles(priorities, PublicStrategy(Document(), {JOBS: "Good jobs"})) == {
        0: "College",
        1: "Work",
    }


def test_only_the_lead_links_a_plan_and_only_to_a_strategy(cast, plan, link):
    with raises_code(ActionError, "not_lead_officer"):
        link(plan.year, by=cast.clerk)
    with raises_code(ActionError, "not_a_strategy"):
        link(plan.year, strategy=plan.year.edition.document)
    with raises_code(ActionError, "section_not_in_strategy"):
        link(plan.year, strategy=None)


def test_links_reveal_no_draft(client, cast, plan, link, initial_data):
    unapproved = editions.create_document(
        title="Unapproved strategy", slug="new", kind=Document.Kind.STRATEGY, overseen_by=cast.board, by=cast.lead
    )
    link(plan.year, strategy=unapproved, sections={})
    link(initial_data["draft"], is_main=True)

    for url in ("/plan/", STRATEGY_URL, plan.priority.get_absolute_url()):
        assert "Unapproved" not in read(client, url).text


def test_a_redacted_strategy_is_not_quoted(client, plan, link, initial_data):
    link(plan.year)
    officer = council_officer(Post.MONITORING_OFFICER)
    pin = approval_status.adopted_pin(initial_data["strategy"])

    withhold(subject=pin, part="html", ground=Withholding.Ground.PERSONAL, by=officer)

    assert "Good jobs" not in read(client, plan.priority.get_absolute_url()).text


def test_a_match_follows_its_title_into_the_next_strategy(client, cast, plan, link):
    link(plan.year)
    headings = [("heading", title) for title in ("Why", "Schools", "Good Jobs", "Money")]

    approval_rounds.adopt(cast, draft_strategy(cast, "second", headings))

    found = read(client, STRATEGY_URL).find(href=plan.priority.get_absolute_url())
    assert found.find_previous("h2").text == "Good Jobs"


def test_our_plan_opens_the_chosen_plan_with_the_others_below(client, plan, link, initial_data):
    longer = initial_data["longer"]
    assert selectors.current_year() == plan.year
    link(plan.year, is_main=True)

    link(longer, is_main=True)

    page = read(client, "/plan/")
    assert "SEND reform plan" in page.h1.text
    assert page.find(string="Other current plans").find_next("a")["href"] == plan.year.get_absolute_url()


def test_a_match_reaches_a_revision_that_has_already_started(cast, plan, link):
    revised = years.start_revision(year=plan.year, reason="New money.", by=cast.lead)

    link(plan.year)

    assert revised.priorities.get().strategy_section == JOBS


@pytest.mark.release
def test_next_years_plan_takes_over_the_links_on_its_first_day(client, cast, plan, link):
    link(plan.year, is_main=True)
    progress.add_update(action=plan.action, status="red", text="No staff.", dated=timezone.localdate(), by=plan.owner)
    following = start_next_year(cast, plan)
    approval_rounds.adopt(cast, following.edition)
    assert selectors.current_year() == plan.year

    with after(plan.year):
        url = read(client, STRATEGY_URL).select_one(".live-progress a")["href"]
        overview = officers.words(client.get("/plan/"))
        priority = officers.words(client.get(url))
        outturn = publish_outturn(year=plan.year, by=cast.lead)
        for year in (plan.year, following):
            assert read(client, year.get_absolute_url()).find(href=outturn.get_absolute_url())

    assert url == following.priorities.get().get_absolute_url()
    assert "1 action is late." in overview
    assert "We carried over 1 action" in overview
    assert "Last reported as “Red: off track”" in priority
    for page in (overview, priority):
        assert f"Retained from {plan.year.label}" in page
        assert f"Carried over from {plan.year.label}, first due {plan.action.due_text}" in page


def test_a_plan_with_its_own_dates_hands_its_links_to_the_next(cast, link, initial_data):
    longer = initial_data["longer"]
    link(longer, is_main=True)

    carry_over.carry_priority(source=longer.priorities.get(), year=initial_data["draft"], by=cast.lead)

    document = Document.objects.get(title="Unapproved plan")
    assert (document.delivers, document.is_main_plan) == (initial_data["strategy"].document, True)
    assert selectors.current_year() == longer


def test_a_verdict_gives_the_target_of_each_public_plan(client, plan, initial_data):
    expected = (
        f"This plan aims for 24 by {format_date(plan.year.ends_on)}. "
        f"“SEND reform plan” is judged against its own target of 18 by {format_date(initial_data['longer'].ends_on)}."
    )

    assert measures.for_priority(plan.priority)[0].verdict.reason.endswith(expected)
    for page in (plan.year, plan.priority):
        assert "18 by" not in read(client, page.get_absolute_url()).text
    indicator = officers.words(client.get(Indicator.objects.get(slug="wait").get_absolute_url()))
    assert f"aims for 24 by {format_date(plan.year.ends_on)}" in indicator
    assert "SEND reform plan aims for 18 by" in indicator
    assert "Unapproved" not in indicator


def test_an_ended_plan_says_so(client, initial_data):
    year = initial_data["longer"]
    edition = Edition.objects.get(pk=year.edition_id)
    notice = f"This plan ended on {format_date(year.ends_on)}."
    assert edition.age_notice(year.ends_on) == ""

    with after(year):
        for page in (year, year.priorities.get(), edition, edition.document):
            assert notice in read(client, page.get_absolute_url()).text
        card = read(client, "/strategies/").find(id=f"document-{year.slug}").parent.text
        assert notice in card
        assert "In force" not in card
        assert (edition.status_label, edition.standing) == ("Ended", notice)
        assert notice in document_search.build_strategy_documents([edition.document_id])[0].summary
        assert "(ended)" in document_search.build_priority_documents(None)[0].summary


def test_a_late_review_says_so(client, cast, initial_data):
    today = timezone.localdate()
    edition = reviews.set_review(edition=initial_data["strategy"], review_by=today, by=cast.lead)
    assert edition.age_notice(today) == ""

    with as_of(timezone.now() + timedelta(days=2)):
        assert edition.status_label == "In force, review overdue"
        for url in ("/strategies/", STRATEGY_URL, edition.get_absolute_url()):
            assert f"Its review was due by {format_date(today)} and is late." in read(client, url).text
