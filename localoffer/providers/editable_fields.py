"""What a provider can change of a listing: each field with its question, how it is read, and how it is written.

A value is kept as JSON, since a change may wait for weeks. A part (a time, a price, a number to ring, how one gets in)
is one field as a whole; None takes it away. Keys name a field of one listing: `name`, `schedule-12`, `schedule-new`,
`access-<place>-hoist`."""

from collections.abc import Iterator, Mapping, Sequence
from copy import copy
from dataclasses import dataclass
from datetime import date, time
from decimal import Decimal
from hashlib import sha256
from typing import Any
from uuid import UUID

from django import forms
from django.core.exceptions import ValidationError
from django.utils.formats import date_format

from localoffer.lib import clusters
from localoffer.lib.contacts import is_a_person
from localoffer.lib.formatting import whose
from localoffer.lib.text import legible
from localoffer.listings.questionnaire import FOURTEEN, REPORT, SEVEN
from localoffer.models import (
    AccessFact,
    Answer,
    Contact,
    CostOption,
    Frequency,
    Kind,
    Language,
    Location,
    LocationType,
    Payer,
    Phone,
    Schedule,
    Season,
    Service,
    ServiceAnswer,
    ServiceAtLocation,
    Term,
)
from localoffer.models.locations import WHOLE, written_postcode, wrong_with
from localoffer.privacy.actions import take_back_agreement
from localoffer.providers.form_fields import ClockField, DayField, PoundsField
from localoffer.schedules.descriptions import DAY_NAMES, in_words, pattern
from localoffer.schedules.occurrences import DAYS
from search.lib import dates

LONGEST = 5_000
NEW = "new"
# Of a month, as Open Referral UK counts them in `byday`.
WEEKS = {"1": "first", "2": "second", "3": "third", "4": "fourth", "-1": "last"}
NOTHING: tuple[Any, ...] = (None, "", [])
Value = Any
Input = dict[str, forms.Field]


class GoneError(ValueError):
    """The part that is to be changed is not there any more."""


@dataclass(frozen=True, slots=True)
class Change:
    """One field of one listing, as the forms and the moderators' screen show it."""

    field: "Field"
    key: str
    label: str

    def shown(self, value: Value) -> str:
        return self.field.shown(value)


class Field:
    """One kind of thing to change. `code` is what the council's rule goes by; `page` is where it is asked."""

    is_many = True  # whether a heading stands over several inputs

    def __init__(
        self,
        code: str,
        page: str,
        label: str,
        *,
        hint: str = "",
        at_once: bool = False,
        trusted: bool = False,
        harm: int = 4,
    ) -> None:
        self.code, self.page, self.label, self.hint = code, page, label, hint
        self.at_once, self.trusted, self.harm = at_once, trusted, harm

    @property
    def rule(self) -> dict[str, Any]:
        """The rule for changes of it, as long as the council says no other."""
        return {"at_once": self.at_once, "at_once_if_trusted": self.at_once or self.trusted}

    def changes(self, service: Service) -> Iterator[Change]:
        """Each of this kind that the form of `service` asks for."""
        raise NotImplementedError

    def label_of(self, key: str, value: Value) -> str:
        return self.label

    def label_on(self, service: Service, key: str, value: Value) -> str:
        """The same where it is known of which listing."""
        return self.label_of(key, value)

    def goes_along(self, service: Service, key: str) -> list[str]:
        """What else of `service` goes when this is taken away, as a person reads it."""
        return []

    def read(self, service: Service, key: str) -> Value:
        """The value as it stands on `service`, in memory."""
        raise NotImplementedError

    def write(self, service: Service, key: str, value: Value) -> None:
        """Sets it on `service`, in memory only. Raises GoneError."""
        raise NotImplementedError

    def keep(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        """Writes it into the database with its history. Raises GoneError."""
        raise NotImplementedError

    def hidden(self, live: Value, proposed: Value) -> Value:
        """`live` with an address kept secret that a change to `proposed` would keep secret; None where it would not.
        Whoever hides from somebody cannot wait for that until an office opens."""
        return None

    def is_withdrawn(self, proposed: Value) -> bool:
        """Whether somebody takes back with it that everybody may read of them: that waits for nobody."""
        return False

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        """What the form asks, by the names that stand behind the key."""
        raise NotImplementedError

    def initial(self, value: Value) -> dict[str, Any]:
        raise NotImplementedError

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        """The value that was given. Raises ValidationError, by the names of `inputs`."""
        raise NotImplementedError

    def shown(self, value: Value) -> str:
        raise NotImplementedError


class Column(Field):
    """A column of the listing itself. `kind` says how it is asked; a choice has the words of its column. `only_of` is the
    one kind of listing that is asked, if not all are; whatever says something already may always be changed."""

    is_many = False

    def __init__(
        self, code: str, page: str, label: str, kind: str, *, only_of: Kind | None = None, **more: Any
    ) -> None:
        super().__init__(code, page, label, **more)
        self.kind, self.only_of = kind, only_of

    @property
    def column(self) -> Any:
        return Service._meta.get_field(self.code)

    @property
    def choices(self) -> list[tuple[str, str]]:
        return [(str(code), str(label)) for code, label in getattr(self.column, "among", None) or self.column.choices]

    def changes(self, service: Service) -> Iterator[Change]:
        if self.only_of in (None, service.kind) or self.read(service, self.code):
            yield Change(self, self.code, self.label)

    def read(self, service: Service, key: str) -> Value:
        value = getattr(service, self.code)
        return value.isoformat() if isinstance(value, date) else _tidied(value) if isinstance(value, str) else value

    def write(self, service: Service, key: str, value: Value) -> None:
        setattr(service, self.code, self.column.to_python(value) if self.kind == "day" else value)

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        given: dict[str, Any] = {"label": self.label, "help_text": self.hint, "required": not self.column.blank}
        match self.kind:
            case "text":
                made: forms.Field = forms.CharField(max_length=self.column.max_length, **given)
            case "long":
                made = forms.CharField(max_length=LONGEST, widget=forms.Textarea, **given)
            case "web":
                made = forms.URLField(max_length=500, assume_scheme="https", **given)
            case "mail":
                made = forms.EmailField(**given)
            case "age":
                made = forms.FloatField(min_value=0, max_value=150, **given)
            case "weeks":
                made = forms.IntegerField(min_value=0, max_value=520, **given)
            case "ticks":
                made = forms.MultipleChoiceField(choices=self.choices, widget=forms.CheckboxSelectMultiple, **given)
            case _:
                made = forms.ChoiceField(choices=self.choices, widget=forms.RadioSelect, **given)
        return {"": made}

    def initial(self, value: Value) -> dict[str, Any]:
        return {"": f"{value:g}" if isinstance(value, float) else value}

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        given = cleaned.get("")
        return _tidied(given) if isinstance(given, str) else given

    def shown(self, value: Value) -> str:
        if value in (None, "", []):
            return ""
        match self.kind:
            case "ticks":
                return ", ".join(label for code, label in self.choices if code in value)
            case "choice":
                return dict(self.choices).get(value, str(value))
            case "yes":
                return "There is space" if value else "Full"
            case "day":
                return day_in_words(date.fromisoformat(value))
        return f"{value:g}" if isinstance(value, float) else str(value)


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
        where = [_called(at.location) for at in places if str(at.pk) == str(place)]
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
            raise GoneError(f"{self.label_of(key, value)}: somebody has taken this away since.")
        return part

    def _made(self, service: Service, place: str) -> Any:
        at = next((each for each in clusters.parts(service, "places") if str(each.pk) == place), None)
        return self.model(service_at_location=at) if at else self.model(service=service)

    def where(self, service: Service) -> Input:
        """For a new row: at which place, where there is more than one."""
        places: Sequence[ServiceAtLocation] = clusters.parts(service, "places")
        if len(places) < 2 or not self.at_places:
            return {}
        named = [(str(each.pk), _called(each.location)) for each in places]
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


class Times(Part):
    """Days of every week, or of one week of each month; or one day. Any other pattern keeps its days."""

    model, relation, noun = Schedule, "schedules", "time"
    says_nothing = ("season", "week")

    def of(self, part: Schedule) -> dict[str, Any]:
        value: dict[str, Any] = {}
        if part.is_one_off:
            value["day"] = part.valid_from.isoformat() if part.valid_from else None
        elif ticks := _ticks(part):
            value |= ticks
        else:
            value["words"] = pattern(part) or part.description  # to tell it by; it is not asked
        return value | {"opens": _clock(part.opens_at), "closes": _clock(part.closes_at), "season": part.season}

    def set(self, part: Schedule, value: dict[str, Any]) -> None:
        if "byday" in value:
            week = value.get("week", "")
            part.byday = ",".join(week + day for day in value["byday"])
            part.freq = Frequency.MONTHLY if week else Frequency.WEEKLY
        if value.get("day"):
            part.valid_from = part.valid_to = date.fromisoformat(value["day"])
        part.opens_at, part.closes_at = _time(value["opens"]), _time(value["closes"])
        part.season = value["season"]

    def asked(self, value: Value) -> Input:
        days: Input = {}
        if value is None or "byday" in value:
            days["byday"] = forms.MultipleChoiceField(
                label="Which days?",
                choices=list(zip(DAYS, DAY_NAMES, strict=True)),
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )
            days["week"] = forms.ChoiceField(
                label="Is it every week?",
                choices=[("", "Every week"), *((code, f"The {nth} of the month only") for code, nth in WEEKS.items())],
                widget=forms.RadioSelect,
                required=False,
            )
        if value is None or "day" in value:
            label = "Or is it on one day only?" if value is None else "Which day?"
            days["day"] = DayField(label=label, help_text="For example, 28/11/2026", required=False)
        return days | {
            "opens": ClockField(label="Starts at", help_text="For example, 10:00 or 10am", required=False),
            "closes": ClockField(label="Ends at", help_text="For example, 16:30 or 4:30pm", required=False),
            "overnight": forms.BooleanField(label="It ends the next morning", required=False),
            "season": forms.ChoiceField(
                label="When in the year?", choices=Season.choices, widget=forms.RadioSelect, initial=Season.ALL_YEAR
            ),
        }

    def initial(self, value: Value) -> dict[str, Any]:
        return super().initial(value) | {"overnight": value is not None and _is_overnight(value)}

    def given(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        value: dict[str, Any] = {}
        days = [day for day in DAYS if day in cleaned.get("byday", [])]
        day = cleaned["day"].isoformat() if cleaned.get("day") else None
        if (old is None and day) or (old and "day" in old):
            value["day"] = day
            if day and day < dates.today().isoformat() and day != (old or {}).get("day"):
                raise ValidationError({"day": "This day is over. Write one that is still to come."})
        if (old is None and (days or not day)) or (old and "byday" in old):
            value["byday"] = days
            value |= {"week": cleaned["week"]} if cleaned.get("week") else {}
        if not value:
            value["words"] = old.get("words", "")
        value |= {"opens": _clock(cleaned.get("opens")), "closes": _clock(cleaned.get("closes"))}
        if _is_overnight(value) and not cleaned.get("overnight"):
            said = "It must end later than it starts. If children stay the night, tick that it ends the next morning."
            raise ValidationError({"closes": said})
        return value | {"season": cleaned.get("season") or Season.ALL_YEAR.value}

    def check(self, given: dict[str, Any]) -> None:
        if "byday" in given and not given["byday"]:
            raise ValidationError({"byday": "Choose the days it is on, or tick that this time is to be taken away."})
        if "day" in given and not given["day"]:
            raise ValidationError({"day": "Say on which day it is."})
        if "day" in given and "byday" in given:
            raise ValidationError(
                {"day": "Tick days of the week or write one day, not both. You can add the other after."}
            )
        if given["closes"] and not given["opens"]:
            raise ValidationError({"opens": "Say when it starts."})

    def shown(self, value: Value) -> str:
        if value is None:
            return ""
        day = day_in_words(date.fromisoformat(value["day"])) if value.get("day") else ""
        days = in_words([name for code, name in zip(DAYS, DAY_NAMES, strict=True) if code in value.get("byday", [])])
        if value.get("week"):
            days = f"the {WEEKS[value['week']]} {days} of the month"
        hours = " to ".join(filter(None, (value["opens"], value["closes"])))
        season = dict(Season.choices).get(value["season"], "") if value["season"] != Season.ALL_YEAR else ""
        return ", ".join(filter(None, (day or days or value.get("words", ""), hours, str(season).lower())))

    def label_of(self, key: str, value: Value) -> str:
        return f"Time: {self.shown(value)}" if value else "A new time"


class Prices(Part):
    model, relation, noun = CostOption, "cost_options", "price"
    says_nothing = ("payer",)

    def of(self, part: CostOption) -> dict[str, Any]:
        amount = None if part.amount is None else f"{part.amount:.2f}"
        return {"option": part.option, "amount": amount, "per": part.amount_description, "payer": part.payer}

    def set(self, part: CostOption, value: dict[str, Any]) -> None:
        part.option, part.amount_description, part.payer = value["option"], value["per"], value["payer"]
        part.amount = None if value["amount"] is None else Decimal(value["amount"])

    def asked(self, value: Value) -> Input:
        payers = [("", "Nobody in particular"), *Payer.choices]
        return {
            "option": forms.CharField(label="What is it for?", max_length=255, required=False),
            "amount": PoundsField(
                label="How many pounds?",
                help_text="Write 0 if it is free.",
                min_value=0,
                max_digits=10,
                decimal_places=2,
                required=False,
            ),
            "per": forms.CharField(
                label="For how long or how much?",
                help_text="For example, a session.",
                max_length=255,
                required=False,
            ),
            "payer": forms.ChoiceField(label="Who pays it?", choices=payers, widget=forms.RadioSelect, required=False),
        }

    def given(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        amount = cleaned.get("amount")
        return {
            "option": _tidied(cleaned.get("option") or ""),
            "amount": None if amount is None else f"{amount:.2f}",
            "per": _tidied(cleaned.get("per") or ""),
            "payer": cleaned.get("payer") or "",
        }

    def check(self, given: dict[str, Any]) -> None:
        if given["amount"] is None and not given["per"]:
            raise ValidationError({"amount": "Say how many pounds, or tick that this price is to be taken away."})

    def shown(self, value: Value) -> str:
        if value is None:
            return ""
        amount = "" if value["amount"] is None else f"£{value['amount']}"
        payer = str(dict(Payer.choices).get(value["payer"], ""))
        return ", ".join(filter(None, (whose(payer, value["option"]), " ".join(filter(None, (amount, value["per"]))))))

    def label_of(self, key: str, value: Value) -> str:
        return f"Price: {self.shown(value)}" if value else "A new price"


class Numbers(Part):
    model, relation, noun = Phone, "phones", "number"

    def of(self, part: Phone) -> dict[str, Any]:
        return {"number": part.number, "for": part.description}

    def set(self, part: Phone, value: dict[str, Any]) -> None:
        part.number, part.description = value["number"], value["for"]

    def asked(self, value: Value) -> Input:
        return {
            "number": forms.CharField(label="Phone number", max_length=100, required=False),
            "for": forms.CharField(
                label="What is it for?",
                help_text="For example, bookings. A person’s own number goes under “Whom to ask for”, once they agree.",
                max_length=255,
                required=False,
            ),
        }

    def given(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        return {"number": _tidied(cleaned.get("number") or ""), "for": _tidied(cleaned.get("for") or "")}

    def check(self, given: dict[str, Any]) -> None:
        if sum(each.isdigit() for each in given["number"]) < 3:
            raise ValidationError({"number": "Write the number with its figures, or tick that it is to be taken away."})

    def shown(self, value: Value) -> str:
        return "" if value is None else ": ".join(filter(None, (value["for"], value["number"])))

    def label_of(self, key: str, value: Value) -> str:
        return f"Phone: {self.shown(value)}" if value else "A new phone number"


class People(Part):
    """Whom to ask for. Only who is public already is shown; whoever is written down, or written over, has to agree anew."""

    model, relation, noun = Contact, "contacts", "person or team"
    words = ("name", "role", "phone", "email")

    def parts(self, service: Service) -> list[Any]:
        return [each for each in super().parts(service) if each.is_public]

    def is_withdrawn(self, proposed: Value) -> bool:
        return proposed is None

    def take_away(self, part: Contact) -> None:
        """Words that repeat what is theirs alone lose it, as they do of who never agreed."""
        take_back_agreement(part)
        super().take_away(part)

    def keep(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        """Who is written over with somebody else is gone like who is taken away."""
        before = self._found(service, key)
        if before and value and value["name"] != before.name:
            take_back_agreement(copy(before))  # or nobody would stand here to write over
        super().keep(service, key, value, by=by, reason=reason)

    def of(self, part: Contact) -> dict[str, Any]:
        said = {"name": part.name, "role": part.title, "phone": part.phone, "email": part.email}
        return said | {"agreed": part.agreed_on.isoformat() if part.agreed_on else None}

    def set(self, part: Contact, value: dict[str, Any]) -> None:
        part.name, part.title, part.phone, part.email = (value[name] for name in self.words)
        part.is_personal = part.is_personal or is_a_person(part.name)
        part.agreed_on = date.fromisoformat(value["agreed"])
        part.agreed_with = f"{part}, as the provider says"[:255]

    def asked(self, value: Value) -> Input:
        return {
            "name": forms.CharField(label="Name", max_length=255, required=False),
            "role": forms.CharField(
                label="Job or team", help_text="For example, the office.", max_length=255, required=False
            ),
            "phone": forms.CharField(label="Their phone number", max_length=100, required=False),
            "email": forms.EmailField(label="Their e-mail address", required=False),
            "agreed": forms.BooleanField(label="They agree that everybody can read this", required=False),
        }

    def initial(self, value: Value) -> dict[str, Any]:
        return super().initial(value) | {"agreed": False}

    def given(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        said: dict[str, Any] = {name: _tidied(cleaned.get(name) or "") for name in self.words}
        if old and all(said[name] == old[name] for name in self.words):
            return dict(old)
        if any(said.values()) and not cleaned.get("agreed"):
            raise ValidationError({"agreed": "Ask them first. Tick this when they agree."})
        return said | {"agreed": dates.today().isoformat() if any(said.values()) else None}

    def check(self, given: dict[str, Any]) -> None:
        if not any(given[name] for name in self.words):
            raise ValidationError({"name": "Say whom to ask for, or tick that they are to be taken away."})

    def shown(self, value: Value) -> str:
        return "" if value is None else ", ".join(filter(None, (value[name] for name in self.words)))

    def label_of(self, key: str, value: Value) -> str:
        return f"Whom to ask for: {value['name'] or value['role'] or self.shown(value)}" if value else "Somebody new"


class Languages(Part):
    """Languages that the listing is given in. A name that we know brings its code with it."""

    model, relation, noun, at_places = Language, "languages", "language", False

    def of(self, part: Language) -> dict[str, Any]:
        return {"name": str(part)}

    def set(self, part: Language, value: dict[str, Any]) -> None:
        if str(part) != value["name"]:
            known = Term.objects.of("language").filter(name__iexact=value["name"]).first()
            part.name, part.code = value["name"], known.code if known else ""

    def asked(self, value: Value) -> Input:
        return {"name": forms.CharField(label="Language", max_length=100, required=False)}

    def given(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        return {"name": _tidied(cleaned.get("name") or "")}

    def check(self, given: dict[str, Any]) -> None:
        if not given["name"]:
            raise ValidationError({"name": "Write the language, or tick that it is to be taken away."})

    def shown(self, value: Value) -> str:
        return "" if value is None else str(value["name"])

    def label_of(self, key: str, value: Value) -> str:
        return f"Language: {self.shown(value)}" if value else "A new language"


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
        return said | {"postcode": written_postcode(where.postal_code), "secret": where.mask_exact_address}

    def set(self, part: ServiceAtLocation, value: dict[str, Any]) -> None:
        where = part.location
        stays = written_postcode(where.postal_code) == value["postcode"]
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
        kinds = [BY_CODE[code] for code in ("schedule", "price", "phone")]
        return [
            kind.shown(kind.of(part))
            for kind in kinds
            if at is not None and isinstance(kind, Part)
            for part in clusters.parts(at, kind.relation)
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
        words = {name: _tidied(cleaned.get(name) or "") for name in ("name", "street", "town")}
        return words | {
            "postcode": written_postcode(cleaned.get("postcode") or ""),
            "secret": bool(cleaned.get("secret")),
        }

    def check(self, given: dict[str, Any]) -> None:
        if not WHOLE.fullmatch(given["postcode"].replace(" ", "")):
            raise ValidationError({"postcode": "Write the whole postcode, for example CV1 5RS."})
        if wrong := wrong_with(given["postcode"]):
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


def _called(place: Location) -> str:
    """A place as a provider tells it from the listing's others."""
    return place.public_name or place.label or "a place"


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


class Questions(Field):
    """Local Offer answers. A key names its question. Schools and childcare are asked the fourteen too, and everybody
    what they answered before."""

    is_many = False

    def _questions(self, service: Service) -> list[str]:
        more = {Kind.SETTING: (REPORT, *FOURTEEN), Kind.CHILDCARE: FOURTEEN}.get(Kind(service.kind), ())
        answered = [each.question for each in clusters.parts(service, "answers")]
        return list(dict.fromkeys((*SEVEN, *more, *answered)))

    def _key(self, question: str) -> str:
        return f"{self.code}-{sha256(question.encode()).hexdigest()[:16]}"

    def changes(self, service: Service) -> Iterator[Change]:
        for question in self._questions(service):
            yield Change(self, self._key(question), question)

    def label_on(self, service: Service, key: str, value: Value) -> str:
        asked = (each for each in (*self._questions(service), REPORT, *FOURTEEN) if self._key(each) == key)
        return next(asked, self.label)[:300]

    def _found(self, service: Service, key: str) -> ServiceAnswer | None:
        held: list[ServiceAnswer] = clusters.parts(service, "answers")
        return next((each for each in held if self._key(each.question) == key), None)

    def _to_set(self, service: Service, key: str) -> ServiceAnswer:
        question = next((each for each in (*SEVEN, REPORT, *FOURTEEN) if self._key(each) == key), "")
        found = self._found(service, key)
        if found is None and not question:
            raise GoneError("This question is not asked any more.")
        return found or ServiceAnswer(service=service, question=question)

    def read(self, service: Service, key: str) -> Value:
        found = self._found(service, key)
        return _tidied(found.answer) if found else ""

    def write(self, service: Service, key: str, value: Value) -> None:
        held, answer = clusters.parts(service, "answers"), self._to_set(service, key)
        answer.answer = value
        if answer not in held:
            held.append(answer)

    def keep(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        answer = self._to_set(service, key)
        answer._history_user, answer._change_reason = by, reason
        answer.answer = value
        if value:
            answer.save()
        elif answer.pk:
            answer.delete()

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        label = self.label_on(service, key, value)
        rows = forms.Textarea(attrs={"rows": 3})
        return {"": forms.CharField(label=label, max_length=LONGEST, required=False, widget=rows)}

    def initial(self, value: Value) -> dict[str, Any]:
        return {"": value}

    def value(self, cleaned: Mapping[str, Any], old: Value) -> Value:
        return _tidied(cleaned.get("") or "")

    def shown(self, value: Value) -> str:
        return value or ""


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
        return f"{_called(where)}: {label}" if where and len(places) > 1 else label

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
            raise GoneError("This is not asked any more.") from None

    def location(self, service: Service, key: str) -> Location:
        """The place that a key names; where the listing moved away from it by the same change, the new one."""
        _, place, _ = key.split("-", 2)
        for at in clusters.parts(service, "places"):
            if place in (at.location_id.hex, getattr(at, "moved_from", "")):
                return at.location
        raise GoneError("This place does not belong to the listing any more.")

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
        return {"answer": str(fact.answer), "words": _tidied(fact.description)}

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
        given = {"answer": cleaned.get("answer", ""), "words": _tidied(cleaned.get("words") or "")}
        if given["words"] and given["answer"] == Answer.NOT_ASKED:
            raise ValidationError({"answer": "Choose yes, partly or no to go with your words."})
        return given

    def shown(self, value: Value) -> str:
        if value is None:
            return ""
        return ". ".join(filter(None, (str(dict(Answer.choices)[value["answer"]]), value["words"])))


class Cancelled(Field):
    """The cancelled dates of one time. No form asks for them: they are pressed one by one."""

    def _schedule(self, service: Service, key: str) -> Schedule | None:
        return TIMES._found(service, key.replace(self.code, TIMES.code, 1))

    def changes(self, service: Service) -> Iterator[Change]:
        return iter(())

    def read(self, service: Service, key: str) -> Value:
        found = self._schedule(service, key)
        return [] if found is None else list(found.except_dates or [])

    def write(self, service: Service, key: str, value: Value) -> None:
        found = self._schedule(service, key)
        if found is None:
            raise GoneError("This time is not there any more.")
        found.except_dates = value

    def keep(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        self.write(service, key, value)
        found = self._schedule(service, key)
        assert found is not None
        found._history_user, found._change_reason = by, reason
        found.save()

    def inputs(self, value: Value, key: str, service: Service) -> Input:
        return {}

    def shown(self, value: Value) -> str:
        return ", ".join(day_in_words(date.fromisoformat(day)) for day in value or [])


# The pages, in the order in which they are asked: the code of each, and what it is called.
PAGES = (
    ("about", "What happens there"),
    ("for", "Who it is for"),
    ("asking", "How to get it, and waiting"),
    ("where", "Where it is"),
    ("times", "Days and times"),
    ("cost", "What it costs"),
    ("access", "Getting in and being there"),
    ("contact", "How to reach you"),
    ("questions", "Questions families ask"),
)
TIMES = Times("schedule", "times", "Days and times", at_once=True)
# What is harmful when it is wrong comes first: closed, then cost, then safety (users, L7).
CLOSED, COST, SAFETY = 1, 2, 3
FIELDS: tuple[Field, ...] = (
    Column("name", "about", "What is it called?", "text"),
    Column(
        "description",
        "about",
        "What happens there?",
        "long",
        hint="Say it as you would tell a parent on the phone. Short sentences are best.",
    ),
    Column(
        "alert",
        "about",
        "Is there something families must know now?",
        "long",
        hint="It stands at the top.",
        trusted=True,
    ),
    Column("minimum_age", "for", "From which age?", "age", hint="Leave it empty if any age can come."),
    Column("maximum_age", "for", "Up to which age?", "age", hint="Leave it empty if there is no oldest age."),
    Column("eligibility_description", "for", "Who is it for, in your words?", "long"),
    Column("diagnosis", "for", "Do you ask for a diagnosis?", "choice"),
    Column("plan", "for", "Do you ask for an EHC plan?", "choice"),
    Column(
        "who_decides",
        "for",
        "Who decides if a child or young person can have it?",
        "long",
        hint="For example: “The SENCO and the council’s panel decide together.” Leave it empty if anybody can come.",
    ),
    Languages("language", "for", "Languages", trusted=True),
    Column("referral", "asking", "Who can ask for it?", "ticks", hint="Tick all that are right."),
    Column("application_process", "asking", "How do people ask, and what happens next?", "long"),
    Column(
        "admission_places",
        "asking",
        "How many places do you have, and for whom?",
        "long",
        hint="Say how many are free, and from when.",
        trusted=True,
        only_of=Kind.SETTING,
    ),
    Column(
        "admission_process",
        "asking",
        "How do families apply for a place, and by when?",
        "long",
        only_of=Kind.SETTING,
    ),
    Column("carer", "asking", "Does a parent or carer stay?", "choice", at_once=True, harm=SAFETY),
    Column("wait_time", "asking", "How long do people wait, in your words?", "long", trusted=True),
    Column("waiting_meanwhile", "asking", "What can they do while they wait?", "long", trusted=True),
    Places("place", "where", "Where it is", harm=SAFETY),
    TIMES,
    Column("delivery", "times", "Where does it happen?", "ticks", hint="Tick all that are right.", at_once=True),
    Column("fees", "cost", "What does it cost, in your words?", "long", harm=COST),
    Prices("price", "cost", "Prices", harm=COST),
    Access("access", "access", "Getting in and being there", harm=SAFETY),
    Column("url", "contact", "Your website", "web"),
    Column("email", "contact", "E-mail address for families", "mail"),
    Numbers("phone", "contact", "Phone numbers"),
    People("contact", "contact", "Whom to ask for"),
    Questions("answer", "questions", "Questions families ask", trusted=True),
    # These are on no form: a button or a single press changes them.
    Column("status", "", "Open or closed", "choice", at_once=True, harm=CLOSED),
    Column("waiting_open", "", "Full, or space", "yes", at_once=True),
    Column("waiting_weeks", "", "Weeks to wait", "weeks", at_once=True),
    Column("waiting_as_of", "", "Full or space, as of", "day", at_once=True),
    Cancelled("dates", "", "Cancelled dates", at_once=True),
)
BY_CODE = {field.code: field for field in FIELDS}


def field_of(key: str) -> Field:
    """The kind of field that `key` names. Raises KeyError."""
    return BY_CODE[key] if key in BY_CODE else BY_CODE[key.split("-", 1)[0]]


def label_of(service: Service, key: str, seen: Value, value: Value) -> str:
    """What a row of that key is called, which changes `seen` to `value`: the first that says something tells which part
    it is. What is taken away names what goes with it."""
    field = field_of(key)
    label = field.label_on(service, key, seen or value)
    along = field.goes_along(service, key) if value is None else []
    return (f"{label}, with {'; '.join(along)}" if along else label)[:300]


def shown(key: str, value: Value) -> str:
    """A value as a person reads it; empty for nothing."""
    return field_of(key).shown(value)


def read(service: Service, key: str) -> Value:
    """What stands on `service` now."""
    return field_of(key).read(service, key)


def preview(service: Service, values: Mapping[str, Value]) -> Service:
    """`service` (fetched with its parts) as it would be; nothing of it is written. What is gone is left out."""
    for key, value in values.items():
        try:
            field_of(key).write(service, key, value)
        except GoneError:
            continue
    return service


def keep(service: Service, values: Mapping[str, Value], *, by: Any, reason: str) -> None:
    """Writes the values with their history: one row for the listing itself, and one a part. Raises GoneError, and
    ValidationError where they would make a listing wrong that was right."""
    columns = {key: value for key, value in values.items() if isinstance(field_of(key), Column)}
    for key, value in columns.items():
        field_of(key).write(service, key, value)
    if columns:
        fresh = Service.objects.get(pk=service.pk)  # without parts in memory, which saving would write too
        was_wrong = wrong_in(fresh)
        if (wrong := wrong_in(preview(fresh, columns))) and not was_wrong:
            raise ValidationError(wrong)
        fresh._history_user, fresh._change_reason = by, reason
        fresh.save()
    for key, value in values.items():
        if key not in columns:
            field_of(key).keep(service, key, value, by=by, reason=reason)


def wrong_in(service: Service) -> dict[str, list[str]]:
    """What does not fit together on the listing itself: column to reasons."""
    try:
        service.clean()
    except ValidationError as wrong:
        return wrong.message_dict
    return {}


def with_parts(pk: UUID) -> Service:
    """The listing with everything that its fields read. Raises Service.DoesNotExist."""
    return Service.objects.with_parts().get(pk=pk)


def locations(service: Service) -> dict[int, str]:
    """Which place each `ServiceAtLocation` of `service` is at now, as keys name it."""
    return {at.pk: at.location_id.hex for at in clusters.parts(service, "places") if at.pk}


def same(one: Value, other: Value) -> bool:
    """Whether two values say the same; nothing is nothing, however it is kept."""
    return (None if one in NOTHING else one) == (None if other in NOTHING else other)


def day_in_words(day: date) -> str:
    return date_format(day, "l j F Y")


def _tidied(text: str) -> str:
    return legible(text.replace("\r\n", "\n").replace("\r", "\n")).strip()


def _clock(at: time | None) -> str | None:
    return None if at is None else f"{at:%H:%M}"


def _time(said: str | None) -> time | None:
    return None if said is None else time.fromisoformat(said)


def _is_overnight(value: Mapping[str, Any]) -> bool:
    """Whether a time ends on the day after it starts, as a stay for the night does."""
    return bool(value["opens"] and value["closes"] and value["closes"] <= value["opens"])


def _ticks(schedule: Schedule) -> dict[str, Any]:
    """The days, and the week of the month, that are ticked for it; nothing where these do not say all of its pattern."""
    parts = [part.strip() for part in schedule.byday.split(",") if part.strip()]
    days, weeks = {part[-2:] for part in parts}, {part[:-2] for part in parts}
    if len(weeks) != 1 or not days <= set(DAYS) or schedule.interval > 1:
        return {}
    ticked, week = {"byday": [day for day in DAYS if day in days]}, weeks.pop()
    if week:
        return ticked | {"week": week} if week in WEEKS and schedule.freq == Frequency.MONTHLY else {}
    return ticked if schedule.freq in ("", Frequency.WEEKLY) else {}
