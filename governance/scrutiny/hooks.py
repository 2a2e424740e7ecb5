"""Register the screens for scrutiny's questions, recommendations and call-ins."""

from django.urls import path

from governance.scrutiny import public
from governance.scrutiny.admin import home_tasks, viewsets
from governance.scrutiny.admin.viewsets import ScrutinyViewSet
from governance.scrutiny.call_in import admin as call_in
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

features.add_viewsets(ScrutinyViewSet())
site.governance_menu.add("Scrutiny", "scrutiny_admin:index", icon="help", order=40)
site.add_buttons(viewsets.ACTIONS, order=110)
site.add_register(call_in.CallInRegisterViewSet(), order=50)
site.add_buttons(call_in.ACTIONS, order=30)
features.add_tasks(OfficerTasks(home_tasks.get_tasks))

site.public_urls.add(
    path("scrutiny/", public.index, name="scrutiny"),
    path("scrutiny/<int:pk>/attachment/", public.attachment, name="scrutiny-attachment"),
)
