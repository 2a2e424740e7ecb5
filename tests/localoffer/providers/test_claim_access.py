"""The access that accepting a claim gives, and what the provider is told about it."""

import pytest
from django.core import mail
from django.urls import reverse

from localoffer.models import Provider, Service
from localoffer.providers.actions import claims
from tests.localoffer.providers.support import answer

pytestmark = pytest.mark.usefixtures("council")


@pytest.mark.parametrize(
    ("choice", "granted"),
    [({}, {"Saturday swimming"}), ({"whole_organisation": "yes"}, {"Saturday swimming", "Social care"})],
)
def test_only_the_claimed_listing_is_granted_unless_more_is_chosen(
    moderator_client, swimming, django_capture_on_commit_callbacks, choice, granted
):
    Service.objects.create(name="Social care", organization=swimming.organization)
    claim = claims.submit_claim(email="ann@quill.example", role="Coach", service=swimming)

    with django_capture_on_commit_callbacks(execute=True):
        answer(moderator_client.get(reverse("claims:accept", args=[claim.pk])), choice)

    assert {listing.name for listing in Provider.objects.get(email=claim.email).listings()} == granted
    access = mail.outbox[-1].body.partition("This gives you access")[2]
    assert {name for name in ("Saturday swimming", "Social care") if name in access} == granted
