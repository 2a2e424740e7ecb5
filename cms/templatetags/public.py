"""Template tags that give the account pages, which use Django templates, the public site's design."""

from typing import Any

from django import template
from django.forms import BoundField, CheckboxInput
from django.template.loader import render_to_string
from django.utils.safestring import SafeString, mark_safe

from cms.models import SiteSettings
from cms.templating.environment import site_settings

register = template.Library()


@register.simple_tag(takes_context=True)
def site(context: template.Context) -> SiteSettings:
    """Return the site settings."""
    return site_settings(context.get("request"))


@register.simple_tag(takes_context=True)
def public_part(context: template.Context, name: str) -> SafeString:
    """Render a public Jinja template: `{% public_part "components/site_header.html" %}`."""
    request = context.get("request")
    rendered = render_to_string(name, {"site": site_settings(request)}, request)
    return mark_safe(rendered)  # noqa: S308 (rendered by a template, which has escaped what it shows)


@register.filter
def govuk_input(field: BoundField) -> SafeString:
    """Render the field with GOV.UK Design System classes. Placeholders are removed because they vanish on input."""
    field.field.widget.attrs.pop("placeholder", None)
    extra: dict[str, Any] = {"class": "govuk-checkboxes__input" if is_checkbox(field) else "govuk-input"}
    if field.errors and not is_checkbox(field):
        extra["class"] += " govuk-input--error"
    return field.as_widget(attrs=extra)


@register.filter
def is_checkbox(field: BoundField) -> bool:
    return isinstance(field.field.widget, CheckboxInput)
