"""The set-up list, and the screens of its own steps."""

from typing import Any

from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.urls import reverse, reverse_lazy
from django.views.decorators.http import require_http_methods, require_safe
from wagtail.admin.auth import permission_required, user_passes_test
from wagtail.log_actions import log

from cms.appointments.views import InvitingView
from cms.bootstrap.area import configure_area
from cms.launch.onboarding import actions, permissions
from cms.launch.onboarding.actions import create_boards
from cms.launch.onboarding.checklist import get_parts
from cms.launch.onboarding.forms import DETAILS, BoardsForm, CouncilForm
from cms.launch.onboarding.going_live import search_common_questions
from cms.launch.onboarding.steps import COUNCIL_TITLE, Section, get_allowed_sections
from cms.models import SiteSettings, User
from localoffer.models import OfferSettings, SchoolTerm
from search.models import CouncilArea
from signpost.screens.action_view import ActionView, Crumb, build_breadcrumbs

TITLE = "Set up your site"


@permission_required("cms.change_sitesettings")
@require_safe
def area(request: HttpRequest) -> HttpResponse:
    return _render(request, "area", "Load your area’s postcodes", area=CouncilArea.objects.first())


@user_passes_test(permissions.can_read_list)
@require_http_methods(["GET", "HEAD", "POST"])
def launch(request: Any) -> HttpResponse:
    can_finish = permissions.can_finish_list(request.user)
    if request.method == "POST":
        if not can_finish:
            raise PermissionDenied
        actions.set_finished(finished="finish" in request.POST, user=request.user)
        return redirect("wagtailadmin_home")
    questions = search_common_questions()
    parts = get_parts(request, questions)
    return _render(
        request,
        "launch",
        TITLE,
        parts=parts,
        remaining=sum(len(part.steps) - part.done for part in parts),
        questions=questions,
        can_finish=can_finish,
        is_finished=actions.is_finished(),
    )


def _render(request: HttpRequest, template: str, title: str, **context: Any) -> HttpResponse:
    context |= {"header_title": title, "breadcrumbs_items": build_breadcrumbs(title), "header_icon": "cog"}
    return render(request, f"wagtailadmin/onboarding/{template}.html", context)


class BoardsView(InvitingView):
    template_name = "wagtailadmin/onboarding/boards.html"
    page_title = "Set up boards and approval route"
    form_class = BoardsForm
    success_message = "The boards and the approval route have been created."
    success_url = reverse_lazy("onboarding:launch")

    def get_blocking_errors(self) -> list[str]:
        return permissions.validate_board_set_up(self.by)

    def save(self, form: BoardsForm) -> list[User]:
        return create_boards(boards=form.get_boards(), valid_from=form.cleaned_data["valid_from"], user=self.by)


class CouncilView(ActionView):
    template_name = "wagtailadmin/onboarding/council.html"
    page_title = COUNCIL_TITLE
    header_icon = "cog"
    form_class = CouncilForm
    button = "Save and continue"
    success_message = "Your council’s details have been saved."

    def user_has_permission(self, permission: str) -> bool:
        return bool(get_allowed_sections(self.request.user))

    def get_crumbs(self) -> list[Crumb]:
        return [(TITLE, reverse("onboarding:launch"))]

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
