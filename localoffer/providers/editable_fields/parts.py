"""The base class of fields stored in a related row, such as a schedule or a price."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django import forms

from localoffer.lib import clusters
from localoffer.models import Service, ServiceAtLocation
from localoffer.providers.editable_fields.base import NEW, Change, Field, GoneError, Input, Value, place_label


class Part(Field):
    """A row of its own, of the listing or of the listing at one place."""

    model: type[Any]
    relation: str
    at_places = True  # whether there are rows of one place only, too
    gone_hint = ""

    def changes(self, service: Service) -> Iterator[Change]:
        for part in self.parts(service):
            key = f"{self.code}-{part.pk}"
            yield Change(self, key, self.label_on(service, key, self.of(part)))
        yield Change(self, f"{self.code}-{NEW}", f"Add another {self.noun}")

    noun = ""

    def label_on(self, service: Service, key: str, value: Value) -> str:
        """Where the listing has several places, also at which one it holds."""
        places = clusters.parts(service, "places")
        part = self._found(service, key)
        place = getattr(part, "service_at_location_id", None) or (value or {}).get("place")
        where = [place_label(at.location) for at in places if str(at.pk) == str(place)]
        label = self.label_of(key, value)
        return f"{label}, at {where[0]}" if where and len(places) > 1 else label

    def parts(self, service: Service) -> list[Any]:
        found: list[Any] = list(clusters.parts(service, self.relation))
        for place in clusters.parts(service, "places") if self.at_places else ():
            found += clusters.parts(place, self.relation)
        return found

    def of(self, part: Any) -> dict[str, Any]:
        """The value of one row."""
        raise NotImplementedError

    def set(self, part: Any, value: dict[str, Any]) -> None:
        """Sets the value of one row."""
        raise NotImplementedError

    def _found(self, service: Service, key: str) -> Any:
        number = key.removeprefix(f"{self.code}-")
        return next((part for part in self.parts(service) if str(part.pk) == number), None)

    def read(self, service: Service, key: str) -> Value:
        part = self._found(service, key)
        return None if part is None else self.of(part)

    def write(self, service: Service, key: str, value: Value) -> None:
        part = self._part_to_set(service, key, value)
        if part is None:
            return
        owner = getattr(part, "service_at_location", None) or service
        held = clusters.parts(owner, self.relation)
        if value is None:
            held.remove(part)
            return
        self.set(part, value)
        if part.pk is None:
            held.append(part)

    def keep(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        part = self._part_to_set(service, key, value)
        if part is None:
            return
        part._history_user, part._change_reason = by, reason
        if value is None:
            self.take_away(part)
            return
        self.set(part, value)
        part.save()

    def take_away(self, part: Any) -> None:
        part.delete()

    def _part_to_set(self, service: Service, key: str, value: Value) -> Any:
        if key == f"{self.code}-{NEW}":
            return None if value is None else self._made(service, value.get("place", ""))
        part = self._found(service, key)
        if part is None and value is not None:
            raise GoneError(f"{self.label_of(key, value)}: this has been deleted.")
        return part

    def _made(self, service: Service, place: str) -> Any:
        at = next((each for each in clusters.parts(service, "places") if str(each.pk) == place), None)
        return self.model(service_at_location=at) if at else self.model(service=service)

    def where(self, service: Service) -> Input:
        """For a new row: at which place, where there is more than one."""
        places: Sequence[ServiceAtLocation] = clusters.parts(service, "places")
        if len(places) < 2 or not self.at_places:
            return {}
        named = [(str(each.pk), place_label(each.location)) for each in places]
        return {
            "place": forms.ChoiceField(
                label="Where?", required=False, choices=[("", "At every place"), *named], widget=forms.RadioSelect
            )
        }

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        asked = self.asked(value)
        if key == f"{self.code}-{NEW}":
            return asked | self.where(service)
        gone = forms.BooleanField(label=f"Take this {self.noun} away", help_text=self.gone_hint, required=False)
        return asked | {"gone": gone}

    def asked(self, value: Value) -> Input:
        raise NotImplementedError

    def initial(self, value: Value) -> dict[str, Any]:
        return {} if value is None else dict(value)

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        """None for a row that is taken away, and for a new one that says nothing."""
        if cleaned.get("gone"):
            return None
        given = self.given(cleaned, old)
        said = {name: value for name, value in given.items() if name not in self.says_nothing}
        if old is None and not any(said.values()):
            return None
        if place := cleaned.get("place"):
            given["place"] = place
        if given not in (old, self.hidden(old, given)):  # nobody has to mend what stood before, least of all to hide it
            self.check(given)
        return given

    says_nothing: tuple[str, ...] = ()

    def given(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        raise NotImplementedError

    def check(self, given: dict[str, Any]) -> None:
        """Raises ValidationError for what cannot be."""
