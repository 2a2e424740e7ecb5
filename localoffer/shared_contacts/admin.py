"""The list of shared contacts, and one form for all those that the starter pages use."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.forms import ModelForm
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import HeaderButton
from wagtail.log_actions import log

from localoffer.models import SharedContact
from localoffer.shared_contacts.selectors import SOCIAL_CARE, get_entered_contact
from localoffer.shared_contacts.standard import CHILD_SAFEGUARDING, URGENT, StandardContact, get_standard_contacts
from localoffer.ui.views import BaseAdminView
from search.crisis import admin as crisis_admin
from search.crisis.local_contacts import build_contact
from search.models import CrisisContact
from signpost import settable_clock
from signpost.forms.staff import StaffModelForm
from signpost.inputs.phone import clean_phone_field
from signpost.screens.action_view import Crumb
from signpost.screens.viewsets import StaffModelViewSet

WAYS_TO_REACH = ("phone", "email", "url", "address", "crisis_contact")
CHANGE_PERMISSION = "localoffer.change_sharedcontact"


class SharedContactForm(StaffModelForm):
    """A standard contact may be left blank, because it has a fallback."""

    class Meta:
        model = SharedContact
        fields = ["name", "phone", "hours", "crisis_contact", "email", "url", "address"]
        help_texts = {"name": "Families can find this contact in search, even if no page shows it."}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.is_standard = self.instance.key in get_standard_contacts()
        if self.is_standard and self.instance.key not in URGENT:
            del self.fields["crisis_contact"]

    def clean_phone(self) -> str:
        return clean_phone_field(self, "phone")

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        if self.errors:
            return cleaned
        needs_details = cleaned["hours"] or not self.is_standard
        if needs_details and not any(map(cleaned.get, WAYS_TO_REACH)):
            message = "Enter a phone number, email address, website or postal address."
            self.add_error("phone", forms.ValidationError(message, code="required"))
        if cleaned.get("crisis_contact") and (cleaned["phone"] or cleaned["hours"]):
            message = "Choose a crisis contact or enter a number and hours, not both."
            self.add_error("crisis_contact", forms.ValidationError(message, code="two_numbers"))
        return cleaned


class CrisisNumberForm(StaffModelForm):
    phone = forms.CharField(
        label="Phone number",
        max_length=30,
        help_text="This is also a crisis contact, shown with urgent help. Saving a change confirms that it is correct.",
    )

    class Meta:
        model = CrisisContact
        fields = ["phone", "hours"]

    def clean_phone(self) -> str:
        return clean_phone_field(self, "phone")


@dataclass(frozen=True, slots=True)
class _Section:
    contact: StandardContact
    form: ModelForm

    @property
    def is_entered(self) -> bool:
        return get_entered_contact(self.contact.key) is not None


class StandardContactsView(BaseAdminView, TemplateView):
    template_name = "localoffer/admin/shared_contacts/standard.html"
    page_title = "Contacts for starter pages"
    header_icon = "mail"

    def get_crumbs(self) -> list[Crumb]:
        return [(SharedContactViewSet.menu_label, reverse("contacts:index"))]

    @cached_property
    def sections(self) -> list[_Section]:
        saved = SharedContact.objects.in_bulk()
        sections = []
        for key, contact in get_standard_contacts().items():
            if key != CHILD_SAFEGUARDING:
                instance = saved.get(key) or SharedContact(key=key, name=contact.name)
                sections.append(self._build_section(contact, SharedContactForm, instance))
            elif self.request.user.has_perm(crisis_admin.CHANGE_PERMISSION):
                number = CrisisContact.objects.filter(slug=SOCIAL_CARE).first() or build_contact(SOCIAL_CARE)
                sections.append(self._build_section(contact, CrisisNumberForm, number))
        return sections

    def _build_section(self, contact: StandardContact, form_class: type[ModelForm], instance: Any) -> _Section:
        form = form_class(
            self.request.POST or None,
            instance=instance,
            prefix=contact.key,
            empty_permitted=True,
            use_required_attribute=False,
        )
        return _Section(contact, form)

    def post(self, request: HttpRequest) -> HttpResponse:
        forms = [section.form for section in self.sections]
        if not all(form.is_valid() for form in forms):
            messages.error(request, "The contacts were not saved. Correct the errors below.")
            return self.get(request)
        with transaction.atomic():
            for form in forms:
                if form.has_changed():
                    self._save(form)
        messages.success(request, "Contacts saved.")
        return redirect("shared_contacts:edit")

    def _save(self, form: ModelForm) -> None:
        action = "wagtail.create" if form.instance._state.adding else "wagtail.edit"
        if isinstance(form, CrisisNumberForm):
            form.instance.confirmed_on = settable_clock.today()
            form.instance.confirmed_by = self.request.user
        log(form.save(), action, content_changed=True)


class SharedContactIndexView(generic.IndexView):
    @cached_property
    def header_buttons(self) -> list[Any]:
        buttons = list(super().header_buttons)
        if self.request.user.has_perm(CHANGE_PERMISSION):
            url = reverse("shared_contacts:edit")
            buttons.insert(0, HeaderButton("Enter contacts for starter pages", url, icon_name="edit"))
        return buttons


class SharedContactViewSet(StaffModelViewSet):
    model = SharedContact
    icon = "mail"
    menu_label = "Shared contacts"
    index_view_class = SharedContactIndexView
    copy_view_enabled = False
    list_display = ["name", "phone", "email"]

    def get_form_class(self, for_update: bool = False) -> type[SharedContactForm]:
        return SharedContactForm
