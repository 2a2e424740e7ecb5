"""Add listings at known distances from home, and search for them."""

import search.indexing.actions
from localoffer.imports.actions.run import import_services
from tests.localoffer.support.council import at, key
from tests.localoffer.support.feeds import a_service

HOME_LATITUDE, A_MILE_AND_A_HALF, FIVE_MILES = 52.428, 52.45, 52.5


def add_listings(*listings):
    import_services(listings, source="counts")
    search.indexing.actions.rebuild()


def venue(name, latitude, *sessions):
    schedules = [
        {"id": key(f"{name} {day}"), "freq": "WEEKLY", "byday": day, "opens_at": opens} for day, opens in sessions
    ]
    return at("CV6 1AA", latitude, -1.508, name) | {"schedules": schedules}


def search_json(client, **parameters):
    return client.get("/local-offer/search.json", parameters).json()


def a_minibus():
    places = [venue("Depot", HOME_LATITUDE)]
    return a_service("Minibus", description="Door to door.", fees="Half price to chess.", service_at_locations=places)
