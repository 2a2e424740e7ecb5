"""Register approval routes, workshops and the screens for a submitted edition."""

from django.urls import path

from governance.approvals.admin import actions, next_steps, papers, viewsets
from governance.approvals.admin.viewsets import RouteStageViewSet, RouteViewSet
from governance.approvals.workshops import public as workshop_pages
from governance.approvals.workshops.admin import WorkshopViewSet
from governance.ui import site
from signpost import features

features.add_viewsets(RouteViewSet(), RouteStageViewSet(), WorkshopViewSet())
site.set_up_menu.add("Approval routes", "routes_admin:index", icon="arrow-right-full", order=30)
site.add_buttons(actions.ACTIONS, order=150)

site.admin_urls.add(
    path("editions/<int:pk>/agenda/", next_steps.put_on_agenda, name="edition-list"),
    path("submissions/<int:pk>/papers/", papers.index, name="submission-papers"),
    path("submissions/<int:pk>/cover.<slug:form>", papers.download_cover_report, name="submission-cover"),
    path("submissions/<int:pk>/draft.<slug:form>", papers.download_draft, name="submission-draft"),
    path("routes/inspect/<int:pk>/", viewsets.show_route, name="route"),
)
site.public_urls.add(path("workshops/<int:pk>/", workshop_pages.workshop, name="workshop"))
