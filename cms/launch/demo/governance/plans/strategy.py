"""Link the demo's plans to its strategy, whose six priorities are the briefing note's in plainer words."""

from cms.launch.demo.governance.steps import get_person
from cms.launch.demo.governance.texts import read_text
from governance.models import Document
from governance.plan import selectors
from governance.plan.actions.strategy import link_plan
from governance.plan.strategy import section_key


def load() -> None:
    """Run after the strategy and the plans have been loaded."""
    strategy = Document.objects.get(slug="strategy")
    lead = get_person("lead")
    keys = [section_key(priority["title"]) for priority in read_text("interim_strategy").priorities]
    for year in selectors.current_years():
        sections = {priority.pk: keys[priority.number - 1] for priority in selectors.priorities(year)}
        link_plan(year=year, strategy=strategy, sections=sections, is_main=year.is_annual, by=lead)
