"""Admin forms. They check the format of the input; the actions' validation functions decide what is allowed."""

from governance.admin.forms.agenda_items import ItemForms
from governance.admin.forms.attendance import AttendanceForm, attendance_forms
from governance.admin.forms.bodies import AppointmentForm, EndForm, MembershipForm, TermsForm
from governance.admin.forms.editions import DocumentForm, EditionForm, RouteForm, SelectMeetingForm
from governance.admin.forms.fields import ClockInput, DayInput, set_choices, set_queryset, textarea
from governance.admin.forms.ledger import LedgerFilter
from governance.admin.forms.meetings import AgendaItemForm, MeetingForm

__all__ = [
    "AgendaItemForm",
    "AppointmentForm",
    "AttendanceForm",
    "ClockInput",
    "DayInput",
    "DocumentForm",
    "EditionForm",
    "EndForm",
    "ItemForms",
    "LedgerFilter",
    "MeetingForm",
    "MembershipForm",
    "RouteForm",
    "SelectMeetingForm",
    "TermsForm",
    "attendance_forms",
    "set_choices",
    "set_queryset",
    "textarea",
]
