"""The error raised by the Local Offer's actions."""

from collections.abc import Sequence
from typing import Self

from signpost.errors import BaseActionError, ErrorDetail, error_codes


class ActionError(BaseActionError, ValueError):
    """An action cannot be carried out. The message is shown to the user, and the code identifies the cause."""

    def __init__(self, message: str, code: str = "invalid") -> None:
        super().__init__(message)
        self.code = code
        self.codes = [code]
        self.reasons = [ErrorDetail(message, code)]

    @classmethod
    def from_errors(cls, errors: Sequence[str]) -> Self:
        """Combine validation errors into one. `code` is the first error's code, and `codes` lists them all."""
        codes = error_codes(errors)
        error = cls(" ".join(errors), code=codes[0])
        error.codes = codes
        error.reasons = list(errors)
        return error
