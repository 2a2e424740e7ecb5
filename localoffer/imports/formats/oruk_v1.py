"""Convert Open Referral UK 1.0 services to 3.0."""

from typing import Any

from pydantic import FiniteFloat, TypeAdapter, ValidationError

# Fields that exist only in version 1.
OWN_FIELDS = frozenset(
    {"eligibilitys", "service_taxonomys", "regular_schedules", "holiday_schedules", "fundings", "deliverable_type", "reviews"}
)  # fmt: skip
SERVICE = {"fundings": "funding"}
PLACE = {
    "regular_schedule": "schedules",
    "regular_schedules": "schedules",
    "holiday_schedule": "holiday_schedules",
    "holidayScheduleCollection": "holiday_schedules",
}
LOCATION = {"physical_addresses": "addresses", "accessibility_for_disabilities": "accessibility"}
_NUMBER = TypeAdapter(FiniteFloat)


def is_version_1(value: dict[str, Any]) -> bool:
    if not OWN_FIELDS.isdisjoint(value):
        return True
    places = value["service_at_locations"] if _is_object_list(value, "service_at_locations") else ()
    return any(
        not PLACE.keys().isdisjoint(place)
        or (isinstance(location := place.get("location"), dict) and not LOCATION.keys().isdisjoint(location))
        for place in places
    )


def upgrade_service(value: dict[str, Any]) -> dict[str, Any]:
    """Convert a version 1 service to version 3. Fields with no equivalent keep their names."""
    service = _rename_keys(value, SERVICE)
    service.setdefault("status", "active")
    if _is_object_list(service, "regular_schedules"):
        service["schedules"] = [_schedule(item) for item in service.pop("regular_schedules")]
    if _is_object_list(service, "eligibilitys"):
        _eligibility(service)
    if _is_object_list(service, "service_taxonomys"):
        service["attributes"] = [_attribute(item) for item in service.pop("service_taxonomys")]
    if _is_object_list(service, "languages"):
        service["languages"] = [_rename_keys(item, {"language": "name"}) for item in service["languages"]]
    if _is_object_list(service, "service_areas"):
        service["service_areas"] = [_rename_keys(item, {"service_area": "name"}) for item in service["service_areas"]]
    if _is_object_list(service, "service_at_locations"):
        service["service_at_locations"] = [_place(item) for item in service["service_at_locations"]]
    return service


def _is_object_list(value: dict[str, Any], key: str) -> bool:
    """Other types are left unconverted, so that errors name the original field."""
    inner = value.get(key)
    return isinstance(inner, list) and all(isinstance(item, dict) for item in inner)


def _rename_keys(value: dict[str, Any], names: dict[str, str]) -> dict[str, Any]:
    return {names.get(name, name): inner for name, inner in value.items()}


def _schedule(value: dict[str, Any]) -> dict[str, Any]:
    """Convert a schedule's `weekday` to a recurrence rule."""
    weekdays = {"1": "MO", "2": "TU", "3": "WE", "4": "TH", "5": "FR", "6": "SA", "7": "SU"}
    day = value.get("weekday")
    named = weekdays.get(str(day)) or (str(day)[:2].upper() if isinstance(day, str) else None)
    if named in weekdays.values() and not value.get("byday"):
        rest = {name: inner for name, inner in value.items() if name != "weekday"}
        return rest | {"byday": named, "freq": value.get("freq") or "WEEKLY"}
    return value


def _eligibility(service: dict[str, Any]) -> None:
    """Merge the eligibility entries into the widest age range and one description. An open bound stays open."""
    entries = service["eligibilitys"]
    merged: dict[str, Any] = {}
    for name, widest in (("minimum_age", min), ("maximum_age", max)):
        ages = [age for entry in entries if (age := _read_age(entry.get(name))) is not None]
        if ages and len(ages) == len(entries):
            merged[name] = widest(ages)
    descriptions = [entry["eligibility"] for entry in entries if isinstance(entry.get("eligibility"), str)]
    if descriptions:
        merged["eligibility_description"] = "\n".join(dict.fromkeys(descriptions))
    if merged:
        del service["eligibilitys"]
    for name, value in merged.items():
        service.setdefault(name, value)


def _read_age(value: Any) -> float | None:
    try:
        return None if isinstance(value, bool) else _NUMBER.validate_python(value)
    except ValidationError:
        return None


def _attribute(value: dict[str, Any]) -> dict[str, Any]:
    term = value.get("taxonomy")
    if not isinstance(term, dict):
        return _rename_keys(value, {"taxonomy_id": "taxonomy_term_id"})
    # Version 1 term IDs have no fixed format, so terms are identified by name.
    named = {name: inner for name, inner in term.items() if name in ("name", "vocabulary")}
    return {"taxonomy_term": named} | ({"id": value["id"]} if "id" in value else {})


def _place(value: dict[str, Any]) -> dict[str, Any]:
    place = _rename_keys(value, PLACE)
    if _is_object_list(place, "schedules"):
        place["schedules"] = [_schedule(item) for item in place["schedules"]]
    if isinstance(location := place.get("location"), dict):
        place["location"] = _rename_keys(location, LOCATION)
    return place
