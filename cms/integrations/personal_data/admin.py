"""The erasure screens that subject access results link to."""

from typing import Any, NamedTuple

from django import forms
from django.contrib import messages
from django.db.models import QuerySet
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils.text import capfirst

from cms.integrations.personal_data import actions, past
from cms.integrations.personal_data.actions import find_mentions
from cms.integrations.personal_data.matches import describe_comment
from cms.integrations.personal_data.rules import get_readable_comments
from governance.privacy.admin.forms import MentionsField, build_basis_field, build_reason_field
from governance.privacy.erasure.governed import describe_record
from governance.privacy.erasure.mentions import is_searchable
from governance.privacy.erasure.scope import row_of
from governance.ui.action_view import InformationOfficerView
from governance.ui.base_forms import BaseActionForm
from localoffer.models import Comment
from signpost.screens.action_view import Crumb

_SEARCH_AGAIN = "Search again, to check that no other record has it."


class EraseCommentForm(BaseActionForm):
    button = "Erase comment permanently"
    warning = "This erases the comment, the response and the sender’s contact details. It cannot be undone."

    def configure(self, about: Comment) -> None:
        self.intro = capfirst(describe_comment(about))


class NameInRecord(NamedTuple):
    """A name, and the key of the record that the officer opened, if any."""

    name: str
    record: str


class EraseNameForm(BaseActionForm):
    button = "Erase ticked mentions permanently"
    warning = "This cannot be undone."

    def configure(self, about: NameInRecord) -> None:
        self.mentions = sorted(find_mentions(about.name), key=lambda mention: mention.record.key != about.record)
        opened = [mention for mention in self.mentions if mention.record.key == about.record]
        self.fields["mentions"] = MentionsField(
            self.mentions,
            initial=[mention.key for mention in opened if mention.is_full_name],
            help_text="A match may be a namesake or an ordinary word. Tick only those that mean this person.",
        )
        self.intro = (
            f"Each mention of “{about.name}” that you tick becomes “[erased]”, in earlier versions and history too. "
            "Pictures and files keep their contents. "
            "Afterwards, search for other ways to identify the person, such as their first name, address or phone number."
        )
        if any(mention.record.needs_two_officers for mention in self.mentions):
            self.fields["basis"] = build_basis_field(required=False, label="Basis, for the second officer")
            self.fields["reason"] = build_reason_field(required=False, label="Reason, for the second officer")

    def clean(self) -> dict[str, Any]:
        values = super().clean()
        ticked = [mention for mention in self.mentions if mention.key in values.get("mentions", ())]
        if any(mention.record.needs_two_officers for mention in ticked) and not values.get("reason"):
            message = "Enter a reason, because a second officer must approve some of what you ticked."
            self.add_error("reason", forms.ValidationError(message, code="reason_required"))
        return values


class PastErasuresForm(forms.Form):
    is_checked = forms.BooleanField(
        label="I have searched again for each of these names",
        error_messages={"required": "Tick the box once you have searched for them all."},
    )


class _EraseView(InformationOfficerView):
    """Only the two information officers can open these, because they quote personal data."""

    def get_button(self) -> str:
        return str(getattr(self.form_class, "button", ""))

    def get_crumbs(self) -> list[Crumb]:
        return [("Subject access search", reverse("governance_admin:disclosure"))]


class EraseNameView(_EraseView):
    page_title = "Erase name"
    form_class = EraseNameForm

    def get_object(self) -> NameInRecord:
        name = self.request.GET.get("name", "").strip()
        if not is_searchable(name):
            raise Http404
        record = self.request.GET.get("record", "")
        row = row_of(record)
        return NameInRecord(name, describe_record(row).key if row else record)

    def render_to_response(self, context: dict[str, Any], **kwargs: Any) -> HttpResponse:
        if not context["form"].mentions:
            messages.info(self.request, "No record has that name now.")
            return redirect(self.get_success_url())
        return super().render_to_response(context, **kwargs)

    def run(self, **values: Any) -> actions.Outcome:
        return actions.erase_name(name=self.object.name, by=self.by, **values)

    def get_success_message(self) -> str:
        erased, requested = self.result
        sentences = []
        if erased:
            sentences.append(f"{erased} mention{pluralize(erased)} erased.")
        if requested:
            sentences.append(
                f"{requested} mention{pluralize(requested)} will be erased when a second officer approves."
            )
        return " ".join([*sentences, _SEARCH_AGAIN])


class EraseCommentView(_EraseView):
    page_title = "Erase comment"
    form_class = EraseCommentForm
    action = staticmethod(actions.erase_comment)
    success_message = f"Comment erased. {_SEARCH_AGAIN}"

    def get_queryset(self) -> QuerySet[Any]:
        return get_readable_comments()


class PastErasuresView(_EraseView):
    page_title = "Past erasures"
    template_name = "wagtailadmin/erasure/past.html"
    form_class = PastErasuresForm
    success_message = "Your confirmation is recorded. The task is closed for both officers."

    def run(self, **values: Any) -> None:
        past.record_check(self.request.user)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            erasures=past.list_past_erasures(), needed_at=past.get_check_needed_at(), **kwargs
        )
