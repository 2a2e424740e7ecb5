"""The questions about unknown accessibility that come with a provider's check."""

import pytest
from bs4 import BeautifulSoup

from localoffer.models import AccessFact, ChangeRule, Location, Patch, Service, ServiceAtLocation
from localoffer.providers.access_questions import MAX_QUESTIONS
from tests.localoffer.providers.support import answer, get_pending_rows, review_changes, url_for
from tests.localoffer.support.council import TODAY, access_term


@pytest.fixture
def venue(swimming):
    """A venue that only this listing uses. Only its step-free access is known."""
    swimming.places.all().delete()
    Service.objects.update(checked_on=None)
    venue = Location.objects.create(name="Quill Pool", postal_code="CV1 1AA")
    ServiceAtLocation.objects.create(service=swimming, location=venue)
    AccessFact.objects.create(location=venue, point=access_term("step_free"), answer="no")
    AccessFact.objects.create(location=venue, point=access_term("accessible_toilet"), description="By the cafe")
    return venue


@pytest.fixture
def shown(signed_in, swimming, venue):
    return signed_in.get(url_for("provider-confirm", swimming.slug))


def get_asked(response):
    radios = BeautifulSoup(response.text, "html.parser").select("input[type=radio][name^=access-][value=yes]")
    return [radio["name"].split("-", 2)[2] for radio in radios]


def test_a_few_unknown_features_are_asked_most_useful_first(shown):
    asked = get_asked(shown)

    assert asked[:3] == ["accessible_toilet", "changing_places", "quiet_space"]
    assert len(asked) == MAX_QUESTIONS


def test_skipping_the_questions_still_confirms(shown, swimming, venue):
    answer(shown, {f"access-{venue.pk.hex}-quiet_space": "not_asked"})

    assert Service.objects.get(pk=swimming.pk).checked_on == TODAY
    assert not Patch.objects.exists()


def test_an_answer_waits_for_a_moderator_and_is_not_asked_again(shown, swimming, venue, moderator):
    key = f"access-{venue.pk.hex}-accessible_toilet"
    fact = venue.accessibility.filter(point__code="accessible_toilet").values_list("answer", "description")

    answer(shown, {key: "partly"})

    assert Service.objects.get(pk=swimming.pk).checked_on == TODAY
    assert list(get_pending_rows(swimming)) == [key]
    assert fact.get() == ("not_asked", "By the cafe")
    assert "accessible_toilet" not in get_asked(shown.client.get(url_for("provider-confirm", swimming.slug)))
    review_changes(Patch.objects.get(), moderator)
    assert fact.get() == ("partly", "By the cafe")


def test_the_change_rules_can_publish_an_answer_at_once(shown, venue):
    ChangeRule.objects.filter(code="access").update(at_once=True)

    answer(shown, {f"access-{venue.pk.hex}-quiet_space": "yes"})

    assert venue.accessibility.get(point__code="quiet_space").answer == "yes"
