"""Queries stay within SQLite's limits however many values they look up."""

import uuid

import pytest
from django.db import connection
from django.db.models import F, prefetch_related_objects

from localoffer.models import Location, Organization, ServiceAtLocation

pytestmark = pytest.mark.django_db


def test_a_foreign_key_is_prefetched_for_more_rows_than_the_expression_depth_limit():
    locations = Location.objects.bulk_create(Location(name=f"Hall {number}") for number in range(1100))
    places = [ServiceAtLocation(location_id=location.pk) for location in locations]

    prefetch_related_objects(places, "location")

    assert [place.location.name for place in places] == [location.name for location in locations]


@pytest.mark.parametrize("field", ["pk", "name"])
def test_a_long_list_matches_the_same_rows_as_a_short_one(field):
    wanted, other = Organization.objects.bulk_create([Organization(name='Café "Ünïcode" 😀'), Organization(name="B")])
    values = [getattr(wanted, field), None, *(str(uuid.uuid4()) for _ in range(600))]
    lookup = {f"{field}__in": values}

    assert list(Organization.objects.filter(**lookup)) == [wanted]
    assert list(Organization.objects.exclude(**lookup)) == [other]


@pytest.mark.parametrize("field", ["pk", "location", "location__pk", "service__places"])
def test_a_long_list_is_one_bound_variable_on_sqlite(field):
    query = ServiceAtLocation.objects.filter(**{f"{field}__in": range(40_000)}).query

    _, params = query.get_compiler(connection=connection).as_sql()

    assert len(params) == (1 if connection.vendor == "sqlite" else 40_000)


def test_a_long_list_may_contain_expressions():
    same, _ = Organization.objects.bulk_create([Organization(name="A", description="A"), Organization(name="B")])

    assert list(Organization.objects.filter(name__in=[F("description"), *map(str, range(600))])) == [same]
