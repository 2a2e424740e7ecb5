"""Register the register of call-ins and their buttons."""

from governance.scrutiny.call_in.admin import actions
from governance.scrutiny.call_in.admin.registers import CallInRegisterViewSet
from governance.ui import site

site.add_register(CallInRegisterViewSet(), order=50)
site.add_buttons(actions.ACTIONS, order=30)
