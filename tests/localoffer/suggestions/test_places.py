"""Which listings an import suggests as places to go. The examples are model-written and model-labelled."""

import csv
import io

import pytest

from localoffer.imports.actions.plan import create_plan, populate_plan
from localoffer.imports.actions.run import import_services
from localoffer.imports.actions.undo import undo
from localoffer.imports.preview.presenters import Headline, present_rows
from localoffer.imports.sources import rows
from localoffer.models import ImportPlan, Service, Source
from tests.localoffer.support.council import at, topics
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("directory")

HEADINGS = "Name,Description,Category,Type,Opening times\n"
PLACES = """\
Thistledown Park,Lawns and a fenced playground.,,,
Larch Hydrotherapy Pool,A warm pool with a hoist. Book a family swim.,Health,,
Jump Zone,Wall-to-wall fun.,Things to do,,Every day 9am-6pm
Wyvern Hall,Tudor rooms and a tea shop.,Places to visit,,
Digger World,Drive a real digger.,,Days out,
Tumbles,Tumbles is an indoor soft play with a cafe.,,,
Museum of Clocks,Quiet sessions on the first Sunday.,,,Tuesday to Sunday 10am-4pm
The Play Barn at Hill Farm,Slides and a ball pit.,,,
Hob's Wood,Level paths through old oaks.,,,Dawn to dusk
Regal Cinema,Relaxed screenings every month.,Leisure,Activity,
"""
OTHERS = """\
Bramblewick Retail Park,Shops with a Changing Places toilet by the main entrance.,,,
Freshco Orchard Park,A supermarket with a Changing Places toilet.,,,
Walk-in Centre,,,,Every day 9am-6pm
Oak Gardens,,Social care,,
Radford Park,A special school for pupils aged 4 to 11.,,,
Elm Park,,,Childcare,
Cycling at Coombe Park,Try an adapted bike.,Days out,,Saturdays 10am-11am
Memorial Park Tennis,,,,
Museum Lego Club,Build together.,Days out,,
Friends of Abbey Park,We look after the park.,,,
Wanderers,Trips to the zoo and more.,,,
Max Card,Discounts at museums and zoos.,Days out,,
Hilltop Farm,Weekly sessions with animals.,,,Tuesdays 4pm-5pm
"""


def write_sheet(tmp_path, text):
    path = tmp_path / "sheet.csv"
    path.write_text("Postcode," + HEADINGS + "".join(f"CV6 1AA,{line}\n" for line in text.splitlines()))
    return rows(str(path), source="sheet")


def get_places():
    return set(Service.objects.filter(is_place_to_go=True).values_list("name", flat=True))


def test_a_place_is_known_by_what_it_is(tmp_path):
    import_services(write_sheet(tmp_path, PLACES + OTHERS), source="sheet", accept_suggestions=True)

    assert Service.objects.count() == len((PLACES + OTHERS).splitlines())
    assert get_places() == {row[0] for row in csv.reader(io.StringIO(PLACES))}


def test_a_place_needs_a_public_venue_and_no_assessment():
    venue = at("CV6 1AA", 52.4, -1.5)
    ward = at("CV6 2AA", 52.4, -1.5)
    refuge = at("CV6 3AA", 52.4, -1.5)
    refuge["location"]["send"] = {"mask_exact_address": True}
    listings = [
        a_service("Rose Gardens", service_at_locations=[refuge]),
        a_service("Abbey Park", service_at_locations=[venue], attributes=topics("Things to do")),
        a_service("Virtual Museum"),
        a_service("Ward Sensory Room", service_at_locations=[ward], send={"tier": "specialist"}),
    ]
    import_services(listings, source="feed", accept_suggestions=True)

    assert Service.objects.count() == 4
    assert get_places() == {"Abbey Park"}


def test_an_earlier_listing_gains_the_suggestion_unless_an_editor_has_answered(tmp_path, admin_user):
    text = "Abbey Park,,,,\nClock Museum,,,,"
    import_services(write_sheet(tmp_path, text), source="sheet")
    Service.objects.filter(name="Abbey Park").update(is_place_to_go=False)
    assert get_places() == set()

    import_services(write_sheet(tmp_path, text), source="sheet", accept_suggestions=True)
    assert get_places() == {"Clock Museum"}

    undo(plan=ImportPlan.objects.latest("pk"), by=admin_user)
    assert get_places() == set()


def test_the_preview_counts_places_apart_from_whats_on(tmp_path):
    text = "Abbey Park,,Days out,Activity,Every day 9am-6pm\nJudo club,,,Activity,Mondays 5pm-6pm"
    plan = create_plan(source=Source.objects.create(name="sheet"), place="sheet.csv", accepts_suggestions=True)
    plan = populate_plan(plan, write_sheet(tmp_path, text))

    headline = Headline(plan)
    assert (headline.public, headline.places_to_go, headline.in_whats_on) == (2, 1, 1)
    assert {row.kind for row in present_rows(plan, plan.rows.all())} == {"Place to go", "Activity"}
