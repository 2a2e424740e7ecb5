"""Colour an action's status in the admin."""

from django import template

from governance.action_statuses import STATUSES

register = template.Library()


@register.filter
def status_class(key: str) -> str:
    """Return the CSS class for a status, or for a flag such as "overdue"."""
    return STATUSES[key].colour.css_class if key in STATUSES else f"plan-status--{key}"
