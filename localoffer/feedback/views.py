"""Public views for sending, withdrawing and reading comments."""

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import get_object_or_404, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from localoffer.feedback.actions import submit_comment, withdraw
from localoffer.feedback.forms import CommentForm
from localoffer.feedback.subjects import Subject, get_subject
from localoffer.lib import antispam
from localoffer.lib.screening.messages import screen_message
from localoffer.models import Comment, Theme
from localoffer.privacy.masking import masked_comment
from signpost import settable_clock, throttling
from signpost.inputs.csrf import require_same_origin


@require_safe
def published_comment(request: HttpRequest, pk: int) -> HttpResponse:
    comment = get_object_or_404(Comment.objects.published().with_secrets(), pk=pk)
    return render(request, "localoffer/feedback/comment.html", {"comment": masked_comment(comment)})


@require_safe
@never_cache
def new_comment(request: HttpRequest) -> HttpResponse:
    about = get_subject(**{name: request.GET.get(name, "") for name in ("service", "guide", "page")})
    return _render_form(request, CommentForm(), about)


@require_POST
@never_cache
@require_same_origin
def send_comment(request: HttpRequest) -> HttpResponse:
    network = throttling.network_of(request.META.get("REMOTE_ADDR", ""))
    form = CommentForm(request.POST, network=network)
    about = get_subject(**{name: request.POST.get(name, "") for name in ("service", "guide", "page", "named")})
    if not form.is_valid():
        return _render_form(request, form, about)
    antispam.record_submission(network)
    saved = submit_comment(about=about, **form.comment)
    return HttpResponseRedirect(saved.get_own_url())


@require_safe
@never_cache
def own_comment(request: HttpRequest, token: str) -> HttpResponse:
    comment = get_object_or_404(Comment.objects.with_secrets(), token=token)
    context = {
        "comment": masked_comment(comment),
        "screening": screen_message(comment.words),
        "today": settable_clock.today(),
    }
    return render(request, "localoffer/feedback/own_comment.html", context)


@require_POST
@never_cache
@require_same_origin
def withdraw_comment(request: HttpRequest, token: str) -> HttpResponse:
    comment = get_object_or_404(Comment, token=token)
    withdraw(comment=comment)
    return HttpResponseRedirect(comment.get_own_url())


def _render_form(request: HttpRequest, form: CommentForm, about: Subject) -> HttpResponse:
    """Render the form with a new anti-spam token."""
    seal = antispam.create_form_token(form.data.get("seal", ""))
    context = {"form": form, "about": about, "seal": seal, "themes": Theme.choices}
    return render(request, "localoffer/feedback/comment_form.html", context)
