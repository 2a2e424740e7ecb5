"""Preview the heading of a decision's public page before it is saved."""

from contextlib import suppress
from typing import Any

from django.forms import Form, ValidationError

from governance.decisions.actions import record
from governance.decisions.admin.decision_forms import ItemForms
from governance.decisions.public.presenters import format_heading
from governance.models import AgendaItem
from governance.models.hiding.reader import as_the_public
from governance.rules import attendance, exempt_information
from governance.rules.types import Resolution
from governance.states import CONDITIONAL


def preview_heading(forms: ItemForms) -> str:
    """Return the heading for what has been entered so far, or a sentence on why there is none."""
    with as_the_public():
        values = _read_valid_fields(forms.decision, "outcome", "kind", "concerns", "amended")
        if "outcome" not in values:
            return "Choose an outcome to see the heading."
        # Load it again, because the clerk's copy may have text that is redacted for the public.
        item = AgendaItem.objects.select_related("meeting__body").get(pk=forms.item.pk)
        resolution = Resolution(wording="", decided_on=attendance.day_of(item.meeting), **values)
        decision = record.build_decision(item, resolution)
        if exempt_information.was_taken_in_private(decision):
            return exempt_information.safe_title(decision)
        if exempt_information.is_private_decision(decision):
            return "None. This concerns a private decision, so it will have no public page."
        condition_count = 0
        if resolution.outcome in CONDITIONAL:
            condition_count = sum(bool(_read_valid_fields(form, "text")) for form in forms.conditions)
        return format_heading(decision, condition_count)


def _read_valid_fields(form: Form, *names: str) -> dict[str, Any]:
    """Return the named fields that are filled in and valid. The form may be unbound or incomplete."""
    values = {}
    for name in form.fields.keys() & names:
        with suppress(ValidationError):
            if value := form.fields[name].clean(form[name].value()):
                values[name] = value
    return values
