"""Fields for venues and their accessibility."""

from collections.abc import Iterator, Mapping
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from localoffer.lib import clusters
from localoffer.models import AccessFact, Answer, Location, LocationType, Service, ServiceAtLocation, Term
from localoffer.models.locations import FULL_POSTCODE, format_postcode, get_postcode_error
from localoffer.providers.editable_fields.base import Change, Field, GoneError, Input, Value, clean_text, place_label
from localoffer.providers.editable_fields.contacts import PHONES
from localoffer.providers.editable_fields.parts import Part
from localoffer.providers.editable_fields.prices import PRICES
from localoffer.providers.editable_fields.schedules import TIMES


class Places(Part):
    """Where it is. Another postcode is another place, and so is what is said of a place that another listing uses too:
    the old one stays what it is, with what is known of getting in there. Of the same postcode the new one says it too."""

    model, relation, noun, at_places = ServiceAtLocation, "places", "place", False
    says_nothing = ("secret",)
    gone_hint = "Its times, prices and phone numbers go too. Have you moved? Then write the new address above."

    def parts(self, service: Service) -> list[Any]:
        return [at for at in super().parts(service) if at.location.location_type != LocationType.VIRTUAL]

    def of(self, part: ServiceAtLocation) -> dict[str, Any]:
        where = part.location
        said = {"name": where.name, "street": where.address_1, "town": where.city}
        return said | {"postcode": format_postcode(where.postal_code), "secret": where.mask_exact_address}

    def set(self, part: ServiceAtLocation, value: dict[str, Any]) -> None:
        where = part.location
        stays = format_postcode(where.postal_code) == value["postcode"]
        only_hides = self.hidden(self.of(part), value) == value
        if not where._state.adding and not (stays and _is_its_alone(part, of_its_organization=only_hides)):
            part.moved_from = where.pk.hex
            known = where if stays else None
            where = Location(organization=part.service.organization, location_type=where.location_type)
            if known:
                _tell_what_is_known(where, known)
        where.name, where.address_1, where.city = value["name"], value["street"], value["town"]
        where.postal_code, where.mask_exact_address = value["postcode"], value["secret"]
        part.location = where

    def goes_along(self, service: Service, key: str) -> list[str]:
        at = self._found(service, key)
        kinds = (TIMES, PRICES, PHONES)
        return [
            kind.shown(kind.of(part)) for kind in kinds if at is not None for part in clusters.parts(at, kind.relation)
        ]

    def hidden(self, live: Value, proposed: Value) -> Value:
        if live and proposed and proposed["secret"] and not live["secret"]:
            return live | {"secret": True}
        return None

    def keep(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        if value is None:
            super().keep(service, key, value, by=by, reason=reason)
            return
        part = self._part_to_set(service, key, value)
        self.set(part, value)
        for record in (part.location, part):
            record._history_user, record._change_reason = by, reason
            record.save()

    def _made(self, service: Service, place: str) -> ServiceAtLocation:
        return ServiceAtLocation(service=service, location=Location(organization=service.organization))

    def asked(self, value: Value) -> Input:
        return {
            "name": forms.CharField(label="Name of the place", max_length=255, required=False),
            "street": forms.CharField(label="Number and street", max_length=255, required=False),
            "town": forms.CharField(label="Town or city", max_length=255, required=False),
            "postcode": forms.CharField(label="Postcode", max_length=20, required=False),
            "secret": forms.BooleanField(label="Keep this address secret: it is a home or a refuge", required=False),
        }

    def given(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        words = {name: clean_text(cleaned.get(name) or "") for name in ("name", "street", "town")}
        return words | {
            "postcode": format_postcode(cleaned.get("postcode") or ""),
            "secret": bool(cleaned.get("secret")),
        }

    def check(self, given: dict[str, Any]) -> None:
        if not FULL_POSTCODE.fullmatch(given["postcode"].replace(" ", "")):
            raise ValidationError({"postcode": "Write the whole postcode, for example SW1A 1AA."})
        if wrong := get_postcode_error(given["postcode"]):
            raise ValidationError({"postcode": wrong})

    def shown(self, value: Value) -> str:
        if value is None:
            return ""
        words = ", ".join(filter(None, (value[name] for name in ("name", "street", "town", "postcode"))))
        return f"{words} (address kept secret)" if value["secret"] else words

    def label_of(self, key: str, value: Value) -> str:
        return f"Place: {value['name'] or value['postcode']}" if value else "A new place"

    def label_on(self, service: Service, key: str, value: Value) -> str:
        """Nobody writes the hall where families come over an address that is for letters."""
        at, label = self._found(service, key), super().label_on(service, key, value)
        is_for_letters = at is not None and at.location.location_type == LocationType.POSTAL
        return f"{label} (for letters only)" if is_for_letters else label


def _tell_what_is_known(place: Location, old: Location) -> None:
    """Says of a new `place`, which is the `old` one in other words, where it is on the map, how to find it and get in."""
    for name in ("latitude", "longitude", "description"):
        setattr(place, name, getattr(old, name))
    copied = ("point", "answer", "description", "details", "url", "checked_on")
    clusters.parts(place, "accessibility")[:] = [
        AccessFact(location=place, **{name: getattr(fact, name) for name in copied})
        for fact in clusters.parts(old, "accessibility")
    ]


def _is_its_alone(at: ServiceAtLocation, *, of_its_organization: bool) -> bool:
    """Whether no other listing uses the place; with `of_its_organization`, none of another organisation."""
    others = Service.objects.filter(places__location=at.location_id).exclude(pk=at.service_id)
    if of_its_organization and at.service.organization_id:
        others = others.exclude(organization=at.service.organization_id)
    return not others.exists()


class Access(Field):
    """How one gets in and is there: one answer a point and place. “Not asked” is no answer."""

    def changes(self, service: Service) -> Iterator[Change]:
        places = {at.location_id: at.location for at in clusters.parts(service, "places")}
        for location in places.values():
            if location.location_type == LocationType.PHYSICAL:
                for point in dict.fromkeys(self._points(service).values()):
                    key = f"{self.code}-{location.pk.hex}-{point.code}"
                    yield Change(self, key, self.label_on(service, key, None))

    def label_on(self, service: Service, key: str, value: Value) -> str:
        """Where the listing has several places, also at which one."""
        places = {at.location_id.hex: at.location for at in clusters.parts(service, "places")}
        where, label = places.get(key.split("-", 2)[1]), self._point(service, key).public_name
        return f"{place_label(where)}: {label}" if where and len(places) > 1 else label

    def _points(self, service: Any) -> dict[str, Term]:
        """What is asked, by each code that leads to it. Read once for a listing in memory."""
        if not hasattr(service, "points_of_access"):
            terms = Term.everything.of("access").select_related("merged_into")
            service.points_of_access = {term.code: term.current for term in terms}
        points: dict[str, Term] = service.points_of_access
        return points

    def _point(self, service: Service, key: str) -> Term:
        """The point that a key names: a change may have waited while it was merged into another."""
        try:
            return self._points(service)[key.split("-", 2)[2]]
        except KeyError:
            raise GoneError("This question is no longer used.") from None

    def location(self, service: Service, key: str) -> Location:
        """The place that a key names; where the listing moved away from it by the same change, the new one."""
        _, place, _ = key.split("-", 2)
        for at in clusters.parts(service, "places"):
            if place in (at.location_id.hex, getattr(at, "moved_from", "")):
                return at.location
        raise GoneError("This venue is no longer part of the listing.")

    def _fact(self, service: Service, key: str) -> AccessFact:
        """What is known of it; a new one, not saved, where nothing is."""
        location, point = self.location(service, key), self._point(service, key)
        facts: list[AccessFact] = clusters.parts(location, "accessibility")
        found = next((fact for fact in facts if fact.point == point), None)
        return found or AccessFact(location=location, point=point)

    def read(self, service: Service, key: str) -> Value:
        try:
            fact = self._fact(service, key)
        except GoneError:
            return None
        return {"answer": str(fact.answer), "words": clean_text(fact.description)}

    def write(self, service: Service, key: str, value: Value) -> None:
        fact = self._fact(service, key)
        facts = clusters.parts(self.location(service, key), "accessibility")
        if fact not in facts:
            facts.append(fact)
        fact.answer, fact.description = value["answer"], value["words"]

    def keep(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        fact = self._fact(service, key)
        fact.answer, fact.description = value["answer"], value["words"]
        fact.checked_on = None  # the day on which the old answer was confirmed says nothing of the new one
        fact._history_user, fact._change_reason = by, reason
        fact.save()

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        return {
            "answer": forms.ChoiceField(label="Answer", choices=Answer.choices),
            "words": forms.CharField(
                label="In your words", max_length=1_000, required=False, widget=forms.Textarea(attrs={"rows": 2})
            ),
        }

    def initial(self, value: Value) -> dict[str, Any]:
        return dict(value or {})

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        given = {"answer": cleaned.get("answer", ""), "words": clean_text(cleaned.get("words") or "")}
        if given["words"] and given["answer"] == Answer.NOT_ASKED:
            raise ValidationError({"answer": "Choose yes, partly or no to go with your words."})
        return given

    def shown(self, value: Value) -> str:
        if value is None:
            return ""
        return ". ".join(filter(None, (str(dict(Answer.choices)[value["answer"]]), value["words"])))
