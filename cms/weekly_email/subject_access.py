"""Include weekly email preferences in subject access searches."""

from collections.abc import Collection, Iterator
from datetime import date

from cms.models import WeeklyEmailPreference
from governance.privacy.hiding.matching import normalize_text
from governance.privacy.subject_access import SearchMatch
from signpost.dates import format_date


def find_matches(names: Collection[str], period: tuple[date, date]) -> Iterator[SearchMatch]:
    """Yield the preferences of anyone with one of these normalised names. They are current, so have no period."""
    for preference in WeeklyEmailPreference.objects.select_related("user__person", "person"):
        holder = _describe_holder(preference)
        if not any(name in normalize_text(holder) for name in names):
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
