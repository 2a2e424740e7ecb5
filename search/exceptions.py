"""The error raised by search actions."""


class SearchError(ValueError):
    """A search action cannot be carried out. The message is for people, and the code identifies the cause."""

    def __init__(self, message: str, code: str = "invalid") -> None:
        super().__init__(message)
        self.code = code
