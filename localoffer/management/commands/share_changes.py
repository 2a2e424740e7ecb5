"""The former name of `send_webhooks`. Django finds a command only by its file."""

from localoffer.management.commands.send_webhooks import Command

__all__ = ["Command"]
