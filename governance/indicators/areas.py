"""The council's own area. The site registers where its code and name are stored."""

from collections.abc import Callable
from dataclasses import dataclass

from governance.models import Reading

NO_COUNCIL = (
    "The council’s area code is not set, so local figures cannot be shown or entered. "
    "Ask an administrator to add it under Settings."
)
# The old and new ONS codes of councils that DfE tables give under either.
RECODED = (
    ("E08000016", "E08000038"),  # Barnsley
    ("E08000019", "E08000039"),  # Sheffield
    ("E10000023", "E06000065"),  # North Yorkshire
    ("E10000027", "E06000066"),  # Somerset
)


@dataclass(frozen=True, slots=True)
class Area:
    code: str
    name: str
    level: str = Reading.Level.LOCAL_AUTHORITY
    region_code: str = ""
    dfe_code: str = ""


ENGLAND = Area("E92000001", "England", Reading.Level.NATIONAL)

_sources: list[Callable[[], Area]] = []


def list_codes(code: str) -> tuple[str, ...]:
    """Return every ONS code of the area that has this one."""
    return next((codes for codes in RECODED if code in codes), (code,))


def register_council(source: Callable[[], Area]) -> None:
    _sources.append(source)


def get_council() -> Area | None:
    """Return the council's area, with the codes, name and region that imported readings give it.

    If no code is set, the council is the only local authority with readings, or None.
    """
    configured = _sources[-1]() if _sources else Area("", "")
    authorities = Reading.objects.filter(level=Reading.Level.LOCAL_AUTHORITY)
    code = configured.code
    if not code:
        codes = list(authorities.order_by().values_list("area_code", flat=True).distinct()[:2])
        if len(codes) != 1:
            return None
        code = codes[0]
    reading = (
        authorities.filter(area_code__in=list_codes(code))
        .order_by("-region_code", "-dfe_code", "-period_start")
        .first()
    )
    if reading is None:
        return configured
    return Area(reading.area_code, reading.area_name, region_code=reading.region_code, dfe_code=reading.dfe_code)


def list_own_areas() -> list[Area]:
    """Return the council, its region if known, and England. Empty if the council is not known."""
    council = get_council()
    if council is None:
        return []
    region = Reading.objects.filter(level=Reading.Level.REGIONAL, area_code=council.region_code).first()
    return [council, *([Area(region.area_code, region.area_name, region.level)] if region else []), ENGLAND]
