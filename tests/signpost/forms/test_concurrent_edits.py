"""The guard against lost changes, for each kind of field. tests/cms/test_every_edit_screen.py tries the screens."""

import json
from datetime import UTC, date, datetime, time
from decimal import Decimal

import pytest
from django import forms
from django.contrib.auth.models import Group
from django.core.exceptions import NON_FIELD_ERRORS
from wagtail import blocks
from wagtail.admin.rich_text import get_rich_text_editor_widget
from wagtail.admin.viewsets import viewsets
from wagtail.admin.viewsets.model import ModelViewSet
from wagtail.contrib.settings.views import get_setting_edit_handler
from wagtail.test.utils.form_data import nested_form_data, rich_text, streamfield

from cms.models import FooterSettings
from signpost.forms.checks import check_edit_forms
from signpost.forms.staff import StaffFormMixin

pytestmark = pytest.mark.django_db

COLOURS = [("r", "Red"), ("g", "Green"), ("b", "Blue")]
LINES = blocks.StreamBlock([("line", blocks.CharBlock())])


def build_form(field, stored, data=None, **kwargs):
    form_class = type("Form", (StaffFormMixin, forms.Form), {"value": field, "note": forms.CharField(required=False)})
    return form_class(data, initial=stored, **kwargs)


def submit(field, *, opened, saved, typed):
    """Submit a page that showed `opened`, after someone else has saved `saved`."""
    seen = build_form(field, {"value": opened})["seen"].value()
    return build_form(field, {"value": saved}, {"seen": seen, "note": "Mine"} | typed)


def build_lines(text):
    return LINES.to_python([{"type": "line", "value": text}])


def type_lines(text):
    return nested_form_data({"value": streamfield([("line", text)])})


def list_kinds():
    """Yield a field, two stored values, the second in words, and the inputs for the first value and for a third."""
    yield forms.CharField(widget=forms.Textarea), "One\ntwo ", "Three", "Three", "One\r\ntwo ", "Four"
    yield forms.DecimalField(), Decimal("1.50"), Decimal("2.00"), "2.00", "1.50", "3"
    yield forms.DateField(), date(2026, 1, 2), date(2026, 3, 4), "4 March 2026", "02/01/2026", "06/05/2026"
    clock = forms.TimeField(widget=forms.TimeInput(format="%H:%M"))
    yield clock, time(9, 0, 30), time(10), "10:00", "09:00", "11:00"
    moments = datetime(2026, 7, 1, 9, tzinfo=UTC), datetime(2026, 7, 1, 10, tzinfo=UTC)
    yield forms.DateTimeField(), *moments, "1 July 2026 at 11am", "2026-07-01 10:00:00", "2026-07-02 10:00"
    yield forms.ChoiceField(choices=[("Colours", COLOURS)]), "r", "g", "Green", "r", "b"


def save_again(field, refused, saved):
    """Submit the redrawn form as it is."""
    return build_form(field, {"value": saved}, refused.data)


def check_redrawing(field, opened, saved, words, untouched, edited):
    """Return the value that an untouched field comes back with."""
    refused = submit(field, opened=opened, saved=saved, typed=untouched)
    assert refused.has_error(NON_FIELD_ERRORS, "edit_conflict")
    assert "“Value” changed" in refused.non_field_errors()[0]
    assert list(refused.errors) == [NON_FIELD_ERRORS]
    assert refused["note"].value() == "Mine"

    clash = submit(field, opened=opened, saved=saved, typed=edited)
    assert clash.has_error("value", "edit_conflict")
    assert f"The saved value is now “{words}”." in clash.errors["value"][0]
    again = save_again(field, clash, saved)
    assert again.is_valid()
    assert again.changed_data == ["value", "note"]
    return refused.cleaned_data["value"]


@pytest.mark.parametrize(("field", "opened", "saved", "words", "untouched", "edited"), list(list_kinds()))
def test_plain_fields(field, opened, saved, words, untouched, edited):
    assert check_redrawing(field, opened, saved, words, {"value": untouched}, {"value": edited}) == saved


def test_a_stored_tick_that_has_no_box_does_not_count_as_the_readers_change():
    field = forms.MultipleChoiceField(choices=COLOURS, widget=forms.CheckboxSelectMultiple)

    refused = submit(field, opened=["r", "unlisted"], saved=["g", "unlisted"], typed={"value": ["r"]})

    assert refused.has_error(NON_FIELD_ERRORS, "edit_conflict")
    assert "g" in refused["value"].value()
    assert "r" not in refused["value"].value()


def test_unanswered_radio_buttons_come_back_with_the_saved_answer():
    field = forms.ChoiceField(choices=COLOURS, widget=forms.RadioSelect)

    refused = submit(field, opened="undecided", saved="g", typed={})

    assert list(refused.errors) == [NON_FIELD_ERRORS]
    assert refused["value"].value() == "g"


def test_a_choice_of_record():
    first, second, third = Group.objects.all()[:3]
    field = forms.ModelChoiceField(Group.objects.all())

    redrawn = check_redrawing(field, first.pk, second.pk, second.name, {"value": first.pk}, {"value": third.pk})

    assert redrawn == second


def test_a_stream_field():
    field = blocks.BlockField(LINES)

    redrawn = check_redrawing(
        field, build_lines("One"), build_lines("Two"), "Two", type_lines("One"), type_lines("Three")
    )

    assert [block.value for block in redrawn] == ["Two"]


def test_rich_text():
    field = forms.CharField(widget=get_rich_text_editor_widget())
    opened = "<p>One <strong>two</strong></p>"
    saved = "<p>Fish &amp; chips</p><p>Peas</p>"

    redrawn = submit(field, opened=opened, saved=saved, typed={"value": rich_text(opened)})
    clash = submit(field, opened=opened, saved=saved, typed={"value": rich_text("<p>Mine</p>")})

    assert not redrawn.is_valid()
    assert "Fish &amp; chips" in redrawn.cleaned_data["value"]
    assert "“Fish & chips Peas”" in clash.errors.as_data()["value"][0].message


@pytest.mark.parametrize("saved", [True, False])
def test_a_checkbox(saved):
    form = submit(
        forms.BooleanField(required=False), opened=not saved, saved=saved, typed={} if saved else {"value": "on"}
    )

    assert not form.is_valid()
    assert form.cleaned_data["value"] is saved


def test_a_set_of_ticks_is_one_value():
    field = forms.MultipleChoiceField(choices=COLOURS)

    refused = submit(field, opened=["r"], saved=["g"], typed={"value": ["b"]})

    assert "“Green”" in refused.errors["value"][0]
    again = save_again(field, refused, ["g"])
    assert again.is_valid()
    assert again.cleaned_data["value"] == ["b"]


@pytest.mark.everyday
def test_an_erased_name_is_not_put_back():
    typed = {"value": "Ask Mia Lee today."}

    refused = submit(forms.CharField(), opened="Ask Mia Lee.", saved="Ask [erased].", typed=typed)

    assert not refused.is_valid()
    assert refused["value"].value() == "Ask [erased]."


def test_an_empty_rich_text_box_is_untouched():
    field = forms.CharField(required=False, widget=get_rich_text_editor_widget())
    block = {"key": "abcde", "text": "", "type": "unstyled", "depth": 0, "inlineStyleRanges": [], "entityRanges": []}

    for empty in ("null", json.dumps({"blocks": [block], "entityMap": {}})):
        refused = submit(field, opened="", saved="<p>Theirs</p>", typed={"value": empty})

        assert "value" not in refused.errors
        assert "Theirs" in refused.cleaned_data["value"]


@pytest.mark.parametrize(("note", "is_saved"), [("", True), ("Mine", False)])
def test_one_of_many_records_matters_only_if_the_reader_changed_it(note, is_saved):
    seen = build_form(forms.CharField(), {"value": "One"}, prefix="row")["seen"].value()
    data = {"row-seen": seen, "row-value": "One", "row-note": note}

    form = build_form(forms.CharField(), {"value": "Two"}, data, prefix="row")

    assert form.is_valid() is is_saved
    assert "value" not in form.changed_data


def test_a_suggestion_is_recorded_as_it_was_shown():
    seen = build_form(forms.CharField(initial="Shown"), {})["seen"].value()

    form = build_form(forms.CharField(initial="Newer"), {}, {"seen": seen, "value": "Shown"})

    assert form.is_valid()
    assert form.cleaned_data["value"] == "Shown"


def test_a_row_that_was_not_on_the_page_keeps_its_values():
    form = build_form(forms.CharField(), {"value": "Saved"}, {"old-value": "Typed"}, prefix="new")

    assert form.is_valid()
    assert not form.has_changed()


@pytest.mark.parametrize("seen", [{}, {"seen": "not JSON"}, {"seen": json.dumps([1])}])
def test_input_without_digests_is_accepted(seen):
    form = build_form(forms.CharField(), {"value": "Saved"}, {"value": "Typed"} | seen)

    assert form.is_valid()
    assert form.cleaned_data["value"] == "Typed"


def test_the_system_check_names_a_plain_viewset_and_setting(monkeypatch, request):
    class PlainViewSet(ModelViewSet):
        model = Group

    assert check_edit_forms() == []
    monkeypatch.setattr(viewsets, "viewsets", [PlainViewSet("plain")])
    monkeypatch.delattr(FooterSettings, "base_form_class")
    get_setting_edit_handler.cache_clear()
    request.addfinalizer(get_setting_edit_handler.cache_clear)

    assert [warning.obj for warning in check_edit_forms()] == [FooterSettings, PlainViewSet]
