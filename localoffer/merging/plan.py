"""Work out what a merge would write, so that the preview and the merge cannot disagree.

Details are copied, not moved, which keeps each listing's versions whole.
"""

import re
from typing import Any

from localoffer.lib.values.prices import is_price, states_price
from localoffer.listing_fields import FIELDS
from localoffer.listings.diff import field_values
from localoffer.listings.presenters.wording import is_about_danger
from localoffer.listings.provenance import EMPTY_VALUES
from localoffer.match_keys import phone_keys, postcode_key
from localoffer.models import (
    Carer,
    Contact,
    CostOption,
    Diagnosis,
    Language,
    Location,
    Phone,
    Plan,
    Provider,
    ProviderAccess,
    Schedule,
    Season,
    Service,
    ServiceAnswer,
    ServiceAtLocation,
    ServiceTerm,
)
from localoffer.models.locations import FULL_POSTCODE
from localoffer.models.services.availability import WAIT_FIELDS
from localoffer.privacy.masking import must_be_whole, safe_texts, secrets
from localoffer.schedules.session_notes import get_full_description
from signpost import settable_clock

# Each group is taken whole or not at all, because half from each listing could say something that neither did.
FIELD_GROUPS = (
    ("minimum_age", "maximum_age", "maximum_age_with_plan"),
    WAIT_FIELDS,
    ("short_break", "short_break_kinds"),
    ("photo_id", "photo_alt"),
    ("logo_id",),
    ("organization_id",),
)
UNANSWERED = (*EMPTY_VALUES, Diagnosis.NOT_ASKED, Plan.NOT_ASKED, Carer.NOT_ASKED)


class MergePlan:
    """The writes that merge `duplicate` into `kept`. Both must be loaded `with_parts()`, and neither is altered."""

    def __init__(self, *, duplicate: Service, kept: Service) -> None:
        self.duplicate = duplicate
        self.kept = kept
        # Whatever kept the duplicate from the public applies to its details too.
        self.copies_details = duplicate.is_public or not kept.is_public
        self.values: dict[str, Any] = {}
        self.new: list[Any] = []
        self.changed: list[tuple[Any, dict[str, Any]]] = []
        self.removed: list[Schedule] = []
        # The duplicate's rows that are copied, and those that `kept` already has, with its own version.
        self.copied: list[Any] = []
        self.matched: dict[Any, Any] = {}
        self.new_providers: list[Provider] = []
        self._secrets = (*secrets(duplicate), *secrets(kept))
        self._places: dict[int, ServiceAtLocation] = {}

        if self.copies_details:
            self._fill_blanks()
            self._combine_lists()
            self._add_venues()
            self._add_sessions()
            self._add_other_rows()
        if is_about_danger(duplicate) and not is_about_danger(kept):
            self.values["is_about_danger"] = True
        self._add_providers()
        self._move_records()

    def _get_safe_values(self, row: Any) -> dict[str, Any]:
        """Return a row's values without anything that either listing keeps confidential."""
        values = field_values(row)
        if isinstance(row, Contact) and not row.is_public:
            return values
        for field, text in safe_texts(row, self._secrets):
            values[field.attname] = "" if must_be_whole(field) else text
        return values

    def _has_costs(self) -> bool:
        return states_price(self.kept.fees) or bool(get_rows(self.kept, "cost_options"))

    def _fill_blanks(self) -> None:
        offered = self._get_safe_values(self.duplicate)
        skipped = {"is_about_danger", "old_urls"}.union(*FIELD_GROUPS)
        if self._has_costs() and is_price(offered["fees"]):
            skipped.add("fees")
        single_fields = [(field.name,) for field in FIELDS if field.name not in skipped]
        for names in (*FIELD_GROUPS, *single_fields):
            if all(getattr(self.kept, name) in UNANSWERED for name in names):
                self.values |= {name: offered[name] for name in names if offered[name] not in UNANSWERED}

    def _combine_lists(self) -> None:
        offered = self._get_safe_values(self.duplicate)
        names = [offered["name"], *offered["also_called"]]
        additions = {
            "also_called": [name for name in names if name.casefold() != self.kept.name.casefold()],
            "statutory": offered["statutory"],
            "merged_sources": [*(record.source for record in self.duplicate.sources.all()), *offered["merged_sources"]],
        }
        for name, items in additions.items():
            self.values[name] = list(dict.fromkeys([*getattr(self.kept, name), *items]))

    def _copy(self, row: Any, place: ServiceAtLocation | None = None) -> Any:
        """Plan a copy of `row` for the listing that stays, or for one of its venues."""
        values = self._get_safe_values(row)
        for name in ("id", "oruk_id", "service_id", "service_at_location_id"):
            values.pop(name, None)
        if place is None:
            values["service_id"] = self.kept.pk
        else:
            values["service_at_location"] = place
        copy = type(row)(**values)
        self.new.append(copy)
        self.copied.append(row)
        return copy

    def _add_venues(self) -> None:
        for place in self.duplicate.places.all():
            nearby = [at for at in self.kept.places.all() if _is_same_venue(at.location, place.location)]
            same = [at for at in nearby if at.location.name == place.location.name] or nearby
            if same:
                self.matched[place] = same[0]
                self._places[place.pk] = same[0]
            else:
                self._places[place.pk] = self._copy(place)

    def _add_sessions(self) -> None:
        """Add the missing sessions. One with no venue runs at every venue, so it is tied to its own if they differ."""
        own_places = list(self.kept.places.all())
        their_places = list(self._places.values())
        existing = get_rows(self.kept, "schedules")
        if own_places and any(place.pk is None for place in their_places):
            for session in self.kept.schedules.all():
                self.removed.append(session)
                existing.remove(session)
                existing += [self._copy(session, place) for place in own_places]
        has_same_venues = not self.removed and len(their_places) == 1 and own_places in ([], their_places)
        for session in get_rows(self.duplicate, "schedules"):
            if has_same_venues or not their_places:
                self._add_session(session, None, existing)
            elif session.service_at_location_id:
                self._add_session(session, self._places[session.service_at_location_id], existing)
            else:
                for place in their_places:
                    self._add_session(session, place, existing)

    def _add_session(self, session: Schedule, place: ServiceAtLocation | None, existing: list[Schedule]) -> None:
        for other in existing:
            is_there = place is None or other.service_at_location in (None, place)
            if is_there and is_same_session(session, other):
                self.matched[session] = other
                cancelled = {*other.except_dates, *session.except_dates}
                if cancelled != set(other.except_dates):
                    self.changed.append((other, {"except_dates": sorted(cancelled)}))
                return
        self._copy(session, place)

    def _add_other_rows(self) -> None:
        for relation in ("terms", "answers", "languages", "service_areas", "cost_options", "contacts", "phones"):
            existing = {get_match_key(row): row for row in get_rows(self.kept, relation)}
            for row in get_rows(self.duplicate, relation):
                if same := existing.get(get_match_key(row)):
                    self._match(row, same)
                elif self._can_copy(row, relation):
                    self._copy(row, self._places.get(getattr(row, "service_at_location_id", 0)))

    def _match(self, row: Any, same: Any) -> None:
        self.matched[row] = same
        if isinstance(row, Contact) and not row.is_public and not same.is_personal:
            self.changed.append((same, {"is_personal": True}))

    def _can_copy(self, row: Any, relation: str) -> bool:
        if relation == "cost_options":
            return not self._has_costs()
        if relation in ("contacts", "phones"):
            return self._get_safe_values(row) == field_values(row)
        return True

    def _add_providers(self) -> None:
        """Give access to everyone who manages the duplicate, directly or through its organisation."""
        managers = {access.provider for access in get_accesses(self.kept)}
        for access in get_accesses(self.duplicate):
            if access.provider in managers:
                continue
            managers.add(access.provider)
            self.new_providers.append(access.provider)
            if access.service_id:
                self.changed.append((access, {"service_id": self.kept.pk}))
            elif "organization_id" not in self.values:
                self.new.append(
                    ProviderAccess(
                        provider=access.provider, service=self.kept, role=access.role, given_on=settable_clock.today()
                    )
                )

    def _move_records(self) -> None:
        duplicate = self.duplicate
        for row in (*duplicate.comments.all(), *duplicate.claims.waiting(), *duplicate.flags.open()):
            self.changed.append((row, {"service_id": self.kept.pk}))
        for earlier in Service.objects.filter(merged_into=duplicate):
            self.changed.append((earlier, {"merged_into_id": self.kept.pk}))


def get_accesses(service: Service) -> list[ProviderAccess]:
    """Return the current access to a listing, direct access first."""
    accesses = list(service.accesses.open())
    if service.organization:
        accesses += service.organization.accesses.open()
    return accesses


def get_rows(service: Service, relation: str) -> list[Any]:
    """Return a listing's rows of one relation, including those for a single venue."""
    rows = list(getattr(service, relation).all())
    for place in service.places.all():
        if hasattr(place, relation):
            rows += getattr(place, relation).all()
    return rows


def get_match_key(row: Any) -> Any:
    """Return a value that is equal for two rows that state the same thing."""
    match row:
        case Schedule():
            return _get_session_key(row)
        case Contact():
            return _normalise(row.name), row.email.casefold(), phone_keys([row.phone])
        case Phone():
            return phone_keys([row.number]) or row.number, row.extension, row.is_text
        case CostOption():
            return row.amount, _normalise(row.option), _normalise(row.amount_description)
        case ServiceTerm():
            return row.term_id
        case ServiceAnswer():
            return _normalise(row.question)
        case Language():
            return row.code or _normalise(row.name)
    return _normalise(row.name)


def _get_session_key(session: Schedule) -> Any:
    days = frozenset(re.findall(r"[-\w]+", session.byday))
    pattern = (session.freq, session.interval, days, session.bymonthday, session.opens_at)
    if not session.freq:
        first_day = session.valid_from or session.dtstart
        if first_day:
            return first_day, session.valid_to or first_day, session.opens_at
        return pattern, _normalise(get_full_description(session))
    if not days and not session.bymonthday:
        return pattern, session.dtstart or session.valid_from
    return pattern


def is_same_session(one: Schedule, other: Schedule) -> bool:
    """Return whether both have the same days and start time, in periods that overlap."""
    if {one.season, other.season} == {Season.TERM_TIME, Season.SCHOOL_HOLIDAYS}:
        return False
    if one.months and other.months and set(one.months).isdisjoint(other.months):
        return False
    if one.valid_to != other.valid_to and (_ends_before(one, other) or _ends_before(other, one)):
        return False
    return bool(get_match_key(one) == get_match_key(other))


def _ends_before(one: Schedule, other: Schedule) -> bool:
    return one.valid_to is not None and one.valid_to < (other.valid_from or settable_clock.today())


def _is_same_venue(one: Location, other: Location) -> bool:
    """Match by postcode, because sources spell a venue's name and street differently."""
    if one == other:
        return True
    if one.location_type != other.location_type or one.mask_exact_address != other.mask_exact_address:
        return False
    postcode = "".join(one.postal_code.upper().split())
    if FULL_POSTCODE.fullmatch(postcode) and other.postal_code:
        return postcode_key(one.postal_code) == postcode_key(other.postal_code)
    return all(
        _normalise(getattr(one, name)) == _normalise(getattr(other, name)) for name in ("name", "address_1", "city")
    )


def shows_confidential_address(service: Service, *, of: Service) -> bool:
    """Return whether a public venue of `service` has the street or postcode of a confidential venue of `of`."""
    return any(is_confidential_in(place.location, of) for place in service.places.all())


def is_confidential_in(venue: Location, service: Service) -> bool:
    """Return whether a public venue has an address that `service` hides and does not show itself."""
    if venue.mask_exact_address:
        return False
    shown = f"{venue.name} {venue.address_1} {venue.postal_code}"
    return any(secret.pattern.search(shown) for secret in secrets(service))


def get_confidential_venues(service: Service) -> list[Location]:
    """Return the current and former confidential venues of a listing and its organisation."""
    venues = [at.location for at in service.places.all()]
    venues += service.left_places.all()
    if service.organization:
        venues += service.organization.secret_locations
    return [venue for venue in venues if venue.mask_exact_address]


def _normalise(text: str) -> str:
    return " ".join(re.findall(r"\w+", text.casefold()))
