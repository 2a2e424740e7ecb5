"""The screens share the feature's fixtures."""

from tests.governance.data_protection.conftest import confirmed_decision_data, draft_and_officers_data

__all__ = ["confirmed_decision_data", "draft_and_officers_data"]
