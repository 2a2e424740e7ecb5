"""Match establishments to the schools already imported, and to listings that the council wrote itself."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field

from django.utils.text import slugify

from localoffer.match_keys import postcode_key
from localoffer.models import Choice, Kind, PlanRow, School, Service, SourceRecord
from localoffer.models.imports import SCHOOLS_SOURCE
from localoffer.schools.imports import columns
from localoffer.schools.imports.columns import Establishment
from localoffer.schools.imports.extract import Extract

# Words that come and go in a school's name.
OPTIONAL_WORDS = frozenset(
    {"the", "and", "school", "academy", "community", "special", "cofe", "ce", "c", "of", "e", "church", "england",
     "catholic", "roman", "rc", "voluntary", "aided", "controlled", "va", "vc", "st", "saint"}
)  # fmt: skip
PHASE_WORDS = frozenset({"primary", "secondary", "high", "nursery", "college"})


@dataclass
class Matches:
    """An extract's rows, sorted by what they mean for the directory."""

    # Each has the "id" of its source record, which stays the same when the URN changes, and the extract's
    # "own_authority".
    open: list[Establishment] = field(default_factory=list)
    closed: list[SourceRecord] = field(default_factory=list)
    # Rows for a URN that a school no longer has.
    outdated: list[Establishment] = field(default_factory=list)
    # The council's own public schools that the extract does not mention.
    unmentioned: list[SourceRecord] = field(default_factory=list)
    # Whether a school would have been imported, had its row not been hidden.
    has_hidden: bool = False


class SchoolMatcher:
    def __init__(self, extract: Extract) -> None:
        self.extract = extract
        records = SourceRecord.objects.of(SCHOOLS_SOURCE).filter(service__school__isnull=False)
        records = records.select_related("service__school").prefetch_related("service__places__location")
        self.records = {record.service.school.urn: record for record in records}
        self.statuses = {_get_urn(row): columns.get_status(row) for row in extract.rows}
        self.by_postcode: dict[str, set[int]] = defaultdict(set)
        for urn, record in self.records.items():
            for place in record.service.places.all():
                self.by_postcode[postcode_key(place.location.postal_code)].add(urn)
        self.by_postcode.pop("", None)

    def match(self) -> Matches:
        rows = [row for row in self.extract.rows if _is_wanted(row)]
        candidates = {_get_urn(row): self._find_predecessor(row) for row in rows if _get_urn(row) not in self.records}
        claims = Counter(candidates.values())
        converted = {urn: old for urn, old in candidates.items() if old and claims[old] == 1}
        replaced = set(converted.values())
        former = self._find_former_urns()
        hidden = set(map(_get_urn, self.extract.hidden.values()))
        matches = Matches(has_hidden=any(map(_is_wanted, self.extract.hidden.values())))
        for row in rows:
            urn = _get_urn(row)
            record = self.records.get(converted.get(urn, urn))
            if not record and (urn in former or any(other > urn for other in self._find_same_number(row))):
                matches.outdated.append(row)
            elif urn not in replaced:
                source_id = record.source_id if record else str(urn or row["URN"])
                matches.open.append(row | {"id": source_id, "own_authority": self.extract.own_authority})
        for urn, record in self.records.items():
            if urn in replaced or (urn in hidden and urn not in self.statuses) or record.gone_on:
                continue
            is_own = record.service.school.authority == self.extract.own_authority
            if self.statuses.get(urn) == columns.CLOSED:
                matches.closed.append(record)
            elif urn not in self.statuses and is_own and record.service.is_public:
                matches.unmentioned.append(record)
        return matches

    def _find_former_urns(self) -> set[int]:
        current = {record.service_id: urn for urn, record in self.records.items()}
        history = School.history.order_by().values_list("service_id", "urn").distinct()
        # URNs are issued in order. A higher one in the history is from a conversion that was undone.
        return {urn for service, urn in history if urn < current.get(service, 0)}

    def _find_predecessor(self, row: Establishment) -> int | None:
        """Return the URN of the one imported school that this establishment replaces."""
        urn = _get_urn(row)
        name = _name_key(row["EstablishmentName"])
        linked = {old for old in self._follow_links(urn) if self.statuses.get(old) != columns.OPEN}
        same_number = {old for old in self._find_same_number(row) if old < urn}
        # A sponsored academy gets a new establishment number.
        same_name = {
            old
            for old in self._find_at_postcode(row)
            if self.statuses.get(old) == columns.CLOSED and _name_key(self.records[old].service.name) == name
        }
        return next((found.pop() for found in (linked, same_number, same_name) if len(found) == 1), None)

    def _follow_links(self, urn: int) -> set[int]:
        """Return the nearest imported predecessors. A school can change its URN twice between imports."""
        seen = {urn}
        earlier = {urn}
        while earlier and not earlier & self.records.keys():
            earlier = {old for successor in earlier for old in self.extract.predecessors.get(successor, ())} - seen
            seen |= earlier
        return earlier & self.records.keys()

    def _find_at_postcode(self, row: Establishment) -> set[int]:
        return self.by_postcode.get(postcode_key(row.get("Postcode", "")), set())

    def _find_same_number(self, row: Establishment) -> set[int]:
        """Return imported schools with this postcode and establishment number, unless they are open as well."""
        number = str(columns.parse_number(row.get("EstablishmentNumber", "")))
        return {
            urn
            for urn in self._find_at_postcode(row)
            if self.records[urn].service.school.establishment_number == number
            and self.statuses.get(urn) != columns.OPEN
        }


def match_existing_listings(additions: list[PlanRow]) -> None:
    """Set each row's possible duplicates. One with the same name and postcode is linked, and a doubtful one skipped."""
    _find_duplicates(additions)
    linked = set()
    # Linking to a draft would keep the school from families without anyone noticing.
    published = {str(pk) for pk in Service.objects.published().values_list("pk", flat=True)}
    for row in additions:
        certain = [duplicate["id"] for duplicate in row.duplicates if duplicate["signs"] == ["name", "postcode"]]
        if len(certain) == 1 and certain[0] in published and certain[0] not in linked:
            row.choice = Choice.SAME
            row.same_as = certain[0]
            linked.add(certain[0])
    for row in additions:
        row.duplicates = [
            duplicate for duplicate in row.duplicates if duplicate["id"] == row.same_as or duplicate["id"] not in linked
        ]
        if row.duplicates and not row.same_as:
            row.choice = Choice.LEAVE


def _find_duplicates(additions: list[PlanRow]) -> None:
    """Unlike `DuplicateFinder`, ignore a shared phone or website: a school's clubs and sister schools use them too."""
    by_name = defaultdict(list)
    by_postcode = defaultdict(list)
    listings = Service.objects.unmerged().filter(school=None, kind__in=(Kind.SETTING, Kind.CHILDCARE, Kind.SERVICE))
    for pk, name, kind, postcode in listings.values_list("pk", "name", "kind", "places__location__postal_code"):
        key = postcode_key(postcode or "")
        if kind == Kind.SETTING or not key:
            by_name[_name_key(name)].append((pk, name))
        if key:
            by_postcode[key].append((pk, name, kind))
    for row in additions:
        words = _name_key(row.name)
        found = {pk: {"id": str(pk), "name": name, "signs": ["name"]} for pk, name in by_name[words]}
        for pk, name, kind in by_postcode[postcode_key((row.row or {}).get("Postcode", ""))]:
            other = _name_key(name)
            if other == words:
                found[pk] = {"id": str(pk), "name": name, "signs": ["name", "postcode"]}
            elif other ^ words <= PHASE_WORDS or (kind == Kind.SETTING and other & words):
                found[pk] = {"id": str(pk), "name": name, "signs": ["similar name", "postcode"]}
        row.duplicates = list(found.values())


def _is_wanted(row: Establishment) -> bool:
    """Return whether to map the row. An unknown status or type is reported as an error then."""
    is_open = columns.get_status(row) not in (columns.CLOSED, columns.PROPOSED)
    return is_open and columns.get_type_code(row) not in columns.TYPES[None]


def _get_urn(row: Establishment) -> int:
    return columns.parse_number(row["URN"]) or 0


def _name_key(name: str) -> frozenset[str]:
    words = frozenset(slugify(name).split("-"))
    return words - OPTIONAL_WORDS or words
