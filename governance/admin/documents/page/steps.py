"""The next step that an edition's page shows."""

from collections.abc import Sequence
from dataclasses import dataclass

from governance.admin.base import AvailableAction
from governance.admin.record_urls import get_detail_url
from governance.models import Body, Decision

WAITING_FOR_LEAD = "Waiting for the lead officer"


@dataclass(frozen=True, slots=True)
class NextStep:
    """`heading` says who the edition is waiting for. `actions` are the reader's ways to move it on, best first."""

    heading: str
    detail: str
    actions: Sequence[AvailableAction] = ()
    links: Sequence[AvailableAction] = ()

    @property
    def main(self) -> AvailableAction | None:
        return next(iter(self.actions), None)

    @property
    def others(self) -> list[AvailableAction]:
        return [*self.actions[1:], *self.links]


def link(label: str, url: str) -> AvailableAction:
    return AvailableAction(label, [], url)


def link_to_decision(decision: Decision) -> AvailableAction:
    return link("View decision", get_detail_url(decision))


def waiting_for_clerk(body: Body) -> str:
    if body.is_recorded_elsewhere:
        return f"Waiting for the clerk who enters the decisions of the {body}"
    return f"Waiting for the clerk of the {body}"
