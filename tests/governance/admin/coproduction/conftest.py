"""The screens share the feature's fixtures."""

from tests.governance.coproduction.conftest import edition, engage, module_data, theme

__all__ = ["edition", "engage", "module_data", "theme"]
