"""Register the screens for reviews of listings and guides, and the pages that owners open."""

from django.urls import path
from wagtail import hooks
from wagtail.log_actions import LogActionRegistry

from localoffer.reviews.admin import REVIEWS_TITLE, overview
from localoffer.reviews.admin.overview import ReviewViewSet, can_see_reviews
from localoffer.reviews.admin.rules import ReviewRuleViewSet
from localoffer.reviews.guides import views as guide_views
from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from signpost import features

features.add_viewsets(ReviewViewSet("reviews"), ReviewRuleViewSet("review_rules"))
site.local_offer_menu.add(REVIEWS_TITLE, "reviews:overview", icon="mail", order=60, shown_if=can_see_reviews)
features.add_tasks(SharedTasks(overview.find_tasks), order=80)

# Under the providers' prefix, which web servers already keep out of their logs.
site.public_urls.add(
    path("confirm-listings/<str:token>/guides/", guide_views.list_guides, name="owned-guides"),
    path("confirm-listings/<str:token>/guides/<int:pk>/", guide_views.check_guide, name="check-guide"),
)


@hooks.register("register_log_actions")
def register_log_actions(actions: LogActionRegistry) -> None:
    call_outcomes = {
        "nobody_answered": "No answer",
        "came_back": "Email bounced",
        "mend_address": "Email address corrected",
    }
    for code, label in call_outcomes.items():
        actions.register_action(f"localoffer.review.{code}", label, label)
