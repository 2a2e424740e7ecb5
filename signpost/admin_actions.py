"""Describe the buttons that admin views offer for an object."""

from collections.abc import Callable
from dataclasses import KW_ONLY, dataclass
from typing import Any

from django import forms


@dataclass(frozen=True, slots=True)
class AdminAction:
    """A button, the form that it opens and the function that it calls. The view chooses the function's arguments."""

    label: str
    # Empty if `run` returns the message.
    success_message: str
    run: Callable[..., Any]
    _: KW_ONLY
    form: type[forms.BaseForm] = forms.Form
    help_text: str = ""
