"""Ask a provider who is checking a listing about its venues' unknown accessibility features."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from localoffer.models import Answer, Location, LocationType, PatchRow, Provider, RowState, Service, Term
from localoffer.providers import editable_fields
from localoffer.providers.actions import changes
from localoffer.providers.editable_fields.base import place_label

# The limit is for a whole page, however many listings it has.
MAX_QUESTIONS = 5
# These most often decide whether a family can go at all. The rest follow in the vocabulary's order.
MOST_USEFUL = ("step_free", "accessible_toilet", "changing_places", "quiet_space", "parking_blue_badge")
ANSWERS = (Answer.YES, Answer.PARTLY, Answer.NO)


@dataclass(frozen=True, slots=True)
class _Question:
    service: Service
    venue: Location
    feature: Term
    is_known: bool

    @property
    def key(self) -> str:
        return f"access-{self.venue.pk.hex}-{self.feature.code}"

    @property
    def venue_name(self) -> str:
        return place_label(self.venue)


class AccessQuestions:
    """The optional questions for `services` (fetched `with_parts`), with any answers in `data`."""

    def __init__(self, services: Iterable[Service], data: Mapping[str, str]) -> None:
        self._questions = list(_build_questions(services))
        self.answers = {
            question.key: data[question.key] for question in self._questions if data.get(question.key) in ANSWERS
        }

    def get_by_venue(self) -> list[list[_Question]]:
        """Return the questions to show. One whose answer is already with a moderator is not asked again."""
        waiting = PatchRow.objects.filter(state=RowState.WAITING, key__startswith="access-")
        waiting_keys = set(waiting.values_list("key", flat=True))
        unknown = [
            question for question in self._questions if not question.is_known and question.key not in waiting_keys
        ]
        by_venue: dict[Location, list[_Question]] = {}
        for question in unknown[:MAX_QUESTIONS]:
            by_venue.setdefault(question.venue, []).append(question)
        return list(by_venue.values())

    def submit(self, *, provider: Provider | None, role: str) -> None:
        """Send a change request for each listing with answers. `provider` is None for the link in a review email.

        Confirm the listings first, because one with a pending request cannot be confirmed.
        """
        values: dict[Service, dict[str, editable_fields.Value]] = {}
        for question in self._questions:
            if answer := self.answers.get(question.key):
                stored = editable_fields.read(question.service, question.key)
                values.setdefault(question.service, {})[question.key] = stored | {"answer": answer}
        for service, listing_values in values.items():
            changes.apply_quick_update(service=service, provider=provider, values=listing_values, role=role)


def _build_questions(services: Iterable[Service]) -> Iterator[_Question]:
    """Yield every feature of every venue, most useful first. A venue that the listings share comes once."""
    listing_by_venue: dict[Location, Service] = {}
    for service in services:
        if service.suspended_on or service.status not in changes.OPEN_OR_CLOSED:
            continue
        for place in service.places.all():
            if place.location.location_type == LocationType.PHYSICAL:
                listing_by_venue.setdefault(place.location, service)
    for feature in sorted(Term.objects.of("access"), key=_get_rank):
        for venue, service in listing_by_venue.items():
            is_known = any(fact.point_id == feature.pk and fact.is_known for fact in venue.accessibility.all())
            yield _Question(service, venue, feature, is_known)


def _get_rank(feature: Term) -> int:
    if feature.code in MOST_USEFUL:
        return MOST_USEFUL.index(feature.code)
    return len(MOST_USEFUL)
