"""Register the screens for meetings, their agendas and their papers."""

from functools import partial

from django.urls import path

from governance.meetings import public
from governance.meetings.admin import (
    action_items,
    actions,
    attendance,
    home_tasks,
    import_views,
    my_papers,
    papers,
    views,
    work_programme,
)
from governance.meetings.admin.agenda import actions as agenda_actions
from governance.meetings.admin.agenda import views as agenda_views
from governance.meetings.draft_papers import admin as draft_papers
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

site.add_register(work_programme.WorkProgrammeRegisterViewSet(), order=20)
site.add_register(action_items.ActionRegisterViewSet(), order=30)
site.governance_menu.add("Meetings", "governance_admin:meetings", icon="calendar-alt", order=20)
for title in my_papers.TITLES.values():
    shown_if = partial(my_papers.is_in_menu, title)
    site.governance_menu.add(title, "governance_admin:own-papers", icon="doc-full", shown_if=shown_if)
features.add_tasks(OfficerTasks(home_tasks.get_tasks))

site.add_buttons(actions.ACTIONS, order=40)
site.add_buttons(agenda_actions.ACTIONS, order=50)
site.add_buttons(attendance.ACTIONS, order=60)
site.add_buttons(papers.ACTIONS, order=70)
site.add_buttons(work_programme.ACTIONS, order=100)
site.add_buttons(action_items.ACTIONS, order=120)
site.add_buttons(draft_papers.ACTIONS, order=140)

site.admin_urls.add(
    path("meetings/", views.meetings, name="meetings"),
    path("meetings/new/", views.ScheduleView.as_view(), name="meeting-new"),
    path("meetings/<int:pk>/", views.meeting, name="meeting"),
    path("meetings/<int:pk>/hold/", views.hold, name="meeting-hold"),
    path("meetings/<int:pk>/attendance/", attendance.take_attendance, name="meeting-attendance"),
    path("meetings/<int:pk>/quorum/", attendance.preview_quorum, name="meeting-quorum"),
    path("meetings/<int:pk>/items/", agenda_views.list_item, name="meeting-items"),
    path("meetings/<int:pk>/print/<slug:kind>/", views.printed, name="printed"),
    path("meetings/<int:pk>/print/<slug:kind>/<slug:form>/", views.printed_file, name="printed-file"),
    path("items/<int:pk>/", agenda_views.write_up, name="item"),
    path("items/<int:pk>/heading/", agenda_views.preview_heading, name="item-heading"),
    path("papers/<int:pk>/", views.open_paper, name="paper"),
    path("imports/meeting/", import_views.MeetingImportView.as_view(), name="import-meeting"),
    path("your-papers/", my_papers.own_papers, name="own-papers"),
)
site.public_urls.add(
    path("meetings/", public.meetings, name="meetings"),
    path("meetings/<int:pk>/", public.meeting, name="meeting"),
    path("meetings/<int:pk>/papers/<int:number>/", public.paper, name="paper"),
    path("meetings/<int:pk>/papers/<int:number>/<str:name>", public.paper_file, name="paper-file"),
    path("meetings/<int:pk>/<slug:kind>/", public.printed, name="printed"),
    path("meetings/<int:pk>/<slug:kind>.<slug:form>", public.printed_file, name="printed-file"),
)
