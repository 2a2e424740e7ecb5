"""Store the site's area, and load its postcodes and place names."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from importlib import metadata
from itertools import product
from pathlib import Path

from django.core.exceptions import ValidationError
from django.db import transaction

from search.areas import directory
from search.areas.directory import PACKAGE, postcode_letters
from search.areas.place_names import PlaceName
from search.exceptions import SearchError
from search.models import CouncilArea, KnownPlace, LoadedTable, Postcode

# Councils are neighbours when they have postcodes in the same or adjoining grid squares of this size.
SQUARE_METRES = 1000
# A postcode district counts as the area's own when at least this share of its postcodes is in the area.
OWN_SHARE = 0.1


def set_area(codes: Collection[str]) -> bool:
    """Make these ONS districts the site's area, and return whether that changed it.

    Raises ValidationError for an unknown code.
    """
    wanted = sorted({code.strip().upper() for code in codes})
    stored = CouncilArea.objects.first()
    if stored and stored.codes == wanted:
        return False
    replace_area(build_area(wanted))
    return True


@transaction.atomic
def replace_area(area: CouncilArea) -> None:
    """Save the area and load its postcodes. Place names are kept only if it overlaps the previous area."""
    previous = CouncilArea.objects.first()
    if previous is None or not set(previous.codes) & set(area.codes):
        KnownPlace.objects.all().delete()
    CouncilArea.objects.all().delete()
    area.save()
    LoadedTable.objects.filter(name="postcodes").delete()
    load_postcodes()


def load_postcodes(path: Path | None = None) -> int:
    """Load the area's postcodes from an ONS Postcode Directory CSV, or else from the package. Return how many there are.

    A version that is already loaded is skipped, and the package never replaces a file. Raises SearchError if the file
    is unusable or the site has no area to load it for.
    """
    area = CouncilArea.objects.first()
    if area is None:
        if path:
            raise SearchError("the site has no area yet. Run: signpost set_up --area CODE", code="no_area")
        return 0
    version = _version(path)
    loaded = LoadedTable.objects.filter(name="postcodes").values_list("version", flat=True).first()
    loaded = loaded and loaded.partition(", places ")[0]  # a stored version may end with a digest of place names
    if loaded is not None and (loaded == version or (path is None and not loaded.startswith(PACKAGE))):
        return Postcode.objects.count()
    rows = (
        directory.read_csv(path) if path else directory.read_package([*area.postcode_letters, *area.nearby_districts])
    )
    postcodes = {postcode.code: postcode for postcode in _select(rows, area)}
    if missing := sorted(set(area.codes) - {postcode.council for postcode in postcodes.values()}):
        raise SearchError(f"no postcode in {' or '.join(missing)} was found", code="no_postcodes")
    parts = [
        _build_place(start.lower(), start, KnownPlace.Kind.SECTOR if " " in start else KnownPlace.Kind.OUTCODE, units)
        for start, units in _group(postcodes.values()).items()
        if len(start.partition(" ")[2]) < 3
    ]
    with transaction.atomic():
        Postcode.objects.all().delete()
        Postcode.objects.bulk_create(postcodes.values(), batch_size=5000)
        KnownPlace.objects.exclude(kind__in=KnownPlace.NAMED_KINDS).delete()
        KnownPlace.objects.bulk_create(parts, ignore_conflicts=True)
        LoadedTable.objects.update_or_create(name="postcodes", defaults={"version": version})
    return len(postcodes)


@transaction.atomic
def replace_place_names(places: Sequence[PlaceName]) -> None:
    """Replace the named places. Raises ValidationError for each one whose postcode is not loaded."""
    if not CouncilArea.objects.exists():
        raise ValidationError("Place names need an area. Add --area CODE.", code="no_area")
    groups = _group(Postcode.objects.all())
    if errors := [
        ValidationError(
            f"Line {place.line}: “{place.postcode}” is not a postcode in the area or next to it.",
            code="unknown_postcode",
        )
        for place in places
        if place.postcode not in groups
    ]:
        raise ValidationError(errors)
    KnownPlace.objects.filter(kind__in=KnownPlace.NAMED_KINDS).delete()
    named = [
        _build_place(key, place.name, place.kind, groups[place.postcode]) for place in places for key in place.keys
    ]
    KnownPlace.objects.bulk_create(named, ignore_conflicts=True)  # the first place to use a name keeps it


def _version(path: Path | None) -> str:
    if path is None:
        return f"{PACKAGE} {metadata.version(PACKAGE)}"
    return f"{path.name} {path.stat().st_size} {int(path.stat().st_mtime)}"


def _select(rows: Iterable[directory.Row], area: CouncilArea) -> Iterator[Postcode]:
    councils = {*area.codes, *area.neighbours}
    for code, east, north, council in rows:
        is_wanted = council in councils or (not area.neighbours and postcode_letters(code) in area.postcode_letters)
        if is_wanted and directory.POSTCODE.fullmatch(compact := "".join(code.split()).upper()):
            latitude, longitude = directory.convert_grid_reference(east, north)
            yield Postcode(code=compact, latitude=latitude, longitude=longitude, council=council)


def _group(postcodes: Iterable[Postcode]) -> dict[str, list[Postcode]]:
    """Index postcodes by district ("BS3"), by sector ("BS3 1") and in full."""
    groups: dict[str, list[Postcode]] = defaultdict(list)
    for postcode in postcodes:
        district = postcode.code[:-3]
        inward = postcode.code[-3:]
        for start in (district, f"{district} {inward[0]}", f"{district} {inward}"):
            groups[start].append(postcode)
    return groups


def _build_place(key: str, name: str, kind: str, postcodes: Sequence[Postcode]) -> KnownPlace:
    return KnownPlace(
        key=key,
        name=name,
        kind=kind,
        latitude=sum(postcode.latitude for postcode in postcodes) / len(postcodes),
        longitude=sum(postcode.longitude for postcode in postcodes) / len(postcodes),
    )


def build_area(codes: Collection[str]) -> CouncilArea:
    """Return an unsaved area for these ONS district codes. Raises ValidationError for an old or unknown code.

    The postcode directory has no boundaries, so neighbours and districts are worked out from its postcodes.
    """
    successors = directory.read_successors()
    if replaced := [
        f"{old} is an old area code. Use {' or '.join(f'{new} ({name})' for new, name in successors[old].items())}."
        for old in codes
        if old in successors
    ]:
        raise ValidationError(" ".join(replaced), code="old_area")
    squares: defaultdict[str, set[tuple[float, float]]] = defaultdict(set)
    counts: defaultdict[tuple[str, str], int] = defaultdict(int)
    for postcode, east, north, council in directory.read_package():
        squares[council].add((east // SQUARE_METRES, north // SQUARE_METRES))
        counts[postcode[:-3].strip(), council] += 1
    if unknown := sorted(set(codes) - {council for council in squares if council.startswith("E")}):
        raise ValidationError(
            f"Unknown area code: {', '.join(unknown)}. Use the ONS code of an English district, borough or unitary "
            "authority, which starts with E06, E07, E08 or E09. For a county, repeat --area for each of its districts.",
            code="unknown_area",
        )
    own = {square for code in codes for square in squares[code]}
    reach = {(x + dx, y + dy) for x, y in own for dx, dy in product((-1, 0, 1), repeat=2)}
    councils = {council for council in squares if not reach.isdisjoint(squares[council])}
    total: Counter[str] = Counter()
    inside: Counter[str] = Counter()
    for (district, council), count in counts.items():
        total[district] += count
        inside[district] += count if council in codes else 0
    districts = sorted(district for district in total if inside[district] >= OWN_SHARE * total[district])
    return CouncilArea(
        codes=sorted(codes),
        neighbours=sorted(councils - set(codes)),
        postcode_letters=sorted({directory.postcode_letters(district) for district in districts}),
        districts=districts,
        nearby_districts=sorted({district for district, council in counts if council in councils}),
    )
