"""The screens that add members and officers."""

from collections.abc import Sequence
from typing import Any

from django.conf import settings
from django.db import transaction
from django.urls import reverse, reverse_lazy
from wagtail.admin import messages

from cms.accounts import emails
from cms.appointments import permissions
from cms.appointments.actions import NewPerson, add_people, appoint_officer, end_appointment, get_current_appointments
from cms.appointments.forms import AddPersonForm, EndAppointmentForm, OfficerForm, PastePeopleForm
from cms.models import User
from governance.bodies.admin.access import report_access_problems
from governance.core.permissions import PERMISSION
from signpost.screens.action_view import ActionView, Crumb


class AccountActionView(ActionView):
    """The actor is an account, because a new site has no people yet. Each action says who can run it."""

    header_icon = "cog"

    def user_has_permission(self, permission: str) -> bool:
        return self.request.user.has_perm(PERMISSION)


class InvitingView(AccountActionView):
    """A screen whose action may create accounts, which are then invited."""

    def save(self, form: Any) -> list[User]:
        """Call the action, and return the new accounts."""
        raise NotImplementedError

    @transaction.atomic
    def submit(self, form: Any) -> list[str]:
        """Return the addresses that were invited."""
        accounts = self.save(form)
        if accounts and not settings.CAN_SEND_EMAIL:
            messages.error(self.request, emails.NOT_SET_UP)
            return []
        for account in accounts:
            emails.send_password_link(account)
        return [account.email for account in accounts]

    def get_success_message(self) -> str:
        if self.result:
            return f"{self.success_message} We have emailed an invitation to {', '.join(self.result)}."
        return self.success_message


class AddPersonView(InvitingView):
    template_name = "wagtailadmin/appointments/people.html"
    page_title = "Add member or officer"
    form_class: type[Any] = AddPersonForm
    success_message = "Members and officers updated."
    other = ("Paste a list instead", reverse_lazy("appointments:paste-people"))

    def get_blocking_errors(self) -> list[str]:
        return permissions.validate_adding_people(self.by)

    def get_initial(self) -> dict[str, Any]:
        return {"body": self.request.GET.get("body")}

    def get_people(self, form: Any) -> Sequence[NewPerson]:
        return [form.get_person()]

    def save(self, form: Any) -> list[User]:
        body = form.cleaned_data["body"]
        valid_from = form.cleaned_data["valid_from"]
        before = {*body.appointments.all(), *body.memberships.all()}
        accounts = add_people(body=body, people=self.get_people(form), valid_from=valid_from, user=self.by)
        after = [*body.appointments.all(), *body.memberships.all()]
        report_access_problems(self.request, [held for held in after if held not in before])
        self.success_url = reverse("governance_bodies_modeladmin_inspect", args=[body.pk])
        return accounts


class PastePeopleView(AddPersonView):
    page_title = "Add members and officers"
    form_class = PastePeopleForm
    other = ("Add one person instead", reverse_lazy("appointments:add-person"))

    def get_people(self, form: Any) -> Sequence[NewPerson]:
        return list(form.cleaned_data["people"])


class OfficersView(InvitingView):
    template_name = "wagtailadmin/appointments/officers.html"
    page_title = "Statutory officers"
    button = "Appoint officer"
    form_class = OfficerForm
    success_message = "The officer has been appointed."
    success_url = reverse_lazy("appointments:officers")

    def get_blocking_errors(self) -> list[str]:
        return permissions.validate_appointing_officers(self.by)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        appointments = [] if self.blocking_errors else get_current_appointments()
        return super().get_context_data(appointments=appointments, **kwargs)

    def save(self, form: OfficerForm) -> list[User]:
        return appoint_officer(details=NewPerson(**form.cleaned_data), user=self.by)


class EndAppointmentView(AccountActionView):
    http_method_names = ["post"]
    page_title = "End appointment"
    form_class = EndAppointmentForm
    success_message = (
        "Their role has been removed. The post lasts until midnight on its end date. To stop all access now, "
        "deactivate the account in Settings > Users."
    )

    def get_crumbs(self) -> list[Crumb]:
        return [(OfficersView.page_title, reverse("appointments:officers"))]

    def run(self, **values: Any) -> None:
        end_appointment(**values, user=self.by)
