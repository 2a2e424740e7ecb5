from tests.cms.conftest import home
from tests.localoffer.conftest import council, directory, module_council

__all__ = ["council", "directory", "home", "module_council"]
