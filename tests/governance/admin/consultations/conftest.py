"""The screens share the feature's fixtures."""

from tests.governance.consultations.conftest import consultation, days_later, edition, module_data

__all__ = ["consultation", "days_later", "edition", "module_data"]
