"""The form on which an owner answers about one guide."""

from typing import Any

from django import forms
from django.utils.text import slugify

from localoffer.reviews.forms import MAX_COMMENT_LENGTH
from localoffer.reviews.guides.questions import list_open_questions
from localoffer.reviews.guides.selectors import OwnedGuide
from signpost.forms.text_limits import TextLimitsMixin

CORRECT = "correct"
NEEDS_CHANGE = "change"


def build_text_field(label: str, **options: Any) -> forms.CharField:
    return forms.CharField(
        label=label,
        required=False,
        max_length=MAX_COMMENT_LENGTH,
        widget=forms.Textarea(attrs={"rows": 3}),
        error_messages={"max_length": f"Enter {MAX_COMMENT_LENGTH:,} characters or fewer"},
        **options,
    )


class LocalAnswersForm(forms.Form):
    """A form with fields for local questions. Each is named after its question, in case the questions change."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.questions: dict[str, str] = {}

    def add_question(self, question: str, **options: Any) -> None:
        name = f"local-{slugify(question)}"
        self.questions[name] = question
        self.fields[name] = build_text_field(question, **options)

    @property
    def local_answers(self) -> dict[str, str]:
        return {
            question: self.cleaned_data[name] for name, question in self.questions.items() if self.cleaned_data[name]
        }


class GuideAnswerForm(TextLimitsMixin, LocalAnswersForm):
    wording = forms.CharField(required=False)
    answer = forms.ChoiceField(
        choices=[(CORRECT, "Correct"), (NEEDS_CHANGE, "Needs a change")],
        error_messages={"required": "Select “Correct” or “Needs a change”"},
    )
    note = build_text_field("Note for the editor")

    def __init__(self, data: Any, *, guide: OwnedGuide) -> None:
        super().__init__(data)
        self.guide = guide
        for question in list_open_questions(guide.draft):
            self.add_question(question)

    def clean_wording(self) -> str:
        if self.cleaned_data["wording"] != self.guide.digest:
            message = "This guide has changed since you opened it. Read it again, then send your answer"
            raise forms.ValidationError(message, code="wording_changed")
        return self.guide.digest

    def clean_note(self) -> str:
        note: str = self.cleaned_data["note"]
        if self.cleaned_data.get("answer") == NEEDS_CHANGE and not note:
            raise forms.ValidationError("Say what needs to change", code="required")
        return note
