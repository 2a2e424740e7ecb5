"""Register the register of call-ins and their buttons."""

from governance.scrutiny.call_in import admin
from governance.scrutiny.call_in.admin import CallInRegisterViewSet
from governance.ui import site

site.add_register(CallInRegisterViewSet(), order=50)
site.add_buttons(admin.ACTIONS, order=30)
