"""Answer, close and reopen the comments on a draft's Co-production tab, and edit and publish an answer."""

from collections.abc import Callable
from functools import cached_property, partial
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import path, reverse
from django.utils.http import urlencode
from django.utils.text import Truncator
from wagtail.admin import messages

from governance.coproduction import actions, quoting
from governance.coproduction.actions import answers
from governance.coproduction.admin.forms import offer_sections_and_actions, say_when_public
from governance.coproduction.admin.readable import get_editions
from governance.coproduction.comments import Comment, Source, list_comments
from governance.coproduction.consultations.selectors import list_unsent
from governance.core.permissions import validate_document_lead
from governance.models import Consultation, Edition, FeedbackTheme, Person
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import action_view, run_action
from governance.ui.base_forms import BaseActionForm, PrefilledForm
from governance.ui.fields import DayInput, PlanActionField, add_errors, set_queryset, textarea
from signpost.screens.action_view import Crumb

ResponseType = FeedbackTheme.ResponseType
_PRIVATE_TEXT = "Reviewers can read this once you send the answers. The public cannot until you publish a summary."
_SENT_TEXT = "This answer has been sent. If you change it, reviewers’ links hide it until you send it again."
_TITLE_LENGTH = 200
_DEFAULT_TITLE_WORDS = 10


def get_tab_url(edition_id: int) -> str:
    return reverse("governance_admin:edition-people", args=[edition_id])


def get_crumbs(edition: Edition) -> list[Crumb]:
    return [("Co-production", reverse("coproduction_admin:index")), (str(edition), get_tab_url(edition.pk))]


@action_view
def _select(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Open the answer form for the ticked comments."""
    query = urlencode({"keys": request.POST.getlist("keys")}, doseq=True)
    return redirect(f"{reverse('coproduction_admin:answer', args=[pk])}?{query}")


class AnswerView(GovernanceActionView):
    """The page has two forms: one writes a new answer, and the other chooses an earlier one."""

    template_name = "governance/admin/coproduction/answer.html"
    button = "Save answer"
    success_message = "Answer saved."

    def get_queryset(self) -> QuerySet[Edition]:
        return get_editions(self.request)

    def get_blocking_errors(self) -> list[str]:
        return validate_document_lead(self.object.document, self.by)

    @cached_property
    def comments(self) -> list[Comment]:
        if self.blocking_errors:
            return []  # they may be private
        return [comment for comment in list_comments(self.object) if comment.key in self.request.GET.getlist("keys")]

    def get(self, *args: Any, **kwargs: Any) -> HttpResponse:
        if not self.comments:
            return self._go_back(self.blocking_errors or ["Select at least one comment."])
        return super().get(*args, **kwargs)

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.by and self.blocking_errors:
            return self._go_back(self.blocking_errors)
        return super().post(*args, **kwargs)

    def _go_back(self, errors: list[str]) -> HttpResponse:
        messages.error(self.request, " ".join(errors))
        return redirect(get_tab_url(self.object.pk))

    def get_form_class(self) -> type[Any]:
        return EarlierAnswerForm if "theme" in self.request.POST else NewAnswerForm

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"comments": self.comments}

    def run(self, **values: Any) -> FeedbackTheme:
        return answers.answer_comments(edition=self.object, keys=self.request.GET.getlist("keys"), by=self.by, **values)

    def get_page_title(self) -> str:
        return "Answer comment" if len(self.comments) == 1 else f"Answer {len(self.comments)} comments"

    def get_crumbs(self) -> list[Crumb]:
        return get_crumbs(self.object)

    def get_success_url(self) -> str:
        return f"{get_tab_url(self.object.pk)}#comments"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(comments=self.comments, **kwargs)
        form = context["form"]
        options = {"about": self.object, "request": self.request, "comments": self.comments}
        if isinstance(form, EarlierAnswerForm):
            return context | {"earlier_form": form, "new_form": NewAnswerForm(**options)}
        return context | {"earlier_form": EarlierAnswerForm(**options), "new_form": form}


@action_view
def _change(request: HttpRequest, by: Person, pk: int, action: Callable[..., None], success: str) -> HttpResponse:
    """Change the comment that a row's button names in the URL, or else the ticked ones."""
    edition = get_object_or_404(get_editions(request), pk=pk)
    keys = request.GET.getlist("keys") or request.POST.getlist("keys")
    run_action(request, success, partial(action, edition=edition, keys=keys, by=by))
    return redirect(f"{get_tab_url(pk)}#comments")


_CLOSE = {"action": answers.close_comments, "success": "Closed without an answer."}
_REOPEN = {
    "action": answers.reopen_comments,
    "success": "Comment reopened. Any answer that it had stays until you remove it.",
}

urlpatterns = [
    path("editions/<int:pk>/select/", _select, name="select"),
    path("editions/<int:pk>/answer/", AnswerView.as_view(), name="answer"),
    path("editions/<int:pk>/close/", _change, _CLOSE, name="close"),
    path("editions/<int:pk>/reopen/", _change, _REOPEN, name="reopen"),
]


def _you_said_field() -> forms.CharField:
    return forms.CharField(
        widget=textarea(2),
        help_text="Summarise the point in your own words, without naming anyone.",
        error_messages={"required": "Enter a summary of what people said."},
    )


def _response_field() -> forms.CharField:
    return forms.CharField(label="Answer", widget=textarea(3), error_messages={"required": "Enter the answer."})


class ReviewerNamesForm(BaseActionForm):
    """A form that is rejected once if it names a reviewer. Only the officer knows whether the name is a group's."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["names_seen"] = forms.CharField(required=False, widget=forms.HiddenInput())

    def clean(self) -> dict[str, Any]:
        super().clean()
        edition = self.about.edition if isinstance(self.about, FeedbackTheme) else self.about
        texts = [self.cleaned_data.get(name, "") for name in ("title", "you_said", "response")]
        names = ", ".join(quoting.find_reviewer_names(edition, texts))
        names_seen = self.cleaned_data.pop("names_seen", "")
        if names and names != names_seen:
            message = f"This names a reviewer: {names}. Remove any person’s name. To keep a group’s name, save again."
            self.reject_once("names_seen", names, forms.ValidationError(message, code="reviewer_named"))
        return self.cleaned_data


class BaseAnswerForm(ReviewerNamesForm):
    """The page shows only the section, date and plan action fields that go with the type of answer."""

    you_said = _you_said_field()
    response_type = forms.ChoiceField(
        label="Type of answer",
        choices=ResponseType,
        widget=forms.RadioSelect,
        error_messages={"required": "Select a type of answer."},
    )
    response = _response_field()
    section = forms.CharField(label="Section that changed", required=False, max_length=255)
    due_on = forms.DateField(
        label="Due by",
        required=False,
        widget=DayInput(),
        help_text="Enter a date or select a plan action. You get a task if it is missed.",
    )
    action = PlanActionField()
    title = forms.CharField(
        label="Heading",
        required=False,
        max_length=_TITLE_LENGTH,
        help_text="If you leave this empty, the heading is the start of your summary.",
    )

    # The answer being edited.
    theme: FeedbackTheme | None = None

    def clean(self) -> dict[str, Any]:
        super().clean()
        data = self.cleaned_data
        response_type = data.get("response_type", "")
        if self.theme is None or self.theme.response_type != response_type:
            self._drop_hidden_values(response_type)
        if not data.get("title"):
            data["title"] = Truncator(data.get("you_said", "")).words(_DEFAULT_TITLE_WORDS)[:_TITLE_LENGTH].rstrip(".")
        action = data.get("action")
        section = data.get("section", "")
        errors = actions.validate_response_link(response_type=response_type, section=section, action=action)
        add_errors(self, "section", errors, code="link_required")
        if response_type == ResponseType.WILL and "due_on" in data:
            for error in answers.validate_promise(action=action, due_on=data["due_on"], theme=self.theme):
                self.add_error("due_on", error)
        return data

    def _drop_hidden_values(self, response_type: str) -> None:
        if response_type != ResponseType.DID:
            self.cleaned_data["section"] = ""
        if response_type == ResponseType.WILL_NOT:
            self.cleaned_data["action"] = None


class SelectedCommentsForm(BaseActionForm):
    """A form that gives `comments` their answer. It is rejected once if that would replace an answer unseen."""

    replaces = forms.CharField(required=False, widget=forms.HiddenInput())

    def __init__(self, *args: Any, comments: list[Comment], **kwargs: Any) -> None:
        self.comments = comments
        super().__init__(*args, **kwargs)

    def clean(self) -> dict[str, Any]:
        super().clean()
        data = self.cleaned_data
        if answers.validate_replacement(
            comments=self.comments, theme=data.get("theme"), replaces=data.get("replaces", "")
        ):
            error = forms.ValidationError(answers.ALREADY_ANSWERED, code=answers.ALREADY_ANSWERED.code)
            self.reject_once("replaces", answers.get_answers_version(self.comments), error)
        return data


class NewAnswerForm(SelectedCommentsForm, BaseAnswerForm):
    def configure(self, about: Edition) -> None:
        is_private = any(comment.source == Source.CIRCULATION for comment in self.comments)
        self.intro = _PRIVATE_TEXT if is_private else say_when_public(about)
        sections = {comment.section for comment in self.comments}
        if len(sections) == 1:
            self.fields["section"].initial = sections.pop()
        offer_sections_and_actions(self, about)


class EditAnswerForm(BaseAnswerForm, PrefilledForm):
    def configure(self, about: FeedbackTheme) -> None:
        super().configure(about)
        self.theme = about
        self.intro = _PRIVATE_TEXT if about.is_private else say_when_public(about.edition)
        if about.sent_to_comments.exists():
            self.intro = f"{_SENT_TEXT} {self.intro}"
        offer_sections_and_actions(self, about.edition, about.section)


class _AnswerField(forms.ModelChoiceField):
    def label_from_instance(self, theme: FeedbackTheme) -> str:
        label = Truncator(f"{theme.title}. {theme.get_response_type_display()}: {theme.response}").chars(120)
        return f"(Private) {label}" if theme.is_private else label


class EarlierAnswerForm(SelectedCommentsForm):
    theme = _AnswerField(
        FeedbackTheme.objects.none(),
        label="Earlier answer",
        empty_label="Select an answer",
        help_text="The public cannot read an answer marked Private until you publish a summary.",
        error_messages={"required": "Select an earlier answer."},
    )

    def configure(self, about: Edition) -> None:
        self.themes = about.feedback_themes.filter(is_removed=False).exclude(response_type="")
        set_queryset(self, "theme", self.themes)


class PublishForm(ReviewerNamesForm, PrefilledForm):
    title = forms.CharField(label="Heading", max_length=_TITLE_LENGTH)
    you_said = _you_said_field()
    response = _response_field()

    def configure(self, about: FeedbackTheme) -> None:
        super().configure(about)
        self.intro = (
            "Reviewers were promised that their comments would not be published. Check that this is in your own words. "
            f"It will appear in board papers. {say_when_public(about.edition)}"
        )


class SendForm(BaseActionForm):
    def configure(self, about: Consultation) -> None:
        reviewers = list_unsent(about)
        emailed = "; ".join(reviewer.name for reviewer in reviewers if reviewer.email)
        others = "; ".join(reviewer.name for reviewer in reviewers if not reviewer.email)
        sentences = ["New and corrected answers will appear at their reviewers’ links, even after the closing date."]
        if emailed:
            sentences.append(f"These reviewers will get one email, with the draft’s title and their link: {emailed}.")
        if others:
            sentences.append(f"These have no email address, so tell them yourself: {others}.")
        self.intro = " ".join(sentences)
