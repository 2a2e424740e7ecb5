"""Tags for a meeting's admin pages: its details, packs, recommendations, decisions and minutes."""

from typing import Any

from django import template
from django.contrib.auth.models import Group
from django.utils.html import format_html_join
from django.utils.safestring import SafeString, mark_safe
from django.utils.text import get_text_list
from wagtail import hooks

from governance.core.ledger import corrections
from governance.core.permissions import PERMISSION
from governance.meetings.details import list_details
from governance.meetings.minutes import minutes_text, previous_minutes
from governance.meetings.volumes import list_supplements
from governance.models import AgendaItem, Meeting, Submission
from governance.ui.base import get_current_person
from governance.ui.buttons import registry as action_registry

# A function registered for this hook takes a user and a meeting, and returns links to another app's screens.
MEETING_LINKS_HOOK = "register_meeting_links"

register = template.Library()


@register.inclusion_tag("governance/admin/meetings/_details.html")
def show_meeting_details(meeting: Meeting) -> dict[str, Any]:
    return {"details": list_details(meeting, for_members=True, is_over=meeting.is_over)}


@register.simple_tag(takes_context=True)
def show_meeting_links(context: template.Context, meeting: Meeting) -> SafeString:
    links = []
    for hook in hooks.get_hooks(MEETING_LINKS_HOOK):
        links += hook(context["request"].user, meeting)
    return format_html_join(" ", '<a href="{}">{}</a>', ((link.url, link.label) for link in links))


register.filter("unpublished_minutes", previous_minutes.list_unpublished)


@register.filter
def note_html(html: str) -> SafeString:
    return mark_safe(minutes_text.clean_html(html))  # noqa: S308 (sanitised)


@register.inclusion_tag("governance/admin/meetings/minutes/_previous.html", takes_context=True)
def show_previous_minutes(context: template.Context, item: AgendaItem) -> dict[str, Any]:
    by = get_current_person(context["request"])
    choices = action_registry.get_available("item", item, by, names=["choose-minutes"])
    if item.minutes_of is None:
        return {"choices": choices}
    minutes = previous_minutes.get_versions(item).last()
    if minutes:
        actions = action_registry.get_available("item", item, by, names=["approve-minutes"])
        actions += action_registry.get_available("minutes", minutes, by, names=["publish"])
    else:
        actions = action_registry.get_available("meeting", item.minutes_of, by, names=["minutes"])
    title = previous_minutes.format_title(item.minutes_of)
    return {"item": item, "title": title, "minutes": minutes, "actions": actions, "choices": choices}


@register.inclusion_tag("governance/admin/meetings/packs/_supplements.html")
def show_supplements(meeting: Meeting) -> dict[str, Any]:
    return {"meeting": meeting, "supplements": list_supplements(meeting)}


@register.inclusion_tag("governance/admin/ui/_recommendation.html", takes_context=True)
def show_recommendation(context: template.Context, row: AgendaItem | Submission) -> dict[str, Any]:
    by = get_current_person(context["request"])
    kind = action_registry.get_kind(row)
    return {
        "text": row.recommendation,
        "corrected_on": corrections.get_corrected_on(row),
        "actions": action_registry.get_available(kind, row, by, names=["correct-recommendation"]),
    }


@register.simple_tag
def describe_decision_readers() -> str:
    """Name the groups that can open the governance screens, including any that the council has added."""
    app_label, codename = PERMISSION.split(".")
    groups = Group.objects.filter(permissions__content_type__app_label=app_label, permissions__codename=codename)
    roles = get_text_list([group.name for group in groups.order_by("name")], "or")
    return (
        f"Before it is confirmed, a decision can be read by superusers and by staff of any board with the role {roles}. "
        "Exempt text is only for the members and officers of the boards that consider it, the monitoring officer, "
        "the data protection officer and auditors."
    )
