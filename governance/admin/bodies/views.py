"""Views for a body's terms of reference, appointments and members. Each calls an action that writes to the ledger."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.forms import Form
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse

from governance.admin.base import form_view, get_blocking_errors, render_admin, run_action
from governance.admin.bodies.access import report_access_problems
from governance.admin.bodies.forms import AppointmentForm, EndForm, MembershipForm, TermsForm
from governance.bodies.actions import appointments, base, memberships, terms
from governance.models import Appointment, Body, Membership, Person, Terms

DATED: dict[str, Any] = {"terms": Terms, "appointment": Appointment, "membership": Membership}


@form_view
def agree_terms(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Add new terms of reference, prefilled from the previous ones."""
    body = get_object_or_404(Body, pk=pk)
    terms_form = TermsForm(request.POST or None, body=body, before=body.terms.order_by("valid_from").last())
    return _handle_form(request, by, body, terms_form, f"New terms of reference for the {body}", _agree)


@form_view
def appoint(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Appoint a person to a post at a body."""
    body = get_object_or_404(Body, pk=pk)
    appointment_form = AppointmentForm(request.POST or None)
    return _handle_form(
        request, by, body, appointment_form, f"New appointment to the {body}", partial(_appoint, request)
    )


@form_view
def seat_member(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Add a member to a body."""
    body = get_object_or_404(Body, pk=pk)
    membership_form = MembershipForm(request.POST or None)
    return _handle_form(request, by, body, membership_form, f"New member of the {body}", partial(_seat, request))


@form_view
def end(request: HttpRequest, by: Person | None, kind: str, pk: int) -> HttpResponse:
    """Set the end date of terms of reference, an appointment or a membership."""
    dated = get_object_or_404(DATED[kind].objects.select_related("body"), pk=pk, body__isnull=False)
    return _handle_form(
        request, by, dated.body, EndForm(request.POST or None), f"Set end date: {dated}", partial(_end, dated)
    )


def _agree(body: Body, terms_form: Any, by: Person) -> Terms:
    return terms.agree_terms(body=body, by=by, quorum_rule=terms_form.rule, **terms_form.agreed)


def _appoint(request: HttpRequest, body: Body, bound_form: Form, by: Person) -> Appointment:
    appointment = appointments.appoint(body=body, by=by, **bound_form.cleaned_data)
    report_access_problems(request, [appointment])
    return appointment


def _seat(request: HttpRequest, body: Body, bound_form: Form, by: Person) -> Membership:
    membership = memberships.seat_member(body=body, by=by, **bound_form.cleaned_data)
    report_access_problems(request, [membership])
    return membership


def _end(dated: Any, body: Body, bound_form: Form, by: Person) -> Any:
    appointments.end(dated=dated, by=by, **bound_form.cleaned_data)
    return dated


def _handle_form(
    request: HttpRequest,
    by: Person | None,
    body: Body,
    bound_form: Form,
    title: str,
    save: Callable[[Body, Any, Any], Any],
) -> HttpResponse:
    """Save a valid form and redirect to the body, or show the form."""
    body_url = reverse("governance_bodies_modeladmin_inspect", args=[body.pk])
    is_valid = by is not None and bound_form.is_valid()
    if is_valid and run_action(request, "Saved.", partial(save, body, bound_form, by)):
        return redirect(body_url)
    crumbs = ("Committees and boards", reverse("governance_bodies_modeladmin_index")), (str(body), body_url)
    errors = get_blocking_errors(base.validate_register_access, body=body, by=by)
    return render_admin(request, "form", title, *crumbs, form=bound_form, blocking_errors=errors, button="Save")
