"""Admin views for the review overview and the call list, and the tasks that lead to them."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import HttpResponse
from django.template.defaultfilters import pluralize
from django.template.loader import render_to_string
from django.urls import URLPattern, path, reverse
from django.utils.safestring import SafeString, mark_safe
from django.views.generic import DetailView
from wagtail.admin.ui.tables import Column, TitleColumn
from wagtail.admin.views import generic
from wagtail.admin.widgets import AdminDateInput
from wagtail.admin.widgets.button import HeaderButton
from wagtail.log_actions import log

from localoffer.listings.freshness import load_rules
from localoffer.listings.presenters.contacts import get_contact_methods
from localoffer.listings.presenters.listing import present_listing
from localoffer.models import GuideCheck, GuideOwnership, ReviewRequest, ReviewRule, ReviewSettings, Service
from localoffer.reviews.actions import call
from localoffer.reviews.actions.confirm import get_last_provider_role
from localoffer.reviews.actions.request import MAX_NEW_CALLS, sending_days
from localoffer.reviews.admin import REVIEWS_TITLE
from localoffer.reviews.guides import admin as guides
from localoffer.reviews.selectors import forecast, get_first_checks, summarise_freshness
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.school_calendar import school_calendar
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from localoffer.ui.tables import DayColumn
from localoffer.ui.views import BaseAdminView, WorkListViewSet
from search.lib.request_cache import request_cache_scope
from signpost import settable_clock
from signpost.home.tasks import Group, TaskRow
from signpost.screens.action_view import ActionView, Crumb


class BaseReviewView(BaseAdminView):
    model = ReviewRequest
    header_icon = "mail"
    permission_required = "change"


def can_see_reviews(user: Any) -> bool:
    """An administrator sees only the rules."""
    return bool(user.has_perm("localoffer.view_reviewrequest") or user.has_perm("localoffer.change_reviewrule"))


class EmailsForm(forms.ModelForm):
    class Meta:
        model = ReviewSettings
        fields = [
            "is_on",
            "most_a_day",
            "days_between",
            "pauses_in_holidays",
            "paused_until",
            "signed",
            "reply_to",
            "script",
        ]
        widgets = {"paused_until": AdminDateInput, "script": forms.Textarea(attrs={"rows": 5})}


class ReviewsView(ActionView):
    """Show what is overdue, the progress and settings of review emails, and the rules."""

    model = ReviewRequest
    form_class = EmailsForm
    page_title = REVIEWS_TITLE
    header_icon = "mail"
    success_message = "Review emails updated."
    template_name = "localoffer/admin/reviews/index.html"

    @property
    def header_buttons(self) -> list[Any]:
        if not self.by.has_perm("localoffer.change_reviewrequest"):
            return []
        return [HeaderButton("Call list", reverse("reviews:index"), icon_name="list-ul")]

    def user_has_permission(self, permission: str) -> bool:
        return can_see_reviews(self.by)

    def get_object(self) -> ReviewSettings:
        campaign: ReviewSettings = ReviewSettings.load()
        return campaign

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        if not self.by.has_perm("localoffer.change_reviewsettings"):
            raise PermissionDenied
        return super().post(*args, **kwargs)

    def submit(self, form: Any) -> None:
        log(instance=form.save(), action="wagtail.edit", user=self.by)

    def get_success_url(self) -> str:
        return reverse("reviews:overview")

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(rules=ReviewRule.objects.all(), **kwargs)
        if self.by.has_perm("localoffer.view_reviewrequest"):
            context |= self._get_progress()
        return context

    def _get_progress(self) -> dict[str, Any]:
        today = settable_clock.today()
        review_rules = load_rules()
        campaign = self.object
        first_checks = get_first_checks(today=today)
        return {
            "standing": summarise_freshness(review_rules, today=today),
            "forecast": forecast(review_rules, today=today),
            "campaign": campaign,
            "first_checks": first_checks,
            "address_links": self._get_address_links(first_checks.without_address),
            "max_new_calls": MAX_NEW_CALLS,
            "is_paused": not sending_days(campaign).holds(today),
            "asked": ReviewRequest.objects.awaiting_reply().filter(owner=None).count(),
            "to_call": ReviewRequest.objects.to_call().count(),
            "bounced": ReviewRequest.objects.bounced().count(),
            "owned_guides": GuideOwnership.objects.count(),
            "guide_answers": GuideCheck.objects.waiting().count(),
        }

    def _get_address_links(self, listings: list[Service]) -> list[tuple[Service, str]]:
        """Pair each listing with the page that takes its address. After a bounce, only the call page resends."""
        if not self.request.user.has_perms(["localoffer.change_service", "localoffer.change_reviewrequest"]):
            return [(listing, "") for listing in listings]
        bounced = ReviewRequest.objects.bounced().values_list("listings", "pk")
        urls = {listing.pk: reverse("service:edit", args=[listing.pk]) for listing in listings}
        urls |= {key: reverse("reviews:call", args=[request]) for key, request in bounced}
        return [(listing, urls[listing.pk]) for listing in listings]


class CallListView(generic.IndexView):
    """The call list: never called first, then least recently called."""

    page_title = "Call list"
    header_icon = "mail"
    any_permission_required = ["change"]

    def get_base_queryset(self) -> QuerySet:
        return ReviewRequest.objects.to_call().select_related("organization", "service", "owner")


class CallView(BaseReviewView, DetailView):
    """Show the script, phone numbers and public details of each listing, with a button for each outcome."""

    def get_template_names(self) -> list[str]:
        name = "call_owner" if self.object.owner else "call"
        return [f"localoffer/admin/reviews/{name}.html"]

    def get_queryset(self) -> QuerySet:
        return ReviewRequest.objects.select_related("organization", "service")

    def get_page_title(self) -> str:
        return str(self.object)

    def get_crumbs(self) -> list[Crumb]:
        return [("Call list", reverse("reviews:index"))]

    @request_cache_scope()
    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        listings = list(self.object.unanswered().with_parts().order_by("name", "pk"))
        methods = dict.fromkeys(
            method for service in listings for method in get_contact_methods(service) if method.phone
        )
        role = get_last_provider_role(listings)
        calendar = school_calendar()
        return super().get_context_data(
            listings=listings,
            said=[(service, _render_summary(service, calendar)) for service in listings],
            ways=list(methods),
            role_form=RoleForm(initial={"role": role, "listings": listings}),
            role=role,
            address_form=AddressForm(initial={"address": self.object.address}),
            script=ReviewSettings.load().script,
            **kwargs,
        )


def _render_summary(service: Service, calendar: SchoolCalendar) -> SafeString:
    """Render the same summary of `service` that providers see from a review email."""
    listing = present_listing(service, now=settable_clock.now(), calendar=calendar)
    html = render_to_string(
        "localoffer/reviews/read_by_phone.html", {"listing": listing, "today": settable_clock.today()}
    )
    return mark_safe(html)  # noqa: S308 (rendered by a template, which has escaped what it shows)


class ReviewViewSet(WorkListViewSet):
    """Review requests are opened by the daily job and closed by replies, never manually."""

    model = ReviewRequest
    name = "reviews"
    icon = "mail"
    index_view_class = CallListView
    form_fields = ["address"]
    list_display = [
        TitleColumn("name", label="Organisation or owner", url_name="reviews:call"),
        Column("get_call_reason_display", label="Reason"),
        DayColumn("opened_on", label="First contacted", classname="on-wide-screens"),
        DayColumn("called_on", label="Last called"),
    ]

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.construct_view(ReviewsView), name="overview"),
            path("owners/", self.construct_view(guides.OwnersView), name="owners"),
            path("owners/add/", self.construct_view(guides.OwnerView), name="add_owner"),
            path("owners/<int:pk>/", self.construct_view(guides.OwnerView), name="edit_owner"),
            path("owners/email/", self.construct_view(guides.AskView), name="ask_owners"),
            path("owners/answers/<int:pk>/", self.construct_view(guides.AnswerView), name="answer"),
            path("calls/", self.index_view, name="index"),
            path("calls/results/", self.index_results_view, name="index_results"),
            path("calls/<int:pk>/", self.construct_view(CallView), name="call"),
            path("calls/<int:pk>/by-phone/", self.construct_view(ConfirmedView), name="by_phone"),
            path("calls/<int:pk>/no-answer/", self.construct_view(NoAnswerView), name="no_answer"),
            path("calls/<int:pk>/bounced/", self.construct_view(BouncedView), name="bounced"),
            path(
                "calls/<int:pk>/correct-email/",
                self.construct_view(CorrectEmailView),
                name="correct_email",
            ),
        ]


class RoleForm(forms.Form):
    """A phone confirmation. It names the listings shown on the page, because more may have been added since."""

    role = forms.CharField(
        label="Role of the person you spoke to",
        max_length=200,
        help_text="For example, “manager”. The role is published, so do not enter a name.",
    )
    listings = forms.ModelMultipleChoiceField(Service.objects.all(), widget=forms.MultipleHiddenInput)


class AddressForm(forms.Form):
    """A corrected email address."""

    address = forms.EmailField(label="Correct email address", help_text="Saved to their record.")


class OutcomeView(ActionView):
    model = ReviewRequest
    subject = "request"
    http_method_names = ["post"]

    def get_crumbs(self) -> list[Crumb]:
        return [
            ("Call list", reverse("reviews:index")),
            (str(self.object), reverse("reviews:call", args=[self.object.pk])),
        ]

    def get_success_url(self) -> str:
        is_open = ReviewRequest.objects.open().filter(pk=self.object.pk).exclude(call_reason="").exists()
        return super().get_success_url() if is_open else reverse("reviews:index")


class ConfirmedView(OutcomeView):
    page_title = "Record phone confirmation"
    form_class = RoleForm
    action = staticmethod(call.record_phone_confirmation)

    def get_success_message(self) -> str:
        return f"{self.result} listing{pluralize(self.result)} confirmed by phone."


class NoAnswerView(OutcomeView):
    page_title = "Record unanswered call"
    action = staticmethod(call.record_unanswered_call)
    success_message = "Unanswered call recorded. The organisation has moved to the end of the call list."


class BouncedView(OutcomeView):
    page_title = "Record bounced email"
    action = staticmethod(call.record_bounce)
    success_message = "Bounced email recorded. Find the correct address."


class CorrectEmailView(OutcomeView):
    page_title = "Update address and resend"
    form_class = AddressForm
    action = staticmethod(call.correct_address)

    def get_success_message(self) -> str:
        if self.result:
            return f"Email address saved. We have emailed the {'owner' if self.object.owner else 'provider'}."
        return "Email address saved. The email could not be sent. We will try again tomorrow."


@cache_tasks
def find_tasks(today: date) -> Iterator[TaskRow]:
    if count := GuideCheck.objects.waiting().count():
        context = describe_count(count, "answer", "from the owners of guides")
        yield build_task(Group.DUE_SOON, "Deal with guide checks", context, "View answers", reverse("reviews:owners"))
    url = reverse("reviews:index")
    if count := ReviewRequest.objects.to_call().exclude(owner=None).count():
        context = describe_count(count, "owner", "to call about guides")
        yield build_task(Group.HOUSEKEEPING, "Contact guide owners", context, "View call list", url)
    if count := ReviewRequest.objects.to_call().filter(owner=None).count():
        context = describe_count(count, "organisation", "to call about listings")
        yield build_task(Group.HOUSEKEEPING, "Contact providers", context, "View providers", url)
    if count := ReviewRequest.objects.bounced().filter(owner=None).count():
        context = describe_count(count, "organisation", "with a bounced email: find the correct address")
        yield build_task(Group.HOUSEKEEPING, "Contact providers", context, "View providers", url)
