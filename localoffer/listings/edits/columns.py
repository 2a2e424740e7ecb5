"""A listing’s values as text: how each is shown, read back and saved, by a bulk action or the spreadsheet."""

import re
from collections.abc import Mapping
from datetime import date
from functools import cached_property
from typing import Any

from django.core.exceptions import ValidationError

from localoffer.listing_fields import BY_NAME
from localoffer.listings.edits.writer import EditWriter
from localoffer.models import Service, ServiceTerm, Term
from localoffer.models.services.choices import PLACE, PLACE_TO_GO, TYPE_CHOICES
from signpost.tables.dates import parse_uk_date
from signpost.tables.headings import heading_key

BOOLEANS = {"yes": True, "y": True, "true": True, "no": False, "n": False, "false": False}


class Column:
    """A value of a listing. `parse()` reads what `format()` returns, and raises ValidationError."""

    is_editable = True
    # Shown on the workbook's second sheet.
    advice = ""

    def __init__(self, key: str, heading: str) -> None:
        self.key = key
        self.heading = heading

    def read(self, service: Service) -> str:
        raise NotImplementedError

    def format(self, value: Any) -> str:
        return str(value)

    def parse(self, text: str, service: Service) -> Any:
        return text

    def save(self, value: Any, service: Service, writer: EditWriter) -> None:
        raise NotImplementedError


def choose(text: str, options: Mapping[str, Any], advice: str) -> Any:
    if heading_key(text) not in options:
        raise ValidationError(f"“{text[:100]}” is not recognised. {advice}", code="invalid_choice")
    return options[heading_key(text)]


class FieldColumn(Column):
    def __init__(self, key: str, heading: str = "") -> None:
        self.field = BY_NAME[key]
        super().__init__(key, heading or self.field.label)

    def read(self, service: Service) -> str:
        return self.format(getattr(service, self.key))

    def format(self, value: Any) -> str:
        if self.field.type == "choices":
            return "; ".join(self.field.model_field.names(value))
        if self.field.type == "lines":
            return "\n".join(value)
        return self.field.format(value)

    def parse(self, text: str, service: Service) -> Any:
        model_field = self.field.model_field
        if text:
            return model_field.clean(self._convert(text), service)
        if not model_field.blank:
            raise ValidationError("This cannot be empty.", code="required")
        return model_field.get_default()

    def _get_advice(self) -> str:
        return f"Use: {'; '.join(self.field.choices.values())}."

    def _convert(self, text: str) -> Any:
        codes = {heading_key(label): code for code, label in self.field.choices.items()}
        advice = self._get_advice()
        match self.field.type:
            case "choice":
                return choose(text, codes, advice)
            case "choices":
                return choose_several(text, codes, advice)
            case "boolean":
                return choose(text, BOOLEANS, "Use Yes or No.")
            case "text":
                return " ".join(text.split())
            case "lines":
                return split_cell(text, "\n")
            case "date":
                return _parse_date(text)
            case "url":
                return self.field.model_field.formfield(assume_scheme="https").clean(text)
            case "age" | "integer":
                return self.field.model_field.formfield().clean(text)
        return text

    def save(self, value: Any, service: Service, writer: EditWriter) -> None:
        if value != getattr(service, self.key):
            writer.change(service, service, self.key, value)


class TypeColumn(FieldColumn):
    """The type as an editor chooses it, which may be Place to go."""

    advice = f"One of: {'; '.join(label for _, label in TYPE_CHOICES)}"

    def read(self, service: Service) -> str:
        return service.type_name

    def format(self, value: Any) -> str:
        return str(dict(TYPE_CHOICES)[value])

    def parse(self, text: str, service: Service) -> Any:
        if heading_key(text) == heading_key(PLACE_TO_GO):
            return PLACE
        return super().parse(text, service)

    def _get_advice(self) -> str:
        return f"{self.advice}."

    def save(self, value: Any, service: Service, writer: EditWriter) -> None:
        for name, stored in service.get_type_changes(value).items():
            writer.change(service, service, name, stored)


class TermsColumn(Column):
    """A listing's topics or needs. The key is the vocabulary's code."""

    @cached_property
    def terms(self) -> dict[int, Term]:
        return Term.objects.of(self.key).in_bulk()

    @cached_property
    def by_name(self) -> dict[str, Term]:
        public = {heading_key(term.public_name): term for term in self.terms.values()}
        return public | {heading_key(term.name): term for term in self.terms.values()}

    def get_links(self, service: Service) -> dict[Term, ServiceTerm]:
        return {self.terms[link.term_id]: link for link in service.terms.all() if link.term_id in self.terms}

    def read(self, service: Service) -> str:
        return self.format(self.get_links(service))

    def format(self, value: Any) -> str:
        return "; ".join(sorted(term.name for term in value))

    def parse(self, text: str, service: Service) -> Any:
        # Two categories can share a name.
        own = {heading_key(term.name): term for term in self.get_links(service)}
        return choose_several(text, self.by_name | own, "Use the names under Categories, with semicolons between.")

    def save(self, value: Any, service: Service, writer: EditWriter) -> None:
        links = self.get_links(service)
        for term, link in links.items():
            if term not in value:
                writer.remove(service, link)
        for term in value:
            if term not in links:
                writer.create(service, ServiceTerm(service=service, term=term))


def split_cell(text: str, separator: str) -> list[str]:
    return [item.strip() for item in re.split(separator, text) if item.strip()]


def choose_several(text: str, options: Mapping[str, Any], advice: str) -> list[Any]:
    names = []
    for item in split_cell(text, "[;\n]"):
        if heading_key(item) in options:  # Some names have a comma in them.
            names.append(item)
        else:
            names += split_cell(item, ",")
    return list(dict.fromkeys(choose(name, options, advice) for name in names))


def _parse_date(text: str) -> date:
    try:
        return parse_uk_date(text)
    except ValueError as error:
        raise ValidationError(str(error), code="invalid_date") from None
