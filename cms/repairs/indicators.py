from governance.indicators.defaults import DEFAULT_INDICATORS
from governance.ledger import chain
from governance.ledger.actors import Command
from governance.models import Indicator


def set_default_questions() -> None:
    """Give each usual indicator its scorecard heading and direction, unless a heading has been chosen."""
    defaults = {default.slug: default for default in DEFAULT_INDICATORS}
    with chain.write_transaction():
        for indicator in Indicator.objects.filter(slug__in=defaults, question=""):
            indicator.question = defaults[indicator.slug].question
            indicator.direction = defaults[indicator.slug].direction
            chain.save_with_entry(indicator, action="indicator.updated", by=Command("set_up"))
