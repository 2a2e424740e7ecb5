"""What an editor does to several listings at once, from their list. Each act asks why, and the history of every listing
says so."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any, ClassVar
from uuid import UUID

from django import forms
from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import AnonymousUser
from django.http import Http404
from django.urls import reverse
from wagtail.admin.views.bulk_action import BulkAction
from wagtail.admin.widgets.button import ListingButton
from wagtail.permissions import policy_registry

from localoffer.admin.suspensions import SUSPEND, PrivateReasonForm
from localoffer.exceptions import ActionError
from localoffer.listings.actions.suspend import suspend
from localoffer.models import Flag, Service, Status
from localoffer.reviews.actions.flag import flag
from localoffer.reviews.admin.flag import MAY_BE_WRONG, FlagForm


class ReasonForm(forms.Form):
    """`reason` is as long as a line of the history."""

    reason = forms.CharField(label="Reason", max_length=100, help_text="Saved in the history of each listing.")


class StatusForm(ReasonForm):
    status = forms.ChoiceField(choices=Status.choices)
    field_order = ["status", "reason"]


class BulkActionOnListings(BulkAction):
    """One act on those that were ticked; who may not do it reads which are left."""

    models: ClassVar = [Service]
    template_name = "localoffer/admin/listings/bulk_action.html"
    permission_required = "change"

    @classmethod
    def get_queryset(cls, model: type[Service], object_ids: Iterable[str]) -> list[Service]:
        """Those that are named. Raises Http404 where none is."""
        try:
            found = list(Service.objects.filter(pk__in=[UUID(each) for each in object_ids]))
        except ValueError:
            found = []
        if not found:
            raise Http404
        return found

    def get_all_objects_in_listing_query(self, parent_id: str | None) -> list[str]:
        """None: what stands on other pages of a list was not seen."""
        return []

    @classmethod
    def is_for(cls, user: AbstractBaseUser | AnonymousUser) -> bool:
        """Whether `user` may do it: what somebody may do to one listing they may do to all."""
        allowed: bool = policy_registry.get_by_type(Service).user_has_permission(user, cls.permission_required)
        return allowed

    @classmethod
    def button(cls) -> ListingButton:
        """As Wagtail's own, which it shows to everybody."""
        return ListingButton(
            cls.display_name,
            reverse("wagtail_bulk_action", args=["localoffer", "service", cls.action_type]),
            classname=" ".join(["bulk-action-btn", *cls.classes]),
            attrs={"aria-label": cls.aria_label, "data-bulk-action-button": ""},
        )

    def check_perm(self, obj: Service) -> bool:
        return self.is_for(self.request.user)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(title=self.display_name, **kwargs)

    def get_execution_context(self) -> dict[str, Any]:
        return {"by": self.request.user, "said": self.cleaned_form.cleaned_data}

    @classmethod
    def execute_action(
        cls, objects: list[Service], *, by: AbstractBaseUser, said: dict[str, str], **kwargs: Any
    ) -> tuple[int, int]:
        for service in objects:
            cls.act(service, by=by, said=said)
        return len(objects), 0

    @staticmethod
    def act(service: Service, *, by: AbstractBaseUser, said: dict[str, str]) -> None:
        raise NotImplementedError

    def get_success_message(self, num_parent_objects: int, num_child_objects: int) -> str:
        count = "1 listing" if num_parent_objects == 1 else f"{num_parent_objects} listings"
        return f"{self.display_name}: {count}."


class ChangeStatus(BulkActionOnListings):
    display_name = "Change status"
    aria_label = "Change the status of the selected listings"
    action_type = "status"
    form_class = StatusForm

    @staticmethod
    def act(service: Service, *, by: AbstractBaseUser, said: dict[str, str]) -> None:
        held = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
        held.status = said["status"]
        held._history_user, held._change_reason = by, said["reason"]
        held.save()


class SayMayBeWrong(BulkActionOnListings):
    display_name = MAY_BE_WRONG
    aria_label = "Flag the selected listings for checking"
    action_type = "flag"
    form_class = FlagForm

    @staticmethod
    def act(service: Service, *, by: AbstractBaseUser, said: dict[str, str]) -> None:
        flag(service=service, reason=Flag.Reason.DOUBTED, words=said["words"], by=by)


class SuspendNow(BulkActionOnListings):
    """Those that are suspended already, perhaps since the list was read, stay so with the reason they have."""

    display_name = SUSPEND
    aria_label = "Suspend the selected listings now"
    action_type = "suspend"
    classes: ClassVar = {"serious"}
    permission_required = "suspend"
    form_class = PrivateReasonForm

    @staticmethod
    def act(service: Service, *, by: AbstractBaseUser, said: dict[str, str]) -> None:
        with suppress(ActionError):
            suspend(service=service, reason=said["reason"], by=by)


BULK_ACTIONS = (ChangeStatus, SayMayBeWrong, SuspendNow)


def buttons_for(user: AbstractBaseUser | AnonymousUser) -> list[ListingButton]:
    """Those of the acts that `user` may do."""
    return [act.button() for act in BULK_ACTIONS if act.is_for(user)]
