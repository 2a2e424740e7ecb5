"""The set-up list, and the step that explains how to load postcodes."""

from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods, require_safe
from wagtail.admin.auth import permission_required, user_passes_test

from cms.launch.onboarding import completion, permissions
from cms.launch.onboarding.checklist import get_parts
from cms.launch.onboarding.questions import search_common_questions
from search.models import CouncilArea
from signpost.screens.action_view import build_breadcrumbs

TITLE = "Set up your site"


@permission_required("cms.change_sitesettings")
@require_safe
def area(request: HttpRequest) -> HttpResponse:
    return _render(request, "area", "Load your area’s postcodes", area=CouncilArea.objects.first())


@user_passes_test(permissions.can_read_list)
@require_http_methods(["GET", "HEAD", "POST"])
def launch(request: Any) -> HttpResponse:
    can_finish = permissions.can_finish_list(request.user)
    if request.method == "POST":
        if not can_finish:
            raise PermissionDenied
        completion.set_finished(finished="finish" in request.POST, user=request.user)
        return redirect("wagtailadmin_home")
    questions = search_common_questions()
    parts = get_parts(request, questions)
    return _render(
        request,
        "launch",
        TITLE,
        parts=parts,
        remaining=sum(len(part.steps) - part.done for part in parts),
        questions=questions,
        can_finish=can_finish,
        is_finished=completion.is_finished(),
    )


def _render(request: HttpRequest, template: str, title: str, **context: Any) -> HttpResponse:
    context |= {"header_title": title, "breadcrumbs_items": build_breadcrumbs(title), "header_icon": "cog"}
    return render(request, f"wagtailadmin/onboarding/{template}.html", context)
