"""The form for local details."""

from typing import Any

from django import forms
from django.utils.html import strip_tags
from wagtail.admin.rich_text import get_rich_text_editor_widget
from wagtail.models import Page

from cms.starter.answers import get_answer_id
from cms.starter.local_details import LocalDetail
from signpost.blocks.text import DOCUMENT_FEATURE, PARAGRAPH_FEATURES, ParagraphBlock
from signpost.forms.field_values import digest_stored, digest_submitted
from signpost.forms.staff import StaffFormMixin

# An h2 would have to become a block of its own.
_FEATURES = [*(name for name in PARAGRAPH_FEATURES if name != "h2"), DOCUMENT_FEATURE]


class LocalDetailsForm(StaffFormMixin, forms.Form):
    """An answer for each question that the starter pages ask."""

    def __init__(self, data: Any = None, *, details: list[LocalDetail], user: Any, **kwargs: Any) -> None:
        super().__init__(data, **kwargs)
        self.details = {get_answer_id(detail.question): detail for detail in details}
        self.changes: list[tuple[LocalDetail, str]] = []
        self._widget = get_rich_text_editor_widget(features=_FEATURES)
        locked_ids = _find_locked_ids(details, user)
        self._blockers = {name: _describe_blocker(detail, locked_ids) for name, detail in self.details.items()}
        for name, detail in self.details.items():
            if self._blockers[name] and name not in self.data:
                continue
            self.fields[name] = forms.CharField(
                label=detail.question,
                help_text=_describe_places(detail),
                required=False,
                widget=self._widget,
            )
            # The label belongs to a hidden input, so screen readers would not announce it for the editor.
            self.fields[name].widget.options = self._widget.options | {"ariaLabel": detail.question}
            self.initial[name] = detail.answer

    def is_out_of_date(self, changed: set[str], touched: set[str]) -> bool:
        """Each answer is a record of its own."""
        return bool(changed & touched)

    def get_groups(self) -> dict[str, list[dict[str, Any]]]:
        """Return the questions under their page's first topic, so that one team can answer each group."""
        groups: dict[str, list[dict[str, Any]]] = {}
        for name, detail in self.details.items():
            row: dict[str, Any] = {"question": detail.question, "blocker": self._blockers[name]}
            row["places_with_text"] = [place for place in detail.places if place.local_text]
            if name in self.fields:
                row["field"] = self[name]
            topics = detail.places[0].starter.file.fields.get("topics") or ["Other pages"]
            groups.setdefault(topics[0], []).append(row)
        return dict(sorted(groups.items()))

    def clean(self) -> None:
        for name, detail in self.details.items():
            if name in self.data and name in self.cleaned_data:
                try:
                    self._clean_answer(name, detail)
                except forms.ValidationError as error:
                    self.add_error(name, error)

    def _clean_answer(self, name: str, detail: LocalDetail) -> None:
        html = self.cleaned_data[name]
        is_blank = not (_has_text(html) or _has_text(detail.answer))
        if is_blank or digest_submitted(self[name]) == digest_stored(self[name], detail.answer):
            return
        if self._blockers[name]:
            message = f"{self._blockers[name]} Copy your answer for later, then undo your change to save the others."
            raise forms.ValidationError(message, code="locked")
        self.changes.append((detail, _clean_text(html)))


def _has_text(html: str) -> bool:
    return bool(strip_tags(html).strip())


def _clean_text(html: str) -> str:
    if not _has_text(html):
        return ""
    block = ParagraphBlock()
    return str(block.clean(block.value_from_form(html)).source)


def _describe_places(detail: LocalDetail) -> str:
    places = []
    for place in detail.places:
        text = f"“{place.starter.page.draft_title}”"
        if place.heading:
            text += f", under “{place.heading}”"
        places.append(text)
    description = f"Goes in {'; '.join(places)}."
    if detail.pages_differ:
        description += " These pages now have different answers. A change here replaces them all."
    return description


def _find_locked_ids(details: list[LocalDetail], user: Any) -> set[int]:
    pages = Page.objects.filter(pk__in={place.starter.page.pk for detail in details for place in detail.places})
    locked_ids = set()
    for page in pages.specific(defer=True).annotate_approved_schedule().prefetch_workflow_states():
        lock = page.get_lock()
        if lock and lock.for_user(user):
            locked_ids.add(page.pk)
    return locked_ids


def _describe_blocker(detail: LocalDetail, locked_ids: set[int]) -> str:
    for place in detail.places:
        page = place.starter.page
        if place.starter.is_awaiting_approval:
            return f"You cannot change this while “{page.draft_title}” is awaiting approval."
        if page.pk in locked_ids:
            return f"You cannot change this while “{page.draft_title}” is locked or scheduled."
    return ""
