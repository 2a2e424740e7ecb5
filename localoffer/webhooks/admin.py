"""Admin views for webhooks, test messages and the delivery log."""

from collections.abc import Iterator
from datetime import date
from typing import Any
from urllib.parse import urlsplit

from django.core.exceptions import ValidationError
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from wagtail.admin import messages
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, HelpPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn, Column, DateColumn
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import HeaderButton

from localoffer.lib import safe_http
from localoffer.models import MessageState, Webhook, WebhookMessage
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from localoffer.ui.views import WorkListViewSet, can_open
from localoffer.webhooks.delivery import send_test_message
from signpost.home.tasks import Group, TaskRow
from signpost.screens.action_view import ActionView, Crumb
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


class SendTestView(ActionView):
    """Send a test message and report the response."""

    model = Webhook
    page_title = TEST
    success_message = ""

    def get_crumbs(self) -> list[Crumb]:
        return [
            ("Webhooks", reverse("webhooks:index")),
            (str(self.object), reverse("webhooks:edit", args=[self.object.pk])),
        ]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        intro = f"This sends one signed message of type “test” to {self.object.address}. It will not be retried."
        return super().get_context_data(intro=intro, **kwargs)

    def run(self, **values: Any) -> None:
        sent = send_test_message(self.object)
        if sent.state == MessageState.DELIVERED:
            messages.success(self.request, f"Test message delivered. Response: {sent.answered}.")
        else:
            messages.error(self.request, f"The test message was not delivered. {sent.answered}.")


class WebhookIndexView(generic.IndexView):
    @cached_property
    def header_buttons(self) -> list[Any]:
        buttons = list(super().header_buttons)
        url = reverse("webhook_messages:index")
        if can_open(self.request, url):
            buttons.append(HeaderButton("View messages", url, icon_name="history"))
        return buttons


class WebhookViewSet(StaffModelViewSet):
    model = Webhook
    icon = "link-external"
    menu_label = "Webhooks"
    index_view_class = WebhookIndexView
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


@cache_tasks
def find_tasks(today: date) -> Iterator[TaskRow]:
    if count := Webhook.objects.exclude(stopped_because="").filter(is_on=False).count():
        context = describe_count(count, "webhook", "switched off after failed deliveries")
        yield build_task(Group.DUE_SOON, "Restart data sharing", context, "View webhooks", reverse("webhooks:index"))
