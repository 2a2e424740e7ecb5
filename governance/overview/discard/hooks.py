"""Register the buttons that discard a record."""

from governance.overview.discard import admin
from governance.ui import site

site.add_buttons(admin.ACTIONS, order=900)
