"""The former name of `send_safeguarding_reminders`. Django finds a command only by its file."""

from localoffer.management.commands.send_safeguarding_reminders import Command

__all__ = ["Command"]
