"""Keep what an action would refuse out of a form's choices."""

from collections.abc import Callable
from typing import Any

from django import forms
from django.utils.html import escape


def offer_valid_choices(form: forms.BaseForm, name: str, validate: Callable[[Any], list[str]]) -> None:
    """Show only the records for which `validate` returns no errors. If that leaves none, say why.

    The field still accepts its whole queryset, so a choice that has become invalid gets the action's own error.
    """
    field: Any = form.fields[name]
    errors = {record.pk: validate(record) for record in field.queryset}
    refused = [pk for pk in errors if errors[pk]]
    choices = field.iterator(field)
    choices.queryset = field.queryset.exclude(pk__in=refused)
    field.widget.choices = choices
    if refused and len(refused) == len(errors) and field.required:
        field.help_text = escape(errors[refused[0]][0])
