"""Map a service to a listing, with its organisation and terms."""

from dataclasses import replace
from typing import Any
from uuid import UUID, uuid5

from localoffer.imports.formats.base import derive_uuid, drop_empty, join_lines
from localoffer.imports.formats.oruk.places import PlacesMapper
from localoffer.imports.formats.row import InvalidRowError, Row
from localoffer.imports.term_mapping import Terms, vocabularies_for
from localoffer.imports.types import OLD_URLS_KEY, PLACE_KEY, Listing, OrganisationRow, Values
from localoffer.imports.values.waits import combine_wait
from localoffer.lib.old_urls import parse_old_url
from localoffer.lib.tokens import opaque_id
from localoffer.listing_fields import API_FIELDS
from localoffer.models import CheckedBy

# Fields found only on organisations, taxonomies and terms.
NON_SERVICE_FIELDS = ("website", "organization_identifiers", "parent_organization_id", "services", "taxonomy", "term_uri", "version")  # fmt: skip
SOURCE_ID_KEY = "id at the source"  # set by `table.services`


def listing(value: dict[str, Any], *, terms: Terms, source: str) -> Listing:
    """Map one service. Raises InvalidRowError."""
    row = Row(_as_service(value))
    stated = row.identifier("id")
    if stated is None:
        raise InvalidRowError("id", "is missing", code="required")
    if "status" not in row and any(name in row for name in NON_SERVICE_FIELDS):
        raise InvalidRowError(
            "status", "is missing: this looks like an organisation or a term, not a service", code="not_a_service"
        )
    row.keep(SOURCE_ID_KEY, reason="")
    key = stated if isinstance(stated, UUID) else derive_uuid(source, "service", stated)
    if SOURCE_ID_KEY in value and not value[SOURCE_ID_KEY]:
        # For a CSV row with no ID, `key` is derived from the name and postcode, which may be confidential.
        opaque_key = opaque_id(key, of="listing-of-a-table")
        return replace(_Mapper(row, opaque_key, terms, source).listing(), source_id=str(key))
    result = _Mapper(row, key, terms, source).listing()
    result.source_id = str(stated)[:255]
    return result


def _as_service(value: dict[str, Any]) -> dict[str, Any]:
    """Convert a service_at_location object to a service with that one location."""
    service = value.get("service")
    if not isinstance(service, dict) or "name" in value:
        return value
    place = {name: inner for name, inner in value.items() if name != "service"}
    return {**service, "service_at_locations": [place]}


class _Mapper(PlacesMapper):
    def listing(self) -> Listing:
        row = self.row
        send = row.group("send")
        values = combine_wait(self.values(send))
        terms, unmapped = self.vocabulary_terms()
        organisation = self.organisation()
        result = Listing(
            id=self.id,
            source_id=str(self.id),
            values=values,
            organisation=organisation,
            organisation_id=self.shared_id(row, "organization_id", "organisation"),
            places=self.places() if "service_at_locations" in row.value else None,
            parts=self.parts(row),
            terms=terms,
            categories=self.categories,
        )
        self.apply_closures(result)
        for name, fields in (("languages", self.languages), ("service_areas", self.areas)):
            if name in row.value:
                result.parts[name] = fields(row)
        if "answers" in send.value:
            result.parts["answers"] = self.answers(send)
        if unmapped is not None:
            values["unmapped_terms"] = unmapped
        self.store_extra(send)
        values |= self.extra_values()
        return result

    def values(self, send: Row) -> Values:
        row = self.row
        name = row.name()
        checked = send.group("checked")
        values = self.plain_values(send) | {
            "name": name,
            "old_urls": list(filter(parse_old_url, row.texts(OLD_URLS_KEY))),
            "is_place_to_go": row.boolean(PLACE_KEY),
            "assured_date": row.day("assured_date"),
            "assurer_email": row.email("assurer_email"),
            "source_modified_at": row.moment("last_modified"),
            "checked_on": checked.day("on"),
            "checked_by": checked.choice("by", CheckedBy),
            "checked_role": checked.text("role", 200),
        }
        values["minimum_age"], values["maximum_age"] = row.ages("minimum_age", "maximum_age")
        values["fees"] = join_lines((row.text("fees_description"), values["fees"]))
        values["application_process"] = join_lines((values["application_process"], self.required_documents()))
        self.store_extra(checked)
        return drop_empty(values)

    def plain_values(self, send: Row) -> Values:
        """Read the fields in `listing_fields`, from the service, `send` or a group in `send`."""
        values: Values = {}
        groups: dict[str, Row] = {}
        for field in API_FIELDS:
            match field.api_path:
                case [key]:
                    values[field.name] = self.row.field(key, field)
                case ["send", key]:
                    values[field.name] = send.field(key, field)
                case ["send", group, key]:
                    groups[group] = groups.get(group) or send.group(group)
                    values[field.name] = groups[group].field(key, field)
        for row in groups.values():
            self.store_extra(row)
        return values

    def required_documents(self) -> str:
        documents = []
        for item in self.row.objects("required_documents"):
            documents.append(" ".join(filter(None, (item.text("document"), item.url("uri")))))
            item.raw("id")
            self.store_child_extra(item)
        return f"Documents you need: {'; '.join(filter(None, documents))}" if any(documents) else ""

    def organisation(self) -> OrganisationRow | None:
        row = self.row.object("organization")
        if row is None or not row.value:
            return None
        identifiers = []
        for item in row.objects("organization_identifiers"):
            number = item.text("identifier", 255)
            kind = item.text("identifier_type", 100)
            if number:
                identifiers.append(
                    {
                        "oruk_id": self.part_id(item),
                        "identifier_scheme": item.text("identifier_scheme", 100) or "",
                        "identifier_type": kind or "",
                        "identifier": number,
                    }
                )
        key = self.shared_id(row, "id", "organisation")
        values = drop_empty(
            {
                "name": row.text("name", 255),
                "description": row.text("description"),
                "email": row.email("email"),
                "website": row.url("website") or row.url("url"),
                "uri": row.url("uri"),
                "logo": row.url("logo"),
                "parent_organization_id": self.shared_id(row, "parent_organization_id", "organisation"),
            }
        )
        if "name" not in values:
            self.row.keep("organization")
            return None
        if extra := row.extra():
            values["extra"] = extra
        return OrganisationRow(key or uuid5(self.id, "organization"), values, identifiers)

    def vocabulary_terms(self) -> tuple[list[tuple[str, str]] | None, list[Values] | None]:
        """Return (matched terms, unmapped terms), or (None, None) if the row has no `attributes`."""
        if "attributes" not in self.row.value:
            return None, None
        matched: dict[tuple[str, str], None] = {}
        unmapped: list[Values] = []
        for attribute in self.row.objects("attributes"):
            attribute.raw("id"), attribute.raw("link_id")
            attribute.raw("link_type"), attribute.raw("link_entity"), attribute.raw("value")
            term_id = self.shared_id(attribute, "taxonomy_term_id", "term")
            term = attribute.object("taxonomy_term")
            if term is None:
                if term_id:
                    unmapped.append({"id": str(term_id)})
                continue
            name = term.text("name", 255) or term.text("term", 255)
            taxonomy = term.text("taxonomy", 255) or term.text("vocabulary", 255) or ""
            key = self.shared_id(term, "id", "term") or term_id
            if name:
                self.categories.append(name)
            code = self.terms.find(name, vocabularies_for(taxonomy)) if name else None
            if code:
                matched[code] = None
            elif (name and not self.terms.has_mapping(name)) or (key and not name):
                unmapped.append(drop_empty({"vocabulary": taxonomy, "name": name, "id": str(key) if key else None}))
        return list(matched), unmapped

    def languages(self, row: Row) -> list[Values]:
        languages = []
        for item in row.objects("languages"):
            values = {
                "oruk_id": self.part_id(item),
                "code": (item.text("code", 20) or item.text("language", 20) or "").lower(),
                "name": item.text("name", 100) or "",
            }
            self.store_child_extra(item)
            if values["code"] or values["name"]:
                languages.append(values)
        return languages

    def areas(self, row: Row) -> list[Values]:
        areas = []
        for item in row.objects("service_areas"):
            other = item.text("service_area")
            values = {
                "oruk_id": self.part_id(item),
                "name": item.text("name") or other or "",
                "extent": item.text("extent") or "",
                "extent_type": item.text("extent_type", 100) or "",
                "uri": item.url("uri") or "",
            }
            self.store_child_extra(item)
            areas.append(values)
        return areas

    def answers(self, send: Row) -> list[Values]:
        answers = []
        for item in send.objects("answers"):
            question = item.text("question")
            answer = item.text("answer")
            self.store_extra(item)
            if question and answer:
                answers.append({"question": question, "answer": answer})
        return answers
