"""The approval route at the top of an edition's page."""

from governance.approvals.public import IN_FORCE, Step
from governance.overview.editions.admin.facts import SharedFacts


def list_steps(facts: SharedFacts) -> list[Step]:
    """Return the public steps. Where those stop short of a board, add the route that a draft is expected to take."""
    steps = list(facts.loader.route_steps[facts.edition.pk])
    if not facts.is_draft or any(step.title == IN_FORCE for step in steps):
        return steps
    expected = [Step(stage.body.name, "ahead") for stage in facts.expected_stages]
    return [*steps, Step("Draft", "here", detail="Not yet submitted"), *expected, Step(IN_FORCE, "ahead")]
