"""The places to which a feature's `hooks.py` can add, besides those in `signpost.features`."""

from typing import Any

from signpost.features import MenuGroup, UrlGroup


def _is_superuser(user: Any) -> bool:
    return bool(user.is_superuser)


# Under /, with no namespace.
public_urls = UrlGroup("register_site_public_urls")
# Under /admin/starter-pages/, in the "starter" namespace.
starter_urls = UrlGroup("register_starter_urls")

# Wagtail's own menus. Only a superuser sees an entry that is added without `shown_if`.
reports_menu = MenuGroup("register_reports_menu_item", _is_superuser)
settings_menu = MenuGroup("register_settings_menu_item", _is_superuser)
