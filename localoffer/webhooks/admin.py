"""Admin views for webhooks, test messages and the delivery log."""

from typing import Any
from urllib.parse import urlsplit

from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from django.views.generic.detail import SingleObjectMixin
from wagtail.admin import messages
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, HelpPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn, Column, DateColumn
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import HeaderButton

from localoffer.admin_base.views import BaseAdminView, WorkListViewSet
from localoffer.lib import safe_http
from localoffer.models import MessageState, Webhook, WebhookMessage
from localoffer.webhooks.delivery import send_test_message
from signpost.screens.viewsets import StaffModelViewSet

TEST = "Send test message"


class WebhookForm(WagtailAdminModelForm):
    """Validate the URL, and clear the stop reason when the webhook is switched on."""

    def clean_address(self) -> str:
        address: str = self.cleaned_data["address"]
        if urlsplit(address).scheme != "https":
            raise ValidationError("Enter a URL that starts with https://.", code="https_required")
        if safe_http.is_private_host(urlsplit(address).hostname or ""):
            raise ValidationError("This URL points to a private network. Enter a public URL.", code="private_network")
        return address

    def save(self, commit: bool = True) -> Any:
        if self.instance.is_on:
            self.instance.stopped_because = ""
        return super().save(commit)


class WebhookCreateView(generic.CreateView):
    """Default the owner to the current user."""

    def get_initial_form_instance(self) -> Webhook:
        return Webhook(owner=self.request.user)


class WebhookEditView(generic.EditView):
    """Edit a webhook, with its signing secret and links to send a test and view messages."""

    @cached_property
    def header_more_buttons(self) -> list[Any]:
        log = f"{reverse('webhook_messages:index')}?webhook={self.object.pk}"
        return [
            *super().header_more_buttons,
            HeaderButton(TEST, reverse("webhooks:test", args=[self.object.pk]), icon_name="mail"),
            HeaderButton("View messages", log, icon_name="history"),
        ]


class SendTestView(BaseAdminView, SingleObjectMixin, TemplateView):
    """Send a test message and report the response."""

    model = Webhook
    page_title = TEST
    header_icon = "mail"
    permission_required = "change"
    template_name = "localoffer/admin/webhooks/webhook_test.html"

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.object = self.get_object()

    def get_parent_breadcrumbs(self) -> list[tuple[str, str]]:
        return [
            (reverse("webhooks:index"), "Webhooks"),
            (reverse("webhooks:edit", args=[self.object.pk]), str(self.object)),
        ]

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if not request.user.is_authenticated:
            raise PermissionDenied
        sent = send_test_message(self.object)
        if sent.state == MessageState.DELIVERED:
            messages.success(request, f"Test message delivered. Response: {sent.answered}.")
        else:
            messages.error(request, f"The test message was not delivered. {sent.answered}.")
        return redirect("webhooks:edit", self.object.pk)


class WebhookViewSet(StaffModelViewSet):
    model = Webhook
    icon = "link-external"
    menu_label = "Webhooks"
    add_view_class = WebhookCreateView
    edit_view_class = WebhookEditView
    copy_view_enabled = False
    list_display = [
        "name",
        Column("address", classname="on-wide-screens"),
        BooleanColumn("is_on", label="Active"),
        Column("stopped_because", label="Reason switched off"),
    ]
    edit_handler = ObjectList(
        [
            HelpPanel(template="localoffer/admin/webhooks/webhook.html"),
            FieldPanel("name"),
            FieldPanel("address"),
            FieldPanel("is_on"),
            FieldPanel("owner"),
        ],
        base_form_class=WebhookForm,
    )

    def get_urlpatterns(self) -> list[URLPattern]:
        return [*super().get_urlpatterns(), path("test/<int:pk>/", self.construct_view(SendTestView), name="test")]


class MessageFilterSet(WagtailFilterSet):
    class Meta:
        model = WebhookMessage
        fields = ["webhook", "state"]


class WebhookMessageViewSet(WorkListViewSet):
    """The delivery log."""

    model = WebhookMessage
    icon = "history"
    menu_label = "Webhook messages"
    list_display = [
        Column("about", label="Event"),
        Column("webhook", label="Webhook"),
        Column("get_state_display", label="Status", sort_key="state"),
        Column("attempts", label="Attempts"),
        Column("answered", label="Response"),
        DateColumn("last_tried_at", label="Last attempt", sort_key="last_tried_at"),
    ]
    list_select_related = ["webhook", "change"]
    filterset_class = MessageFilterSet
    form_fields = ["state"]
