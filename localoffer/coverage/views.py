"""The public coverage checklist page."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from localoffer.coverage.selectors import get_checklist


@require_safe
def coverage(request: HttpRequest) -> HttpResponse:
    return render(request, "localoffer/coverage/index.html", {"checklist": get_checklist()})
