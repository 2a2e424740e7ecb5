"""The erasure screens that subject access results link to."""

from typing import Any

from django.contrib import messages
from django.db.models import QuerySet
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.template.defaultfilters import pluralize
from django.urls import reverse

from cms.integrations.personal_data import actions, past
from cms.integrations.personal_data.forms import EraseCommentForm, EraseNameForm, NameInRecord, PastErasuresForm
from cms.integrations.personal_data.rules import get_readable_comments
from governance.privacy.erasure.governed import describe_record
from governance.privacy.erasure.mentions import is_searchable
from governance.privacy.erasure.scope import row_of
from governance.ui.action_view import InformationOfficerView
from signpost.screens.action_view import Crumb

_SEARCH_AGAIN = "Search again, to check that no other record has it."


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
