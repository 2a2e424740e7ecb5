"""The screens share the feature's fixtures."""

from tests.governance.packs.conftest import needs_pango

__all__ = ["needs_pango"]
