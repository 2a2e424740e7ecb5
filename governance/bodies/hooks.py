"""Register the screens for committees, boards and people."""

from django.urls import path, re_path
from wagtail_modeladmin.options import modeladmin_register

from governance.bodies import public
from governance.bodies.admin import home_tasks, views
from governance.bodies.admin.viewsets import BodyAdmin, PersonAdmin
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

modeladmin_register(BodyAdmin)
modeladmin_register(PersonAdmin)
site.set_up_menu.add("Committees and boards", "governance_bodies_modeladmin_index", icon="group", order=10)
site.set_up_menu.add("People", "governance_people_modeladmin_index", icon="user", order=20)
site.add_buttons(views.ACTIONS)
features.add_tasks(OfficerTasks(home_tasks.get_tasks))

site.admin_urls.add(
    path("bodies/<int:pk>/terms/", views.AgreeTermsView.as_view(), name="terms-new"),
    path("bodies/<int:pk>/appointments/", views.AppointView.as_view(), name="appointment-new"),
    path("bodies/<int:pk>/members/", views.SeatMemberView.as_view(), name="membership-new"),
    re_path(r"^(?P<kind>terms|appointment|membership)/(?P<pk>[0-9]+)/end/$", views.EndView.as_view(), name="end"),
)
site.public_urls.add(
    path("bodies/", public.bodies, name="bodies"),
    path("bodies/<slug:slug>/", public.body, name="body"),
)
