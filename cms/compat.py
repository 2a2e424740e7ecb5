"""Adapters for release 1 functions whose replacements take different arguments. `signpost/renamed.csv` points here."""

from collections.abc import Callable
from datetime import date
from typing import Any

from django.apps import apps

from governance.signals import record_changed
from signpost.caching.lookups import cache_until_changed
from signpost.dates import format_date


def date_in_words(day: date) -> str:
    """Accept the argument name that `governance.resolutions.in_words` had."""
    return format_date(day)


def register_listener(listener: Callable[[str, int], None]) -> None:
    """Call `listener(kind, pk)` for each `record_changed` signal. Registering a listener again has no effect."""

    def receiver(sender: Any, pk: int, **kwargs: Any) -> None:
        listener(sender if isinstance(sender, str) else sender._meta.model_name, pk)

    record_changed.connect(receiver, weak=False, dispatch_uid=listener)


def announce(kind: str, pk: int) -> None:
    """Send `record_changed` for the governance model named `kind`. Any other kind is sent as a string."""
    models = {model._meta.model_name: model for model in apps.get_app_config("governance").get_models()}
    record_changed.send(sender=models.get(kind, kind), pk=pk)


def while_unchanged(work: Callable[..., Any]) -> Callable[..., Any]:
    return cache_until_changed(work)
