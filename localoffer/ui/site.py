"""The places to which a Local Offer feature's `hooks.py` can add."""

from signpost.admin_menu import has_permission
from signpost.features import MenuGroup, UrlGroup

# Under /local-offer/, in the namespace `localoffer`.
public_urls = UrlGroup("register_local_offer_public_urls")

_is_editor = has_permission("localoffer.change_service")

# Other apps add "Alert banners" through this hook.
local_offer_menu = MenuGroup("register_local_offer_menu_item", _is_editor)
directory_data_menu = MenuGroup("register_directory_data_menu_item", _is_editor)
statutory_duties_menu = MenuGroup("register_statutory_duties_menu_item", _is_editor)
# A section of the Settings page.
directory_settings_menu = MenuGroup("register_directory_settings_menu_item", _is_editor)
