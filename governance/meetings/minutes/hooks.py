"""Register the screens for minutes."""

from governance.meetings.minutes.admin import actions
from governance.ui import site

site.add_buttons(actions.ACTIONS, order=80)
