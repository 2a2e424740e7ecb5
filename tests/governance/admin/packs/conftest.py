"""The screens share the feature's fixtures."""

from tests.governance.packs.conftest import attach, by, meeting, needs_pango, pack_folder

__all__ = ["attach", "by", "meeting", "needs_pango", "pack_folder"]
