"""Public pages for committees and boards."""

from datetime import date
from typing import Any

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.utils.formats import date_format

from governance.bodies import presenters
from governance.models import Body
from governance.rules import terms_of_reference
from governance.states import TO_COME
from governance.ui.public import selectors as public_selectors
from governance.ui.public.pages import Content, public_page, render_content

PAST_SHOWN = 10
DECISIONS_SHOWN = 5


def _get_context(body: Body) -> dict[str, Any]:
    today = timezone.localdate()
    in_force = terms_of_reference.in_force(body, today)
    meetings = body.meetings.select_related("body").order_by("starts_at")
    ahead = [meeting for meeting in meetings.filter(state__in=TO_COME) if not meeting.is_over]
    return {
        "body": body,
        "terms": in_force,
        "quorum": presenters.describe_quorum(body, in_force),
        "binding": terms_of_reference.powers_of(in_force).binding,
        "called_before": "; ".join(
            f"{former['name']}, until {date_format(date.fromisoformat(former['until']))}"
            for former in body.former_names
        ),
        "members": presenters.list_members(body, today),
        "to_come": ahead,
        "past": meetings.exclude(pk__in=[meeting.pk for meeting in ahead]).order_by("-starts_at")[:PAST_SHOWN],
        "decisions": public_selectors.decisions_register().filter(body=body)[:DECISIONS_SHOWN],
    }


@public_page()
def bodies() -> Content:
    return render_content("governance/bodies/index.html", {"bodies": list(Body.objects.order_by("name"))})


@public_page()
def body(slug: str) -> Content | HttpResponse:
    """Show a body, redirecting from any former slug."""
    match = Body.objects.filter(slug=slug).first()
    if match is None:
        previous = Body.history.filter(slug=slug).order_by("-history_id").values("id")[:1]
        return redirect("governance:body", slug=get_object_or_404(Body, pk__in=previous).slug, permanent=True)
    return render_content("governance/bodies/body.html", _get_context(match))
