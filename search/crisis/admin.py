"""Admin views for editing and confirming crisis contacts, and for the instructions shown with them."""

from typing import Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, HelpPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import HeaderButton
from wagtail.log_actions import log

from search.crisis import checks as crisis_checks
from search.crisis import local_contacts
from search.crisis.local_contacts import LOCAL_CONTACTS, build_contact, get_missing_slugs
from search.crisis.theme_help import EMERGENCY_INSTRUCTION, get_instructions
from search.lib.placeholders import reject_placeholder
from search.models import CrisisContact, CrisisInstruction, CrisisTheme
from signpost import settable_clock
from signpost.inputs.phone import clean_phone_field, validate_phone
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


class CrisisContactForm(WagtailAdminModelForm):
    themes = forms.MultipleChoiceField(
        label="Show for",
        choices=CrisisTheme.choices,
        widget=forms.CheckboxSelectMultiple,
        required=False,
        help_text="Search shows 999, the contacts that you added, then the first four national ones. "
        "The urgent help page shows every contact.",
    )

    def clean_phone(self) -> str:
        return clean_phone_field(self, "phone")


class LocalNumbersForm(forms.Form):
    """A number and opening hours for each local contact that the site lacks."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.slugs = get_missing_slugs()
        for slug in self.slugs:
            name = LOCAL_CONTACTS[slug][0]
            self.fields[f"{slug}-phone"] = forms.CharField(
                label=f"{name}: phone number",
                max_length=30,
                required=False,
                validators=[validate_phone, reject_placeholder],
            )
            self.fields[f"{slug}-hours"] = forms.CharField(
                label=f"{name}: opening hours", max_length=100, required=False
            )

    def clean(self) -> None:
        for slug in self.slugs:
            if self.cleaned_data.get(f"{slug}-hours") and self.cleaned_data.get(f"{slug}-phone") == "":
                self.add_error(f"{slug}-phone", forms.ValidationError("Enter the phone number.", code="required"))

    def add_contacts(self, *, by: Any) -> list[CrisisContact]:
        """Save a contact, confirmed today, for each number that was entered."""
        added = []
        for slug in self.slugs:
            if phone := self.cleaned_data[f"{slug}-phone"]:
                contact = build_contact(slug)
                contact.phone = phone
                contact.hours = self.cleaned_data[f"{slug}-hours"]
                contact.confirmed_on = settable_clock.today()
                contact.confirmed_by = by
                contact.save()
                log(contact, "wagtail.create")
                added.append(contact)
        return added


class InstructionsForm(forms.Form):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for theme, text in get_instructions().items():
            self.initial[theme] = text
            self.fields[theme] = forms.CharField(
                label=theme.label,
                max_length=300,
                widget=forms.Textarea({"rows": 3}),
                validators=[reject_placeholder],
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
        Column("text", label="Description", sort_key="text", classname="on-wide-screens"),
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
