"""The forms of a Word import."""

from pathlib import PurePath
from typing import Any

from django import forms
from django.utils.html import format_html

from cms.models import StrategyPage
from cms.word.content import MAX_TITLE_LENGTH, WordContent
from cms.word.parts import Part
from cms.word.priorities import Candidate, find_candidates
from cms.word.revision import CurrentDraft, strip_number
from signpost.forms.text_limits import TextLimitsMixin
from signpost.inputs.exceptions import UnreadableInputError

LEVELS = [("text", "Bold text"), ("h2", "Heading"), ("h3", "Subheading")]


class UploadForm(forms.Form):
    file = forms.FileField(label="Word file", help_text="A .docx file.")

    def clean_file(self) -> Any:
        from signpost.word.reader import read_word  # noqa: PLC0415 (slow to import)

        file = self.cleaned_data["file"]
        try:
            self.document = read_word(file.read())
            WordContent(self.document.html)
        except UnreadableInputError as error:
            raise forms.ValidationError(str(error), code=error.code) from error
        return file


class ChoicesForm(TextLimitsMixin, forms.Form):
    """The title, summary, headings, alt text and priorities. With no data it is bound to its defaults."""

    title = forms.CharField(max_length=MAX_TITLE_LENGTH)
    summary = forms.CharField(required=False, widget=forms.Textarea({"rows": 2}))
    bold_lines = forms.ChoiceField(choices=LEVELS, required=False, initial="text", label="Default for these lines")

    def __init__(self, data: Any, *, content: WordContent, draft: CurrentDraft, file_name: str) -> None:
        super().__init__(data or {})
        self.content = content
        self.consent: forms.BoundField | None = None
        self._set_up_front_matter(draft.page, file_name, is_posted=bool(data))
        levels = draft.get_heading_levels()
        self.headings = {
            position: self._add(
                f"heading_{position}",
                forms.ChoiceField(
                    choices=[("", "Default"), *LEVELS],
                    required=False,
                    label=text,
                    initial=None if content.is_download else levels.get(strip_number(text)),
                ),
            )
            for position, text in content.get_bold_lines().items()
        }
        self.pictures = {
            position: (
                picture["image"],
                self._add(
                    f"alt_{position}",
                    forms.CharField(
                        required=False,
                        label=f"Alt text for picture {number}",
                        initial=draft.get_alt_text(picture["image"]),
                    ),
                ),
            )
            for number, (position, picture) in enumerate(content.get_pictures().items(), 1)
            if not picture["alt"]
        }
        if not data:
            self.data = {name: field.initial for name, field in self.fields.items()}
        self.candidates: dict[str, Candidate] = {}
        has_priorities = any(part.type == "priorities" for part in content.parts)
        if isinstance(draft.page, StrategyPage) and not has_priorities:
            self._ask_for_priorities()
        if not data and not content.is_download:
            self._repeat_choice_of_priorities(draft)

    def _ask_for_priorities(self) -> None:
        """The choices depend on which bold lines are now headings."""
        parts = self.content.apply_choices(self._get_heading_levels(), {})
        names = find_candidates(parts, self.headings)
        self.candidates = {candidate.key: candidate for candidate in names}
        self.fields["priorities"] = forms.ChoiceField(
            label="Which are the strategy’s priorities?",
            help_text="They become numbered cards, which link to their progress once a plan delivers them. "
            "If yours are not listed, add a Priorities block in the editor after saving.",
            choices=[("", "None of these"), *((candidate.key, name) for candidate, name in names.items())],
            required=False,
            widget=forms.RadioSelect,
            error_messages={"invalid_choice": "The headings have changed. Choose the priorities again."},
        )

    def _repeat_choice_of_priorities(self, draft: CurrentDraft) -> None:
        titles = draft.get_priority_titles()
        same = (key for key, candidate in self.candidates.items() if candidate.titles == titles)
        self.data = {**self.data, "priorities": next(same, "")}

    def _get_heading_levels(self) -> dict[int, str]:
        return {position: field.data or self["bold_lines"].data for position, field in self.headings.items()}

    def ask_before_replacing(self, draft: CurrentDraft) -> None:
        """Add a tick box. It is named for the draft's text, so that a tick does not cover a later edit."""
        field = forms.BooleanField(
            required=False, label="Replace the draft, and lose any edits that are not in my file"
        )
        self.consent = self._add(f"replace_{draft.version}", field)

    @property
    def lacks_consent(self) -> bool:
        return self.consent is not None and not self.cleaned_data[self.consent.name]

    def _add(self, name: str, field: forms.Field) -> forms.BoundField:
        self.fields[name] = field
        return self[name]

    def _set_up_front_matter(self, page: Any, file_name: str, *, is_posted: bool) -> None:
        title = self.fields["title"]
        summary = self.fields["summary"]
        content = self.content
        title.initial = page.title or content.title or title_from_file_name(file_name)
        if content.title not in ("", title.initial):
            title.help_text = format_html("The title in Word is “{}”. Type it here to use it.", content.title)
        model_field = page._meta.get_field(page.summary_field)
        summary.label = model_field.verbose_name.capitalize()
        summary.help_text = model_field.help_text
        summary.required = is_posted and not model_field.blank
        summary.initial = getattr(page, model_field.name)
        if content.is_download and content.summary.split() != summary.initial.split():
            summary.initial = content.summary

    def get_parts(self) -> list[Part]:
        data = self.cleaned_data
        alt_texts = {position: data[field.name] for position, (_, field) in self.pictures.items()}
        parts = self.content.apply_choices(self._get_heading_levels(), alt_texts)
        chosen = self.candidates.get(data.get("priorities", ""))
        return chosen.apply(parts) if chosen else parts


def title_from_file_name(name: str) -> str:
    return PurePath(name).stem.replace("_", " ")[:MAX_TITLE_LENGTH]
