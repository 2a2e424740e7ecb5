"""Register the screens for consultations and circulated drafts."""

from django.urls import path
from wagtail import hooks
from wagtail.log_actions import LogActionRegistry

from governance.coproduction.consultations.actions.comments import RELEASE_LOG_ACTION
from governance.coproduction.consultations.admin import circulations, viewsets
from governance.coproduction.consultations.admin.viewsets import is_moderator
from governance.coproduction.consultations.public import circulations as review_views
from governance.coproduction.consultations.public import views as public_views
from governance.ui import site
from signpost import features

features.add_viewsets(viewsets.ConsultationViewSet(), circulations.CirculationViewSet())
site.coproduction_menu.add("Held comments", "consultations_admin:held", icon="warning", shown_if=is_moderator)

site.public_urls.add(
    path("have-your-say/", public_views.index, name="consultations"),
    path("have-your-say/<int:pk>/", public_views.detail, name="consultation"),
    path("have-your-say/<int:pk>/comment/", public_views.comment, name="consultation-comment"),
    path("have-your-say/<int:pk>/agree-or-disagree/", public_views.agreement, name="consultation-agreement"),
    path("have-your-say/<int:pk>/results/", public_views.results, name="consultation-results"),
    path("have-your-say/<int:pk>/files/<sha256:sha256>/<str:name>", public_views.file, name="consultation-file"),
    path("have-your-say/your-comment/<signed:token>/", public_views.own_comment, name="consultation-own-comment"),
    path("have-your-say/review/<signed:token>/", review_views.review, name="review"),
    path("have-your-say/review/<signed:token>/files/<sha256:sha256>/", review_views.file, name="review-file"),
)


@hooks.register("register_log_actions")
def register_log_actions(actions: LogActionRegistry) -> None:
    actions.register_action(RELEASE_LOG_ACTION, "Release consultation comment", "Released for moderation")
