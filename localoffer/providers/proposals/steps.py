"""The pages of a proposal, and the order in which they are shown."""

from dataclasses import dataclass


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


ADDRESS_INPUTS = ("place-new-name", "place-new-street", "place-new-town", "place-new-postcode")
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
