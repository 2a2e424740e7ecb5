"""Recognise a rich text field."""

from django import forms


def is_rich_text(field: forms.Field) -> bool:
    # Models import the forms, and this import needs the models.
    from wagtail.admin.rich_text import DraftailRichTextArea  # noqa: PLC0415

    return isinstance(field.widget, DraftailRichTextArea)
