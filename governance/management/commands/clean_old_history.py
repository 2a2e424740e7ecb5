"""Override simple-history's command of the same name to disable it."""

from simple_history.management.commands import clean_old_history

from governance.management.disabled_command import DisabledCommand


class Command(DisabledCommand, clean_old_history.Command):
    """See `governance.management.disabled_command`."""
