"""Include weekly email preferences in subject access searches and erasures."""

from collections.abc import Iterator, Sequence
from typing import Any

from django.db.models.signals import post_save

from cms.models import WeeklyEmailPreference
from governance.models import Erasure, Person
from governance.models.hiding.matching import TextMatcher
from governance.privacy.subject_access import Period, SearchMatch
from signpost.dates import format_date


def find_matches(matchers: Sequence[TextMatcher], period: Period) -> Iterator[SearchMatch]:
    """Yield the preferences of anyone with one of these names. They are current, so have no period."""
    for preference in WeeklyEmailPreference.objects.select_related("user__person", "person"):
        holder = _describe_holder(preference)
        if not any(matcher.is_in(holder) for matcher in matchers):
            continue
        says = f"{holder}: turned {'on' if preference.is_on else 'off'}"
        if preference.last_sent_on:
            says += f", last sent on {format_date(preference.last_sent_on)}"
        yield SearchMatch(
            subject=f"weeklyemailpreference:{preference.pk}",
            kind="weekly email preference",
            entered="",
            says=says,
            removal="It is deleted with their account or, if they have none, when the person is erased.",
        )


def _describe_holder(preference: WeeklyEmailPreference) -> str:
    user = preference.user
    if user is None:
        return str(preference.person)
    parts = [str(getattr(user, "person", "")), user.get_full_name(), user.email]
    return ", ".join(dict.fromkeys(filter(None, parts)))


def connect() -> None:
    post_save.connect(_delete_preference, sender=Erasure)


def _delete_preference(sender: type[Erasure], instance: Erasure, **kwargs: Any) -> None:
    kind, _, pk = instance.subject.partition(":")
    if kind == Person._meta.model_name:
        WeeklyEmailPreference.objects.filter(person=int(pk)).delete()
