"""The answers on a proposal's Check and send page."""

from dataclasses import dataclass

from localoffer.models import Kind
from localoffer.providers import editable_fields
from localoffer.providers.forms.claim import DETAIL_LABELS, DetailsForm, ProposeForm
from localoffer.providers.proposals import steps


@dataclass(frozen=True, slots=True)
class Section:
    """The (label, answer) rows of one page, and the text of the button that opens it."""

    step: steps.Step
    heading: str
    button: str
    rows: list[tuple[str, str]]


def summarise_answers(form: ProposeForm, details: DetailsForm) -> list[Section]:
    values = details.details
    venue = dict(values.get("place-new", {}))
    features = editable_fields.get_terms("access", venue.pop("access", ()))
    if venue:
        values["place-new"] = venue

    def describe(*keys: str, otherwise: str = "") -> list[tuple[str, str]]:
        rows = []
        for key in keys:
            if key in values:
                rows.append((DETAIL_LABELS[key], editable_fields.format_value(key, values[key])))
            elif otherwise:
                rows.append((DETAIL_LABELS[key], otherwise))
        return rows

    where = describe("place-new", otherwise="Not given")
    where += describe("schedule-new", otherwise="Not given, so it will not appear in What’s on")
    joining = describe("minimum_age", "maximum_age", "price-new", "booking", "email", "phone-new", "url")
    topics = describe("topic", otherwise="We will choose one") + describe("need", otherwise="All needs")
    sections = [
        Section(steps.ABOUT, "About it and you", "Change these details", _describe_proposal(form)),
        Section(steps.WHERE, steps.WHERE.title, "Change venue or times", where),
        Section(steps.JOINING, steps.JOINING.title, "Change ages, price, booking or contact", joining),
        Section(steps.TOPICS, steps.TOPICS.title, "Change topics or needs", topics),
    ]
    if venue:
        access = [("Features", ", ".join(term.public_name for term in features))] if features else []
        sections.append(_build_optional_section(steps.ACCESS, "accessibility details", access))
    sections.append(_build_optional_section(steps.PHOTO, "photo", describe("photo")))
    return sections


def _describe_proposal(form: ProposeForm) -> list[tuple[str, str]]:
    claim = form.claim
    rows = [
        ("Name", claim["name"]),
        ("Type", Kind(claim["kind"]).label),
        ("Description", claim["description"]),
        ("Run by", claim["organisation_name"]),
        ("Your email address", claim["email"]),
    ]
    return [(label, answer) for label, answer in rows if answer]


def _build_optional_section(step: steps.Step, noun: str, rows: list[tuple[str, str]]) -> Section:
    verb = "Change" if rows else "Add"
    return Section(step, f"{step.title} (optional)", f"{verb} {noun}", rows)
