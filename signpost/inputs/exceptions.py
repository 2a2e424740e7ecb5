"""Exceptions shared by the importers."""


class UnreadableInputError(ValueError):
    """A file or feed cannot be imported at all, as opposed to having some bad rows. The message says why."""

    def __init__(self, message: str, code: str = "unreadable") -> None:
        super().__init__(message)
        self.code = code
