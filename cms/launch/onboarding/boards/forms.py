"""The form for setting up the boards."""

from dataclasses import replace
from typing import Any

from django import forms
from django.utils import timezone

from cms.appointments.actions import NewPerson
from cms.appointments.forms import SEATS, PeopleField, SeatQuestionsMixin, email_field, name_field
from cms.launch.onboarding.boards.actions import CALL_IN_DAYS, NewBoard
from governance.models import Body, LegalKind, Post, Seat
from governance.ui.fields import DayInput

BOARDS = {"partnership": "Partnership Board", "health": "Health and Wellbeing Board"}
OTHER_BODIES = {"scrutiny": LegalKind.SCRUTINY, "cabinet": LegalKind.INDIVIDUAL_MEMBER}


def _quorum_field() -> forms.IntegerField:
    return forms.IntegerField(
        label="Quorum", min_value=1, max_value=100, initial=3, help_text="How many voting members must be present."
    )


def _record_field() -> forms.ChoiceField:
    return forms.ChoiceField(
        label="Who keeps its record?",
        choices=[
            (Body.OfficialRecord.HERE, "Our clerk, in Signpost"),
            (Body.OfficialRecord.EXTERNAL, "Another team, such as Democratic Services in Modern.gov"),
        ],
        initial=Body.OfficialRecord.HERE,
        required=False,
        widget=forms.RadioSelect,
        help_text="If another team does, it needs no chair, members or quorum here. Your clerk enters what it decides.",
    )


class BoardsForm(SeatQuestionsMixin):
    valid_from = forms.DateField(
        label="Start date",
        widget=DayInput(),
        initial=timezone.localdate,
        help_text="Use an earlier date if you will record past meetings.",
    )
    lead_name = name_field()
    lead_email = email_field()
    clerk_name = name_field()
    clerk_email = email_field()

    partnership_name = forms.CharField(label="Board name", max_length=200, initial="SEND Partnership Board")
    partnership_record = _record_field()
    partnership_quorum = _quorum_field()
    partnership_chair_name = forms.CharField(label="Chair’s name", max_length=150)
    partnership_chair_email = forms.EmailField(label="Chair’s email address", max_length=254)
    partnership_chair_seat = forms.ChoiceField(label="Chair’s seat", choices=SEATS, initial=Seat.COUNCIL_OFFICER)
    partnership_members = PeopleField(label="Other members", required=False, source="Partnership Board, line")

    health_name = forms.CharField(label="Board name", max_length=200, initial="Health and Wellbeing Board")
    health_record = _record_field()
    health_quorum = _quorum_field()
    health_chair_name = forms.CharField(label="Chair’s name", max_length=150)
    health_chair_email = forms.EmailField(label="Chair’s email address", max_length=254)
    health_chair_seat = forms.ChoiceField(label="Chair’s seat", choices=SEATS, initial=Seat.COUNCILLOR)
    health_members = PeopleField(label="Other members", required=False, source="Health and Wellbeing Board, line")

    scrutiny_name = forms.CharField(
        label="Board name",
        max_length=200,
        required=False,
        initial="Children’s Services Scrutiny Board",
        help_text="Clear this if you do not want to record scrutiny.",
    )
    scrutiny_record = _record_field()
    scrutiny_members = PeopleField(label="Members and officers", required=False, source="Scrutiny board, line")

    cabinet_name = forms.CharField(
        label="Title",
        max_length=200,
        required=False,
        initial="Cabinet Member for Children’s Services",
        help_text=f"Clear this if your council has no cabinet. Decisions can be called in for {CALL_IN_DAYS} working days.",
    )
    cabinet_record = _record_field()
    cabinet_members = forms.CharField(label="Councillor’s name", max_length=150, required=False)
    cabinet_chair_email = forms.EmailField(
        label="Councillor’s email address",
        max_length=254,
        required=False,
        help_text="They will be invited to sign in, to respond to scrutiny and confirm their decisions.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # The fields that are hidden, and ignored, for a body that another team runs.
        self.run_here_fields = [
            name for name in self.fields if any(part in name for part in ("_quorum", "_members", "_chair_"))
        ]

    def _is_external(self, key: str) -> bool:
        return bool(self[f"{key}_record"].value() == Body.OfficialRecord.EXTERNAL)

    @property
    def sections(self) -> list[tuple[str, list[forms.BoundField]]]:
        legends = {"lead": "Lead officer (writes strategies)", "clerk": "Clerk (records meetings)", **BOARDS}
        legends |= {"scrutiny": "Scrutiny board (optional)", "cabinet": "Cabinet Member (optional)"}
        return [(legend, [field for field in self if field.name.startswith(key)]) for key, legend in legends.items()]

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        for name in self.run_here_fields:
            if self._is_external(name.partition("_")[0]):
                self.errors.pop(name, None)
                data.pop(name, None)
        emails = {name: value.lower() for name, value in data.items() if name.endswith("_email")}
        for name, email in emails.items():
            if any(emails.get(other) == email for other in ("lead_email", "clerk_email") if other != name):
                message = "The lead officer, the clerk and the chair must be different people."
                self.add_error(name, forms.ValidationError(message, code="same_person"))
        if data.get("valid_from") and data["valid_from"] > timezone.localdate():
            self.add_error("valid_from", forms.ValidationError("Enter today or an earlier date.", code="future_date"))
        if data.get("cabinet_chair_email") and not data.get("cabinet_members"):
            self.add_error("cabinet_members", forms.ValidationError("Enter the councillor’s name.", code="required"))
        names = [data.get(f"{key}_name", "").casefold() for key in (*BOARDS, *OTHER_BODIES)]
        for key in OTHER_BODIES:
            name = data.get(f"{key}_name", "")
            if name and names.count(name.casefold()) > 1:
                self.add_error(f"{key}_name", forms.ValidationError("Give each board its own name.", code="same_name"))
            elif not name and data.get(f"{key}_members"):
                message = "Fill this in, or remove the people below."
                self.add_error(f"{key}_name", forms.ValidationError(message, code="required"))
        return data

    def get_boards(self) -> list[NewBoard]:
        return [
            self._get_board("partnership", LegalKind.PARTNERSHIP),
            # A Health and Wellbeing Board is a council committee: Health and Social Care Act 2012, section 194.
            self._get_board("health", LegalKind.COUNCIL_COMMITTEE),
            *(self._get_other_body(key) for key in OTHER_BODIES if self.cleaned_data[f"{key}_name"]),
        ]

    def _get_board(self, key: str, kind: LegalKind) -> NewBoard:
        data = self.cleaned_data
        officers = [self._get_officer("lead", Post.LEAD_OFFICER), self._get_officer("clerk", Post.CLERK)]
        if self._is_external(key):
            return NewBoard(data[f"{key}_name"], kind, officers, is_recorded_elsewhere=True)
        chair = self._get_officer(f"{key}_chair", Post.CHAIR)
        chair = replace(chair, seat=data[f"{key}_chair_seat"], source=f"Chair of the {BOARDS[key]}")
        return NewBoard(data[f"{key}_name"], kind, [*officers, chair, *data[f"{key}_members"]], data[f"{key}_quorum"])

    def _get_other_body(self, key: str) -> NewBoard:
        data = self.cleaned_data
        people = [self._get_officer("clerk", Post.CLERK)]
        if key == "scrutiny":
            people += data.get("scrutiny_members", [])
        elif name := data.get("cabinet_members"):
            email = data.get("cabinet_chair_email", "")
            post = Post.CHAIR if email else ""
            people.append(NewPerson(name=name, seat=Seat.COUNCILLOR, post=post, email=email, source="Cabinet Member"))
        return NewBoard(data[f"{key}_name"], OTHER_BODIES[key], people, is_recorded_elsewhere=self._is_external(key))

    def _get_officer(self, prefix: str, post: Post) -> NewPerson:
        data = self.cleaned_data
        return NewPerson(name=data[f"{prefix}_name"], email=data[f"{prefix}_email"], post=post, source=post.label)
