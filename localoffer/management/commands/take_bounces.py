"""The former name of `process_bounces`. Django finds a command only by its file."""

from localoffer.management.commands.process_bounces import Command

__all__ = ["Command"]
