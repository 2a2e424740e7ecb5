"""The pages that an owner opens from a review email. A GET changes nothing, because mail scanners open links."""

from http import HTTPStatus

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from localoffer.reviews.guides.actions import record_answer
from localoffer.reviews.guides.forms import CORRECT, GuideAnswerForm
from localoffer.reviews.guides.selectors import list_owned_guides
from localoffer.reviews.tokens import get_owner
from signpost.inputs.csrf import check_origin


@require_safe
@never_cache
def list_guides(request: HttpRequest, token: str) -> HttpResponse:
    owner = get_owner(token)
    guides = list_owned_guides(owner.ownerships.all()) if owner else []
    if not guides:
        return _render_gone(request)
    return render(request, "localoffer/reviews/owned_guides.html", {"guides": guides, "token": token})


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
@csrf_exempt
def check_guide(request: HttpRequest, token: str, pk: int) -> HttpResponse:
    """Show the latest text as a family would see it, and take the owner's answer."""
    is_post = request.method == "POST"
    if is_post:
        check_origin(request)
    owner = get_owner(token)
    guides = list_owned_guides(owner.ownerships.filter(guide=pk)) if owner else []
    if not guides:
        return _render_gone(request)
    (guide,) = guides
    form = GuideAnswerForm(request.POST if is_post else None, guide=guide)
    if form.is_valid():
        is_correct = form.cleaned_data["answer"] == CORRECT
        note = form.cleaned_data["note"]
        record_answer(guide=guide, is_correct=is_correct, note=note, local_answers=form.local_answers)
        return redirect("localoffer:owned-guides", token)
    context = guide.draft.get_context(request) | {"page": None, "owned": guide, "form": form, "token": token}
    return render(request, "localoffer/reviews/check_guide.html", context)


def _render_gone(request: HttpRequest) -> HttpResponse:
    return render(request, "localoffer/reviews/owned_guides_gone.html", status=HTTPStatus.GONE)
