"""Counts of what families could not find: how they come about, how long they stay, and who may read what of them."""

import csv
import io
from datetime import date

import pytest
from django.contrib.auth.models import Permission
from django.core.cache import cache
from django.http import QueryDict

from cms.accounts.groups import ROLES
from search import registry
from search.lib import dates
from search.models import UnmetNeed
from search.pipeline.parameters import read_parameters
from search.registry import Term
from search.unmet_needs import actions as unmet_need_actions
from search.unmet_needs.actions import RETENTION_MONTHS, MAX_PER_HOUR, count_unmet_need, months_before, claim_token
from search.unmet_needs.report import SUPPRESSED, unmet_needs
from search.unmet_needs.summary import SearchSummary, summarize_search, unsign_summary, sign_summary

pytestmark = pytest.mark.django_db
REPORT = "/admin/reports/unmet-needs/"
AUTISM, SATURDAY = ("need", "autism"), ("day", "saturday")


@pytest.fixture(autouse=True)
def lists(only_our_sources, own_index) -> None:
    registry.register_vocabulary("need", lambda: [Term("autism", "Autism"), Term("adhd", "ADHD")])
    registry.register_vocabulary("day", lambda: [Term("saturday", "Saturday"), Term("sunday", "Sunday")])


def ask(address: str) -> SearchSummary:
    return summarize_search(read_parameters(QueryDict(address)))


def counted(times: int, *codes: tuple[str, str], area: str = "CV6", age_band: str = "5-10", month: date | None = None):
    asking = SearchSummary(codes, age_band, area)
    count_unmet_need(asking=asking, month=month or dates.today(), times=times)


def test_a_question_comes_down_to_codes_a_band_and_a_district(places):
    asking = ask("q=zumba for Samira Khan, autism, 7, saturdays, 024 7655 5555, near CV1 5RR")

    assert set(asking.codes) == {AUTISM, SATURDAY}
    assert (asking.age_band, asking.area) == ("5-10", "CV1")


def test_what_does_not_suit_was_not_asked_for():
    assert ask("q=club not sundays").codes == ()


def test_filters_count_as_well_and_what_stands_in_no_list_does_not():
    assert ask("need=adhd&topic=samira&day=saturday").codes == (("need", "adhd"), SATURDAY)


@pytest.mark.parametrize(
    ("asked", "band"), [("age=4", "0-4"), ("age=5", "5-10"), ("age=15.5", "11-15"), ("age=16", "16+"), ("age=40", "16+"), ("", "")]
)  # fmt: skip
def test_an_age_is_told_as_a_band(asked, band):
    assert ask(asked).age_band == band


def test_a_named_place_is_told_as_the_district_around_it(places):
    assert ask("near=Foleshill").area == "CV6"
    assert ask("near=University Hospital").area == "CV2"


def test_the_form_holds_what_is_counted_and_nothing_else_can_be_sent():
    asking = SearchSummary((AUTISM,), "5-10", "CV6")

    seal = sign_summary(asking)

    assert unsign_summary(seal)[0] == asking
    assert unsign_summary(seal)[1] != unsign_summary(sign_summary(asking))[1]
    assert unsign_summary(seal[:-1] + ("a" if seal[-1] != "a" else "b")) is None
    assert unsign_summary("") is None


def test_a_form_counts_once_and_a_flood_does_not(monkeypatch):
    assert claim_token("one-form") == []
    cache.clear()  # as for another process of the site, whose memory is its own
    assert claim_token("one-form") == ["This was counted already."]
    monkeypatch.setattr(unmet_need_actions, "MAX_PER_HOUR", 2)
    marks = [claim_token(f"form-{number}") for number in range(MAX_PER_HOUR)]
    assert sum(not refusals for refusals in marks) <= 2


def test_the_family_is_counted_once_and_each_thing_it_asked_for():
    counted(1, AUTISM, SATURDAY)
    counted(2, AUTISM)

    rows = UnmetNeed.objects.values_list("facet", "code", "times")
    assert set(rows) == {("", "", 3), ("need", "autism", 3), ("day", "saturday", 1)}


def test_counts_are_deleted_after_three_years():
    counted(7, AUTISM, month=months_before(dates.today(), RETENTION_MONTHS + 1))
    counted(7, AUTISM)

    assert set(UnmetNeed.objects.values_list("month", flat=True)) == {dates.today().replace(day=1)}


def test_a_table_tells_counts_by_area_and_holds_back_small_ones():
    counted(9, AUTISM)
    counted(6, AUTISM, area="CV2")
    counted(3, AUTISM, area="CV1")

    table = unmet_needs(facet="need", by="area", only={})

    assert table.headings == ("CV1", "CV2", "CV6", "All")
    assert [(line.name, line.numbers) for line in table.lines[1:]] == [("Autism", (SUPPRESSED, SUPPRESSED, 9, 18))]


def test_narrowing_a_table_gives_away_no_more():
    counted(9, AUTISM, age_band="0-4")
    counted(3, AUTISM, age_band="5-10")

    by_age = unmet_needs(facet="need", by="age_band", only={}).lines[1].numbers
    narrowed = unmet_needs(facet="need", by="area", only={"age_band": "0-4"}).lines[1].numbers

    assert by_age[0] == SUPPRESSED
    assert set(narrowed) == {SUPPRESSED}


def test_one_family_cannot_be_worked_out_from_the_needs_of_others_or_from_zeros():
    counted(40, AUTISM, area="CV1")
    counted(13, AUTISM, area="CV4")
    counted(1, ("need", "adhd"), area="CV7")

    by_area = unmet_needs(facet="need", by="area", only={})
    where_it_lives = unmet_needs(facet="need", by="age_band", only={"area": "CV7"})

    assert [line.numbers[:3] for line in by_area.lines[:2]] == [(40, SUPPRESSED, SUPPRESSED)] * 2
    assert [set(line.numbers) for line in where_it_lives.lines] == [{SUPPRESSED}] * 3


def reader(django_user_model):
    user = django_user_model.objects.create_user("planner@example.org", password="a long enough one")
    permissions = Permission.objects.filter(codename__in=["view_unmetneed", "access_admin"])
    user.user_permissions.set(permissions)
    return user


def test_the_report_can_be_read_and_taken_away(client, django_user_model):
    counted(9, AUTISM)
    counted(2, ("need", "adhd"), area="CV2")
    client.force_login(reader(django_user_model))

    page = client.get(REPORT, {"facet": "need", "by": "area"}).content.decode()
    file = client.get(REPORT, {"facet": "need", "by": "area", "export": "csv"})
    rows = list(csv.reader(io.StringIO(b"".join(file.streaming_content).decode())))

    assert "Autism" in page
    assert 'name="export" value="csv"' in page
    assert rows[0] == ["Need", "CV2", "CV6", "All"]
    assert ["ADHD", SUPPRESSED, SUPPRESSED, SUPPRESSED] in rows
    assert client.get(REPORT, {"export": "xlsx"}).status_code == 200


@pytest.mark.parametrize(
    "asked", [{"facet": "nonsense"}, {"by": "x"}, {"area": "CV999", "month": "2026-99"}, {"age_band": "not-said"}]
)
def test_what_the_report_does_not_offer_counts_as_not_chosen(client, django_user_model, asked):
    counted(9, AUTISM)
    client.force_login(reader(django_user_model))

    assert client.get(REPORT, asked).status_code == 200


def test_only_those_who_plan_services_read_it(client, django_user_model):
    user = django_user_model.objects.create_user("other@example.org", password="a long enough one")
    user.user_permissions.set(Permission.objects.filter(codename="access_admin"))
    client.force_login(user)

    assert client.get(REPORT).status_code == 302
    may = {role.name for role in ROLES if {"search", "search.unmetneed"} & set(role.models)}
    assert may == {"Editor", "Lead officer", "Auditor"}


def test_a_school_year_is_the_sum_of_its_months_and_of_no_others():
    for month, times in ((date(2026, 9, 1), 9), (date(2026, 8, 1), 6), (date(2025, 9, 1), 7)):
        counted(times, AUTISM, month=month)

    by_year = unmet_needs(facet="need", by="year", only={})
    one_year = unmet_needs(facet="need", by="area", only={"year": "2025-26"})

    assert by_year.headings == ("2026/27", "2025/26", "All")
    assert by_year.lines[1].numbers == (9, 13, 22)
    assert one_year.lines[1].numbers == (13, 13)
    assert unmet_needs(facet="need", by="month", only={}).lines[1].numbers == (9, 6, 7, 22)
