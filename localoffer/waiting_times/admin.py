"""The screen on which an editor updates every service in the Waiting times table."""

from datetime import date
from functools import cached_property
from typing import Any, cast

from django import forms
from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.log_actions import log

from localoffer.lib.values.waits import MAX_WEEKS, mentions_length
from localoffer.listings.selectors import get_waiting_time_services, match_waits_to_check
from localoffer.models import GuidePage, Service
from localoffer.models.services.availability import get_wait_changes, read_availability
from localoffer.privacy.admin import warn_about_privacy
from localoffer.providers.form_fields import DayField
from localoffer.ui.views import BaseAdminView
from localoffer.waiting_times.suggestions import Suggestion, get_suggestions, link_services
from signpost import settable_clock
from signpost.forms.staff import StaffFormMixin
from signpost.screens.action_view import Crumb

_NOT_WEEKS = "Enter a whole number of weeks, such as 26. A year is 52 weeks."
TITLE = "Update waiting times"


class WaitingTimeForm(StaffFormMixin, forms.Form):
    waiting_weeks = forms.IntegerField(
        label="Wait in weeks",
        required=False,
        min_value=0,
        max_value=MAX_WEEKS,
        widget=forms.TextInput({"inputmode": "numeric"}),
        error_messages={"invalid": _NOT_WEEKS, "min_value": _NOT_WEEKS},
    )
    is_full = forms.BooleanField(label="Currently full", required=False)
    waiting_as_of = DayField(
        label="Date checked", may_be_past=True, required=False, widget=forms.DateInput(format="%d/%m/%Y")
    )
    is_checked_today = forms.BooleanField(label="Checked today", required=False)
    waiting_meanwhile = forms.CharField(
        label="Support while waiting", required=False, widget=forms.Textarea({"rows": 3})
    )
    wait_time = forms.CharField(label="Note about the wait", required=False, widget=forms.Textarea({"rows": 3}))
    guides = forms.TypedMultipleChoiceField(
        label="Show this wait in a guide", coerce=int, required=False, widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, data: QueryDict | None, *, service: Service, guides: list[GuidePage]) -> None:
        weeks = service.waiting_weeks
        # Families read "open" with no number as "Spaces available", so the editor must see it as no wait.
        if weeks is None and read_availability(service).has_no_wait:
            weeks = 0
        initial = {
            "waiting_weeks": weeks,
            "is_full": service.waiting_open is False,
            "waiting_as_of": service.waiting_as_of,
            "waiting_meanwhile": service.waiting_meanwhile,
            "wait_time": service.wait_time,
        }
        super().__init__(data, initial=initial, prefix=str(service.pk))
        self.service = service
        self.suggested_guides = guides
        cast(forms.ChoiceField, self.fields["guides"]).choices = [(guide.pk, guide.title) for guide in guides]

    def clean_waiting_as_of(self) -> date | None:
        day: date | None = self.cleaned_data["waiting_as_of"]
        if day and day > settable_clock.today() and "waiting_as_of" in self.changed_data:
            raise forms.ValidationError("Enter today’s date or an earlier one.", code="in_future")
        return day

    def clean(self) -> dict[str, Any] | None:
        cleaned = super().clean()
        if not self.errors:
            get_wait_changes(self.service, self.get_changes(), settable_clock.today())
        return cleaned

    def get_changes(self) -> dict[str, Any]:
        """Return the listing fields that the editor changed."""
        typed = ("waiting_weeks", "waiting_as_of", "waiting_meanwhile", "wait_time")
        changes = {name: self.cleaned_data[name] for name in typed if name in self.changed_data}
        has_new_wait = "waiting_weeks" in self.changed_data or "is_full" in self.changed_data
        if has_new_wait:
            changes["waiting_open"] = self._is_open()
        if self.cleaned_data["is_checked_today"] and not changes.get("waiting_as_of"):
            changes["waiting_as_of"] = settable_clock.today()
        return changes

    def _is_open(self) -> bool | None:
        if self.cleaned_data["is_full"]:
            return False
        # With no number, "open" would be shown to families as "Spaces available".
        if self.cleaned_data["waiting_weeks"] is None:
            return None
        return True


class WaitingTimesView(BaseAdminView, TemplateView):
    template_name = "localoffer/admin/waiting_times/index.html"
    page_title = TITLE
    model = Service
    permission_required = "change"

    def get_crumbs(self) -> list[Crumb]:
        return [("Listings", reverse("service:index"))]

    @cached_property
    def due_ids(self) -> set[object]:
        return set(Service.objects.filter(match_waits_to_check(settable_clock.today())).values_list("pk", flat=True))

    @cached_property
    def forms(self) -> list[WaitingTimeForm]:
        """A form for each service, starting with those that are due a check."""
        services = get_waiting_time_services().select_related("organization")
        ordered = sorted(services, key=lambda service: service.pk not in self.due_ids)
        forms = []
        for service in ordered:
            guides = [suggestion.guide for suggestion in self.suggestions if service in suggestion.services]
            forms.append(WaitingTimeForm(self.request.POST or None, service=service, guides=guides))
        return forms

    @cached_property
    def suggestions(self) -> list[Suggestion]:
        return [found for found in get_suggestions() if found.guide.permissions_for_user(self.user).can_edit()]

    def post(self, request: HttpRequest) -> HttpResponse:
        if not all(form.is_valid() for form in self.forms):
            messages.error(request, "The waiting times were not saved. Correct the errors below.")
            return self.get(request)
        changed = [form for form in self.forms if form.get_changes()]
        with transaction.atomic():
            for form in changed:
                self._save_wait(form)
        for suggestion in self.suggestions:
            self._link_services(suggestion.guide)
        if changed:
            messages.success(request, f"{len(changed)} waiting time{pluralize(len(changed))} saved.")
        elif not any(form.cleaned_data["guides"] for form in self.forms):
            messages.warning(request, "Nothing was changed. If a wait is still correct, tick “Checked today”.")
        for form in changed:
            warn_about_privacy(request, form.service)
        return redirect("service:waiting_times")

    def _save_wait(self, form: WaitingTimeForm) -> None:
        changes = form.get_changes()
        saved = _update_waiting_time(service=form.service, values=changes, by=self.user)
        if "waiting_weeks" in changes and "wait_time" not in changes and mentions_length(saved.wait_time):
            message = f"Check the note for {saved.name}. Families see it beside the new wait: “{saved.wait_time}”"
            messages.warning(self.request, message)

    def _link_services(self, guide: GuidePage) -> None:
        services = [form.service for form in self.forms if guide.pk in form.cleaned_data["guides"]]
        if not services:
            return
        try:
            link_services(guide=guide, services=services, by=self.user)
        except ValidationError as error:
            messages.error(self.request, f"No wait was added to a guide. {' '.join(error.messages)}")
            return
        if GuidePage.objects.live().filter(pk=guide.pk, has_unpublished_changes=False).exists():
            messages.success(self.request, f"“{guide.title}” now shows the wait.")
        else:
            messages.warning(self.request, f"“{guide.title}” will show the wait once its draft is published.")


@transaction.atomic
def _update_waiting_time(*, service: Service, values: dict[str, Any], by: AbstractBaseUser) -> Service:
    """Set the fields named in `values`, and return the listing. It does not confirm the rest of the listing."""
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    changes = values | get_wait_changes(locked, values, settable_clock.today())
    for name, value in changes.items():
        setattr(locked, name, value)
    locked.save_as(by, "Waiting time updated")
    log(locked, "wagtail.edit", user=by, content_changed=True)
    return locked
