"""Views for the steps of the set-up checklist."""

from collections.abc import Callable, Sequence
from http import HTTPStatus
from typing import Any

from django.conf import settings
from django.db import transaction
from django.forms import Form
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from wagtail.admin import messages
from wagtail.admin.auth import permission_required, user_passes_test

from cms.accounts import emails
from cms.models import User
from cms.onboarding import completion, permissions
from cms.onboarding.actions.boards import create_boards
from cms.onboarding.actions.officers import appoint_officer, end_appointment, get_current_appointments
from cms.onboarding.actions.people import NewPerson, add_people
from cms.onboarding.forms import AddPersonForm, BoardsForm, EndAppointmentForm, OfficerForm, PastePeopleForm
from cms.onboarding.launch import get_launch_steps
from cms.onboarding.questions import search_common_questions
from cms.starter.permissions import can_manage as can_manage_pages
from governance.admin.bodies.access import report_access_problems
from governance.exceptions import ActionError
from governance.permissions import PERMISSION
from search.models import CouncilArea

accepts_form = require_http_methods(["GET", "HEAD", "POST"])


@permission_required("cms.change_sitesettings")
@require_safe
def area(request: HttpRequest) -> HttpResponse:
    return _render(request, "area", "Load your area’s postcodes", area=CouncilArea.objects.first())


@permission_required(PERMISSION)
@accepts_form
def boards(request: Any) -> HttpResponse:
    form = BoardsForm(request.POST or None)
    errors = permissions.validate_board_set_up(request.user)

    def save() -> list[User]:
        return create_boards(
            partnership=form.get_board("partnership"),
            health=form.get_board("health"),
            others=form.get_other_bodies(),
            valid_from=form.cleaned_data["valid_from"],
            user=request.user,
        )

    if not errors and _submit(request, form, save, "The boards and the approval route have been created."):
        return redirect("wagtailadmin_home")
    return _render(request, "boards", "Set up boards and approval route", form=form, blocking_errors=errors)


@permission_required(PERMISSION)
@accepts_form
def add_person(request: HttpRequest) -> HttpResponse:
    form = AddPersonForm(request.POST or None, initial={"body": request.GET.get("body")})
    other = "Paste a list instead", reverse("onboarding:paste-people")
    return _add_people(request, form, lambda: [form.get_person()], "Add member or officer", other)


@permission_required(PERMISSION)
@accepts_form
def paste_people(request: HttpRequest) -> HttpResponse:
    form = PastePeopleForm(request.POST or None, initial={"body": request.GET.get("body")})
    other = "Add one person instead", reverse("onboarding:add-person")
    return _add_people(request, form, lambda: form.cleaned_data["people"], "Add members and officers", other)


@user_passes_test(permissions.can_use_launch_checklist)
@accepts_form
def launch(request: Any) -> HttpResponse:
    if request.method == "POST":
        completion.set_finished(finished="finish" in request.POST, user=request.user)
        return redirect("wagtailadmin_home")
    questions = search_common_questions()
    steps = get_launch_steps(request, questions)
    remaining = [step for step in steps if not step.is_done]
    return _render(
        request,
        "launch",
        "Launch checklist",
        steps=[step for step in steps if step.can_open],
        other_steps=[step for step in remaining if not step.can_open],
        remaining=len(remaining),
        questions=questions,
        can_import_site=can_manage_pages(request.user),
        is_finished=completion.is_finished(),
    )


@permission_required(PERMISSION)
@accepts_form
def officers(request: Any) -> HttpResponse:
    form = OfficerForm(request.POST or None)
    errors = permissions.validate_appointing_officers(request.user)

    def save() -> list[User]:
        return appoint_officer(details=NewPerson(**form.cleaned_data), user=request.user)

    if not errors and _submit(request, form, save, "The officer has been appointed."):
        return redirect("onboarding:officers")
    return _render(
        request,
        "officers",
        "Statutory officers",
        form=form,
        blocking_errors=errors,
        button="Appoint officer",
        appointments=get_current_appointments(),
    )


@permission_required(PERMISSION)
@require_POST
def end_officer_appointment(request: Any) -> HttpResponse:
    form = EndAppointmentForm(request.POST)
    if form.is_valid():
        try:
            end_appointment(appointment=form.cleaned_data["appointment"], user=request.user)
        except ActionError as error:
            messages.error(request, str(error))
        else:
            messages.success(
                request,
                "Their role has been removed. The post lasts until midnight on its end date. To stop all access now, "
                "deactivate the account in Settings > Users.",
            )
    return redirect("onboarding:officers")


def _add_people(
    request: Any, form: Form, get_people: Callable[[], Sequence[NewPerson]], title: str, other: tuple[str, str]
) -> HttpResponse:
    errors = permissions.validate_adding_people(request.user)

    def save() -> list[User]:
        data = form.cleaned_data
        body = data["body"]
        before = {*body.appointments.all(), *body.memberships.all()}
        accounts = add_people(body=body, people=get_people(), valid_from=data["valid_from"], user=request.user)
        after = [*body.appointments.all(), *body.memberships.all()]
        report_access_problems(request, [held for held in after if held not in before])
        return accounts

    if not errors and _submit(request, form, save, "Members and officers updated."):
        return redirect("governance_bodies_modeladmin_inspect", form.cleaned_data["body"].pk)
    return _render(request, "people", title, form=form, blocking_errors=errors, button=title, other=other)


def _submit(request: HttpRequest, form: Form, save: Callable[[], list[User]], success: str) -> bool:
    """Save a valid form and invite the new accounts. Return False if the form has errors to show."""
    if not form.is_valid():
        return False
    try:
        with transaction.atomic():
            accounts = save()
            for account in accounts:
                emails.send_password_link(account)
    except ActionError as error:
        for reason in error.reasons:
            form.add_error(None, reason)
        return False
    if accounts and settings.CAN_SEND_EMAIL:
        success += f" We have emailed an invitation to {', '.join(account.email for account in accounts)}."
    messages.success(request, success)
    if accounts and not settings.CAN_SEND_EMAIL:
        messages.error(request, emails.NOT_SET_UP)
    return True


def _render(request: HttpRequest, template: str, title: str, **context: Any) -> HttpResponse:
    crumbs = [{"label": "Home", "url": reverse("wagtailadmin_home")}, {"label": title, "url": ""}]
    context |= {"header_title": title, "breadcrumbs_items": crumbs, "header_icon": "cog"}
    status = HTTPStatus.UNPROCESSABLE_ENTITY if request.method == "POST" else HTTPStatus.OK
    return render(request, f"wagtailadmin/onboarding/{template}.html", context, status=status)
