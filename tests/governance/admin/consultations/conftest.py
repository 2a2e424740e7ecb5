"""The screens share the feature's fixtures."""

from tests.governance.consultations.conftest import (
    circulated_draft_data,
    consultation,
    days_later,
    edition,
    module_data,
)

__all__ = ["circulated_draft_data", "consultation", "days_later", "edition", "module_data"]
