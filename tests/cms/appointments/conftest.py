from tests.cms.launch.onboarding.conftest import admin, board, clerk

__all__ = ["admin", "board", "clerk"]
