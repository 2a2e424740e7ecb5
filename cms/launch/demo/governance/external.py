"""An invented NHS committee that another team runs, with a corrected decision whose minutes are still to come."""

from datetime import date, timedelta

from cms.launch.demo.dates import as_of, weekday
from cms.launch.demo.governance.boards import SINCE
from cms.launch.demo.governance.steps import BOARD, COMMAND, INVENTED, get_body, get_person, moment
from governance.bodies.actions import registers, terms
from governance.decisions.actions import correct, external
from governance.models import Body, LegalKind
from governance.rules.types import Resolution
from governance.states import Outcome


def load(today: date) -> None:
    """Run after `documents.load()`. Nobody is appointed to the committee, so the partnership's clerk acts for it."""
    board = get_body(BOARD)
    clerk = get_person("clerk")
    committee = Body(
        name="NHS Commissioning Committee",
        slug="nhs-commissioning-committee",
        about=f"Decides what the NHS spends on children’s services. {INVENTED}.",
        official_record=Body.OfficialRecord.EXTERNAL,
    )
    decided_on = weekday(today - timedelta(weeks=3))
    with as_of(moment(decided_on)):
        registers.save_record(row=committee, by=COMMAND)
        terms.agree_terms(body=committee, legal_kind=LegalKind.ORGANISATION, valid_from=SINCE, by=COMMAND)
        stages = [{"body": body, "accepts": [Outcome.APPROVED]} for body in (board, committee)]
        registers.create_route(name="Partnership Board, then NHS Commissioning Committee", stages=stages, by=COMMAND)
        resolution = Resolution(
            outcome=Outcome.APPROVED,
            wording=f"That the NHS pay its share of the pooled budget for another month. ({INVENTED}.)",
            decided_on=decided_on,
        )
        decision = external.record_external_decision(
            body=committee, title="NHS share of the pooled budget", resolution=resolution, by=clerk
        )
    with as_of(moment(decided_on + timedelta(weeks=1))):
        wording = resolution.wording.replace("month", "year")
        correct.correct_decision(decision=decision, wording=wording, reason="The period was copied wrongly.", by=clerk)
