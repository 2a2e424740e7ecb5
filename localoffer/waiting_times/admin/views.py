"""One screen for all the services in the Waiting times table."""

from functools import cached_property

from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin import messages

from localoffer.lib.values.waits import mentions_length
from localoffer.listings.waits import get_waiting_time_services
from localoffer.models import GuidePage, Service
from localoffer.privacy.admin import warn_about_privacy
from localoffer.ui.views import BaseAdminView
from localoffer.waiting_times.actions import update_waiting_time
from localoffer.waiting_times.admin.forms import WaitingTimeForm
from localoffer.waiting_times.reminders import match_waits_to_check
from localoffer.waiting_times.suggestions import Suggestion, get_suggestions, link_services
from signpost import settable_clock
from signpost.screens.action_view import Crumb

TITLE = "Update waiting times"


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
        saved = update_waiting_time(service=form.service, values=changes, by=self.user)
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
