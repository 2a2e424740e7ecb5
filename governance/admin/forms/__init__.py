"""Admin forms. They check the format of the input; the actions' validation functions decide what is allowed."""

from governance.admin.forms.agenda_items import ItemForms
from governance.admin.forms.attendance import AttendanceForm, attendance_forms
from governance.admin.forms.bodies import AppointmentForm, EndForm, MembershipForm, TermsForm
from governance.admin.forms.editions import SelectMeetingForm, DocumentForm, EditionForm, RouteForm
from governance.admin.forms.fields import ClockInput, DayInput, textarea, set_queryset, set_choices
from governance.admin.forms.ledger import LedgerFilter
from governance.admin.forms.meetings import AgendaItemForm, MeetingForm

__all__ = [
    "AgendaItemForm",
    "SelectMeetingForm",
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
    "TermsForm",
    "attendance_forms",
    "textarea",
    "set_queryset",
    "set_choices",
]
