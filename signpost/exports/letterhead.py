"""The letterhead for printed documents. The app that knows the council's name registers a provider for it."""

from base64 import b64encode
from collections.abc import Callable
from dataclasses import dataclass

from django.http import HttpRequest


class InvalidTemplateError(ValueError):
    """The council's template is not a Word file."""


@dataclass(frozen=True, slots=True)
class Letterhead:
    """The council's name, and an optional notice that marks a document as not real, for example in a demo."""

    name: str
    mark: str = ""
    # The path of the uploaded Word template, if there is one.
    word_template: str = ""
    # A PNG image.
    logo: bytes = b""
    # The site's public email address and phone number.
    contact: str = ""
    # The council's colour, which is dark enough for white text.
    colour: str = "#0b4f5c"

    @property
    def logo_url(self) -> str:
        return f"data:image/png;base64,{b64encode(self.logo).decode()}"


_sources: list[Callable[[HttpRequest | None], Letterhead]] = []


def register(source: Callable[[HttpRequest | None], Letterhead]) -> None:
    """Register the function that provides the letterhead. The last one registered is used."""
    _sources.append(source)


def get_letterhead(request: HttpRequest | None) -> Letterhead:
    """Return the letterhead of the request's site, or of the default site when there is no request."""
    return _sources[-1](request) if _sources else Letterhead("")
