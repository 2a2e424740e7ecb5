"""Create the usual boards in one step, and record in the site's history that the list was finished or reopened."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from wagtail.log_actions import LogActionRegistry, log
from wagtail.models import ModelLogEntry, Site

from cms.accounts.monitoring import combine_emails
from cms.accounts.permissions import SET_UP
from cms.appointments.actions import NewPerson, add_people
from cms.launch.onboarding.permissions import validate_board_set_up
from cms.models import User
from governance.approvals.actions.default_route import create_default_route
from governance.bodies.actions import registers, terms
from governance.core.ledger import chain
from governance.exceptions import raise_if_errors
from governance.models import Body, LegalKind, Terms
from signpost.caching.lookups import cache_until_changed

FINISHED_ACTION = "signpost.launch_checklist.finish"
REOPENED_ACTION = "signpost.launch_checklist.reopen"
CALL_IN_DAYS = 5


@dataclass(frozen=True, slots=True)
class NewBoard:
    """A scrutiny board, a Cabinet Member and a board that another team runs start with no quorum."""

    name: str
    kind: LegalKind
    people: Sequence[NewPerson]
    quorum: int | None = None
    is_recorded_elsewhere: bool = False


def create_boards(*, boards: Sequence[NewBoard], valid_from: date, user: User) -> list[User]:
    """Create everything or nothing, and return the new accounts to invite. Raises ActionError.

    The Partnership Board comes first, and the Health and Wellbeing Board second.
    """
    with chain.write_transaction(), combine_emails():
        raise_if_errors(validate_board_set_up(user))
        bodies = [_create_body(board, valid_from) for board in boards]
        create_default_route(partnership_board=bodies[0], health_board=bodies[1], by=SET_UP)
        accounts = []
        for body, board in zip(bodies, boards, strict=True):
            accounts += add_people(body=body, people=board.people, valid_from=valid_from, user=user)
        return accounts


def _create_body(board: NewBoard, valid_from: date) -> Body:
    body = registers.get_or_create_body(name=board.name, by=SET_UP)
    if board.is_recorded_elsewhere:
        body.official_record = Body.OfficialRecord.EXTERNAL
        registers.save_record(row=body, by=SET_UP)
    if not body.terms.exists():
        terms.agree_terms(
            body=body,
            legal_kind=board.kind,
            call_in_days=CALL_IN_DAYS if board.kind == LegalKind.INDIVIDUAL_MEMBER else None,
            publishing=Terms.Publishing.CONFIRMED,
            valid_from=valid_from,
            by=SET_UP,
            **_get_voting_terms(board),
        )
    return body


def _get_voting_terms(board: NewBoard) -> dict[str, Any]:
    if board.quorum is None:
        return {}
    return {
        "deciding": Terms.Deciding.CONSENSUS if board.kind == LegalKind.PARTNERSHIP else Terms.Deciding.VOTES,
        "quorum_setting": Terms.Quorum.RULE,
        "quorum_rule": {"at_least": board.quorum},
        "substitutes": True,
    }


def register_log_actions(actions: LogActionRegistry) -> None:
    actions.register_action(FINISHED_ACTION, "Finish setting up", "Set-up list finished")
    actions.register_action(REOPENED_ACTION, "Reopen the set-up list", "Set-up list reopened")


@cache_until_changed
def is_finished() -> bool:
    entries = ModelLogEntry.objects.filter(action__in=[FINISHED_ACTION, REOPENED_ACTION]).order_by("pk")
    return bool(entries.values_list("action", flat=True).last() == FINISHED_ACTION)


def set_finished(*, finished: bool, user: User) -> None:
    action = FINISHED_ACTION if finished else REOPENED_ACTION
    log(Site.objects.get(is_default_site=True), action, user=user)
