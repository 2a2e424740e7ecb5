"""Forms for recording attendance at a meeting."""

from datetime import time, timedelta
from typing import Any

from django import forms
from django.db.models import QuerySet

from governance.models import Attendance, Meeting, Membership
from governance.rules import attendance
from governance.ui.base_forms import BaseActionForm
from governance.ui.fields import ClockInput, set_choices, set_queryset
from signpost.forms.staff import StaffFormMixin


class ApologiesForm(BaseActionForm):
    members = forms.ModelMultipleChoiceField(
        Membership.objects.none(),
        required=False,
        widget=forms.CheckboxSelectMultiple,
        label="Members who have sent apologies",
        help_text="Untick anyone who can now attend.",
    )

    def configure(self, about: Meeting) -> None:
        set_queryset(self, "members", attendance.members(about).order_by("person__name"))
        self.initial["members"] = [member.pk for member in attendance.members_with_apologies(about)]


class AttendanceForm(StaffFormMixin, forms.Form):
    """One member's row."""

    state = forms.ChoiceField(
        choices=[("", "Not recorded"), *Attendance.State.choices],
        widget=forms.RadioSelect(),
        initial="",
        required=False,
    )
    in_place_of = forms.ModelChoiceField(Membership.objects.none(), required=False, empty_label="No one")
    mode = forms.ChoiceField(choices=Attendance.Mode, initial=Attendance.Mode.IN_ROOM)
    arrived_at = forms.TimeField(required=False, widget=ClockInput())
    left_at = forms.TimeField(required=False, widget=ClockInput())
    # For a member who left and returned.
    back_at = forms.TimeField(required=False, widget=ClockInput())
    left_again_at = forms.TimeField(required=False, widget=ClockInput())

    def __init__(
        self,
        data: Any = None,
        *,
        membership: Membership,
        places: QuerySet[Membership],
        begins: time,
        recorded: Attendance | None = None,
        sent_apologies: bool = False,
    ) -> None:
        later = attendance.attendance_periods(recorded)[1:] if recorded else ()
        initial = {name: getattr(recorded, name, None) for name in self.base_fields} if recorded else {}
        initial |= {"back_at": later[0].arrived, "left_again_at": later[0].left} if later else {}
        if sent_apologies:
            initial.setdefault("state", Attendance.State.APOLOGIES)
        super().__init__(data, prefix=f"member-{membership.pk}", initial=initial)
        self.membership = membership
        self.begins = begins
        # No attendance has been recorded for this member yet.
        self.is_first = recorded is None
        self.later = later
        set_queryset(self, "in_place_of", places)
        self.fields["in_place_of"].disabled = not membership.substitute
        if recorded:  # a recorded state can be changed but not cleared
            set_choices(self, "state", Attendance.State.choices)
        for name, label in _ARIA_LABELS.items():
            self.fields[name].widget.attrs["aria-label"] = f"{membership.person}: {label}"

    def clean(self) -> dict[str, Any]:
        arrived = self.cleaned_data.get("arrived_at")
        left = self.cleaned_data.get("left_at")
        if arrived and left and self._since_start(left) <= self._since_start(arrived):
            self.add_error(
                "left_at",
                forms.ValidationError(
                    f"{self.membership.person} left before they arrived. Check the times.", code="left_before_arrival"
                ),
            )
        if self.cleaned_data.get("left_again_at") and not self.cleaned_data.get("back_at"):
            self.add_error(
                "back_at",
                forms.ValidationError(
                    f"{self.membership.person} left a second time. Enter the time they returned.", code="required"
                ),
            )
        return self.cleaned_data

    def _since_start(self, at: time) -> timedelta:
        """Return the time since the meeting started, which orders times correctly past midnight."""
        return attendance.since_start(at, self.begins)

    @property
    def action_kwargs(self) -> dict[str, Any]:
        """The arguments for `record_attendance()`. Any returns after the first, which this form cannot edit, are
        preserved.
        """
        values = dict(self.cleaned_data)
        back = values.pop("back_at")
        left_again = values.pop("left_again_at")
        online = values["mode"] == Attendance.Mode.ONLINE
        first = (attendance.AttendancePeriod(back, left_again, online),) if back else ()
        return values | {"came_back": (*first, *self.later[1:])}

    @property
    def has_details(self) -> bool:
        """Whether the member joined online, or has arrival or departure times."""
        times = ("arrived_at", "left_at", "back_at", "left_again_at")
        return self["mode"].value() == Attendance.Mode.ONLINE or any(self[name].value() for name in times)

    @property
    def has_a_vote(self) -> bool:
        """Whether the row counts towards the quorum: a voting member, or a substitute for one."""
        if self.membership.substitute:
            return self.cleaned_data["in_place_of"] is not None
        return self.membership.voting


# Column names for screen readers.
_ARIA_LABELS = {
    "in_place_of": "substituting for",
    "mode": "in person or online",
    "arrived_at": "arrived at",
    "left_at": "left at",
    "back_at": "returned at",
    "left_again_at": "left again at",
}


def attendance_forms(meeting: Meeting, data: Any = None) -> list[AttendanceForm]:
    """Return a form for each member of the body on the day of the meeting."""
    recorded = {record.membership_id: record for record in meeting.attendance.all()}
    with_apologies = set(attendance.members_with_apologies(meeting))
    places = attendance.voting_seats(meeting).order_by("person__name")
    return [
        AttendanceForm(
            data,
            membership=membership,
            places=places,
            begins=attendance.begins_at(meeting),
            recorded=recorded.get(membership.pk),
            sent_apologies=membership in with_apologies,
        )
        for membership in attendance.members(meeting).order_by("person__name")
    ]
