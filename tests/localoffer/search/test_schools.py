"""Imported schools in search."""

import pytest
from django.test import override_settings

from localoffer.models import Service, ServiceTerm, Term
from search.bootstrap import set_up_synonyms
from search.indexing import outbox
from search.pipeline.autocomplete import suggestions
from tests.factories.schools import make_school
from tests.localoffer.search.support import search_json
from tests.localoffer.support.council import TODAY, page, titles

pytestmark = pytest.mark.usefixtures("council")

PARK, MARYS, NURSERY = "Park Hill Primary School", "St Mary's Catholic Academy", "Acorn Nursery School"
NEAR, FAR, DEAF, SPECIAL = "Yew Primary School", "Ash High School", "Elm Primary School", "Rowan School"


def create_schools():
    set_up_synonyms()
    secondary, base = {"phase": "secondary", "ages": (11, 16)}, {"type": "mainstream_with_base", "base": "sen_unit"}
    make_school(PARK)
    make_school(MARYS, **secondary)
    make_school(NURSERY, phase="nursery", ages=(2, 4))
    make_school(NEAR, postcode="CV6 1AA", needs=["ASD"], **base)
    make_school(FAR, postcode="CV4 9AA", needs=["ASD"], **base, **secondary)
    deaf = make_school(DEAF, postcode="CV6 1AA", needs=["HI"], **base)
    ServiceTerm.objects.create(service=deaf, term=Term.objects.of("need").get(code="autism"))
    make_school(SPECIAL, type="special", phase="all_through", ages=(4, 16), needs=["ASD"])


@pytest.fixture(scope="module")
def module_council(module_council):
    with override_settings(DATA_DIR=module_council, TODAY=TODAY):
        create_schools()
        outbox.drain()
    return module_council


def ordinary(client, query):
    return {each["title"] for each in search_json(client, q=query)["results"]} & {PARK, MARYS, NURSERY}


def test_an_ordinary_school_stays_out_of_other_searches(client):
    queries = (
        "", "age 5", "park", "school anxiety", "school transport", "after school club", "anxious at primary school",
        "primary school wont help", "primary school age", "swimming near park hill", "school holidays", "mental health unit",
    )  # fmt: skip

    assert [query for query in queries if ordinary(client, query)] == []


def test_an_ordinary_school_is_found_when_schools_are_asked_for(client):
    assert ordinary(client, "schools near cv1") == {PARK, MARYS, NURSERY}
    assert ordinary(client, "nurseries") == {NURSERY}
    assert titles(page(client, q="mainstream secondary near cv1"))[:2] == [MARYS, FAR]


def test_a_school_is_found_by_the_name_that_people_use(client):
    expected = {"park hill": PARK, "Park Hill School": PARK, "saint marys": MARYS, "st marys school": MARYS, FAR: FAR}

    assert {query: titles(page(client, q=query))[0] for query in expected} == expected


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("School with an autism unit near CV6", [NEAR, FAR]),
        ("autism base near cv4", [FAR, NEAR]),
        ("which primary schools have an autism base", [NEAR]),
        ("special secondary school", [SPECIAL]),
    ],
)
def test_a_type_of_school_finds_only_those_schools_nearest_first(client, query, expected):
    assert search_json(client, q=query)["total"] == len(expected)
    assert titles(page(client, q=query))[: len(expected)] == expected
    assert page(client, q=query).select("#results .finder-link")


def test_schools_are_suggested_after_other_titles():
    Service.objects.create(name="Help with the journey to and from school")

    assert next(each.kind for each in suggestions("school") if each.url) != "setting"
