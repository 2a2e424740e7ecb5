"""The former name of `maintain_listings`. Django finds a command only by its file."""

from localoffer.management.commands.maintain_listings import Command

__all__ = ["Command"]
