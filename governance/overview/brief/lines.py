"""The parts of a brief, as its template shows them."""

from dataclasses import dataclass

from django.template.defaultfilters import pluralize

from governance.action_statuses import Colour


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    what: str
    # Empty if the record has no page that this reader can open.
    url: str
    who: str = ""
    # Short facts that tell the line from its neighbours. Unlike `what` and `detail`, they are never cut.
    context: str = ""
    detail: str = ""
    # A rating, such as "Amber: at risk", which is shown in its own colour.
    rating: str = ""
    colour: Colour | None = None
    status: str = ""
    # Whether `status` is shown in red.
    is_concern: bool = False
    is_private: bool = False


@dataclass(frozen=True, slots=True)
class Group:
    """Lines of one kind, worst first. The limits of all the groups together fill two printed pages."""

    title: str
    lines: list[Line]
    limit: int
    if_empty: str = ""
    # Said in place of `if_empty` to a reader who may not see the lines, so that "none" is never untrue.
    withheld: str = ""

    @property
    def first_lines(self) -> list[Line]:
        return self.lines[: self.limit]

    @property
    def more(self) -> int:
        return len(self.lines[self.limit :])


@dataclass(frozen=True, slots=True)
class Section:
    title: str
    groups: list[Group]
    if_empty: str
    # Says how up to date the lines are.
    caveat: str = ""

    @property
    def note(self) -> str:
        """One line for everything that is not listed."""
        empty = [group for group in self.groups if not group.lines]
        if len(empty) == len(self.groups) and not any(group.withheld for group in empty):
            return self.if_empty
        sentences = [group.withheld or group.if_empty for group in empty]
        return " ".join(filter(None, sentences))


def describe_days_late(days: int) -> str:
    return f"{days} day{pluralize(days)} late"
