"""Bulk actions on listings."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any, ClassVar
from uuid import UUID

from django import forms
from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import AnonymousUser
from django.core.exceptions import PermissionDenied
from django.db.models import Exists, OuterRef, prefetch_related_objects
from django.http import Http404, HttpRequest, HttpResponse
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils import timezone
from wagtail.admin import messages
from wagtail.admin.views.bulk_action import BulkAction
from wagtail.admin.widgets import AdminDateInput
from wagtail.admin.widgets.button import ListingButton
from wagtail.permissions import policy_registry

from localoffer.exceptions import ActionError
from localoffer.listings.actions.suspend import suspend
from localoffer.listings.admin.suspensions import SUSPEND, PrivateReasonForm
from localoffer.listings.edits import actions
from localoffer.listings.edits.consent import MAX_BASIS_LENGTH, contacts_without_consent
from localoffer.models import Contact, Flag, ImportPlan, Service, Status, Way
from localoffer.models.services.choices import TYPE_CHOICES
from localoffer.providers.form_fields import DayField
from localoffer.reviews.actions.confirm import confirm, find_bulk_blockers, get_last_staff_role
from localoffer.reviews.actions.flag import flag
from localoffer.reviews.admin.confirm import CONFIRM, ConfirmerForm
from localoffer.reviews.admin.flag import FLAG_LABEL, FlagForm
from localoffer.ui.forms import TermsField
from signpost import settable_clock
from signpost.transactions import batched


class StatusForm(forms.Form):
    status = forms.ChoiceField(choices=[("", "Choose a status"), *Status.choices])
    # The history's column limits the length.
    reason = forms.CharField(label="Reason", max_length=100, help_text="Saved in the history of each listing.")


class TypeForm(forms.Form):
    kind = forms.ChoiceField(
        label="Type",
        choices=TYPE_CHOICES,
        widget=forms.RadioSelect,
        help_text="What’s on shows activities, events and the sessions at a place to go.",
    )


class CategoriesForm(forms.Form):
    topics = TermsField("topic", label="Topics")
    needs = TermsField("need", label="Needs")

    def clean(self) -> dict[str, Any]:
        terms = [*self.cleaned_data.get("topics", ()), *self.cleaned_data.get("needs", ())]
        if not terms:
            raise forms.ValidationError("Select at least one topic or need.", code="required")
        return self.cleaned_data | {"terms": terms}


class ConsentForm(forms.Form):
    basis = forms.CharField(
        label="How they gave consent",
        max_length=MAX_BASIS_LENGTH,
        help_text="For example, “Each agreed to publication on the directory’s sign-up form”. This is not published.",
    )
    on = DayField(label="Date of consent", initial=settable_clock.today, may_be_past=True, widget=AdminDateInput)


class BulkConfirmForm(ConfirmerForm):
    opened = forms.CharField(widget=forms.HiddenInput, required=False)


class ListingBulkAction(BulkAction):
    """Base class for actions on the selected listings."""

    models: ClassVar = [Service]
    template_name = "localoffer/admin/listings/bulk_action.html"
    permission_required = "change"
    hint = ""
    next_url: str
    # These two are read by the view that handles "select all" for every list.
    index_url_name = "service:index"
    cannot_select_all = "This cannot be undone in one step, so select the listings one page at a time."

    @classmethod
    def get_queryset(cls, model: type[Service], object_ids: Iterable[str]) -> list[Service]:
        """Return the selected listings, or raise Http404 if there are none."""
        try:
            services = list(Service.objects.unmerged().filter(pk__in=[UUID(pk) for pk in object_ids]))
        except ValueError:
            services = []
        if not services:
            raise Http404
        return services

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.next_url == request.path:
            self.next_url = reverse(self.index_url_name)
        return super().dispatch(request, *args, **kwargs)

    @classmethod
    def is_allowed_for(cls, user: AbstractBaseUser | AnonymousUser) -> bool:
        """Return whether `user` can run this action. Permissions are per model, not per listing."""
        allowed: bool = policy_registry.get_by_type(Service).user_has_permission(user, cls.permission_required)
        return allowed

    @classmethod
    def button(cls) -> ListingButton:
        """Build the button as Wagtail does. Wagtail's own is shown regardless of permissions."""
        return ListingButton(
            cls.display_name,
            reverse("wagtail_bulk_action", args=["localoffer", "service", cls.action_type]),
            classname=" ".join(["bulk-action-btn", *cls.classes]),
            attrs={"aria-label": cls.aria_label, "data-bulk-action-button": ""},
        )

    def check_perm(self, obj: Service) -> bool:
        return self.is_allowed_for(self.request.user)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(title=self.display_name, **kwargs)

    def get_execution_context(self) -> dict[str, Any]:
        return {"by": self.request.user, "data": self.cleaned_form.cleaned_data}

    def get_success_message(self, num_parent_objects: int, num_child_objects: int) -> str | None:
        count = f"{num_parent_objects} listing{pluralize(num_parent_objects)}"
        return f"{self.display_name}: {count}."


def report_change(request: HttpRequest, plan: ImportPlan | None) -> None:
    """Say how many listings a bulk change affected, and offer to undo it."""
    if plan is None:
        messages.info(request, "None of the selected listings needed this change.")
        return
    text = f"{plan.place}. {plan.changed:,} listing{pluralize(plan.changed)} changed."
    if plan.unchanged:
        text += f" {plan.unchanged:,} did not need it."
    messages.success(request, text, buttons=[messages.button(reverse("imports:undo", args=[plan.pk]), "Undo")])


class UndoableBulkAction(ListingBulkAction):
    """Base class for changes that are recorded under Imports. They can apply to every listing in a filtered list."""

    cannot_select_all = ""

    def change(self, data: dict[str, Any], **selection: Any) -> ImportPlan | None:
        raise NotImplementedError

    def form_valid(self, form: forms.Form) -> HttpResponse:
        try:
            return super().form_valid(form)
        except ActionError as error:
            form.add_error(None, forms.ValidationError(str(error), code=error.code))
            return self.form_invalid(form)

    def prepare_action(self, objects: list[Service], objects_without_access: Any) -> None:
        if not self.is_allowed_for(self.request.user):
            raise PermissionDenied

    def execute_action(
        self, objects: list[Service], *, by: AbstractBaseUser, data: dict[str, Any], **kwargs: Any
    ) -> tuple[int, int]:
        plan = self.change(data, service_ids=[service.pk for service in objects], by=by)
        report_change(self.request, plan)
        changed = plan.changed if plan else 0
        return changed, 0

    def get_success_message(self, num_parent_objects: int, num_child_objects: int) -> None:
        """Leave the message to `execute_action`, because Wagtail's cannot have a button."""


class AddCategories(UndoableBulkAction):
    display_name = "Add topic or need"
    aria_label = "Add topic or need to the selected listings"
    action_type = "add_categories"
    form_class = CategoriesForm

    def change(self, data: dict[str, Any], **selection: Any) -> ImportPlan | None:
        return actions.change_terms(terms=data["terms"], **selection)


class RemoveCategories(UndoableBulkAction):
    display_name = "Remove topic or need"
    aria_label = "Remove topic or need from the selected listings"
    action_type = "remove_categories"
    form_class = CategoriesForm
    hint = "Only the ones that you tick are removed, not those under them."

    def change(self, data: dict[str, Any], **selection: Any) -> ImportPlan | None:
        return actions.change_terms(terms=data["terms"], remove=True, **selection)


class SetType(UndoableBulkAction):
    display_name = "Set type"
    aria_label = "Set type of the selected listings"
    action_type = "type"
    form_class = TypeForm

    def change(self, data: dict[str, Any], **selection: Any) -> ImportPlan | None:
        return actions.set_field(name="kind", value=data["kind"], **selection)


class ConsentBulkAction(UndoableBulkAction):
    """Base class that names the people affected beside each listing."""

    affects_public_contacts = False

    def annotate_items(self, items: list[Service]) -> list[Service]:
        for batch in batched(items, actions.BATCH_SIZE):
            prefetch_related_objects(batch, *actions.CONTACT_RELATIONS)
        return items

    def object_context(self, obj: Service) -> dict[str, Any]:
        people = [
            contact
            for contact in actions.get_personal_contacts(obj)
            if contact.is_public == self.affects_public_contacts
        ]
        return {"item": obj, "note": ", ".join(map(str, people)) or "no change"}


class RecordConsent(ConsentBulkAction):
    display_name = "Record consent"
    aria_label = "Record consent for the contacts of the selected listings"
    action_type = "consent"
    form_class = ConsentForm
    hint = (
        "These people’s names, phone numbers and email addresses will be published. Every one of them must have agreed."
    )

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        people = contacts_without_consent([row["item"].pk for row in context["items"]])
        once_agreed = Contact.history.filter(id=OuterRef("pk"), name=OuterRef("name"), agreed_on__isnull=False)
        return context | {"withdrawn": people.filter(Exists(once_agreed))}

    def change(self, data: dict[str, Any], **selection: Any) -> ImportPlan | None:
        return actions.publish_contacts(basis=data["basis"], on=data["on"], **selection)


class WithdrawConsent(ConsentBulkAction):
    display_name = "Withdraw consent"
    aria_label = "Withdraw consent for the contacts of the selected listings"
    action_type = "withdraw_consent"
    affects_public_contacts = True
    hint = "These people’s contact details will be hidden from the public."

    def change(self, data: dict[str, Any], **selection: Any) -> ImportPlan | None:
        return actions.hide_contacts(**selection)


class ChangeStatus(UndoableBulkAction):
    display_name = "Change status"
    aria_label = "Change the status of the selected listings"
    action_type = "status"
    form_class = StatusForm

    def change(self, data: dict[str, Any], **selection: Any) -> ImportPlan | None:
        return actions.set_field(name="status", value=data["status"], reason=data["reason"], **selection)


class ConfirmDetails(ListingBulkAction):
    display_name = CONFIRM
    aria_label = "Confirm details of the selected listings"
    action_type = "confirm"
    form_class = BulkConfirmForm
    hint = "Each listing will tell families that its details were confirmed today. Include only those that you checked."

    def get_initial(self) -> dict[str, Any]:
        # No method is chosen in advance, so that one click cannot claim a check that nobody made.
        return {"role": get_last_staff_role(self.request.user), "way": None, "opened": timezone.now().isoformat()}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        blockers = find_bulk_blockers([row["item"] for row in context["items"]])
        for row in context["items"]:
            if reason := blockers.get(row["item"]):
                row["note"] = f"will not be confirmed, because {reason}"
        return context

    def execute_action(
        self, objects: list[Service], *, by: AbstractBaseUser, data: dict[str, Any], **kwargs: Any
    ) -> tuple[int, int]:
        blockers = find_bulk_blockers(objects, opened=data["opened"])
        confirmer = self.cleaned_form.get_confirmer(by)
        for service in objects:
            if service not in blockers:
                confirm(service=service, confirmer=confirmer)
        if blockers:
            reasons = " ".join(f"“{service}”: {reason}." for service, reason in blockers.items())
            messages.warning(self.request, f"Not confirmed. {reasons}")
        return len(objects) - len(blockers), 0

    def get_success_message(self, num_parent_objects: int, num_child_objects: int) -> str | None:
        if not num_parent_objects:
            return None
        method = Way(self.cleaned_form.cleaned_data["way"]).label
        return f"{num_parent_objects} listing{pluralize(num_parent_objects)} confirmed {method}."


class FlagForChecking(ListingBulkAction):
    display_name = FLAG_LABEL
    aria_label = "Flag the selected listings for checking"
    action_type = "flag"
    form_class = FlagForm

    @classmethod
    def execute_action(cls, objects: list[Service], *, by: AbstractBaseUser, data: dict[str, str]) -> tuple[int, int]:
        for service in objects:
            flag(service=service, reason=Flag.Reason.DOUBTED, words=data["words"], by=by)
        return len(objects), 0


class SuspendNow(ListingBulkAction):
    """Suspend listings. Any that are already suspended keep their existing reason."""

    display_name = SUSPEND
    aria_label = "Suspend the selected listings now"
    action_type = "suspend"
    classes: ClassVar = {"serious"}
    permission_required = "suspend"
    form_class = PrivateReasonForm

    @classmethod
    def execute_action(cls, objects: list[Service], *, by: AbstractBaseUser, data: dict[str, str]) -> tuple[int, int]:
        for service in objects:
            with suppress(ActionError):
                suspend(service=service, reason=data["reason"], by=by)
        return len(objects), 0


BULK_ACTIONS = (
    AddCategories,
    RemoveCategories,
    SetType,
    RecordConsent,
    WithdrawConsent,
    ChangeStatus,
    ConfirmDetails,
    FlagForChecking,
    SuspendNow,
)


def get_bulk_action_buttons(user: AbstractBaseUser | AnonymousUser) -> list[ListingButton]:
    return [action.button() for action in BULK_ACTIONS if action.is_allowed_for(user)]
