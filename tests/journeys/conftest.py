from tests.cms.conftest import clear_cache, home
from tests.localoffer.conftest import directory, editor, new_council

__all__ = ["clear_cache", "directory", "editor", "home", "new_council"]
