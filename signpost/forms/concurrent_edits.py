"""The guard against unseen changes: if the record changed after the form was opened, nothing is saved."""

import json
from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any

from django import forms
from django.db.models import Model
from django.utils.text import capfirst, get_text_list

from signpost.forms import redrawing
from signpost.forms.field_values import describe, digest_value, list_columns
from signpost.forms.redrawing import Seen, digest_current, get_stored, has_changed, is_touched, list_guarded_fields

SEEN = "seen"
CONFLICT_CODE = "edit_conflict"
# In `seen`, this sets the labels of what was only shown apart from the names of inputs.
_SHOWN = "="
# A longer value is easier to read in its field than in a message.
_SHORT_VALUE = 60


def edits_stored_values(data: Mapping[str, Any]) -> bool:
    """Return whether the input came from a page that showed a record, as opposed to one that adds a record."""
    return any(name.rpartition("-")[2] == SEEN and digests != "{}" for name, digests in data.items())


class _SeenField(forms.CharField):
    widget = forms.HiddenInput

    def has_changed(self, initial: Any, data: Any) -> bool:
        return False


class ConcurrentEditsMixin(forms.BaseForm):
    """Refuse the input if anything that the page showed has changed, and redraw the form for another look.

    The hidden `seen` field holds a digest of each stored value, set of rows and column of the record.
    `form.initial` is taken to be stored data. Put a suggestion in the field's own `initial`.
    """

    is_guarded = True
    # The record that the form is about, if that is not its own `instance`.
    record: Any = None
    # More that the screen shows and that saving vouches for, by label. Each is a record, or any value or list.
    also_shown: Mapping[str, Any] = {}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # A callable, because a subclass may not have set `initial` or added its fields yet.
        self.fields[SEEN] = _SeenField(label="", required=False, initial=self._digest_all)

    def is_out_of_date(self, changed: set[str], touched: set[str]) -> bool:
        """A form with a prefix is one of many records on its screen, and matters only if the reader changed it."""
        return bool(changed and (touched or not self.prefix))

    def full_clean(self) -> None:
        errors = self._conflicts
        # Leave the field out of validation, so that `cleaned_data` can go straight to an action.
        seen_field = self.fields.pop(SEEN)
        try:
            super().full_clean()
        finally:
            self.fields[SEEN] = seen_field
        for name, message in errors:
            self.add_error(name, forms.ValidationError(message, code=CONFLICT_CODE))

    @cached_property
    def changed_data(self) -> list[str]:
        self._conflicts  # noqa: B018 (an untouched field must first be brought up to date)
        # Unlike other fields, a disabled StreamField compares its input.
        return [name for name in super().changed_data if not self.fields[name].disabled]

    def _digest_all(self) -> str:
        digests: dict[str, str] = {}
        for form in redrawing.list_forms(self):
            stored = (bound for bound in list_guarded_fields(form) if bound.name in form.initial)
            digests |= {bound.html_name: digest_current(bound) for bound in stored}
            digests |= {formset.prefix: redrawing.digest_rows(formset) for formset in redrawing.list_formsets(form)}
        digests |= {f"{_SHOWN}{label}": digest for label, digest in self._digest_shown().items()}
        return json.dumps(digests, separators=(",", ":"), ensure_ascii=False)

    def _digest_shown(self) -> dict[str, str]:
        """Digest the record's columns that are not inputs, such as its file or its status."""
        record = self.record or getattr(self, "instance", None)
        values = {}
        if isinstance(record, Model) and not record._state.adding:
            inputs = {bound.name for bound in list_guarded_fields(self) if bound.name in self.initial}
            values = {
                str(field.verbose_name): value for field, value in list_columns(record) if field.name not in inputs
            }
        return {label: digest_value(value) for label, value in {**values, **self.also_shown}.items()}

    @cached_property
    def _conflicts(self) -> list[tuple[str | None, str]]:
        """Redraw the form if it is out of date, and return (field, message) for each error."""
        seen = self._read_seen()
        if seen is None:
            return []
        changed = dict(self._iter_changes(seen))
        if not changed:
            return []
        touched = {bound.name for bound in list_guarded_fields(self) if is_touched(bound, seen)}
        errors = list(self._iter_errors(changed, seen)) if self.is_out_of_date(set(changed), touched) else []
        redrawing.redraw(self, seen)
        redrawing.replace_input(self, {self.add_prefix(SEEN): [self._digest_all()]})
        return errors

    def _read_seen(self) -> Seen | None:
        """Return the digests that the page held, or None if the input did not come from a page."""
        if not (self.is_bound and self.is_guarded):
            return None
        if self.prefix and not any(name.startswith(f"{self.prefix}-") for name in self.data):
            return {}  # a row that was added to the screen after it was opened
        try:
            seen = json.loads(self.data.get(self.add_prefix(SEEN), ""))
        except (ValueError, RecursionError):
            return None
        return seen if isinstance(seen, dict) else None

    def _iter_changes(self, seen: Seen) -> Iterator[tuple[str, str]]:
        """Yield the name and label of each thing that has changed. A set of rows is one thing."""
        for bound in list_guarded_fields(self):
            if has_changed(bound, seen):
                yield bound.name, str(bound.label)
        for formset in redrawing.list_formsets(self):
            if redrawing.have_rows_changed(formset, seen):
                yield formset.prefix, str(formset.model._meta.verbose_name_plural)
        for label, digest in self._digest_shown().items():
            if seen.get(f"{_SHOWN}{label}", digest) != digest:
                yield f"{_SHOWN}{label}", label

    def _iter_errors(self, changed: Mapping[str, str], seen: Seen) -> Iterator[tuple[str | None, str]]:
        labels = get_text_list([f"“{capfirst(label)}”" for label in dict.fromkeys(changed.values())], "and")
        sentences = [f"Nothing was saved, because {labels} changed after you opened the page."]
        for form in redrawing.list_forms(self):
            for bound in list_guarded_fields(form):
                if not has_changed(bound, seen):
                    continue
                text = describe(bound, get_stored(bound))
                if not redrawing.keeps_input(bound, seen):
                    if 0 < len(text) <= _SHORT_VALUE:
                        sentences.append(f"“{capfirst(bound.label)}” is now “{text}”.")
                else:
                    saved = f"The saved value is now “{text}”." if text else "The saved value is now blank."
                    if form is self and not bound.is_hidden:
                        yield bound.name, f"{saved} Save again to replace it with yours."
                    else:
                        sentences.append(f"{bound.label}: {saved}")
        if self.files:
            sentences.append("Choose your file again.")
        yield None, " ".join([*sentences, "Check the page, then try again."])
