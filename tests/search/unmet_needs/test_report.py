"""Collecting, retaining and reporting unmet need counts."""

import csv
import io
from datetime import date

import pytest
from django.contrib.auth.models import Permission
from django.core.cache import cache
from django.http import QueryDict

from cms.accounts.groups import ROLES
from search import registry
from search.models import UnmetNeed
from search.pipeline.parameters import read_parameters
from search.registry import Term
from search.unmet_needs import actions as unmet_need_actions
from search.unmet_needs.actions import MAX_PER_HOUR, RETENTION_MONTHS, claim_token, count_unmet_need, months_before
from search.unmet_needs.report import SUPPRESSED, unmet_needs
from search.unmet_needs.summary import SearchSummary, sign_summary, summarize_search, unsign_summary
from signpost import settable_clock
from signpost.errors import error_codes

pytestmark = pytest.mark.django_db
REPORT = "/admin/reports/unmet-needs/"
AUTISM, SATURDAY = ("need", "autism"), ("day", "saturday")


@pytest.fixture(autouse=True)
def lists(empty_registry, own_index) -> None:
    registry.register_vocabulary("need", lambda: [Term("autism", "Autism"), Term("adhd", "ADHD")])
    registry.register_vocabulary("day", lambda: [Term("saturday", "Saturday"), Term("sunday", "Sunday")])


def summarize(address: str) -> SearchSummary:
    return summarize_search(read_parameters(QueryDict(address)))


def add_count(
    times: int, *codes: tuple[str, str], area: str = "CV6", age_band: str = "5-10", month: date | None = None
):
    asking = SearchSummary(codes, age_band, area)
    count_unmet_need(asking=asking, month=month or months_before(settable_clock.today(), 1), times=times)


def test_search_is_reduced_to_codes_band_and_district(places):
    asking = summarize("q=zumba for Samira Khan, autism, 7, saturdays, 024 7655 5555, near CV1 5RR")

    assert set(asking.codes) == {AUTISM, SATURDAY}
    assert (asking.age_band, asking.area) == ("5-10", "CV1")


def test_negated_filter_is_not_counted():
    assert summarize("q=club not sundays").codes == ()


def test_only_registered_filter_codes_are_counted():
    assert summarize("need=adhd&topic=samira&day=saturday").codes == (("need", "adhd"), SATURDAY)


@pytest.mark.parametrize(
    ("asked", "band"), [("age=4", "0-4"), ("age=5", "5-10"), ("age=15.5", "11-15"), ("age=16", "16+"), ("age=40", "16+"), ("", "")]
)  # fmt: skip
def test_age_is_reduced_to_a_band(asked, band):
    assert summarize(asked).age_band == band


def test_named_place_is_reduced_to_its_district(places):
    assert summarize("near=Foleshill").area == "CV6"
    assert summarize("near=University Hospital").area == "CV2"


def test_summary_is_signed():
    asking = SearchSummary((AUTISM,), "5-10", "CV6")

    seal = sign_summary(asking)

    assert unsign_summary(seal)[0] == asking
    assert unsign_summary(seal)[1] != unsign_summary(sign_summary(asking))[1]
    assert unsign_summary(seal[:-1] + ("a" if seal[-1] != "a" else "b")) is None
    assert unsign_summary("") is None


def test_form_counts_once_and_is_rate_limited(monkeypatch):
    assert claim_token("one-form") == []
    cache.clear()  # As in another process, which has its own cache.
    assert error_codes(claim_token("one-form")) == ["already_counted"]
    monkeypatch.setattr(unmet_need_actions, "MAX_PER_HOUR", 2)
    marks = [claim_token(f"form-{number}") for number in range(MAX_PER_HOUR)]
    assert sum(not errors for errors in marks) <= 2


def test_family_and_each_code_are_counted():
    add_count(1, AUTISM, SATURDAY)
    add_count(2, AUTISM)

    rows = UnmetNeed.objects.values_list("facet", "code", "times")
    assert set(rows) == {("", "", 3), ("need", "autism", 3), ("day", "saturday", 1)}


def test_counts_are_deleted_after_three_years():
    add_count(7, AUTISM, month=months_before(settable_clock.today(), RETENTION_MONTHS + 1))
    add_count(7, AUTISM)

    assert set(UnmetNeed.objects.values_list("month", flat=True)) == {months_before(settable_clock.today(), 1)}


def test_table_groups_by_area_and_suppresses_small_counts():
    add_count(9, AUTISM)
    add_count(6, AUTISM, area="CV2")
    add_count(3, AUTISM, area="CV1")

    table = unmet_needs(facet="need", by="area", only={})

    assert table.headings == ("CV1", "CV2", "CV6", "All")
    assert [(line.name, line.numbers) for line in table.lines[1:]] == [("Autism", (SUPPRESSED, SUPPRESSED, 9, 18))]


def test_this_months_searches_do_not_change_the_table():
    add_count(9, AUTISM)
    before = unmet_needs(facet="need", by="area", only={})

    add_count(1, AUTISM, month=settable_clock.today())
    add_count(1, AUTISM, area="CV2", month=settable_clock.today())

    assert unmet_needs(facet="need", by="area", only={}) == before


def test_filtering_reveals_no_more():
    add_count(9, AUTISM, age_band="0-4")
    add_count(3, AUTISM, age_band="5-10")

    by_age = unmet_needs(facet="need", by="age_band", only={}).lines[1].numbers
    narrowed = unmet_needs(facet="need", by="area", only={"age_band": "0-4"}).lines[1].numbers

    assert by_age[0] == SUPPRESSED
    assert set(narrowed) == {SUPPRESSED}


def test_one_family_cannot_be_worked_out_from_the_needs_of_others_or_from_zeros():
    add_count(40, AUTISM, area="CV1")
    add_count(13, AUTISM, area="CV4")
    add_count(1, ("need", "adhd"), area="CV7")

    by_area = unmet_needs(facet="need", by="area", only={})
    where_it_lives = unmet_needs(facet="need", by="age_band", only={"area": "CV7"})

    assert [line.numbers[:3] for line in by_area.lines[:2]] == [(40, SUPPRESSED, SUPPRESSED)] * 2
    assert [set(line.numbers) for line in where_it_lives.lines] == [{SUPPRESSED}] * 3


def reader(django_user_model):
    user = django_user_model.objects.create_user("planner@example.org", password="a long enough one")
    permissions = Permission.objects.filter(codename__in=["view_unmetneed", "access_admin"])
    user.user_permissions.set(permissions)
    return user


@pytest.mark.everyday
def test_report_can_be_viewed_and_exported(client, django_user_model):
    add_count(9, AUTISM)
    add_count(2, ("need", "adhd"), area="CV2")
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
def test_invalid_filters_are_ignored(client, django_user_model, asked):
    add_count(9, AUTISM)
    client.force_login(reader(django_user_model))

    assert client.get(REPORT, asked).status_code == 200


@pytest.mark.everyday
def test_report_requires_permission(client, django_user_model):
    user = django_user_model.objects.create_user("other@example.org", password="a long enough one")
    user.user_permissions.set(Permission.objects.filter(codename="access_admin"))
    client.force_login(user)

    assert client.get(REPORT).status_code == 302
    may = {role.name for role in ROLES if {"search", "search.unmetneed"} & set(role.models)}
    assert may == {"Editor", "Lead officer", "Auditor"}


def test_a_school_year_is_the_sum_of_its_months_and_of_no_others():
    for month, times in ((date(2026, 9, 1), 9), (date(2026, 8, 1), 6), (date(2025, 9, 1), 7)):
        add_count(times, AUTISM, month=month)

    by_year = unmet_needs(facet="need", by="year", only={})
    one_year = unmet_needs(facet="need", by="area", only={"year": "2025-26"})

    assert by_year.headings == ("2026/27", "2025/26", "All")
    assert by_year.lines[1].numbers == (9, 13, 22)
    assert one_year.lines[1].numbers == (13, 13)
    assert unmet_needs(facet="need", by="month", only={}).lines[1].numbers == (9, 6, 7, 22)
