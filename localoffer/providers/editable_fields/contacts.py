"""Fields for phone numbers, named contacts and languages."""

from collections.abc import Mapping
from copy import copy
from datetime import date
from typing import Any

from django import forms

from localoffer.exceptions import field_error
from localoffer.lib.contacts import is_personal_name
from localoffer.models import Contact, Language, Phone, Service, Term
from localoffer.privacy.actions import withdraw_consent
from localoffer.providers.editable_fields.base import Input, RelatedField, Value, clean_text
from signpost import settable_clock


class PhonesField(RelatedField):
    model = Phone
    relation = "phones"
    noun = "number"

    def serialize(self, part: Phone) -> dict[str, Any]:
        return {"number": part.number, "for": part.description}

    def deserialize(self, part: Phone, value: dict[str, Any]) -> None:
        part.number = value["number"]
        part.description = value["for"]

    def get_row_inputs(self, value: Value) -> Input:
        return {
            "number": forms.CharField(label="Phone number", max_length=100, required=False),
            "for": forms.CharField(
                label="What is it for?",
                help_text="For example, bookings. A person’s own number goes under “Who to ask for”, once they agree.",
                max_length=255,
                required=False,
            ),
        }

    def clean_row(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        return {"number": clean_text(cleaned.get("number") or ""), "for": clean_text(cleaned.get("for") or "")}

    def validate(self, value: dict[str, Any]) -> None:
        if sum(char.isdigit() for char in value["number"]) < 3:
            raise field_error("number", "Enter the phone number in digits.", code="invalid_phone")

    def format(self, value: Value) -> str:
        return "" if value is None else ": ".join(filter(None, (value["for"], value["number"])))

    def get_label(self, key: str, value: Value) -> str:
        return f"Phone: {self.format(value)}" if value else "A new phone number"


class ContactsField(RelatedField):
    """Named contacts. Only public ones are shown, and adding or changing one needs fresh consent."""

    model = Contact
    relation = "contacts"
    noun = "person or team"
    words = ("name", "role", "phone", "email")

    def parts(self, service: Service) -> list[Any]:
        return [contact for contact in super().parts(service) if contact.is_public]

    def is_withdrawn(self, proposed: Value) -> bool:
        return proposed is None

    def save(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        """Removing or replacing a contact withdraws their consent, which also removes them from the listing's text."""
        before = self._find_row(service, key)
        if before and value is None:
            withdraw_consent(before)
            before.delete_as(by, reason)
            return
        if before and value["name"] != before.name:
            withdraw_consent(copy(before))  # a copy, so that the original can still be found and updated
        super().save(service, key, value, by=by, reason=reason)

    def serialize(self, part: Contact) -> dict[str, Any]:
        fields = {"name": part.name, "role": part.title, "phone": part.phone, "email": part.email}
        return fields | {"agreed": part.agreed_on.isoformat() if part.agreed_on else None}

    def deserialize(self, part: Contact, value: dict[str, Any]) -> None:
        part.name, part.title, part.phone, part.email = (value[name] for name in self.words)
        part.is_personal = part.is_personal or is_personal_name(part.name)
        part.agreed_on = date.fromisoformat(value["agreed"])
        part.agreed_with = f"{part}, as the provider says"[:255]

    def get_row_inputs(self, value: Value) -> Input:
        return {
            "name": forms.CharField(label="Name", max_length=255, required=False),
            "role": forms.CharField(
                label="Job or team", help_text="For example, the office.", max_length=255, required=False
            ),
            "phone": forms.CharField(label="Their phone number", max_length=100, required=False),
            "email": forms.EmailField(label="Their email address", required=False),
            "agreed": forms.BooleanField(label="They have agreed to these details being published", required=False),
        }

    def initial(self, value: Value) -> dict[str, Any]:
        return super().initial(value) | {"agreed": False}

    def clean_row(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        fields: dict[str, Any] = {name: clean_text(cleaned.get(name) or "") for name in self.words}
        if old and all(fields[name] == old[name] for name in self.words):
            return dict(old)
        if any(fields.values()) and not cleaned.get("agreed"):
            raise field_error("agreed", "Ask them first. Tick this when they agree.", code="consent_required")
        return fields | {"agreed": settable_clock.today().isoformat() if any(fields.values()) else None}

    def validate(self, value: dict[str, Any]) -> None:
        if not any(value[name] for name in self.words):
            raise field_error("name", "Enter who to ask for, or tick the box to remove this contact.", code="required")

    def format(self, value: Value) -> str:
        return "" if value is None else ", ".join(filter(None, (value[name] for name in self.words)))

    def get_label(self, key: str, value: Value) -> str:
        return f"Who to ask for: {value['name'] or value['role'] or self.format(value)}" if value else "A new contact"


class LanguagesField(RelatedField):
    """Languages offered. A recognised name also sets the language code."""

    model = Language
    relation = "languages"
    noun = "language"
    at_places = False

    def serialize(self, part: Language) -> dict[str, Any]:
        return {"name": str(part)}

    def deserialize(self, part: Language, value: dict[str, Any]) -> None:
        if str(part) != value["name"]:
            known = Term.objects.of("language").filter(name__iexact=value["name"]).first()
            part.name = value["name"]
            part.code = known.code if known else ""

    def get_row_inputs(self, value: Value) -> Input:
        return {"name": forms.CharField(label="Language", max_length=100, required=False)}

    def clean_row(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        return {"name": clean_text(cleaned.get("name") or "")}

    def validate(self, value: dict[str, Any]) -> None:
        if not value["name"]:
            raise field_error("name", "Enter the language, or tick the box to remove it.", code="required")

    def format(self, value: Value) -> str:
        return "" if value is None else str(value["name"])

    def get_label(self, key: str, value: Value) -> str:
        return f"Language: {self.format(value)}" if value else "A new language"


PHONES = PhonesField("phone", "contact", "Phone numbers")
