"""The screens share the feature's fixtures."""

from tests.governance.documents.conftest import required_implications_data, upcoming_meeting

__all__ = ["required_implications_data", "upcoming_meeting"]
