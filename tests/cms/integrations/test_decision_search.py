import pytest
from django.http import QueryDict

from governance.models import CLOSED, Decision
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search

pytestmark = pytest.mark.usefixtures("demonstration")


def run_search(**parameters):
    query = QueryDict(mutable=True)
    query.update(parameters)
    return execute_search(read_parameters(query).request).result


def test_governance_query_finds_decisions():
    result = run_search(q="who decides the send strategy")

    assert "decision" in {hit.kind for hit in result.hits}


def test_family_query_excludes_decisions():
    result = run_search(q="places to go and things to do")

    assert result.hits
    assert "decision" not in {hit.kind for hit in result.hits}


def test_the_kind_decision_lists_every_public_decision():
    result = run_search(kind="decision")

    # A corrected decision is listed once, as its correction.
    public = Decision.records.published().exclude(access__in=CLOSED).exclude(later__kind=Decision.Kind.CORRECTION)
    assert {hit.id for hit in result.hits} == {f"decision:{decision.pk}" for decision in public}
