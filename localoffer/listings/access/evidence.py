"""Gather what the stored text says about each venue's access."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import QuerySet

from localoffer.lib.tokens import digest
from localoffer.listings.access.features import BUILDING_FEATURES, MOST_CAUTIOUS_FIRST, tidy_question
from localoffer.listings.access.mentions import UNCLEAR, Mention, combine_answers, find_mentions
from localoffer.listings.provenance import NOTES_HEADING, get_unpublished_cells
from localoffer.models import AccessFact, Answer, Location, LocationType, ServiceAtLocation, Status, Term
from localoffer.models.locations import INDOORS
from localoffer.taxonomy.sorts import is_usually_indoors


class Quote(NamedTuple):
    """A mention, where it was found, and why it may not be true of the whole venue."""

    mention: Mention
    origin: str
    caution: str = ""

    @property
    def answer(self) -> str:
        return UNCLEAR if self.caution else self.mention.answer

    @property
    def key(self) -> str:
        """A hash for `Location.access_read`, which therefore holds no unpublished text."""
        return digest([self.mention.code, self.mention.sentence.casefold().split()])


@dataclass
class Evidence:
    """One venue's quotes and saved answers, by access term code."""

    name: str
    read: list[str] | None
    has_place_to_go: bool = False
    quotes: dict[str, list[Quote]] = field(default_factory=dict)
    answers: dict[str, set[str]] = field(default_factory=dict)

    @property
    def keys(self) -> list[str]:
        return sorted({quote.key for quotes in self.quotes.values() for quote in quotes})

    @property
    def is_waiting(self) -> bool:
        if self.has_place_to_go and self.read is None:
            return True
        return any(self.is_asked(code) for code in self.quotes)

    def get_saved_answer(self, code: str) -> str:
        """An import can give one feature two answers."""
        answers = self.answers.get(code, ())
        return next((answer for answer in MOST_CAUTIOUS_FIRST if answer in answers), UNCLEAR)

    def is_asked(self, code: str) -> bool:
        """Return whether there are words that no editor has seen, and that the saved answer does not agree with."""
        saved = self.get_saved_answer(code)
        unread = [quote for quote in self.quotes.get(code, ()) if quote.key not in (self.read or ())]
        if saved == UNCLEAR:
            return bool(unread)
        return any(self._challenges(quote.mention, saved) for quote in unread)

    def _challenges(self, mention: Mention, saved: str) -> bool:
        if mention.answer != UNCLEAR:
            return combine_answers({mention.answer, saved}) != saved
        if mention.is_hint or saved == Answer.NO:
            return False
        # Unclear words that came with the saved answer are no reason to doubt it, but newer ones are.
        return mention.reports_fault or self.read is not None

    def suggest_answer(self, code: str) -> str:
        """Return the answer to select. A guess never replaces a saved answer, or one that an editor turned down."""
        saved = self.get_saved_answer(code)
        if saved != UNCLEAR or not self.is_asked(code):
            return saved
        return combine_answers({quote.answer for quote in self.quotes[code] if not quote.mention.is_hint})


def get_current_places() -> QuerySet[ServiceAtLocation]:
    """Return the physical venues of listings that have not closed for good, including drafts."""
    places = ServiceAtLocation.objects.filter(location__location_type=LocationType.PHYSICAL)
    return places.exclude(service__status=Status.DEFUNCT)


def gather_evidence(venues: QuerySet[Location]) -> dict[UUID, Evidence]:
    evidence = {key: Evidence(name, read) for key, name, read in venues.values_list("pk", "name", "access_read")}
    codes = set(Term.objects.of("access").values_list("code", flat=True))
    places = get_current_places().filter(location__in=list(evidence))
    quotes = _quote_listings(places)
    facts = AccessFact.objects.filter(location__in=list(evidence))
    for key, code, answer, text in facts.values_list("location", "point__code", "answer", "description"):
        if code:
            evidence[key].answers.setdefault(code, set()).add(answer)
        else:
            quotes[key] += [Quote(mention, "Other accessibility information") for mention in find_mentions(text)]
    for key, found in quotes.items():
        for quote in found:
            if quote.mention.code in codes:
                evidence[key].quotes.setdefault(quote.mention.code, []).append(quote)
    places_to_go = places.filter(service__is_place_to_go=True)
    for key, name, description in places_to_go.values_list("location", "service__name", "service__description"):
        evidence[key].has_place_to_go = True
        if INDOORS in codes:
            _suggest_indoors(evidence[key], name, description)
    return evidence


def _suggest_indoors(venue: Evidence, name: str, description: str) -> None:
    """A saved answer comes first, and so does anything that the text says, such as “open air”."""
    if INDOORS in venue.quotes or venue.get_saved_answer(INDOORS) != UNCLEAR:
        return
    is_in_name = any(mention.code == INDOORS and mention.answer != Answer.YES for mention in find_mentions(name))
    if is_in_name or not is_usually_indoors(name, description):
        return
    venue.quotes[INDOORS] = [Quote(Mention(INDOORS, Answer.YES, name), "This sort of place is usually indoors")]


def _quote_listings(places: QuerySet[ServiceAtLocation]) -> dict[UUID, list[Quote]]:
    columns = ("location", "service", "description", "service__name", "service__description", "service__extra")
    rows = list(places.order_by("pk").values_list(*columns))
    listing_counts = Counter(row[0] for row in rows)
    all_places = get_current_places().filter(service__in={row[1] for row in rows})
    venue_counts = Counter(all_places.values_list("service", flat=True))
    quotes = defaultdict(list)
    for venue, listing, at_venue, name, description, extra in rows:
        elsewhere = "This may be about another of its venues." if venue_counts[listing] > 1 else ""
        texts = [(f"{name}, at this venue", at_venue, ""), (f"{name}, description", description, elsewhere)]
        for heading, cell in _read_columns(extra):
            texts.append((f"{name}, {heading} column (not published)", cell, elsewhere))
        for origin, text, caution in texts:
            for mention in find_mentions(text):
                is_of_listing = listing_counts[venue] > 1 and mention.code not in BUILDING_FEATURES
                others = "This may not be true of the other listings here." if is_of_listing else ""
                quotes[venue].append(Quote(mention, origin, caution or others))
    return quotes


def _read_columns(extra: dict[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the heading and text of each unpublished cell. A cell such as “Yes” makes sense only with its heading."""
    for heading, cell in get_unpublished_cells(extra).items():
        if NOTES_HEADING.search(heading):
            yield heading, cell
        elif find_mentions(heading) and not find_mentions(cell):
            yield heading, f"{tidy_question(heading)}: {cell}"
        elif find_mentions(heading):
            yield heading, cell
        else:
            yield heading, f"{heading}:\n{cell}"
