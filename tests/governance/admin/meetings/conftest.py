"""The screens share the feature's fixtures."""

from tests.governance.meetings.conftest import upcoming_meeting_data

__all__ = ["upcoming_meeting_data"]
