"""A small sample council (five listings and two guides), and helpers for reading public pages."""

from datetime import date
from pathlib import Path
from typing import Any
from uuid import NAMESPACE_URL, uuid5

from bs4 import BeautifulSoup
from django.test import Client

import search.indexing.actions
from localoffer.guides.importer import import_guides
from localoffer.imports.actions.run import import_services
from localoffer.models import Term
from search.models import KnownPlace, Postcode
from tests.localoffer.support.feeds import a_service

TODAY = date(2026, 11, 24)  # a Tuesday
SEARCH = "/local-offer/search/"


def key(name: str) -> str:
    return str(uuid5(NAMESPACE_URL, name))


def term(taxonomy: str, name: str) -> dict[str, Any]:
    return {"id": key(f"{taxonomy} {name}"), "taxonomy_term": {"id": key(name), "name": name, "taxonomy": taxonomy}}


def needs(*names: str) -> list[dict[str, Any]]:
    return [term("SEND needs", name) for name in names]


def topics(*names: str) -> list[dict[str, Any]]:
    return [term("Topics", name) for name in names]


def access_term(code: str) -> Term:
    return Term.objects.get(vocabulary__code="access", code=code)


def at(postcode: str, latitude: float, longitude: float, name: str = "Hall", **more: Any) -> dict[str, Any]:
    """Return one `service_at_locations` entry. `more` overrides keys of its location."""
    address = {"id": key(f"address {name}"), "address_1": "1 Hall Street", "city": "Coventry", "postal_code": postcode}
    location = {
        "id": key(name),
        "location_type": "physical",
        "name": name,
        "latitude": latitude,
        "longitude": longitude,
    }
    return {"id": key(f"at {name}"), "location": location | {"addresses": [address]} | more}


LISTINGS = [
    a_service(
        "Saturday swimming",
        description="Swimming for disabled children.\n\nBring a towel.",
        minimum_age=5,
        maximum_age=11,
        attributes=needs("Autism") + topics("Things to do"),
        schedules=[{"id": key("saturdays"), "freq": "WEEKLY", "byday": "SA", "opens_at": "10:00", "closes_at": "12:00"}],
        cost_options=[{"id": key("free"), "option": "Child", "amount": 0, "send": {"for": "child"}}],
        service_at_locations=[at("CV6 1AA", 52.428, -1.508, "Quill Pool")],
        send={
            "kind": "activity",
            "diagnosis": "not_needed",
            "carer": "must_stay",
            "waiting": {"open": False, "weeks": 12, "as_of": "2026-11-03"},
            "checked": {"on": "2026-11-03", "by": "provider", "role": "manager"},
        },
    ),
    a_service(
        "Swimming teachers",
        description="Lessons one to one.",
        minimum_age=8,
        attributes=needs("ADHD") + topics("Things to do"),
        service_at_locations=[at("CV1 5LP", 52.409, -1.505, "Town baths")],
        send={"kind": "activity", "checked": {"on": "2025-01-10", "by": "council"}},
    ),
    a_service(
        "Swimming advice line",
        description="Ring us about swimming.",
        attributes=needs("Autism", "ADHD"),
        send={"kind": "helpline", "reach": "national", "delivery": ["phone"]},
    ),
    a_service(
        "Closed pool",
        status="temporarily closed",
        description="A pool for swimming that is being mended.",
        service_at_locations=[at("B1 1AA", 52.48, -1.9, "Far baths")],
        send={"kind": "activity"},
    ),
    a_service("Sleep clinic", description="Help when nobody sleeps.", attributes=needs("Autism") + topics("Health and therapies")),
]  # fmt: skip

GUIDES = {
    "sleep.md": """---
title: Sleep
summary: What to try when your child will not sleep.
kind: guide
topics: [Health and therapies]
needs: [Autism]
reviewed_on: 2026-10-01
owner: Health team
---
## What you can do now

Keep a **diary**. See [the charity](https://example.org/) or [our pool](/local-offer/). <script>alert(1)</script>

## Words used here

**Diary**: a book of days.
""",
    "swimming-badge.md": """---
title: Apply for a swimming badge
summary: A form for swimmers.
kind: apply
topics: [Things to do]
---
Ask at the pool.
""",
}


def create_council(folder: Path) -> None:
    """Import the sample data and build the search index. DATA_DIR must be the test's own folder."""
    Postcode.objects.create(code="CV61AA", latitude=52.428, longitude=-1.508)
    KnownPlace.objects.create(key="cv6", name="CV6", kind="outcode", latitude=52.43, longitude=-1.51)
    outcome = import_services(LISTINGS, source="test")
    assert outcome.refused == 0
    guides = folder / "guides"
    guides.mkdir()
    for name, text in GUIDES.items():
        (guides / name).write_text(text)
    assert import_guides(guides).refused == 0
    search.indexing.actions.rebuild()


def page(client: Client, address: str = SEARCH, status: int = 200, **parameters: Any) -> BeautifulSoup:
    """GET and parse a page."""
    response = client.get(address, parameters, follow=status == 200)
    assert response.status_code == status
    return BeautifulSoup(response.content.decode(), "lxml")


def titles(soup: BeautifulSoup) -> list[str]:
    """Return the titles of the search results, in order."""
    return [link.get_text(strip=True) for link in soup.select(".card__title a")]


def session_rows(soup: BeautifulSoup) -> list[str]:
    """Return the text of each session's card, starting with its time, and without its summary and button."""
    rows = []
    for card in soup.select(".card--compact"):
        parts = card.select(".card__title, .card__where, .card__lines, .card__facts, .card__tags, .badges, dd")
        rows.append(" ".join(map(text, [card.select_one(".card__lead"), *parts])))
    return rows


def text(element: Any) -> str:
    return " ".join(element.get_text(" ").split())


def club(
    name: str, byday: str, opens: str = "10:00", closes: str = "12:00", postcode: str = "CV6 1AA", **send: object
) -> dict:
    place = at(postcode, 52.428, -1.508, f"{name} hall")
    place["schedules"] = [
        {"id": key(f"{name} times"), "freq": "WEEKLY", "byday": byday, "opens_at": opens, "closes_at": closes}
    ]
    return a_service(
        name, service_at_locations=[place], attributes=topics("Things to do"), send={"kind": "activity"} | send
    )
