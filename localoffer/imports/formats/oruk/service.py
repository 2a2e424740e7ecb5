"""Map a service to a listing, with its organisation and terms."""

from functools import reduce
from typing import Any
from uuid import UUID, uuid5

from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.formats.base import derive_uuid, drop_empty, join_lines, read_ages
from localoffer.imports.formats.oruk import records
from localoffer.imports.formats.oruk.places import PlacesMapper
from localoffer.imports.formats.oruk.records import SEND_GROUPS, SOURCE_ID_KEY
from localoffer.imports.term_mapping import Terms, vocabularies_for
from localoffer.imports.types import Listing, OrganisationRow, Values
from localoffer.imports.values.waits import combine_wait
from localoffer.lib.old_urls import parse_old_url
from localoffer.lib.tokens import opaque_id
from localoffer.listing_fields import API_FIELDS

# Fields found only on organisations, taxonomies and terms.
NON_SERVICE_FIELDS = ("website", "organization_identifiers", "parent_organization_id", "services", "taxonomy", "term_uri", "version")  # fmt: skip


def listing(value: dict[str, Any], *, terms: Terms, source: str) -> Listing:
    """Map one service. Raises InvalidRowError."""
    service = records.read_service(_as_service(value))
    if service.id is None:
        raise InvalidRowError("id", "is missing", code="required")
    if not service.has("status") and any(map(service.has, NON_SERVICE_FIELDS)):
        raise InvalidRowError(
            "status", "is missing: this looks like an organisation or a term, not a service", code="not_a_service"
        )
    key = service.id if isinstance(service.id, UUID) else derive_uuid(source, "service", service.id)
    source_id = str(service.id)[:255]
    if service.has(SOURCE_ID_KEY):
        service.kept[SOURCE_ID_KEY] = service.sent[SOURCE_ID_KEY]
    elif SOURCE_ID_KEY in service.sent:
        # For a CSV row with no ID, `key` is derived from the name and postcode, which may be confidential.
        source_id = str(key)
        key = opaque_id(key, of="listing-of-a-table")
    return _Mapper(key, terms, source).listing(service, source_id)


def _as_service(value: dict[str, Any]) -> dict[str, Any]:
    """Convert a service_at_location object to a service with that one location."""
    service = value.get("service")
    if not isinstance(service, dict) or "name" in value:
        return value
    place = {name: inner for name, inner in value.items() if name != "service"}
    return {**service, "service_at_locations": [place]}


class _Mapper(PlacesMapper):
    def listing(self, service: records.Service, source_id: str) -> Listing:
        result = Listing(
            id=self.id,
            source_id=source_id,
            values=combine_wait(self.values(service)),
            organisation=self.organisation(service),
            organisation_id=self.shared_id(service.organization_id, "organisation"),
            is_withheld=bool(service.is_withheld),
            categories=self.categories,
        )
        if "attributes" in service.sent:
            result.terms, result.values["unmapped_terms"] = self.vocabulary_terms(service)
        if "service_at_locations" in service.sent:
            result.places = self.places(service.service_at_locations)
        result.parts = self.parts(service)
        self.apply_closures(service, result)
        if "languages" in service.sent:
            result.parts["languages"] = self.languages(service)
        if "service_areas" in service.sent:
            result.parts["service_areas"] = self.areas(service)
        send = service.send
        if "answers" in send.sent:
            result.parts["answers"] = records.select_answers(send.answers)
        self.store_extra(*send.pick(*SEND_GROUPS).values(), send.checked, *send.answers, send)
        result.values |= self.extra_values(service)
        return result

    def values(self, service: records.Service) -> Values:
        checked = service.send.checked
        values: Values = {field.name: reduce(getattr, field.api_path, service) for field in API_FIELDS}
        values |= service.pick("is_place_to_go", "assured_date", "assurer_email")
        values |= read_ages(service, "minimum_age", "maximum_age")
        values |= {
            "old_urls": list(filter(parse_old_url, service.old_urls)),
            "source_modified_at": service.last_modified,
            "checked_on": checked.on,
            "checked_by": checked.by,
            "checked_role": checked.role,
            "fees": join_lines((service.fees_description, values["fees"])),
            "application_process": join_lines((values["application_process"], self.required_documents(service))),
        }
        return drop_empty(values)

    def required_documents(self, service: records.Service) -> str:
        documents = [f"{item.document} {item.uri}".strip() for item in service.required_documents]
        self.store_extra(*service.required_documents)
        return f"Documents you need: {'; '.join(filter(None, documents))}" if any(documents) else ""

    def organisation(self, service: records.Service) -> OrganisationRow | None:
        organisation = service.organization
        if not organisation.name:
            service.keep("organization")
            return None
        identifiers = [
            {"oruk_id": self.part_id(item)} | item.pick("identifier_scheme", "identifier_type", "identifier")
            for item in organisation.organization_identifiers
            if item.identifier
        ]
        values = organisation.pick("name", "description", "email", "uri", "logo")
        values["website"] = organisation.prefer("website", "url")
        values["parent_organization_id"] = self.shared_id(organisation.parent_organization_id, "organisation")
        values["extra"] = organisation.extra()
        key = self.shared_id(organisation.id, "organisation") or uuid5(self.id, "organization")
        return OrganisationRow(key, drop_empty(values), identifiers)

    def vocabulary_terms(self, service: records.Service) -> tuple[list[tuple[str, str]], list[Values]]:
        """Return (matched terms, unmapped terms)."""
        matched: dict[tuple[str, str], None] = {}
        unmapped: list[Values] = []
        for attribute in service.attributes:
            term = attribute.taxonomy_term
            name = term.name or term.term
            taxonomy = term.taxonomy or term.vocabulary
            key = self.shared_id(term.id or attribute.taxonomy_term_id, "term")
            if name:
                self.categories.append(name)
            code = self.terms.find(name, vocabularies_for(taxonomy)) if name else None
            if code:
                matched[code] = None
            elif (name and not self.terms.has_mapping(name)) or (key and not name):
                unmapped.append(drop_empty({"vocabulary": taxonomy, "name": name, "id": str(key) if key else None}))
        return list(matched), unmapped

    def languages(self, service: records.Service) -> list[Values]:
        languages = []
        for item in service.languages:
            code = item.prefer("code", "language").lower()
            values = self.part(item, "name") | {"code": code}
            if code or item.name:
                languages.append(values)
        return languages

    def areas(self, service: records.Service) -> list[Values]:
        return [
            self.part(area, "extent", "extent_type", "uri") | {"name": area.name or area.service_area}
            for area in service.service_areas
        ]
