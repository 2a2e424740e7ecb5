"""The guard against unseen changes: if the record changed after the form was opened, nothing is saved."""

import json
from collections.abc import Iterator, Mapping
from copy import copy
from functools import cached_property
from typing import Any

from django import forms
from django.db.models import Model
from django.utils.datastructures import MultiValueDict
from django.utils.text import capfirst, get_text_list
from wagtail.blocks import BlockField

from signpost.database.erasure import ERASED
from signpost.forms.field_values import (
    describe,
    digest_stored,
    digest_submitted,
    digest_value,
    list_columns,
    to_post_data,
)

# The digests that a page held, by the name of the input or the prefix of the rows.
Seen = Mapping[str, Any]
Data = dict[str, list[str]]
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
    # The screen's heading for a set of rows, by prefix. `StaffModelViewSet` takes them from its panels.
    row_headings: Mapping[str, str] = {}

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
        for form in _list_forms(self):
            stored = (bound for bound in _list_guarded_fields(form) if bound.name in form.initial)
            digests |= {bound.html_name: _digest_current(bound) for bound in stored}
            digests |= {formset.prefix: _digest_rows(formset) for formset in _list_formsets(form)}
        digests |= {f"{_SHOWN}{label}": digest for label, digest in self._digest_shown().items()}
        return json.dumps(digests, separators=(",", ":"), ensure_ascii=False)

    def _digest_shown(self) -> dict[str, str]:
        """Digest the record's columns that are not inputs, such as its file or its status."""
        record = self.record or getattr(self, "instance", None)
        values = {}
        if isinstance(record, Model) and not record._state.adding:
            inputs = {bound.name for bound in _list_guarded_fields(self) if bound.name in self.initial}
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
        touched = {bound.name for bound in _list_guarded_fields(self) if _is_touched(bound, seen)}
        errors = list(self._iter_errors(changed, seen)) if self.is_out_of_date(set(changed), touched) else []
        redraw(self, seen)
        replace_input(self, {self.add_prefix(SEEN): [self._digest_all()]})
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
        for bound in _list_guarded_fields(self):
            if has_changed(bound, seen):
                yield bound.name, str(bound.label)
        for formset in _list_formsets(self):
            if _have_rows_changed(formset, seen):
                model_name = str(formset.model._meta.verbose_name_plural)
                yield formset.prefix, self.row_headings.get(formset.prefix, model_name)
        for label, digest in self._digest_shown().items():
            if seen.get(f"{_SHOWN}{label}", digest) != digest:
                yield f"{_SHOWN}{label}", label

    def _iter_errors(self, changed: Mapping[str, str], seen: Seen) -> Iterator[tuple[str | None, str]]:
        labels = get_text_list([f"“{capfirst(label)}”" for label in dict.fromkeys(changed.values())], "and")
        sentences = [f"Nothing was saved, because {labels} changed after you opened the page."]
        for form in _list_forms(self):
            for bound in _list_guarded_fields(form):
                if not has_changed(bound, seen):
                    continue
                text = describe(bound, get_stored(bound))
                if not _keeps_input(bound, seen):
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


def _list_formsets(form: forms.BaseForm) -> list[Any]:
    return list(getattr(form, "formsets", {}).values())


def _list_forms(form: forms.BaseForm) -> Iterator[forms.BaseForm]:
    """Yield the form, and the forms of its stored inline rows."""
    yield form
    for formset in _list_formsets(form):
        for child in _list_stored_children(formset):
            yield from _list_forms(child)


def _list_stored_children(formset: Any) -> list[Any]:
    return [child for child in formset.initial_forms if not child.instance._state.adding]


def _list_guarded_fields(form: forms.BaseForm) -> Iterator[forms.BoundField]:
    columns = (form._meta.fields or ()) if isinstance(form, forms.BaseModelForm) else ()
    for name, field in form.fields.items():
        # A block field is disabled only to redraw it.
        is_read_only = field.disabled and not isinstance(field, BlockField)
        if is_read_only or isinstance(field, forms.FileField) or isinstance(field.widget, forms.PasswordInput):
            continue
        # A hidden input is a token, unless it is a column that a script edits, such as an image's focal point.
        if not field.widget.is_hidden or name in columns:
            yield form[name]


def get_stored(bound: forms.BoundField) -> Any:
    return bound.form.get_initial_for_field(bound.field, bound.name)


def _digest_current(bound: forms.BoundField) -> str:
    return digest_stored(bound, get_stored(bound))


def _digest_original(bound: forms.BoundField, seen: Seen) -> str:
    """Return the digest of what the page showed, which was the field's default if nothing was stored."""
    if bound.html_name in seen:
        return str(seen[bound.html_name])
    default = bound.field.initial
    return digest_stored(bound, default() if callable(default) else default)


def has_changed(bound: forms.BoundField, seen: Seen) -> bool:
    """Return whether the stored value differs from the one that the page showed."""
    form: Any = bound.form
    is_new_record = isinstance(form, forms.BaseModelForm) and form.instance._state.adding
    is_stored = not is_new_record and (bound.html_name in seen or bound.name in form.initial)
    return is_stored and _digest_current(bound) != _digest_original(bound, seen)


def _is_touched(bound: forms.BoundField, seen: Seen) -> bool:
    form = bound.form
    is_omitted = bound.field.widget.value_omitted_from_data(form.data, form.files, bound.html_name)
    if is_omitted and isinstance(bound.field.widget, forms.RadioSelect):
        return False  # Radio buttons cannot be cleared, so the page had none selected.
    is_form_on_page = bool(seen) or form.add_prefix("seen") in form.data
    was_on_page = is_form_on_page and (bound.html_name in seen or not is_omitted)
    return was_on_page and digest_submitted(bound) != _digest_original(bound, seen)


def _keeps_input(bound: forms.BoundField, seen: Seen) -> bool:
    """Return whether a changed field still shows what the reader typed. That could put an erased name back."""
    is_different = _is_touched(bound, seen) and digest_submitted(bound) != _digest_current(bound)
    return is_different and ERASED not in describe(bound, get_stored(bound))


def _digest_rows(formset: Any) -> str:
    return digest_value([row.pk for row in formset.get_queryset()])


def _have_rows_changed(formset: Any, seen: Seen) -> bool:
    if seen.get(formset.prefix, _digest_rows(formset)) != _digest_rows(formset):
        return True
    for child in _list_stored_children(formset):
        if any(has_changed(bound, seen) for bound in _list_guarded_fields(child)):
            return True
        if any(_have_rows_changed(nested, seen) for nested in _list_formsets(child)):
            return True
    return False


def redraw(form: Any, seen: Seen) -> None:
    """This only rewrites the form's input for display. It never saves."""
    replace_input(form, _read_redrawn(form, seen), dropping=tuple(f"{each.prefix}-" for each in _list_formsets(form)))
    for name, formset in getattr(form, "formsets", {}).items():
        form.formsets[name] = _rebind(formset, form.data)


def _read_redrawn(form: Any, seen: Seen) -> Data:
    """Return the inputs that must change, and all those of the form's rows."""
    data: Data = {}
    for bound in list(_list_guarded_fields(form)):
        if not has_changed(bound, seen) or _keeps_input(bound, seen):
            continue
        if isinstance(bound.field, BlockField):
            # Django cleans and shows a disabled field's initial value. The block editor ignores the flag.
            bound.field.disabled = True
        else:
            data |= to_post_data(bound, get_stored(bound))
    for formset in _list_formsets(form):
        data |= _read_rows(formset, seen)
    return data


def _read_rows(formset: Any, seen: Seen) -> Data:
    """Return every stored row, and then the reader's new ones. A row that was deleted meanwhile is left out."""
    submitted = {child.instance.pk: child for child in _list_stored_children(formset)}
    stored = _rebind(formset, None).initial_forms
    children = [*(submitted.get(child.instance.pk, child) for child in stored), *formset.extra_forms]
    data = {
        f"{formset.prefix}-TOTAL_FORMS": [str(len(children))],
        f"{formset.prefix}-INITIAL_FORMS": [str(len(stored))],
    }
    for number, child in enumerate(children):
        for name, values in _read_row(child, seen).items():
            data[name.replace(child.prefix, formset.add_prefix(number), 1)] = values
    return data


def _read_row(child: Any, seen: Seen) -> Data:
    if not child.is_bound:  # Someone else added it.
        data: Data = {}
        for bound in child:
            data |= to_post_data(bound, bound.initial)
        for formset in _list_formsets(child):
            data |= _read_rows(formset, seen)
        return data
    nested = tuple(f"{formset.prefix}-" for formset in _list_formsets(child))
    names = [name for name in child.data if name.startswith(f"{child.prefix}-") and not name.startswith(nested)]
    typed = {name: values for name, values in _to_lists(child.data).lists() if name in names}
    return typed | _read_redrawn(child, seen)


def _rebind(formset: Any, data: Any) -> Any:
    """Return the same formset with other input, or with none."""
    other = copy(formset)
    other.data = data or {}
    other.is_bound = data is not None
    other._errors = None
    for cached in ("forms", "management_form"):
        vars(other).pop(cached, None)
    return other


def _to_lists(data: Any) -> MultiValueDict[str, Any]:
    if isinstance(data, MultiValueDict):
        return data
    return MultiValueDict({name: item if isinstance(item, list) else [item] for name, item in data.items()})


def replace_input(form: forms.BaseForm, values: Data, dropping: tuple[str, ...] = ()) -> None:
    """Change a copy of the form's data, which other forms may share. `dropping` has the prefixes of inputs to remove."""
    kept = {name: items for name, items in _to_lists(form.data).lists() if not name.startswith(dropping)}
    form.data = MultiValueDict(kept | values)
