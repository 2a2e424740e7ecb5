from datetime import date

import pytest

from governance.documents.actions import editions
from governance.evidence import actions
from governance.models import Document
from governance.plan.actions import content, years
from governance.states import EditionState
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.evidence.support import create_document, import_edition, judge, start_edition
from tests.governance.support import approval_rounds, plans


@pytest.fixture(scope="module")
def evidence_data(module_db):
    """Module data with two needs assessments, a self-evaluation and a plan that can cite them."""
    send = making.board()
    needs = create_document(send, Document.Kind.JSNA)
    plan = import_edition(create_document(send, Document.Kind.ACTION_PLAN), "2024-25")
    year = years.create_year(edition=plan, start_year=2024, by=BY)
    return {
        "send_board": send,
        "old_jsna": import_edition(needs, "2022", EditionState.SUPERSEDED, effective_on=date(2022, 6, 1)),
        "jsna": import_edition(needs, "2024", effective_on=date(2024, 6, 1)),
        "sef": import_edition(create_document(send, Document.Kind.SEF), "2024"),
        "priority": content.add_priority(year=year, title="Workforce", by=BY),
        "criterion": actions.save_criterion(number=99, title="Help arrives on time", by=BY),
    }


@pytest.fixture(scope="module")
def approved_sef_data(module_db):
    """Module data with an approved self-evaluation, whose one judgement a draft plan cites."""
    cast = approval_rounds.boards()
    priority = plans.draft_plan(cast).priority
    document = editions.create_document(title="SEF", slug="sef", kind=Document.Kind.SEF, overseen_by=cast.board, by=BY)
    sef = start_edition(cast, document, "2090")
    making.write(sef, "How we are doing.", author=cast.lead)
    criterion = actions.save_criterion(number=99, title="Help arrives on time", by=BY)
    actions.set_citations(priority=priority, evidence=[judge(sef, criterion)], by=BY)
    return {"cast": cast, "sef": approval_rounds.adopt(cast, sef), "criterion": criterion, "priority": priority}


@pytest.fixture
def sef(initial_data):
    return initial_data["sef"]


@pytest.fixture
def criterion(initial_data):
    return initial_data["criterion"]


@pytest.fixture
def jsna(initial_data):
    return initial_data["jsna"]


@pytest.fixture
def priority(initial_data):
    return initial_data["priority"]


@pytest.fixture
def finding(jsna, priority):
    saved = actions.save_finding(edition=jsna, title="Demand is rising", by=BY)
    actions.set_citations(priority=priority, evidence=[saved], by=BY)
    return saved
