"""The screens share the feature's fixtures."""

from tests.governance.scrutiny.conftest import scrutiny_meeting_data

__all__ = ["scrutiny_meeting_data"]
