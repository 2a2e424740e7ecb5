"""Redraw an out-of-date form: the reader's input where they touched it, and the stored values elsewhere.

This only rewrites the form's input for display. It never saves.
"""

from collections.abc import Iterator, Mapping
from copy import copy
from typing import Any

from django import forms
from django.utils.datastructures import MultiValueDict
from wagtail.blocks import BlockField

from signpost.database.erasure import ERASED
from signpost.forms.field_values import describe, digest_stored, digest_submitted, digest_value, to_post_data

# The digests that a page held, by the name of the input or the prefix of the rows.
Seen = Mapping[str, Any]
Data = dict[str, list[str]]


def list_formsets(form: forms.BaseForm) -> list[Any]:
    return list(getattr(form, "formsets", {}).values())


def list_forms(form: forms.BaseForm) -> Iterator[forms.BaseForm]:
    """Yield the form, and the forms of its stored inline rows."""
    yield form
    for formset in list_formsets(form):
        for child in _list_stored_children(formset):
            yield from list_forms(child)


def _list_stored_children(formset: Any) -> list[Any]:
    return [child for child in formset.initial_forms if not child.instance._state.adding]


def list_guarded_fields(form: forms.BaseForm) -> Iterator[forms.BoundField]:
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


def digest_current(bound: forms.BoundField) -> str:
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
    return is_stored and digest_current(bound) != _digest_original(bound, seen)


def is_touched(bound: forms.BoundField, seen: Seen) -> bool:
    form = bound.form
    is_omitted = bound.field.widget.value_omitted_from_data(form.data, form.files, bound.html_name)
    if is_omitted and isinstance(bound.field.widget, forms.RadioSelect):
        return False  # Radio buttons cannot be cleared, so the page had none selected.
    is_form_on_page = bool(seen) or form.add_prefix("seen") in form.data
    was_on_page = is_form_on_page and (bound.html_name in seen or not is_omitted)
    return was_on_page and digest_submitted(bound) != _digest_original(bound, seen)


def keeps_input(bound: forms.BoundField, seen: Seen) -> bool:
    """Return whether a changed field still shows what the reader typed. That could put an erased name back."""
    is_different = is_touched(bound, seen) and digest_submitted(bound) != digest_current(bound)
    return is_different and ERASED not in describe(bound, get_stored(bound))


def digest_rows(formset: Any) -> str:
    return digest_value([row.pk for row in formset.get_queryset()])


def have_rows_changed(formset: Any, seen: Seen) -> bool:
    if seen.get(formset.prefix, digest_rows(formset)) != digest_rows(formset):
        return True
    for child in _list_stored_children(formset):
        if any(has_changed(bound, seen) for bound in list_guarded_fields(child)):
            return True
        if any(have_rows_changed(nested, seen) for nested in list_formsets(child)):
            return True
    return False


def redraw(form: Any, seen: Seen) -> None:
    replace_input(form, _read_redrawn(form, seen), dropping=tuple(f"{each.prefix}-" for each in list_formsets(form)))
    for name, formset in getattr(form, "formsets", {}).items():
        form.formsets[name] = _rebind(formset, form.data)


def _read_redrawn(form: Any, seen: Seen) -> Data:
    """Return the inputs that must change, and all those of the form's rows."""
    data: Data = {}
    for bound in list(list_guarded_fields(form)):
        if not has_changed(bound, seen) or keeps_input(bound, seen):
            continue
        if isinstance(bound.field, BlockField):
            # Django cleans and shows a disabled field's initial value. The block editor ignores the flag.
            bound.field.disabled = True
        else:
            data |= to_post_data(bound, get_stored(bound))
    for formset in list_formsets(form):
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
        for formset in list_formsets(child):
            data |= _read_rows(formset, seen)
        return data
    nested = tuple(f"{formset.prefix}-" for formset in list_formsets(child))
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
