"""The statuses of a plan's actions. Forms, pages, reports, workbooks and the tracker importer all read `STATUSES`."""

from dataclasses import dataclass

COMPLETE = "complete"
NO_UPDATE = "no_update"


@dataclass(frozen=True, slots=True)
class Colour:
    # A key of `signpost.exports.rich_text.FILLS`.
    name: str
    # The colour of a GOV.UK tag.
    tag: str
    css_class: str


RED = Colour("red", "red", "plan-status--red")
AMBER = Colour("amber", "yellow", "plan-status--amber")
GREEN = Colour("green", "green", "plan-status--green")
BLUE = Colour("blue", "blue", "plan-status--complete")
GREY = Colour("grey", "grey", "plan-status--not_started")
PALE_GREY = Colour("grey", "grey", "plan-status--no_update")


@dataclass(frozen=True, slots=True)
class ActionStatus:
    label: str
    colour: Colour
    # A priority takes the most severe status among its actions.
    severity: int
    # Follows a number, as in "2 at risk".
    wording: str
    # A regular expression for the lower-case text that means it in an imported tracker.
    import_words: str = ""

    @property
    def short_label(self) -> str:
        """The label without the colour's name: "On track"."""
        return self.label.rpartition(": ")[2].capitalize()

    @property
    def is_concern(self) -> bool:
        return self.colour in (RED, AMBER)


# By the value that is stored, in the order that forms offer them.
STATUSES = {
    "green": ActionStatus("Green: on track", GREEN, 30, "on track", "g|green|on track|on target|🟢"),
    "amber": ActionStatus("Amber: at risk", AMBER, 40, "at risk", "a|amber|yellow|orange|at risk|🟠|🟡"),
    "red": ActionStatus("Red: off track", RED, 50, "off track", "r|red|off track|🔴"),
    COMPLETE: ActionStatus("Complete", BLUE, 0, "complete", "b|blue|completed?|done|achieved|🔵"),
    "not_started": ActionStatus("Not started", GREY, 20, "not started", "not (?:yet )?started"),
    NO_UPDATE: ActionStatus("No update yet", PALE_GREY, 10, "awaiting a first update"),
}


def list_choices() -> list[tuple[str, str]]:
    """Return the value and label of each status that an update can report."""
    return [(value, status.label) for value, status in STATUSES.items() if value != NO_UPDATE]


def list_worst_first() -> list[str]:
    return sorted(STATUSES, key=lambda value: STATUSES[value].severity, reverse=True)


def list_complete_first() -> list[str]:
    """Return the values in the order that totals give them."""
    return sorted(STATUSES, key=lambda value: value != COMPLETE)


def get_colour(value: str) -> Colour:
    """Return the status's colour, or pale grey for anything that is not a status, such as "withdrawn"."""
    return STATUSES[value].colour if value in STATUSES else PALE_GREY
