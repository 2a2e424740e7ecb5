"""The buttons that start Check times and Check access."""

from typing import Any

from django import template

from localoffer.listings.admin.queues import QUEUES

register = template.Library()


@register.inclusion_tag("localoffer/admin/imports/check_times/waiting.html", takes_context=True)
def waiting_questions(context: template.Context, source: str | None = None) -> dict[str, Any]:
    """Show each queue that the user can answer, counting only one source's questions if it is named."""
    user = context["request"].user
    counts = [(queue, queue.count(source)) for queue in QUEUES if user.has_perm(queue.permission)]
    return {"waiting": [(queue, count) for queue, count in counts if count], "source": source}
