"""Edit one admin page in two tabs, using only its HTML."""

import json
from datetime import date, timedelta
from itertools import islice

from bs4 import BeautifulSoup
from django.core.files.base import ContentFile
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone
from wagtail.images.tests.utils import get_test_image_file

from tests.databases import rolled_back

CONTROLS = "input[name], textarea[name], select[name]"
BLOCK_EDITORS = "[data-controller=w-block]"
TYPED = ("text", "textarea", "number", "date", "email", "url", "tel", "time")
MAX_ATTEMPTS = 5


class Tab:
    """One of a page's forms, as a browser would submit it."""

    def __init__(self, client, url, element):
        self.client = client
        self.url = url
        self.action = element.get("action") or url
        self.controls = [control for control in element.select(CONTROLS) if _is_submitted(control)]
        self.file_inputs = [control["name"] for control in element.select("input[type=file][name]")]
        self.values = {}
        for control in self.controls:
            self.values.setdefault(control["name"], []).extend(_read(control))
        self.guarded = [name for key, [*seen] in self.values.items() if _is_seen(key) for name in json.loads(seen[0])]
        self.stream_fields = [editor["id"] for editor in element.select(BLOCK_EDITORS)]

    @property
    def has_guard(self):
        return any(map(_is_seen, self.values))

    @property
    def has_many_records(self):
        return "seen" not in self.values or "local-details" in self.url or sum(map(_is_seen, self.values)) > 1

    @property
    def prefilled(self):
        return [control["name"] for control in self.controls if _get_type(control) in TYPED and any(_read(control))]

    @property
    def unanswered(self):
        inputs = [control for control in self.controls if _get_type(control) in ("text", "textarea", "checkbox")]
        needed = [control for control in inputs if control.has_attr("required") or control["name"] == "reason"]
        return [control["name"] for control in needed if not any(_read(control))]

    def save(self, changes):
        """Submit the form with `changes`, and with any required text filled in and box ticked."""
        return self.client.post(self.action, self.values | dict.fromkeys(self.unanswered, "A reason.") | changes)

    def list_edits(self):
        """Yield (name, two other values) for each stored value, starting with text, which is refused least often."""
        stored = (control for control in self.controls if self.get_field(control["name"]) in self.guarded)
        controls = {control["name"]: control for control in stored}
        ranked = sorted(controls.values(), key=lambda control: (control.name != "textarea", not any(_read(control))))
        for control in ranked:
            if others := self._list_other_values(control):
                yield control["name"], others

    def get_field(self, name):
        """Return the name of the field that has this input. All the inputs of a StreamField are one value."""
        return next((field for field in self.stream_fields if name.startswith(f"{field}-")), name)

    def is_tick(self, name):
        """Return whether the input is one of a set of ticks."""
        return sum(control["name"] == name and _get_type(control) == "checkbox" for control in self.controls) > 1

    def is_in_row(self, name):
        prefixes = [key.removesuffix("TOTAL_FORMS") for key in self.values if key.endswith("-TOTAL_FORMS")]
        return name.startswith(tuple(prefixes))

    def _list_other_values(self, control):
        kind = _get_type(control)
        current = self.values[control["name"]]
        text = current[0] if current else ""
        if kind == "checkbox":
            others = [value for value in current if value != control.get("value", "on")]
            return [others if control.has_attr("checked") else [*current, control.get("value", "on")]]
        if kind in ("select", "radio"):
            options = control.select("option") or [radio for radio in self.controls if radio["name"] == control["name"]]
            return [[option["value"]] for option in options if option.get("value") not in ("", None, text)][:2]
        return [[value] for value in _vary_text(kind, text)]


def _vary_text(kind, text):
    if kind == "hidden":  # the rich text editor's
        return [_write_rich_text(word) for word in ("One", "Two")] if '"entityMap"' in text else []
    if kind == "number" or text.isdecimal():
        return [str(int(float(text or 0)) + step) for step in (1, 2)]
    if kind == "date":
        step = 1 if text > str(timezone.localdate()) else -1  # stay in the future or in the past
        return [str(date.fromisoformat(text) + timedelta(days * step)) for days in (1, 2)] if text else []
    if kind == "url":
        return ["https://example.org/one", "https://example.org/two"]
    if kind == "email":
        return ["one@example.org", "two@example.org"]
    return [f"{text} {word}".strip() for word in ("one", "two")] if kind in ("text", "textarea") else []


def _write_rich_text(text):
    block = {"key": "a", "text": text, "type": "unstyled", "depth": 0, "inlineStyleRanges": [], "entityRanges": []}
    return json.dumps({"blocks": [block], "entityMap": {}})


def _is_seen(name):
    return name == "seen" or name.endswith("-seen")


def _get_type(control):
    return control.get("type", "text") if control.name == "input" else control.name


def _is_submitted(control):
    is_button = _get_type(control) in ("submit", "file")
    return not (is_button or control.has_attr("disabled") or "__prefix__" in control["name"])


def _read(control):
    kind = _get_type(control)
    if kind in ("checkbox", "radio"):
        return [control.get("value", "on")] if control.has_attr("checked") else []
    if kind == "select":
        shown = control.select("option[selected]") or (
            [] if control.has_attr("multiple") else control.select("option")[:1]
        )
        return [option.get("value", "") for option in shown]
    return [control.text.removeprefix("\n") if kind == "textarea" else control.get("value", "")]


def read_tabs(client, url, response):
    page = BeautifulSoup(response.content, "lxml")
    for editor in page.select(BLOCK_EDITORS):
        for name, kind, value in _list_block_inputs(editor):
            editor.append(page.new_tag("input", attrs={"name": name, "type": kind, "value": value}))
    return [Tab(client, url, element) for element in page.select("main form[method=post i]")]


def _list_block_inputs(editor):
    """Yield (name, type, value) for the inputs that a StreamField's script draws, if its blocks are flat structures."""
    blocks, _errors = json.loads(editor["data-w-block-arguments-value"])
    yield f"{editor['id']}-count", "hidden", str(len(blocks))
    for number, block in enumerate(blocks):
        prefix = f"{editor['id']}-{number}"
        for name, value in {"type": block["type"], "id": block["id"] or "", "order": number, "deleted": ""}.items():
            yield f"{prefix}-{name}", "hidden", str(value)
        for name, value in block["value"].items():
            is_chooser = isinstance(value, dict)
            if is_chooser:
                yield f"{prefix}-value-{name}", "hidden", str(value["id"])
            else:
                yield f"{prefix}-value-{name}", "text", value or ""


def _simplify(values):
    """Ignore order, line endings and the rich text editor's random keys."""
    texts = []
    for value in values:
        is_rich_text = '"entityMap"' in value
        text = " ".join(block["text"] for block in json.loads(value)["blocks"]) if is_rich_text else value
        texts.append(" ".join(text.split()))
    return sorted(texts)


def _shows(tab, name, values):
    return tab is not None and _simplify(tab.values[name]) == _simplify(values)


def _find_tab(tab, name, response=None):
    """Return the form that has the input, from `response` or else from the page opened again."""
    response = response or tab.client.get(tab.url, follow=True)
    return next((found for found in read_tabs(tab.client, tab.url, response) if name in found.values), None)


def _is_saved(tab, name, values):
    return tab.save({name: values}).status_code == 302 and _shows(_find_tab(tab, name), name, values)


def _find_edits(tab, count, is_wanted=bool):
    """Return up to `count` edits that can each be saved alone."""
    edits = []
    wanted = (edit for edit in tab.list_edits() if is_wanted(edit[0]))
    for name, others in islice(wanted, MAX_ATTEMPTS):
        with rolled_back():
            if _is_saved(tab, name, others[0]):
                edits.append((name, others))
        if len(edits) == count:
            break
    return edits


def try_two_tabs(tab):
    """Assert that the second tab saves nothing until it has shown the first one's change, and loses neither.

    Return the kinds of input that were tried. There are none if no edit could be saved and read back.
    """
    edits = _find_edits(tab, 2)
    if not edits:
        return set()
    other_edit = {name: others[0] for name, others in edits[1:] if name not in tab.unanswered}
    by_kind = {
        "field": edits[:1],
        "row": _find_edits(tab, 1, tab.is_in_row),
        "ticks": _find_edits(tab, 1, tab.is_tick),
    }
    tried = set()
    for kind, found in by_kind.items():
        for name, others in found:
            is_same_field = tab.get_field(name) in map(tab.get_field, other_edit)
            _try_edit(tab, name, others, {} if is_same_field else other_edit)
            tried.add(kind)
    for name in tab.file_inputs:
        if _try_file(tab, name, other_edit):
            tried.add("file")
    return tried


def _try_file(tab, name, other_edit):
    """Assert that an upload in the first tab stops the second from saving.

    Return False if the input takes neither a picture nor a document.
    """
    for upload in (get_test_image_file(), ContentFile(b"Notes", "notes.txt")):
        with rolled_back():
            if tab.save({name: SimpleUploadedFile(upload.name, upload.open().read())}).status_code == 302:
                assert "after you opened the page" in tab.save(other_edit).text, f"a new {name} went unseen"
                return True
    return False


def _try_edit(tab, name, others, other_edit):
    theirs, *mine = others
    with rolled_back():
        tab.save({name: theirs})
        with rolled_back():
            # Keep the input as it was drawn. If it is required and empty, `save()` would type in it.
            refused = tab.save({name: tab.values[name]} | other_edit)
            assert _shows(_find_tab(tab, name), name, theirs), f"the second tab undid the change to {name}"
            # On a screen of many records, the other edit may be to another record.
            if refused.status_code == 302:
                assert tab.has_many_records, "the second tab saved without showing the change"
            else:
                redrawn = _find_tab(tab, name, refused)
                assert "after you opened the page" in refused.text, "the second tab was not told of the change"
                assert _shows(redrawn, name, theirs), f"the new {name} is not shown"
                redrawn.save({})
            saved = _find_tab(tab, name)
            assert _shows(saved, name, theirs), f"saving again undid the change to {name}"
            assert all(_shows(saved, *edit) for edit in other_edit.items()), "the second tab's change was not saved"

        if mine:
            clash = tab.save({name: mine[0]})
            assert "The saved value is now" in clash.text, f"no clash is shown for {name}"
            shown_again = _find_tab(tab, name, clash)
            assert _shows(shown_again, name, mine[0]), f"the input for {name} was lost"
            assert _shows(_find_tab(tab, name), name, theirs), f"the saved {name} was lost"
            is_replaced = _is_saved(shown_again, name, mine[0])
    if mine and not is_replaced:  # The value may need another answer, as a rejection needs its reason.
        with rolled_back():
            assert not _is_saved(tab, name, mine[0]), f"saving again did not replace {name}"
