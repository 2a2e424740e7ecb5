"""The interface through which reports reach governance, which the Local Offer does not import.

`cms.integrations.report_approval` registers the implementation.
"""

from dataclasses import dataclass
from typing import Protocol

from django.contrib.auth.base_user import AbstractBaseUser
from wagtail.models import Page

from signpost.exports.outline import Outline


@dataclass(frozen=True, slots=True)
class ApprovalStatus:
    """A draft's approval status as a sentence, its public URL if it has one, and its admin URL."""

    words: str
    address: str = ""
    progress_url: str = ""


class Boards(Protocol):
    def place(
        self, kind: str, period: str, paper: Outline, by: AbstractBaseUser, *, follows: Page | None = None
    ) -> Page:
        """Create or update the period's draft. `follows` is the version that it corrects. Raises ActionError."""

    def send(self, page: Page, by: AbstractBaseUser) -> bool:
        """Give a draft's lead officers a task and an email, and return whether that was possible."""

    def standing(self, page: Page) -> ApprovalStatus:
        """Return the approval status of a draft."""


_registered: list[Boards] = []


def register(boards: Boards) -> None:
    _registered[:] = [boards]


def get_boards() -> Boards:
    return _registered[0]
