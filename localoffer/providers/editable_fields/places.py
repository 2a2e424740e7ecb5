"""Fields for venues and their accessibility."""

from collections.abc import Iterator, Mapping
from typing import Any

from django import forms

from localoffer.exceptions import field_error
from localoffer.lib import clusters
from localoffer.models import AccessFact, Answer, Location, LocationType, Service, ServiceAtLocation, Term
from localoffer.models.locations import FULL_POSTCODE, format_postcode, get_postcode_error
from localoffer.providers.editable_fields.base import (
    NEW,
    Change,
    DeletedRowError,
    Field,
    Input,
    RelatedField,
    Value,
    clean_text,
    place_label,
)
from localoffer.providers.editable_fields.categories import build_term_checkboxes, get_terms
from localoffer.providers.editable_fields.contacts import PHONES
from localoffer.providers.editable_fields.prices import PRICES
from localoffer.providers.editable_fields.schedules import TIMES


class VenuesField(RelatedField):
    """The listing's venues.

    Changing the postcode, or editing a venue shared with another listing, creates a new Location and leaves the old
    one as it is. Accessibility details are copied if the postcode is the same. A new venue comes with its
    accessibility features, so that both are reviewed together.
    """

    model = ServiceAtLocation
    relation = "places"
    noun = "place"
    at_places = False
    ignored_when_empty = ("secret",)
    delete_hint = (
        "This also removes its times, prices and phone numbers. If you have moved, enter the new address above instead."
    )

    def parts(self, service: Service) -> list[Any]:
        return [at for at in super().parts(service) if at.location.location_type != LocationType.VIRTUAL]

    def serialize(self, part: ServiceAtLocation) -> dict[str, Any]:
        location = part.location
        fields = {"name": location.name, "street": location.address_1, "town": location.city}
        return fields | {"postcode": format_postcode(location.postal_code), "secret": location.mask_exact_address}

    def deserialize(self, part: ServiceAtLocation, value: dict[str, Any]) -> None:
        location = part.location
        same_postcode = format_postcode(location.postal_code) == value["postcode"]
        if not location._state.adding and (not same_postcode or _is_shared(part)):
            part.moved_from = location.pk.hex
            original = location
            location = Location(organization=part.service.organization, location_type=location.location_type)
            if same_postcode:
                _copy_venue_details(location, original, is_confidential=value["secret"])
        location.name = value["name"]
        location.address_1 = value["street"]
        location.city = value["town"]
        location.postal_code = value["postcode"]
        location.mask_exact_address = value["secret"]
        for point in get_terms("access", value.get("access", ())):
            fact = AccessFact(location=location, point=point, answer=Answer.YES)
            clusters.parts(location, "accessibility").append(fact)
        part.location = location

    def describe_dependents(self, service: Service, key: str) -> list[str]:
        at = self._find_row(service, key)
        if at is None:
            return []
        kinds = (TIMES, PRICES, PHONES)
        return [kind.format(kind.serialize(part)) for kind in kinds for part in clusters.parts(at, kind.relation)]

    def with_address_masked(self, live: Value, proposed: Value) -> Value:
        if live and proposed and proposed["secret"] and not live["secret"]:
            return live | {"secret": True}
        return None

    def find_shared_venue(self, service: Service, key: str) -> Location | None:
        at = self._find_row(service, key)
        return at.location if at and _is_shared(at) else None

    def save(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        if value is None:
            super().save(service, key, value, by=by, reason=reason)
            return
        part = self._get_target_row(service, key, value)
        self.deserialize(part, value)
        for fact in clusters.parts(part.location, "accessibility"):  # these are saved with the location
            fact._history_user = by
            fact._change_reason = reason
        part.location.save_as(by, reason)
        part.save_as(by, reason)

    def _new_row(self, service: Service, place: str) -> ServiceAtLocation:
        return ServiceAtLocation(service=service, location=Location(organization=service.organization))

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        inputs = super().inputs(value, key, service)
        if key == f"{self.code}-{NEW}":
            inputs["access"] = build_term_checkboxes("access", "Accessibility", "Select only what you are sure of.")
        return inputs

    def get_row_inputs(self, value: Value) -> Input:
        return {
            "name": forms.CharField(label="Name of the place", max_length=255, required=False),
            "street": forms.CharField(label="Number and street", max_length=255, required=False),
            "town": forms.CharField(label="Town or city", max_length=255, required=False),
            "postcode": forms.CharField(label="Postcode", max_length=20, required=False),
            "secret": forms.BooleanField(
                label="Keep this address confidential: it is a home or a refuge", required=False
            ),
        }

    def clean_row(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        fields = {name: clean_text(cleaned.get(name) or "") for name in ("name", "street", "town")}
        return fields | {
            **({"access": cleaned["access"]} if cleaned.get("access") else {}),
            "postcode": format_postcode(cleaned.get("postcode") or ""),
            "secret": bool(cleaned.get("secret")),
        }

    def validate(self, value: dict[str, Any]) -> None:
        if not FULL_POSTCODE.fullmatch(value["postcode"].replace(" ", "")):
            raise field_error("postcode", "Enter a full postcode, for example SW1A 1AA.", code="incomplete_postcode")
        if error := get_postcode_error(value["postcode"]):
            raise field_error("postcode", error, code="unknown_district")

    def format(self, value: Value) -> str:
        if value is None:
            return ""
        text = ", ".join(filter(None, (value[name] for name in ("name", "street", "town", "postcode"))))
        text += " (confidential address)" if value["secret"] else ""
        features = ", ".join(term.public_name for term in get_terms("access", value.get("access", ())))
        return f"{text}. Accessibility: {features}" if features else text

    def get_label(self, key: str, value: Value) -> str:
        return f"Place: {value['name'] or value['postcode']}" if value else "A new place"

    def get_listing_label(self, service: Service, key: str, value: Value) -> str:
        """Label postal addresses, so that they are not mistaken for the venue."""
        venue = self._find_row(service, key)
        label = super().get_listing_label(service, key, value)
        is_postal = venue is not None and venue.location.location_type == LocationType.POSTAL
        return f"{label} (for letters only)" if is_postal else label


def _copy_venue_details(place: Location, old: Location, *, is_confidential: bool) -> None:
    """Copy the coordinates, directions and accessibility details from `old` to `place`.

    A confidential copy of a public venue gets only the accessibility answers. Their notes, links and dates are public,
    and could be matched with the original's.
    """
    for name in (
        "latitude",
        "longitude",
        "description",
        "attention",
        "external_identifier",
        "external_identifier_type",
    ):
        setattr(place, name, getattr(old, name))
    facts = clusters.parts(old, "accessibility")
    copied = ["point", "answer"]
    if is_confidential and not old.mask_exact_address:
        facts = [fact for fact in facts if fact.point_id]
    else:
        copied += ["description", "details", "url", "checked_on"]
    clusters.parts(place, "accessibility")[:] = [
        AccessFact(location=place, **{name: getattr(fact, name) for name in copied}) for fact in facts
    ]


def _is_shared(venue: ServiceAtLocation) -> bool:
    return Service.objects.filter(places__location=venue.location_id).exclude(pk=venue.service_id).exists()


class AccessibilityField(Field):
    """Accessibility answers, one for each feature and venue."""

    def changes(self, service: Service) -> Iterator[Change]:
        places = {at.location_id: at.location for at in clusters.parts(service, "places")}
        for location in places.values():
            if location.location_type == LocationType.PHYSICAL:
                for point in dict.fromkeys(self._points(service).values()):
                    key = f"{self.code}-{location.pk.hex}-{point.code}"
                    yield Change(self, key, self.get_listing_label(service, key, None))

    def get_listing_label(self, service: Service, key: str, value: Value) -> str:
        """Include the venue in the label if the listing has several."""
        places = {at.location_id.hex: at.location for at in clusters.parts(service, "places")}
        location = places.get(key.split("-", 2)[1])
        label = self._point(service, key).public_name
        return f"{place_label(location)}: {label}" if location and len(places) > 1 else label

    def _points(self, service: Any) -> dict[str, Term]:
        """Map access codes, including merged ones, to current terms. Cached on `service`."""
        if not hasattr(service, "points_of_access"):
            terms = Term.everything.of("access").select_related("merged_into")
            service.points_of_access = {term.code: term.current for term in terms}
        points: dict[str, Term] = service.points_of_access
        return points

    def _point(self, service: Service, key: str) -> Term:
        """Return the term for a key. It may have been merged while the request was pending."""
        try:
            return self._points(service)[key.split("-", 2)[2]]
        except KeyError:
            raise DeletedRowError("This question is no longer used.", code="question_deleted") from None

    def location(self, service: Service, key: str) -> Location:
        """Return the venue for a key, following a move made by the same change request."""
        _, place, _ = key.split("-", 2)
        for at in clusters.parts(service, "places"):
            if place in (at.location_id.hex, getattr(at, "moved_from", "")):
                return at.location
        raise DeletedRowError("This venue is no longer part of the listing.", code="venue_deleted")

    def _fact(self, service: Service, key: str) -> AccessFact:
        """Return the existing AccessFact, or a new unsaved one."""
        location = self.location(service, key)
        point = self._point(service, key)
        facts: list[AccessFact] = clusters.parts(location, "accessibility")
        existing = next((fact for fact in facts if fact.point == point), None)
        return existing or AccessFact(location=location, point=point)

    def read(self, service: Service, key: str) -> Value:
        try:
            fact = self._fact(service, key)
        except DeletedRowError:
            return None
        return {"answer": str(fact.answer), "words": clean_text(fact.description)}

    def write(self, service: Service, key: str, value: Value) -> None:
        fact = self._fact(service, key)
        facts = clusters.parts(self.location(service, key), "accessibility")
        if fact not in facts:
            facts.append(fact)
        fact.answer = value["answer"]
        fact.description = value["words"]

    def save(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        fact = self._fact(service, key)
        fact.answer = value["answer"]
        fact.description = value["words"]
        fact.checked_on = None  # the new answer has not been confirmed
        fact.save_as(by, reason)

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        return {
            "answer": forms.ChoiceField(label="Answer", choices=Answer.choices),
            "words": forms.CharField(
                label="Details (optional)", required=False, widget=forms.Textarea(attrs={"rows": 2})
            ),
        }

    def initial(self, value: Value) -> dict[str, Any]:
        return dict(value or {})

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        value = {"answer": cleaned.get("answer", ""), "words": clean_text(cleaned.get("words") or "")}
        if value["words"] and value["answer"] == Answer.NOT_ASKED:
            raise field_error("answer", "Select yes, partly or no to go with your note.", code="required")
        return value

    def format(self, value: Value) -> str:
        if value is None:
            return ""
        return ". ".join(filter(None, (str(dict(Answer.choices)[value["answer"]]), value["words"])))
