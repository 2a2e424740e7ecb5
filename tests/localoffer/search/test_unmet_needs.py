"""The anonymous “I could not find what I needed” button, and help for searches with no results."""

import pytest

from search.models import UnmetNeed
from search.unmet_needs import actions as unmet_need_actions
from tests.localoffer.support.council import SEARCH, page, text

pytestmark = pytest.mark.usefixtures("council")


SAME_ORIGIN = {"HTTP_ORIGIN": "http://testserver"}


def tap(client, **parameters):
    """Submit the button on a results page. Return the form, its fields and the response."""
    soup = page(client, **parameters)
    form = soup.select_one("#could-not-find form")
    fields = {field["name"]: field["value"] for field in form.select("input")}
    referer = client.get(SEARCH, parameters).wsgi_request.build_absolute_uri()
    return form, fields, client.post(form["action"], fields, HTTP_REFERER=referer, **SAME_ORIGIN)


def test_button_counts_the_parsed_filters(client):
    form, fields, response = tap(client, q="trampolining for girl 9 with autism on saturday near CV6 1AA")

    back = page(client, response["Location"].partition("#")[0])

    assert text(form.button) == "I could not find what I needed"
    assert set(fields) == {"seal"}
    assert "Thank you. Your feedback helps" in text(back.select_one("#could-not-find [role=status]"))
    assert back.select_one("#could-not-find form") is None
    assert back.select_one("#q")["value"] == "trampolining for girl 9 with autism on saturday near CV6 1AA"
    rows = set(UnmetNeed.objects.values_list("facet", "code", "area", "age_band", "times"))
    assert ("", "", "CV6", "5-10", 1) in rows
    assert ("need", "autism", "CV6", "5-10", 1) in rows


def test_button_is_shown_with_no_results(client):
    soup = page(client, q="zzzz", literal="1", day="sunday")

    assert soup.select_one("#could-not-find form")


def test_query_text_is_not_sent_or_stored(client):
    _, fields, _ = tap(client, q="Aaliyah Smith 07700 900123 zither lessons")

    assert not any("aaliyah" in str(value).lower() for value in fields.values())
    for row in UnmetNeed.objects.values():
        assert not {"aaliyah", "smith", "zither"} & set(str(row).lower().split())


def test_button_is_hidden_for_crisis_queries(client):
    soup = page(client, q="he says he wants to die")

    assert soup.select_one("#could-not-find") is None


def test_the_same_form_counts_once(client):
    form, fields, _ = tap(client, q="swimming for autism")

    client.post(form["action"], fields, **SAME_ORIGIN)

    assert UnmetNeed.objects.get(facet="").times == 1


def test_rate_limited_submission_is_explained(client, monkeypatch):
    monkeypatch.setattr(unmet_need_actions, "MAX_PER_HOUR", 1)
    tap(client, q="swimming for autism")

    _, _, response = tap(client, q="swimming for autism")

    status = page(client, response["Location"].partition("#")[0]).select_one("#could-not-find [role=status]")
    assert "We could not record your feedback" in text(status)
    assert UnmetNeed.objects.get(facet="").times == 1


def test_forged_or_cross_origin_form_is_not_counted(client):
    address = "/local-offer/search/could-not-find/"

    forged = client.post(
        address, {"seal": "made up"}, HTTP_REFERER=f"http://testserver{SEARCH}?q=x&told=yes", **SAME_ORIGIN
    )
    from_elsewhere = client.post(address, {"seal": "made up"}, HTTP_ORIGIN="https://elsewhere.example")

    assert forged["Location"] == f"http://testserver{SEARCH}?q=x&told=again#could-not-find"
    assert from_elsewhere.status_code == 403
    assert client.get(address).status_code == 405
    assert not UnmetNeed.objects.exists()


def test_card_shows_that_it_is_on_my_list(client):
    listing = page(client, q="swimming").select_one(".my-list-button button")["value"]
    client.post("/local-offer/my-list/add/", {"ids": listing}, **SAME_ORIGIN)

    assert page(client, q="swimming").select_one(".my-list-button__button--on")["value"] == listing


def test_sort_by_soonest(client):
    data = client.get("/local-offer/search.json", {"sort": "soonest"}).json()

    starts = [hit["next"] for hit in data["results"] if "next" in hit]
    assert starts
    assert starts == sorted(starts)
    assert "next" in data["results"][0]
