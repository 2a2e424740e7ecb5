"""A search for a holiday club finds camps that are listed as events."""

from datetime import date, time

from localoffer.models import Kind, Schedule, Service
from localoffer.topics.selectors import search_page_filters
from search.indexing.actions import rebuild


def create_listing(name, kind, **schedule):
    Schedule.objects.create(service=Service.objects.create(name=name, kind=kind), opens_at=time(10), **schedule)


def test_a_camp_matches_but_a_day_trip_does_not(directory, settings):
    settings.TODAY = date(2027, 1, 10)
    monday = date(2027, 8, 2)
    create_listing("Otters", Kind.EVENT, freq="WEEKLY", byday="MO,TU", valid_from=monday, valid_to=date(2027, 8, 10))
    create_listing("Badgers", Kind.EVENT, valid_from=monday, valid_to=monday)
    rebuild()

    hits = search_page_filters([("q", "summer holiday club")], kinds=()).result.hits

    assert [hit.title for hit in hits if not hit.only_fills] == ["Otters"]
