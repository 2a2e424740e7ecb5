"""Register the two places to turn the weekly email off, and include that choice in subject access."""

from django.urls import path
from wagtail import hooks

from cms import site
from cms.weekly_email import personal_data, views
from governance.privacy.subject_access import SEARCH_HOOK

site.public_urls.add(path("weekly-email/<signed:token>/", views.change_preference, name="weekly-email"))
hooks.register("register_account_settings_panel", views.SettingsPanel)
# Last, because the other matches matter more to the person who asked.
hooks.register(SEARCH_HOOK, personal_data.find_matches, order=1)
