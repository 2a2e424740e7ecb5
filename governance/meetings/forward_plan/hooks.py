"""Register the forward plan."""

from django.urls import path

from governance.meetings.forward_plan import admin, public
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

site.add_register(admin.ForwardPlanRegisterViewSet(), order=10)
site.add_buttons(admin.ACTIONS, order=90)
features.add_tasks(OfficerTasks(admin.get_tasks))

site.public_urls.add(path("forward-plan/", public.plan, name="forward-plan"))
