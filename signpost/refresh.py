"""Set the `Refresh` response header."""

from django.http import HttpResponse


def set_refresh(response: HttpResponse, *, url: str, seconds: int) -> None:
    """Make the browser load `url` after `seconds`. To reload the same page, pass `request.get_full_path()`.

    The URL is required because, without one, a browser whose current URL has a fragment only scrolls.
    """
    response["Refresh"] = f"{seconds}; url={url}"
