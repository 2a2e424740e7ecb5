"""The public Waiting times page."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.text import slugify
from django.views.decorators.http import require_safe

from localoffer.waiting_times.presenters import get_waits, group_waits
from localoffer.waiting_times.timeliness import get_timeliness


@require_safe
def waiting_times(request: HttpRequest) -> HttpResponse:
    groups = group_waits(get_waits())
    contents = [{"text": heading, "anchor": f"waits-{slugify(heading)}"} for heading in groups]
    context = {"groups": groups, "headings": contents, "timeliness": get_timeliness()}
    return render(request, "localoffer/waiting_times/index.html", context)
