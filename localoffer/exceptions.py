"""The error raised by the Local Offer's actions."""


class ActionError(ValueError):
    """An action cannot be carried out. The message is shown to the user, and the code identifies the cause."""

    def __init__(self, message: str, code: str = "invalid") -> None:
        super().__init__(message)
        self.code = code
