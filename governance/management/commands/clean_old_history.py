"""Stands before simple-history's command of this name and refuses to run."""

from simple_history.management.commands import clean_old_history

from governance.management.disabled_command import Refusing


class Command(Refusing, clean_old_history.Command):
    """Refuses (governance.management.disabled_command)."""
