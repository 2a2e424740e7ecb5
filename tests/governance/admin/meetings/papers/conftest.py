"""The screens share the feature's fixtures."""

from tests.governance.meetings.conftest import by, later_item, meeting, paper, unpublished_paper

__all__ = ["by", "later_item", "meeting", "paper", "unpublished_paper"]
