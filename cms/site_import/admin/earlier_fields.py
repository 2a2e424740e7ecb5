"""Save the fields that earlier releases' screens posted: `choice_ID`, `target_ID` and `topic_ID` for each old page."""

from itertools import takewhile
from typing import Any

from django import forms
from django.http import HttpRequest
from wagtail.models import Page

from cms.models import OldPage, SiteImport
from cms.site_import import actions
from localoffer.models import Term


def has_earlier_fields(request: HttpRequest) -> bool:
    return any(name.startswith("choice_") for name in request.POST)


class ChoicesForm(forms.Form):
    """Only changed rows are saved, so that a colleague's decisions stay."""

    include_descendants = forms.BooleanField(required=False)

    def __init__(self, *, tree: list[tuple[OldPage, int]], data: Any) -> None:
        super().__init__(data)
        self._tree = tree
        self._topics = {topic.code: topic for topic in Term.objects.of("topic")}
        for old_page, _ in tree:
            if f"choice_{old_page.pk}" in data:
                self._add_row(old_page)

    def _add_row(self, old_page: OldPage) -> None:
        shared: dict[str, Any] = {"label": old_page.title, "show_hidden_initial": True}
        self.fields[f"choice_{old_page.pk}"] = forms.ChoiceField(choices=OldPage.Choice.choices, **shared)
        self.fields[f"target_{old_page.pk}"] = forms.ModelChoiceField(Page.objects.all(), required=False, **shared)
        self.fields[f"topic_{old_page.pk}"] = forms.ChoiceField(choices=self._topics, required=False, **shared)

    def save(self, site_import: SiteImport, by: Any) -> None:
        """Raises ValidationError."""
        choices = {}
        topics = {}
        for position, (old_page, _) in enumerate(self._tree):
            choice = f"choice_{old_page.pk}"
            target = f"target_{old_page.pk}"
            topic = f"topic_{old_page.pk}"
            if choice not in self.fields:
                continue
            for pk in self._list_affected(position):
                if {choice, target, "include_descendants"}.intersection(self.changed_data):
                    choices[pk] = (self.cleaned_data[choice], self.cleaned_data[target])
                if topic in self.changed_data:
                    topics[pk] = self._topics.get(self.cleaned_data[topic])
        if choices:
            actions.set_choices(site_import=site_import, choices=choices, by=by)
        if topics:
            actions.set_topics(site_import=site_import, topics=topics)

    def _list_affected(self, position: int) -> list[int]:
        old_page, depth = self._tree[position]
        if not self.cleaned_data["include_descendants"]:
            return [old_page.pk]
        below = takewhile(lambda row: row[1] > depth, self._tree[position + 1 :])
        return [old_page.pk, *(descendant.pk for descendant, _ in below)]
