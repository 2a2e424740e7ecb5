"""An admin menu item that only some users see."""

from collections.abc import Callable
from typing import Any

from django.http import HttpRequest
from wagtail.admin.menu import MenuItem

_UserTest = Callable[[Any], bool]


class RestrictedMenuItem(MenuItem):
    """Shown to the users who pass the test `shown_if`. The view must still check for itself."""

    def __init__(self, label: str, url: str, *, shown_if: _UserTest, **options: Any) -> None:
        super().__init__(label, url, **options)
        self.shown_if = shown_if

    def is_shown(self, request: HttpRequest) -> bool:
        return self.shown_if(request.user)


def has_permission(permission: str) -> _UserTest:
    return lambda user: user.has_perm(permission)
