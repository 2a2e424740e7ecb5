"""A provider gives a session its own ages and price."""

from django.urls import reverse

from localoffer.models import Patch
from localoffer.providers.editable_fields import TIMES, load_listing
from localoffer.schedules.details import NO_DETAILS, SessionDetails, get_details
from tests.localoffer.providers.support import answer, review_changes, url_for


def test_the_change_is_published_after_review(signed_in, swimming, moderator, moderator_client):
    [session] = TIMES.parts(load_listing(swimming.pk))
    form = signed_in.get(url_for("provider-change-page", swimming.slug, "sessions"))
    answer(form, {f"session-{session.pk}-maximum_age": "8", f"session-{session.pk}-price": "£3"})
    answer(signed_in.get(url_for("provider-check", swimming.slug)), {})
    session.refresh_from_db()
    assert get_details(session) == NO_DETAILS

    review = moderator_client.get(reverse("changes:detail", args=[Patch.objects.get().pk]))
    assert "Up to age 8, £3" in review.text
    review_changes(Patch.objects.get(), moderator)

    session.refresh_from_db()
    assert get_details(session) == SessionDetails(maximum_age=8, price=3)
