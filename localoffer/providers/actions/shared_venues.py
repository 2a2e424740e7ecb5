"""Ask a moderator about a shared venue that a provider has made confidential on their own listing."""

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from localoffer.emails import notify_staff
from localoffer.exceptions import ActionError
from localoffer.models import Location, Patch, VenueQuestion
from signpost.errors import ErrorDetail


def ask_about_venue(*, patch: Patch, venue: Location) -> None:
    """Email every moderator. The email names no listing, because the others would give the address away."""
    question = VenueQuestion.objects.create(patch=patch, venue=venue)
    notify_staff(
        None,
        "change_patch",
        "Urgent: decide whether a shared address is confidential",
        "A provider says that their address is a home or a refuge. It is hidden on their listing, but other listings "
        "still show it. See which, and decide whether to hide it on those too:",
        reverse("changes:shared_venue", args=[question.pk]),
    )


def validate_answer(*, question: VenueQuestion, by: AbstractBaseUser) -> list[str]:
    if question.venue.mask_exact_address:
        return [ErrorDetail("This address is now confidential on every listing.", "already_confidential")]
    return []


@transaction.atomic
def answer_question(*, question: VenueQuestion, is_confidential: bool, by: AbstractBaseUser) -> None:
    """Hide the venue on every listing, or leave it public. An answer of "public" can be changed. Raises ActionError."""
    question.venue = Location.objects.select_for_update().get(pk=question.venue_id)
    if errors := validate_answer(question=question, by=by):
        raise ActionError.from_errors(errors)
    if is_confidential:
        question.venue.mask_exact_address = True
        question.venue.save_as(by, "Made confidential after a provider’s request")
    question.answered_at = timezone.now()
    question.answered_by = by.pk
    question.save()
