"""Mark a redacted record, and link to a record's redaction, erasure and legal hold actions."""

from django import template
from django.db.models import Model
from django.urls import reverse
from django.utils.html import format_html

from governance.core.ledger.serializers import subject_of
from governance.models.hiding.reader import public_redactor
from governance.ui.base import is_information_officer

register = template.Library()


@register.filter
def is_redacted(row: Model) -> bool:
    """A board's own officers still see the text, so they need to be told that the public does not."""
    return subject_of(row) in public_redactor().hidden.parts


@register.simple_tag(takes_context=True)
def redaction_link(context: template.Context, row: Model, label: str = "Redact, erase or hold") -> str:
    """Show the link only to the monitoring officer and the data protection officer."""
    if not is_information_officer(context["request"]):
        return ""
    url = reverse("governance_admin:record", args=[row._meta.model_name, row.pk])
    return format_html('<a href="{}">{}<span class="w-sr-only">: {}</span></a>', url, label, row)
