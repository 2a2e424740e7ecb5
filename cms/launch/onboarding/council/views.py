"""The “Your council” screen."""

from typing import Any

from django.db import transaction
from django.http import HttpResponse, HttpResponseRedirect
from django.urls import reverse
from wagtail.log_actions import log

from cms.bootstrap.area import configure_area
from cms.launch.onboarding import views
from cms.launch.onboarding.council.forms import DETAILS, CouncilForm
from cms.launch.onboarding.council.selectors import TITLE, Section, get_allowed_sections
from cms.models import SiteSettings
from localoffer.models import OfferSettings, SchoolTerm
from signpost.screens.action_view import ActionView, Crumb


class CouncilView(ActionView):
    template_name = "wagtailadmin/onboarding/council.html"
    page_title = TITLE
    header_icon = "cog"
    form_class = CouncilForm
    button = "Save and continue"
    success_message = "Your council’s details have been saved."

    def user_has_permission(self, permission: str) -> bool:
        return bool(get_allowed_sections(self.request.user))

    def get_crumbs(self) -> list[Crumb]:
        return [(views.TITLE, reverse("onboarding:launch"))]

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"user": self.by}

    def form_valid(self, form: CouncilForm) -> HttpResponse:
        response = super().form_valid(form)
        if form.cleaned_data.get("add_starter_pages") and not form.errors:
            return HttpResponseRedirect(reverse("starter:add"), preserve_request=True)
        return response

    @transaction.atomic
    def submit(self, form: Any) -> None:
        values = form.cleaned_data
        if Section.DETAILS in form.sections:
            configure_area(name=values["area_name"])  # the site's name follows the area's
            self._save(SiteSettings.for_default_site(), {name: values[name] for name in DETAILS})
        if Section.MAILBOX in form.sections:
            self._save(OfferSettings.load(), {"safeguarding_email": values["safeguarding_email"]})
        form.add_contacts(by=self.by)
        for term in form.changed_terms:
            term.save()
            log(term, "wagtail.edit", user=self.by, content_changed=True)
        if values.get("confirm_terms"):
            SchoolTerm.objects.confirm()

    def _save(self, record: Any, values: dict[str, Any]) -> None:
        for name, value in values.items():
            setattr(record, name, value)
        record.save()
        log(record, "wagtail.edit", user=self.by)
