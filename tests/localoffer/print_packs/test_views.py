"""Print packs and requests for printed copies."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from localoffer.imports.actions.run import import_services
from localoffer.models import Location, PaperRequest, Term
from localoffer.print_packs.selectors import PackFilters, build_pack, erase_expired_addresses
from tests.localoffer.support.council import TODAY, at, page, text, topics
from tests.localoffer.support.editors import dashboard_links, form_of
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")
PRINT = "/local-offer/print/"


def names(**filters: object) -> set[str]:
    return {listing.name for listing in build_pack(PackFilters(**filters), today=TODAY).saved}  # type: ignore[arg-type]  # loosely typed test helper


def test_pack_filters_by_need_age_and_area() -> None:
    rows = [
        a_service("Pool", minimum_age=5, maximum_age=11, service_at_locations=[at("CV6 1AA", 52.4, -1.5, "Pool")]),
        a_service("Far pool", service_at_locations=[at("CV61 1AA", 52.4, -1.5, "Far")]),
        a_service("Helpline", send={"reach": "national"}, service_at_locations=[at("B1 1AA", 52.4, -1.9, "Office")]),
    ]
    assert import_services(rows, source="pack").refused == 0

    near = names(area="CV6")
    assert {"Pool", "Helpline"} <= near
    assert "Far pool" not in near
    assert "Pool" in names(age=9)
    assert "Pool" not in names(age=16)
    parent = Term.objects.get(vocabulary__code="need", code="autism").parent
    assert parent is not None
    assert names(need="autism") <= names(need=parent.code)
    assert "Pool" not in names(need="autism")


def test_a_pack_can_be_about_one_topic() -> None:
    rows = [a_service("Pool", attributes=topics("Things to do")), a_service("Benefits advice")]
    import_services(rows, source="pack")

    assert "Pool" in names(topic="things-to-do")
    assert "Benefits advice" not in names(topic="things-to-do")


def test_a_long_pack_is_printed_in_parts_that_hold_every_listing(client: Client) -> None:
    import_services([a_service(f"Club {number:03}") for number in range(70)], source="pack")

    first = page(client, PRINT, age="8", large="on").main
    parts = first.select("nav a")
    shown = [each.text for part in parts for each in page(client, part["href"]).main.select("section h3")]

    count = len(shown)
    assert [text(part) for part in parts] == ["1 to 60", f"61 to {count}"]
    assert f"{count} listings, as of" in text(first)
    assert len(set(shown)) == count
    assert {f"Club {number:03}" for number in range(70)} <= set(shown)
    assert page(client, parts[1]["href"]).main.select_one("section p.govuk-body-l") is not None


@pytest.mark.everyday
def test_large_print_pack_hides_confidential_addresses(client: Client) -> None:
    assert "listings, as of" not in text(page(client, PRINT).main)
    Location.objects.filter(name="Quill Pool").update(mask_exact_address=True)
    main = page(client, f"{PRINT}?age=8&large=on").main
    assert "Saturday swimming Swimming for disabled children." in text(main)
    assert "Quill Pool" not in text(main)
    assert main.select_one("section p.govuk-body-l") is not None
    assert "Enter the first half of a postcode" in text(page(client, f"{PRINT}?area=Coventry").main)


def test_invalid_age_shows_an_error(client: Client) -> None:
    assert "Enter an age from 0 to 25." in text(page(client, "/local-offer/print/", age="99").main)


@pytest.mark.everyday
def test_a_request_waits_until_it_is_sent_and_the_address_is_erased(editor: Client) -> None:
    add = reverse("paper:add")
    values = form_of(editor, add) | {"words": "Clubs for a boy of 9", "age": "9", "send_to": "1 Example Street"}
    editor.post(add, values)
    request = PaperRequest.objects.get()
    lines = dashboard_links(editor)
    waiting = editor.get(lines["1 print request to send"]).content.decode()
    assert "Clubs for a boy of 9" in waiting
    assert "Not yet sent" in waiting
    edit = reverse("paper:edit", args=[request.pk])
    assert "/local-offer/print/?age=9" in editor.get(edit).content.decode()

    editor.post(edit, form_of(editor, edit) | {"sent_on": TODAY.isoformat()})

    assert "1 print request to send" not in dashboard_links(editor)
    assert erase_expired_addresses(today=TODAY + timedelta(days=27)) == 0
    assert erase_expired_addresses(today=TODAY + timedelta(days=28)) == 1
