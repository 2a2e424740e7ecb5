"""The list of mentions that an officer ticks."""

from collections.abc import Sequence
from itertools import groupby
from typing import Any

from django import forms

from governance.privacy.actions.erase import MENTIONS_CHANGED
from governance.privacy.erasure.mentions import Mention


class _MentionsWidget(forms.CheckboxSelectMultiple):
    template_name = "governance/admin/privacy/_mentions.html"
    mentions: Sequence[Mention] = ()

    def get_context(self, name: str, value: Any, attrs: dict[str, Any] | None) -> dict[str, Any]:
        records = [(record, list(group)) for record, group in groupby(self.mentions, lambda mention: mention.record)]
        return {"name": name, "ticked": set(value or ()), "records": records}


class MentionsField(forms.MultipleChoiceField):
    """Its value is the keys of the ticked mentions."""

    widget = _MentionsWidget
    default_error_messages = {"required": "Tick the mentions to erase.", "invalid_choice": str(MENTIONS_CHANGED)}

    def __init__(self, mentions: Sequence[Mention], **options: Any) -> None:
        options.setdefault("label", "Mentions to erase")
        super().__init__(choices=[(mention.key, "") for mention in mentions if not mention.advice], **options)
        self.widget.mentions = mentions
