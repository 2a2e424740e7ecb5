"""Model fields: short lists in one column, and a guide's body."""

import json
from collections.abc import Callable
from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db import models
from wagtail.blocks import StreamValue

from localoffer.lib.guide_body import GuideBody, GuideBodyConverter
from localoffer.lib.markdown_blocks import MarkdownConverter
from localoffer.lib.old_urls import parse_old_url
from signpost.blocks import ContentField
from signpost.internals.streams import convert_stream


class Ticks(models.JSONField):
    """A list of codes, edited as checkboxes. The choices are not part of the schema, so changing them needs no
    migration.
    """

    def __init__(self, *args: Any, among: Any = (), **kwargs: Any) -> None:
        self.among = among
        kwargs.setdefault("default", list)
        kwargs.setdefault("blank", True)
        super().__init__(*args, **kwargs)

    def formfield(self, **kwargs: Any) -> forms.Field:
        return forms.MultipleChoiceField(
            choices=self.among,
            required=not self.blank,
            widget=forms.CheckboxSelectMultiple,
            label=kwargs.get("label", self.verbose_name.capitalize()),
            help_text=self.help_text,
        )

    def names(self, codes: list[str]) -> list[str]:
        """Return the labels for `codes`, in choice order."""
        return [str(label) for code, label in self.among if code in codes]


class LinesFormField(forms.CharField):
    """A textarea with one list item per line."""

    widget = forms.Textarea(attrs={"rows": 3})

    def __init__(self, *, clean_line: Callable[[str], str], **kwargs: Any) -> None:
        self.clean_line = clean_line
        super().__init__(**kwargs)

    def prepare_value(self, value: Any) -> Any:
        return "\n".join(str(line) for line in value) if isinstance(value, list) else value

    def to_python(self, value: Any) -> Any:
        lines = value if isinstance(value, list) else (value or "").splitlines()
        return [self.clean_line(line.strip()) for line in lines if line.strip()]

    def has_changed(self, initial: Any, data: Any) -> bool:
        try:
            return self.to_python(data) != (initial or [])
        except ValidationError:
            return True


class Lines(models.JSONField):
    """A list of strings, edited one per line."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        kwargs.setdefault("default", list)
        kwargs.setdefault("blank", True)
        super().__init__(*args, **kwargs)

    def formfield(self, **kwargs: Any) -> forms.Field:
        return LinesFormField(
            clean_line=self.clean_line,
            required=not self.blank,
            label=kwargs.get("label", self.verbose_name.capitalize()),
            help_text=self.help_text or "One per line.",
        )

    @staticmethod
    def clean_line(line: str) -> str:
        """Validate and normalise one line."""
        return line


class Dates(Lines):
    """A list of dates, stored as ISO strings."""

    @staticmethod
    def clean_line(line: str) -> str:
        try:
            return date.fromisoformat(line).isoformat()
        except ValueError:
            raise ValidationError(f"“{line}” is not a date. Use the format 2026-11-28.", code="invalid_date") from None


class OldUrls(Lines):
    """A list of URLs or paths on an earlier website."""

    @staticmethod
    def clean_line(line: str) -> str:
        if parse_old_url(line) is None:
            raise ValidationError(
                f"“{line}” cannot be redirected. Enter the full address of a page other than the home page.",
                code="invalid_old_url",
            )
        return line


class MarkdownContentField(ContentField):
    """A StreamField of the shared blocks that converts an assigned string from Markdown."""

    def deconstruct(self) -> tuple[str, str, list[Any], dict[str, Any]]:
        name, _, args, kwargs = super().deconstruct()
        return name, "localoffer.models.fields.MarkdownContentField", args, kwargs

    def to_python(self, value: Any) -> StreamValue:
        if isinstance(value, str) and not _is_stream_json(value):
            value = MarkdownConverter().blocks(value)
        return super().to_python(value)

    def get_db_prep_save(self, value: Any, connection: Any) -> Any:
        """Convert a string given to `QuerySet.update()`."""
        return super().get_db_prep_save(self.to_python(value) if isinstance(value, str) else value, connection)


class GuideBodyField(MarkdownContentField):
    """A MarkdownContentField whose value is a `GuideBody`."""

    # Django's list includes "", and comparing with that would write the Markdown at every save.
    empty_values = [None]

    def to_python(self, value: Any) -> GuideBody:
        if isinstance(value, str) and not _is_stream_json(value):
            value = GuideBodyConverter(self.stream_block).blocks(value)
        stream = super().to_python(value)
        if isinstance(stream, GuideBody):
            return stream
        return convert_stream(stream, GuideBody)


def _is_stream_json(text: str) -> bool:
    """Return whether `text` is a JSON list of blocks, which is how revisions store them."""
    try:
        parsed = json.loads(text)
    except (ValueError, RecursionError):
        return False
    return isinstance(parsed, list) and all(isinstance(block, dict) and "type" in block for block in parsed)
