from tests.localoffer.conftest import council, directory, module_council

__all__ = ["council", "directory", "module_council"]
