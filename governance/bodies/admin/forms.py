"""Forms for committees, boards and people."""

from typing import Any

from django import forms
from django.utils.text import slugify

from governance.bodies.admin.model_admin import RegisterForm
from governance.models import COUNCIL_WIDE, Body, Document, Edition, LegalKind, Membership, Post, Seat, Terms
from governance.rules.terms_of_reference import EXECUTIVE_KINDS
from governance.ui.base_forms import BaseActionForm, PrefilledForm
from governance.ui.fields import ClockInput, DayInput, selectable_people

# admin.css hides fields with this attribute unless the selected type of body is subject to call-in.
CALL_IN_ATTRS = {"data-call-in-field": True}
_QUORUM_RULE_FIELDS = ("at_least", *(f"seat_{seat.value}" for seat in Seat))


class LegalKindSelect(forms.Select):
    """Marks the types of body whose decisions can be called in."""

    def create_option(self, name: str, value: Any, *args: Any, **kwargs: Any) -> dict[str, Any]:
        option = super().create_option(name, value, *args, **kwargs)
        option["attrs"]["data-has-call-in"] = value in EXECUTIVE_KINDS
        return option


def _publishing_field(*, required: bool) -> forms.ChoiceField:
    return forms.ChoiceField(
        choices=Terms.Publishing,
        initial=Terms.Publishing.CONFIRMED,
        required=required,
        label="Decisions become public",
        help_text="A decision that is waiting for confirmation also becomes public if you start its call-in period or "
        "publish the draft minutes. Corrections made before then are not announced.",
    )


class TermsForm(forms.Form):
    """A body's terms of reference for a period, including its type and quorum."""

    legal_kind = forms.ChoiceField(choices=LegalKind, widget=LegalKindSelect, label="Type of board or committee")
    valid_from = forms.DateField(widget=DayInput(), label="Start date")
    valid_to = forms.DateField(
        required=False, widget=DayInput(), label="End date", help_text="Leave blank if there is no end date."
    )
    quorum_setting = forms.ChoiceField(choices=Terms.Quorum, label="Quorum")
    at_least = forms.IntegerField(
        required=False, min_value=1, label="Minimum members present", help_text="Leave blank if there is no quorum."
    )
    clause = forms.CharField(
        max_length=200, required=False, help_text="The relevant clause, for example “paragraph 6”."
    )
    edition = forms.ModelChoiceField(
        Edition.objects.filter(document__kind=Document.Kind.TERMS),
        required=False,
        label="Terms of reference document",
        empty_label="Not held in Signpost",
    )
    deciding = forms.ChoiceField(choices=Terms.Deciding, initial=Terms.Deciding.NOT_RECORDED, label="Decision method")
    casting_vote = forms.BooleanField(
        required=False,
        label="The chair has a casting vote",
        help_text="By law, this always applies to a council committee.",
    )
    substitutes = forms.BooleanField(required=False, label="Substitutes allowed")
    confirming = forms.ChoiceField(
        choices=Terms.Confirming, initial=Terms.Confirming.CHAIR, label="Confirmation method"
    )
    publishing = _publishing_field(required=False)
    papers_days = forms.IntegerField(
        min_value=0,
        max_value=60,
        initial=5,
        label="Notice period for papers (clear days)",
        help_text="5 for a committee of the council (Local Government Act 1972, section 100B).",
    )
    call_in_days = forms.IntegerField(
        required=False,
        min_value=1,
        max_value=60,
        widget=forms.NumberInput(CALL_IN_ATTRS),
        label="Call-in period (working days)",
        help_text="Leave blank if decisions cannot be called in.",
    )
    call_in_until = forms.TimeField(
        required=False,
        widget=ClockInput(CALL_IN_ATTRS),
        label="Call-in deadline on the last day",
        help_text="Leave blank for the end of the day.",
    )
    call_in_members = forms.IntegerField(
        min_value=1,
        max_value=100,
        initial=3,
        widget=forms.NumberInput(CALL_IN_ATTRS),
        label="Signatures needed for a call-in",
    )

    def __init__(self, *args: Any, before: Terms | None = None, body: Body | None = None, **kwargs: Any) -> None:
        """Prefill from `before`, the previous terms, since most fields stay the same."""
        super().__init__(*args, **kwargs)
        for seat in Seat:
            label = f"Quorum must include: {seat.label}"
            self.fields[f"seat_{seat.value}"] = forms.IntegerField(required=False, min_value=1, label=label)
        if self.is_bound and self["legal_kind"].data not in EXECUTIVE_KINDS:
            self._ignore_call_in_fields()
        if before:
            self.initial = {**_terms_initial(before), **self.initial}
        if body and body.is_recorded_elsewhere:
            for name in ("quorum_setting", *_QUORUM_RULE_FIELDS, *Terms.PROCEDURE_FIELDS):
                self.fields.pop(name, None)

    def _ignore_call_in_fields(self) -> None:
        """Reset the hidden call-in fields, so that values left in them neither fail validation nor get saved."""
        data = self.data.copy()  # type: ignore[attr-defined]
        for name in ("call_in_days", "call_in_until", "call_in_members"):
            data[self.add_prefix(name)] = self.fields[name].initial or ""
        self.data = data

    def clean_publishing(self) -> str:
        return self.cleaned_data["publishing"] or self["publishing"].initial

    def clean(self) -> dict[str, Any]:
        values = self.cleaned_data
        if values.get("quorum_setting") == Terms.Quorum.RULE and not values.get("at_least"):
            self.add_error(
                "at_least",
                forms.ValidationError(
                    "Enter the minimum number of members, or choose another quorum option.", code="required"
                ),
            )
        return values

    @property
    def agreed(self) -> dict[str, Any]:
        """The cleaned data without the quorum rule's fields."""
        return {name: value for name, value in self.cleaned_data.items() if name not in _QUORUM_RULE_FIELDS}

    @property
    def rule(self) -> dict[str, Any]:
        """The quorum rule in its stored format, or an empty dict if there is none."""
        values = self.cleaned_data
        if values.get("quorum_setting") != Terms.Quorum.RULE:
            return {}
        among = [
            {"seat": seat.value, "at_least": least} for seat in Seat if (least := values.get(f"seat_{seat.value}"))
        ]
        return {"at_least": values["at_least"]} | ({"among_them": among} if among else {})


class AmendTermsForm(TermsForm, BaseActionForm):
    """Correct terms of reference that were entered wrongly."""

    intro = "The correction applies to the whole period of these terms. If the board has agreed a change, add new terms of reference instead."

    def __init__(self, *args: Any, about: Terms, **kwargs: Any) -> None:
        super().__init__(*args, before=about, body=about.body, about=about, **kwargs)
        self.initial = {**self.initial, "valid_from": about.valid_from, "valid_to": about.valid_to}

    def clean(self) -> dict[str, Any]:
        values = super().clean()
        if self.errors:
            return values
        agreed = self.agreed
        if "quorum_setting" in agreed:
            agreed["quorum"] = agreed.pop("quorum_setting")
            agreed["quorum_rule"] = self.rule
        return {"agreed": agreed}


class PublishingForm(PrefilledForm):
    intro = (
        "This applies to decisions and attendance that you record from now on. Anything that is public stays public."
    )

    publishing = _publishing_field(required=True)


NEW_PERSON_HELP_TEXT = "If the person is not listed, add them under People first."


def _terms_initial(terms: Terms) -> dict[str, Any]:
    """Return initial values from `terms`, without the dates, since new terms start later."""
    names = {"legal_kind", "edition", "deciding", "casting_vote", "substitutes", "confirming", "papers_days"}
    names |= {"clause", "publishing", "call_in_days", "call_in_until", "call_in_members"}
    among = {f"seat_{part['seat']}": part["at_least"] for part in terms.quorum_rule.get("among_them", [])}
    quorum_values = {"quorum_setting": terms.quorum, "at_least": terms.quorum_rule.get("at_least")} | among
    return {name: getattr(terms, name) for name in names} | quorum_values


class AppointmentForm(forms.Form):
    person = forms.ModelChoiceField(selectable_people(), help_text=NEW_PERSON_HELP_TEXT)
    post = forms.ChoiceField(choices=[choice for choice in Post.choices if choice[0] not in COUNCIL_WIDE])
    valid_from = forms.DateField(widget=DayInput(), label="Start date")
    valid_to = forms.DateField(
        required=False, widget=DayInput(), label="End date", help_text="Leave blank if there is no end date."
    )


class CorrectHolderForm(BaseActionForm):
    """Correct the person named in an appointment or membership."""

    person = forms.ModelChoiceField(selectable_people(), label="Correct person", help_text=NEW_PERSON_HELP_TEXT)


def _voting_field() -> forms.BooleanField:
    return forms.BooleanField(required=False, initial=True, label="Voting member (counts towards the quorum)")


def _substitute_field() -> forms.BooleanField:
    return forms.BooleanField(
        required=False,
        label="Substitute member",
        help_text="Votes and counts towards the quorum only when standing in for an absent member.",
    )


class MembershipForm(forms.Form):
    person = forms.ModelChoiceField(selectable_people(), help_text=NEW_PERSON_HELP_TEXT)
    seat = forms.ChoiceField(choices=Seat)
    post_title = forms.CharField(
        max_length=200, required=False, label="Job title", help_text="For example “Director of Education”."
    )
    voting = _voting_field()
    substitute = _substitute_field()
    public_form = forms.ChoiceField(
        choices=[("", "Default"), *Membership.PublicForm.choices],
        required=False,
        label="Shown to the public as",
        help_text="By default, minutes give a member’s name and organisation. Parent carers and young people stay anonymous.",
    )
    valid_from = forms.DateField(widget=DayInput(), label="Start date")
    valid_to = forms.DateField(
        required=False, widget=DayInput(), label="End date", help_text="Leave blank if there is no end date."
    )


class AmendMemberForm(PrefilledForm):
    """Edit how a member is shown to the public."""

    post_title = forms.CharField(
        max_length=200, required=False, label="Job title", help_text="For example “Director of Education”."
    )
    public_form = forms.TypedChoiceField(
        choices=Membership.PublicForm.choices, coerce=Membership.PublicForm, label="Shown to the public as"
    )


class AmendVoteForm(PrefilledForm):
    """Correct a member's voting rights."""

    voting = _voting_field()
    substitute = _substitute_field()


class EndForm(forms.Form):
    """Set the end date of terms of reference, an appointment or a membership."""

    on = forms.DateField(widget=DayInput(), label="End date")


class BodyForm(RegisterForm):
    slug = forms.SlugField(
        label="Web address",
        required=False,
        max_length=Body._meta.get_field("slug").max_length,
        help_text="The last part of the public URL, such as “send-board”. Leave blank to generate it from the name.",
    )
    official_record_url = forms.URLField(label="Official record URL", required=False, assume_scheme="https")
    is_respelt = forms.BooleanField(
        label="This is a spelling correction",
        required=False,
        help_text="Tick to correct the name on past decisions too. Otherwise they keep the previous name.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if self.instance.pk is None:
            del self.fields["is_respelt"]

    def clean_slug(self) -> str:
        if slug := self.cleaned_data["slug"] or slugify(self.cleaned_data.get("name", "")):
            return slug
        raise forms.ValidationError(
            "Enter a web address. The name has no letters or numbers to generate one from.", code="required"
        )
