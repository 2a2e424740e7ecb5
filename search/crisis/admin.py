"""Admin views for editing and confirming crisis contacts, and for the instructions shown with them."""

from typing import Any

from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from wagtail.admin.panels import FieldPanel, HelpPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import HeaderButton
from wagtail.log_actions import log

from search.crisis import checks as crisis_checks
from search.crisis import local_contacts
from search.crisis.forms import CrisisContactForm, InstructionsForm, LocalNumbersForm
from search.crisis.theme_help import EMERGENCY_INSTRUCTION
from search.models import CrisisContact, CrisisInstruction
from signpost import settable_clock
from signpost.screens.action_view import ActionView, Crumb
from signpost.screens.viewsets import StaffModelViewSet

CHANGE_PERMISSION = "search.change_crisiscontact"
CONFIRM = "Check and confirm"
ADD_LOCAL_NUMBERS = "Add local numbers"
EDIT_INSTRUCTIONS = "Edit instructions"
CONFIRM_ON_SAVE_HELP = (
    "<p>Changes are public as soon as you save. Check the number on the organisation's own "
    "website first, because saving also confirms that it is correct today.</p>"
)


class CrisisContactIndexView(generic.IndexView):
    """The contact list, with buttons for the other tasks."""

    @cached_property
    def header_buttons(self) -> list[Any]:
        buttons = list(super().header_buttons)
        if self.request.user.has_perm(CHANGE_PERMISSION):
            if local_contacts.get_missing_slugs():
                buttons.append(HeaderButton(ADD_LOCAL_NUMBERS, reverse("crisis_contacts:local"), icon_name="plus"))
            buttons.append(HeaderButton(EDIT_INSTRUCTIONS, reverse("crisis_contacts:instructions"), icon_name="edit"))
        return buttons

    @cached_property
    def header_more_buttons(self) -> list[Any]:
        confirm = HeaderButton(CONFIRM, reverse("crisis_contacts:confirm"), icon_name="check")
        return [*super().header_more_buttons, *([confirm] if self.request.user.has_perm(CHANGE_PERMISSION) else [])]


class ConfirmOnSaveMixin:
    """Mark a contact as confirmed by the user who saves it."""

    request: HttpRequest
    form: Any

    def save_instance(self) -> CrisisContact:
        self.form.instance.confirmed_on = settable_clock.today()
        self.form.instance.confirmed_by = self.request.user
        saved: CrisisContact = super().save_instance()  # type: ignore[misc]  # a mixin
        return saved


class CrisisContactCreateView(ConfirmOnSaveMixin, generic.CreateView):
    """Add a crisis contact."""


class CrisisContactEditView(ConfirmOnSaveMixin, generic.EditView):
    """Edit a crisis contact."""


class TaskView(ActionView):
    """A page under the contact list, for users who can change contacts."""

    model = CrisisContact
    header_icon = "warning"
    button = "Save"

    def get_crumbs(self) -> list[Crumb]:
        return [(CrisisContactViewSet.menu_label, reverse("crisis_contacts:index"))]


class ConfirmView(TaskView):
    """List the contacts for checking, and confirm them all."""

    template_name = "search/admin/crisis/contacts.html"
    page_title = CONFIRM
    button = "Confirm contacts"
    success_message = "Crisis contacts confirmed."

    def get_also_shown(self) -> dict[str, Any]:
        contacts = CrisisContact.objects.all()
        by_name: dict[str, Any] = {}
        for contact in contacts:
            by_name.setdefault(contact.name, []).append(contact)
        return by_name | {"list of contacts": [contact.name for contact in contacts]}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        contacts = CrisisContact.objects.select_related("confirmed_by")
        return super().get_context_data(
            contacts=contacts,
            errors=list(crisis_checks.validate_contacts(contacts, on=settable_clock.today())),
            **kwargs,
        )

    def run(self, **values: Any) -> None:
        CrisisContact.objects.confirm(by=self.by, on=settable_clock.today())


class LocalNumbersView(TaskView):
    page_title = ADD_LOCAL_NUMBERS
    form_class = LocalNumbersForm
    intro = (
        "Families see these numbers as soon as you save, so check each one first. "
        "Leave a number blank if you do not know it yet."
    )
    success_message = ""

    def get_blocking_errors(self) -> list[str]:
        if local_contacts.get_missing_slugs():
            return []
        return ["You have added all the local numbers. You can change them under Crisis contacts."]

    @transaction.atomic
    def submit(self, form: Any) -> None:
        for contact in form.add_contacts(by=self.by):
            messages.success(self.request, f"{contact.name} added.")


class InstructionsView(TaskView):
    page_title = EDIT_INSTRUCTIONS
    form_class = InstructionsForm
    intro = (
        f"Urgent help always starts with “{EMERGENCY_INSTRUCTION}” "
        "Your instruction for that kind of danger follows it, as soon as you save. "
        "Do not repeat or contradict it, and remember that a child may be reading."
    )
    success_message = "Instructions saved."

    @transaction.atomic
    def submit(self, form: Any) -> None:
        for theme in form.changed_data:
            row, _ = CrisisInstruction.objects.update_or_create(
                theme=theme, defaults={"text": form.cleaned_data[theme]}
            )
            log(row, "wagtail.edit")


class CrisisContactViewSet(StaffModelViewSet):
    model = CrisisContact
    name = "crisis_contacts"
    url_prefix = "crisis-contacts"
    icon = "warning"
    menu_label = "Crisis contacts"
    menu_order = 1
    add_to_settings_menu = True
    index_view_class = CrisisContactIndexView
    add_view_class = CrisisContactCreateView
    edit_view_class = CrisisContactEditView
    copy_view_enabled = False
    sort_order_field = "position"
    list_display = [
        "name",
        Column("phone", label="Phone", sort_key="phone", classname="phone-number"),
        "text",
        Column("theme_labels", label="Show for"),
        Column("confirmed", label="Confirmed"),
    ]
    edit_handler = ObjectList(
        [
            HelpPanel(CONFIRM_ON_SAVE_HELP),
            FieldPanel("name"),
            FieldPanel("text"),
            FieldPanel("phone"),
            FieldPanel("url"),
            FieldPanel("hours", help_text="Enter “Any time” for a 24-hour service."),
            FieldPanel("themes"),
        ],
        base_form_class=CrisisContactForm,
    )

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("confirm/", ConfirmView.as_view(), name="confirm"),
            path("local/", LocalNumbersView.as_view(), name="local"),
            path("instructions/", InstructionsView.as_view(), name="instructions"),
        ]
