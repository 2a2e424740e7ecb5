class BackupError(Exception):
    """A backup cannot be made or restored. The message is written for the operator."""

    def __init__(self, message: str, code: str) -> None:
        super().__init__(message)
        self.code = code
