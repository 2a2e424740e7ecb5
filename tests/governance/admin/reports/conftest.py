"""The screens share the feature's fixtures."""

from tests.governance.reports.conftest import module_data, upcoming_item

__all__ = ["module_data", "upcoming_item"]
