"""What governance needs in an empty site: the guards of the record, and how long each class of it is kept."""

from governance.coproduction import actions as coproduction_actions
from governance.data_protection.actions import dispose
from governance.evidence import actions as evidence_actions
from governance.ledger import triggers
from governance.ledger.actors import Command


def set_up() -> None:
    """Puts the guards and the rules in place; can be run again."""
    triggers.install()
    dispose.enter_rules(by=Command("set_up"))
    coproduction_actions.create_default_groups(by=Command("set_up"))
    evidence_actions.create_default_criteria(by=Command("set_up"))
