"""The short pages on which anyone can propose a new listing, ending with Check and send.

Every page resends all the answers, so nothing needs a cookie. The input `details` names the page that was sent.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from django.forms.boundfield import BoundField
from django.http import HttpRequest

from localoffer.models import Kind
from localoffer.providers import editable_fields
from localoffer.providers.forms.claim import DETAIL_LABELS, DetailsForm, ProposeForm

ADDRESS_INPUTS = ("place-new-name", "place-new-street", "place-new-town", "place-new-postcode")


@dataclass(frozen=True, slots=True)
class Group:
    """Inputs of `DetailsForm` under one heading. The `rare` ones are folded under `rare_heading`."""

    heading: str
    names: tuple[str, ...]
    hint: str = ""
    rare_heading: str = ""
    rare: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Step:
    code: str
    title: str
    groups: tuple[Group, ...] = ()

    @property
    def names(self) -> list[str]:
        return [name for group in self.groups for name in (*group.names, *group.rare)]

    @property
    def caption(self) -> str:
        if self not in ESSENTIAL:
            return "Optional"
        return f"Step {ESSENTIAL.index(self) + 1} of {len(ESSENTIAL)}"


_VENUE = Group("Venue", (*ADDRESS_INPUTS, "place-new-secret"), hint="Leave this blank if there is no venue.")
_TIMES = Group(
    "Days and times",
    (
        "schedule-new-byday",
        "schedule-new-week",
        "schedule-new-start",
        "schedule-new-opens",
        "schedule-new-closes",
        "schedule-new-season",
    ),
    hint="Leave this blank if there are no set times, or none of the choices fits. You can add more times once your listing is approved.",
    rare_heading="It is on one date only, or overnight",
    rare=("schedule-new-day", "schedule-new-overnight"),
)
_AGES = Group("Ages", ("minimum_age", "maximum_age"))
_PRICE = Group("Price (optional)", ("price-new-amount", "price-new-per"))
_BOOKING = Group("", ("booking",))
_CONTACT = Group(
    "How can families contact you?",
    ("email", "phone-new-number", "url"),
    hint="Give at least one. These will be public, so do not give private details.",
)
_PHOTO = Group("", ("photo-stored", "photo-file", "photo-alt", "photo-agreed", "photo-remove"))

ABOUT = Step("about", "Add a service or activity")  # its inputs are those of `ProposeForm`
WHERE = Step("where", "Where and when", (_VENUE, _TIMES))
JOINING = Step("joining", "Ages, price, booking and contact", (_AGES, _PRICE, _BOOKING, _CONTACT))
CHECK = Step("check", "Check and send", (Group("", ("terms",)),))
TOPICS = Step("topics", "Topics and needs", (Group("", ("topic", "need")),))
ACCESS = Step("access", "Accessibility at your venue", (Group("", ("place-new-access",)),))
PHOTO = Step("photo", "Photo", (_PHOTO,))

ESSENTIAL = (ABOUT, WHERE, JOINING, CHECK)
BY_CODE = {step.code: step for step in (ABOUT, WHERE, JOINING, TOPICS, ACCESS, PHOTO, CHECK)}
NEXT = {ABOUT: WHERE, WHERE: JOINING}
PREVIOUS = {WHERE: ABOUT, JOINING: WHERE}


class Wizard:
    """The outcome of sending one page: either the proposal `is_complete`, or `step` is the page to show."""

    def __init__(self, form: ProposeForm, request: HttpRequest) -> None:
        self._data = request.POST
        sent = BY_CODE.get(self._data.get("details", ABOUT.code), CHECK)
        self.has_seen_check = sent == CHECK or "checked" in self._data
        self.has_chosen_topics = sent == TOPICS or "chosen" in self._data

        self.form = form
        self.details = DetailsForm(form, request)
        if not self.has_chosen_topics:
            self.details.set_answers(form.suggest_categories())
        if not self.details.has_answer(*ADDRESS_INPUTS):
            self.details.set_answers({"place-new-access": []})  # the venue may have been removed

        self.is_complete = False
        self.step = self._choose_step(sent)
        self.previous = None if self.has_seen_check else PREVIOUS.get(self.step)

    def get_hidden_answers(self) -> Iterator[tuple[str, str]]:
        """Yield (input name, value) for everything that this page must resend but does not show."""
        yield "details", self.step.code
        if self.has_seen_check:
            yield "checked", "yes"
        if self.has_chosen_topics:
            yield "chosen", "yes"
        for bound in self._get_other_inputs():
            values = bound.data if isinstance(bound.data, list) else [bound.data]
            for value in filter(None, values):
                yield bound.html_name, str(value)

    def _get_other_inputs(self) -> list[BoundField]:
        inputs = [bound for bound in self.details if bound.name not in self.step.names]
        if self.step != ABOUT:
            inputs += self.form.get_questions()
        return inputs

    def _choose_step(self, sent: Step) -> Step:
        if self._has_errors(ABOUT):
            return self._open(ABOUT)
        wanted = BY_CODE.get(self._data.get("go", ""))
        if wanted and wanted != CHECK:
            return self._open(wanted)
        if self.form.errors or self._has_errors(sent):
            return self._open(sent, with_errors=True)
        if sent in NEXT and not self.has_seen_check:
            return self._open(NEXT[sent])

        # An earlier answer can stop being valid, such as a date that has passed overnight.
        for step in BY_CODE.values():
            if step != CHECK and self._has_errors(step):
                return self._open(step, with_errors=True)
        if sent != CHECK:
            return self._open(CHECK)
        self.is_complete = self.details.is_valid()
        return CHECK

    def _has_errors(self, step: Step) -> bool:
        if step == ABOUT:
            return any(bound.errors for bound in self.form.get_questions())
        return any(name in self.details.errors for name in step.names)

    def _open(self, step: Step, *, with_errors: bool = False) -> Step:
        """Drop the errors that this page should not show, and return it."""
        shown = step.names if with_errors else []
        for name in set(self.details.errors).difference(shown):
            del self.details.errors[name]
        return step


@dataclass(frozen=True, slots=True)
class Section:
    """The (label, answer) rows of one page, and the text of the button that opens it."""

    step: Step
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
        Section(ABOUT, "About it and you", "Change these details", _describe_proposal(form)),
        Section(WHERE, WHERE.title, "Change venue or times", where),
        Section(JOINING, JOINING.title, "Change ages, price, booking or contact", joining),
        Section(TOPICS, TOPICS.title, "Change topics or needs", topics),
    ]
    if venue:
        access = [("Features", ", ".join(term.public_name for term in features))] if features else []
        sections.append(_build_optional_section(ACCESS, "accessibility details", access))
    sections.append(_build_optional_section(PHOTO, "photo", describe("photo")))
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


def _build_optional_section(step: Step, noun: str, rows: list[tuple[str, str]]) -> Section:
    verb = "Change" if rows else "Add"
    return Section(step, f"{step.title} (optional)", f"{verb} {noun}", rows)
