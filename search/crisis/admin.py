"""Admin views for editing and confirming crisis contacts."""

from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin.panels import FieldPanel, HelpPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.views import generic
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin
from wagtail.admin.viewsets.model import ModelViewSet
from wagtail.admin.widgets.button import HeaderButton

from search.crisis import checks as crisis_checks
from search.lib import dates
from search.models import CrisisContact

CHANGE_PERMISSION = "search.change_crisiscontact"
CONFIRM = "Check and confirm"
CONFIRM_ON_SAVE_HELP = (
    "<p>Changes are public as soon as you save. Check the number on the organisation's own "
    "website first, because saving also confirms that it is correct today.</p>"
)


class CrisisContactIndexView(generic.IndexView):
    """The contact list, with a button to confirm them all."""

    @cached_property
    def header_more_buttons(self) -> list[Any]:
        confirm = HeaderButton(CONFIRM, reverse("crisis_contacts:confirm"), icon_name="check")
        return [*super().header_more_buttons, *([confirm] if self.request.user.has_perm(CHANGE_PERMISSION) else [])]


class ConfirmOnSaveMixin:
    """Mark a contact as confirmed by the user who saves it."""

    request: HttpRequest
    form: Any

    def save_instance(self) -> CrisisContact:
        self.form.instance.confirmed_on, self.form.instance.confirmed_by = dates.today(), self.request.user
        saved: CrisisContact = super().save_instance()  # type: ignore[misc]  # a mixin
        return saved


class CrisisContactCreateView(ConfirmOnSaveMixin, generic.CreateView):
    """Add a crisis contact."""


class CrisisContactEditView(ConfirmOnSaveMixin, generic.EditView):
    """Edit a crisis contact."""


class ConfirmView(WagtailAdminTemplateMixin, TemplateView):
    """List the contacts for checking, and confirm them all on POST."""

    template_name = "search/admin/crisis/contacts.html"
    page_title = CONFIRM
    header_icon = "warning"

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if not request.user.has_perm(CHANGE_PERMISSION):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def get_breadcrumbs_items(self) -> list[dict[str, str]]:
        contacts = {"url": reverse("crisis_contacts:index"), "label": CrisisContactViewSet.menu_label}
        return [*super().get_breadcrumbs_items(), contacts, {"url": "", "label": self.page_title}]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        contacts = CrisisContact.objects.select_related("confirmed_by")
        return super().get_context_data(
            contacts=contacts, errors=list(crisis_checks.validate_contacts(contacts, on=dates.today())), **kwargs
        )

    def post(self, request: HttpRequest) -> HttpResponse:
        assert request.user.is_authenticated  # Checked in dispatch().
        CrisisContact.objects.confirm(by=request.user, on=dates.today())
        messages.success(request, "Crisis contacts confirmed.")
        return redirect("crisis_contacts:index")


class CrisisContactViewSet(ModelViewSet):
    model = CrisisContact
    name = "crisis_contacts"
    url_prefix = "crisis-contacts"
    icon = "warning"
    menu_label = "Crisis contacts"
    menu_order = 260
    menu_hook = "register_local_offer_menu_item"
    index_view_class = CrisisContactIndexView
    add_view_class = CrisisContactCreateView
    edit_view_class = CrisisContactEditView
    copy_view_enabled = False
    sort_order_field = "position"
    list_display = ["name", "phone", "text", Column("confirmed", label="Confirmed")]
    edit_handler = ObjectList(
        [
            HelpPanel(CONFIRM_ON_SAVE_HELP),
            FieldPanel("name"),
            FieldPanel("text"),
            FieldPanel("phone"),
            FieldPanel("url"),
            FieldPanel(
                "hours",
                help_text="Enter “Any time” for a 24-hour service. The homepage only says “any time” if every contact does.",
            ),
        ]
    )

    def get_urlpatterns(self) -> list[URLPattern]:
        return [*super().get_urlpatterns(), path("confirm/", ConfirmView.as_view(), name="confirm")]
