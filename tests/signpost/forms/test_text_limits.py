"""The default limits on a form's text."""

import pytest
from django import forms
from wagtail.admin.forms.models import WagtailAdminModelForm
from wagtail.blocks import BlockField
from wagtail.test.utils.form_data import inline_formset, nested_form_data, rich_text, streamfield

from localoffer.models import Service
from signpost.blocks import ContentStreamBlock
from signpost.forms.text_limits import TextLimitsMixin
from signpost.inputs.limits import MAX_LONG_TEXT, MAX_SHORT_TEXT

pytestmark = pytest.mark.django_db

TOO_LONG = "a" * (MAX_LONG_TEXT + 1)


class NoteForm(TextLimitsMixin, forms.Form):
    title = forms.CharField(required=False)
    minutes = forms.CharField(required=False, max_length=MAX_LONG_TEXT * 2)

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["note"] = forms.CharField(required=False, widget=forms.Textarea)


class BodyForm(TextLimitsMixin, forms.Form):
    body = BlockField(ContentStreamBlock())


@pytest.mark.parametrize(
    ("name", "limit"), [("title", MAX_SHORT_TEXT), ("note", MAX_LONG_TEXT), ("minutes", MAX_LONG_TEXT * 2)]
)
def test_a_field_has_the_short_limit_the_long_one_or_its_own(name, limit):
    assert NoteForm({name: "a" * limit}).is_valid()
    assert NoteForm({name: "a" * (limit + 1)}).has_error(name, "max_length")


def test_longer_stored_text_is_accepted_until_it_is_changed():
    initial = {"note": f"{TOO_LONG}\nEnd"}

    assert NoteForm({"title": "New", "note": f"{TOO_LONG}\r\nEnd"}, initial=initial).is_valid()
    assert NoteForm({"note": f"{TOO_LONG}\r\nMore"}, initial=initial).has_error("note", "max_length")


def build_table(*, caption="", cell=""):
    return {
        "caption": caption,
        "column-count": "1",
        "column-0": {"type": "text", "order": "0", "heading": "Need", "deleted": ""},
        "row-count": "1",
        "row-0": {"order": "0", "deleted": ""},
        "cell-0-0": cell,
    }


@pytest.mark.everyday
@pytest.mark.parametrize(
    "build_block",
    [
        lambda text: ("heading", text),
        lambda text: ("paragraph", rich_text(f"<p>{text}</p>")),
        lambda text: ("steps", {"count": "1", "0": {"deleted": "", "order": "0", "value": {"title": text}}}),
        lambda text: ("table", build_table(caption=text)),
        lambda text: ("table", build_table(cell=text)),
    ],
    ids=["heading", "rich text", "nested", "caption", "cell"],
)
def test_text_in_a_block_is_limited(build_block):
    def submit(text):
        return BodyForm(nested_form_data({"body": streamfield([build_block(text)])}))

    assert submit("Short").is_valid()
    assert submit(TOO_LONG).has_error("body", "max_length")


def test_a_longer_stored_block_survives_the_editor_and_a_new_block_before_it():
    html = f"<p>{TOO_LONG} &amp; <strong>more</strong></p><ul><li>One</li></ul>"
    stored = ContentStreamBlock().to_python([{"type": "paragraph", "value": html}])
    data = nested_form_data({"body": streamfield([("heading", "New"), ("paragraph", rich_text(html))])})

    assert BodyForm(data, initial={"body": stored}).is_valid()


def test_an_inline_child_is_limited():
    class ListingForm(TextLimitsMixin, WagtailAdminModelForm):
        class Meta:
            model = Service
            fields = ()
            formsets = {"cost_options": {"fields": ["amount_description"]}}

    form = ListingForm(nested_form_data({"cost_options": inline_formset([{"amount_description": TOO_LONG}])}))

    assert not form.is_valid()
    assert form.formsets["cost_options"].forms[0].has_error("amount_description", "max_length")
