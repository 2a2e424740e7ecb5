"""Register the screens for minutes."""

from governance.meetings.minutes import admin
from governance.ui import site

site.add_buttons(admin.ACTIONS, order=80)
