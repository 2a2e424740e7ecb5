"""The screens share the feature's fixtures."""

from tests.governance.evidence.conftest import evidence_data, finding, jsna, priority

__all__ = ["evidence_data", "finding", "jsna", "priority"]
