"""Broken links are found at night, politely, and shown to whoever looks after the listing or guide."""

from collections.abc import Iterator
from datetime import date, timedelta

import pytest
from django.test import Client
from django.urls import reverse

from localoffer.lib import safe_http
from localoffer.listings.link_checker import check_links, guides_with_broken_links, links_in, listings_with_broken_links
from localoffer.listings.questionnaire import SEN_REPORT_QUESTION
from localoffer.models import (
    AccessFact,
    GuidePage,
    Location,
    Organization,
    Provider,
    ProviderAccess,
    Schedule,
    Service,
    ServiceAnswer,
    ServiceAtLocation,
    WebLink,
)
from localoffer.providers import auth
from tests.localoffer.support.editors import dashboard_links
from tests.localoffer.support.local_server import Server, serving

pytestmark = pytest.mark.usefixtures("council")
NIGHT = date(2026, 11, 24)


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Iterator[Server]:
    """The only server that these tests reach."""
    monkeypatch.setattr(safe_http, "is_public", lambda address: address == "127.0.0.1")
    with serving() as made:
        GuidePage.objects.update(body=f"See [the page]({made.address}/guide).")
        made.answers["/robots.txt"] = (404, {})
        yield made


def leading_to(server: Server, path: str, name: str = "Sleep clinic") -> Service:
    service = Service.objects.get(name=name)
    service.url = server.address + path
    service.save()
    return service


def looked(server: Server, night: int = 0) -> list[str]:
    """The requests of one night, without robots.txt and the guide's page."""
    server.asked.clear()
    check_links(today=NIGHT + timedelta(days=night), sleep=lambda seconds: None)
    return [f"{each.method} {each.path}" for each in server.asked if each.path not in ("/robots.txt", "/guide")]


def test_a_link_that_fails_for_two_nights_is_work_for_its_editor(editor: Client, server: Server) -> None:
    service = leading_to(server, "/gone")
    server.answers["/gone"] = server.answers["/guide"] = (404, {})

    assert looked(server) == ["HEAD /gone", "GET /gone"]
    assert "broken links" not in str(dashboard_links(editor))
    assert looked(server, 1) == ["HEAD /gone", "GET /gone"]

    lines = dashboard_links(editor)
    address = lines[next(line for line in lines if line.startswith("1 listing with broken links"))]
    assert service.name in editor.get(address).content.decode()
    assert "HTTP 404" in editor.get(reverse("service:edit", args=[service.pk])).content.decode()
    assert set(guides_with_broken_links()) == set(GuidePage.objects.live().values_list("pk", flat=True))
    server.answers["/gone"] = (200, {})
    looked(server, 2)
    assert "broken links" not in next(iter(line for line in dashboard_links(editor) if "listing with" in line), "")


def test_every_link_of_a_listing_is_looked_at_and_its_provider_reads_which_lead_nowhere(
    client: Client, server: Server
) -> None:
    service = Service.objects.get(name="Sleep clinic")
    service.organization = Organization.objects.create(name="Sleepers", website=f"{server.address}/us")
    service.save()
    hall = Location.objects.create(name="Hall")
    at = ServiceAtLocation.objects.create(service=service, location=hall)
    Schedule.objects.create(service=service, schedule_link=f"{server.address}/times")
    Schedule.objects.create(service_at_location=at, schedule_link=f"{server.address}/times-there")
    AccessFact.objects.create(location=hall, url=f"{server.address}/ramp")
    ServiceAnswer.objects.create(service=service, question=SEN_REPORT_QUESTION, answer=f"{server.address}/report")
    paths = {"/us", "/times", "/times-there", "/ramp", "/report"}
    server.answers |= dict.fromkeys(paths, (404, {}))

    for night in (0, 1):
        assert {each.partition(" ")[2] for each in looked(server, night)} == paths

    assert Service.objects.filter(listings_with_broken_links()).get() == service
    provider = Provider.objects.create(email="pat@sleep.example", joined_on=NIGHT, terms_accepted_on=NIGHT)
    ProviderAccess.objects.create(provider=provider, organization=service.organization, given_on=NIGHT)
    session = client.session
    session[auth.SESSION_KEY] = provider.pk
    session.save()
    told = client.get(reverse("localoffer:provider-listing", args=[service.slug])).content.decode()
    assert {path for path in paths if f"does not work any more: {server.address}{path}<" in told} == paths


def test_what_works_is_asked_once_a_week_and_only_whether_it_changed(server: Server) -> None:
    leading_to(server, "/there")
    server.answers["/there"] = (200, {"ETag": '"one"'})
    assert looked(server) == ["HEAD /there"]
    assert looked(server, 1) == []
    server.answers["/there"] = (304, {})
    assert looked(server, 7) == ["HEAD /there"]
    assert next(each for each in server.asked if each.path == "/there").headers["if-none-match"] == '"one"'
    assert WebLink.objects.get(address__endswith="/there").failures == 0


def test_robots_are_heeded_and_a_pause_is_made_between_two_requests_to_one_server(server: Server) -> None:
    leading_to(server, "/private/page")
    leading_to(server, "/open", name="Swimming teachers")
    server.answers["/robots.txt"] = (301, {"Location": "/rules.txt"})
    server.bodies["/rules.txt"] = b"User-agent: *\nDisallow: /private/\nCrawl-delay: 4\n"
    pauses: list[float] = []

    said = check_links(today=NIGHT, sleep=pauses.append)

    assert (said.left, said.failing) == (1, 0)
    assert "/private/page" not in {each.path for each in server.asked}
    assert pauses
    assert all(3 < pause <= 4 for pause in pauses)


def test_a_robots_txt_that_leads_to_itself_breaks_no_link(server: Server) -> None:
    leading_to(server, "/there")
    server.answers["/robots.txt"] = (302, {"Location": "/robots.txt"})

    assert looked(server) == ["HEAD /there"]
    assert not WebLink.objects.filter(failures__gt=0).exists()


def test_a_link_that_leads_on_is_followed_but_never_into_a_private_network(server: Server) -> None:
    leading_to(server, "/moved")
    server.answers["/moved"] = (301, {"Location": "/new"})
    assert looked(server) == ["HEAD /moved", "HEAD /new"]
    server.answers["/moved"] = (301, {"Location": "http://10.0.0.1/"})
    WebLink.objects.update(checked_on=None)
    looked(server)
    assert WebLink.objects.get(address__endswith="/moved").answered == "No response: it points to a private network"


def test_what_is_no_address_keeps_no_other_from_being_looked_at(server: Server) -> None:
    leading_to(server, "/moved")
    server.answers["/moved"] = (301, {"Location": "http://[council]/"})
    GuidePage.objects.update(body=f"Write to https://[council]/send, or see {server.address}/guide")

    said = check_links(today=NIGHT, sleep=lambda seconds: None)

    assert (said.good, said.failing) == (1, 1)
    assert WebLink.objects.get(failures=1).answered == "No response: it redirects to an invalid URL"


def test_the_links_of_a_text() -> None:
    assert links_in("See [it](https://a.example/x) and https://b.example/y. <https://c.example>") == {
        "https://a.example/x",
        "https://b.example/y",
        "https://c.example",
    }
