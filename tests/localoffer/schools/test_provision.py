"""Search and the finder agree on the needs that a base is for."""

import pytest

from localoffer.models import ServiceTerm, Term
from localoffer.search.schools import get_school_codes
from localoffer.taxonomy.actions import merge
from search.documents import BASE_PREFIX
from tests.factories.schools import make_school

pytestmark = pytest.mark.django_db

BASE = "mainstream_with_base"


def need(code):
    return Term.objects.of("need").get(code=code)


def assert_base_is_for(client, service, code, expected):
    response = client.get("/local-offer/schools.json", {"type": BASE, "need": code})
    focus = get_school_codes(service, frozenset())["focus"]

    assert response.status_code == 200
    assert (service.name in response.text) is expected
    assert (BASE_PREFIX + code in focus) is expected


@pytest.mark.parametrize(("registered", "expected"), [([], True), (["ASD"], True), (["HI"], False), (["OTH"], False)])
def test_a_ticked_need_counts_unless_the_register_names_others(client, registered, expected):
    service = make_school(type=BASE, needs=registered)
    ServiceTerm.objects.filter(service=service).delete()
    ServiceTerm.objects.create(service=service, term=need("autism"))

    assert_base_is_for(client, service, "autism", expected)


def test_a_registered_need_follows_a_merge(client, admin_user):
    service = make_school(type=BASE, needs=["ASD", "HI"])

    merge(term=need("deaf-and-hearing"), into=need("vision"), by=admin_user)

    assert_base_is_for(client, service, "vision", True)
