"""The forms' views for a body's terms of reference, appointments and members."""

from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.urls import reverse

from governance.bodies.actions import appointments, base, memberships, terms
from governance.bodies.admin.access import report_access_problems
from governance.bodies.admin.forms import (
    AmendMemberForm,
    AmendTermsForm,
    AmendVoteForm,
    AppointmentForm,
    CorrectHolderForm,
    EndForm,
    MembershipForm,
    PublishingForm,
    TermsForm,
)
from governance.models import Appointment, Body, Membership, Terms
from governance.ui.action_view import GovernanceActionView
from governance.ui.buttons.base import Actions, RecordActionView
from signpost.screens.action_view import Crumb

DATED: dict[str, Any] = {"terms": Terms, "appointment": Appointment, "membership": Membership}


class BodyView(GovernanceActionView):
    model = Body
    button = "Save"

    @property
    def body(self) -> Body:
        return self.object

    def get_blocking_errors(self) -> list[str]:
        return base.validate_register_access(body=self.body, by=self.by)

    def get_crumbs(self) -> list[Crumb]:
        return [
            ("Committees and boards", reverse("governance_bodies_modeladmin_index")),
            (str(self.body), reverse("governance_bodies_modeladmin_inspect", args=[self.body.pk])),
        ]


class AgreeTermsView(BodyView):
    """Add new terms of reference, prefilled from the previous ones."""

    form_class = TermsForm
    page_title = "New terms of reference for the {object}"

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"body": self.body, "before": self.body.terms.order_by("valid_from").last()}

    def submit(self, form: Any) -> Terms:
        return terms.agree_terms(body=self.body, by=self.by, quorum_rule=form.rule, **form.agreed)


class AppointView(BodyView):
    form_class = AppointmentForm
    page_title = "New appointment to the {object}"

    @transaction.atomic
    def run(self, **values: Any) -> None:
        appointment = appointments.appoint(body=self.body, by=self.by, **values)
        report_access_problems(self.request, [appointment])


class SeatMemberView(BodyView):
    form_class = MembershipForm
    page_title = "New member of the {object}"

    @transaction.atomic
    def run(self, **values: Any) -> None:
        membership = memberships.seat_member(body=self.body, by=self.by, **values)
        report_access_problems(self.request, [membership])


class EndView(BodyView):
    """Set the end date of terms of reference, an appointment or a membership."""

    subject = "dated"
    form_class = EndForm
    action = staticmethod(appointments.end)
    page_title = "Set end date: {object}"

    @property
    def body(self) -> Body:
        return self.object.body

    def get_queryset(self) -> QuerySet[Any]:
        return DATED[self.kwargs["kind"]].objects.filter(body__isnull=False)


class CorrectHolderView(RecordActionView):
    page_title = "Correct the person named"
    form_class = CorrectHolderForm
    action = staticmethod(appointments.reassign)
    validator = staticmethod(appointments.validate_reassignment)
    subject = "held"
    success_message = "Corrected. The previous entry was: {object}."


class AmendMemberView(RecordActionView):
    page_title = "Edit public details"
    form_class = AmendMemberForm
    action = staticmethod(memberships.amend_member)
    validator = staticmethod(memberships.validate_member_amendment)
    success_message = "Updated: {object}."


class AmendVoteView(RecordActionView):
    page_title = "Correct voting rights"
    form_class = AmendVoteForm
    action = staticmethod(memberships.amend_vote)
    validator = staticmethod(memberships.validate_vote_amendment)
    success_message = "Updated: {object}."


class AmendTermsView(RecordActionView):
    page_title = "Correct terms of reference"
    form_class = AmendTermsForm
    action = staticmethod(terms.amend_terms)
    validator = staticmethod(terms.validate_terms_amendment)
    subject = "mistaken"
    success_message = "Updated: {object}."


class ChangePublishingView(RecordActionView):
    page_title = "Change when decisions become public"
    form_class = PublishingForm
    action = staticmethod(terms.change_publishing)
    validator = staticmethod(terms.validate_publishing_change)
    success_message = "Updated: {object}."


ACTIONS: Actions = {
    "appointment": {"correct-person": CorrectHolderView},
    "membership": {"correct-person": CorrectHolderView, "edit": AmendMemberView, "vote": AmendVoteView},
    "terms": {"edit": AmendTermsView, "publishing": ChangePublishingView},
}
