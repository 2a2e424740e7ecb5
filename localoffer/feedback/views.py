"""Commenting: the form, one's own comment, and what others said and what came of it."""

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import get_object_or_404, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from localoffer.feedback.actions.submit import comment, withdraw
from localoffer.feedback.forms import CommentForm
from localoffer.feedback.selectors import said_and_done
from localoffer.feedback.subjects import Subject, subject
from localoffer.lib import antispam
from localoffer.lib.csrf import from_our_own_page
from localoffer.models import Comment, Theme
from localoffer.privacy.masking import masked_comment
from search.crisis.detection import urgent_letter
from search.lib import dates
from signpost import throttling


@require_safe
def comments(request: HttpRequest) -> HttpResponse:
    page = said_and_done(theme=request.GET.get("theme", ""), page=request.GET.get("page", ""), today=dates.today())
    return render(request, "localoffer/feedback/comments.html", {"page": page, "themes": Theme.choices})


@require_safe
def published(request: HttpRequest, pk: int) -> HttpResponse:
    found = get_object_or_404(Comment.objects.published().with_secrets(), pk=pk)
    return render(request, "localoffer/feedback/comment.html", {"comment": masked_comment(found)})


@require_safe
@never_cache
def new(request: HttpRequest) -> HttpResponse:
    about = subject(service=request.GET.get("service", ""), guide=request.GET.get("guide", ""))
    return _form(request, CommentForm(), about)


@require_POST
@never_cache
@from_our_own_page
def send(request: HttpRequest) -> HttpResponse:
    network = throttling.network_of(request.META.get("REMOTE_ADDR", ""))
    form = CommentForm(request.POST, network=network)
    about = subject(**{name: request.POST.get(name, "") for name in ("service", "guide", "named")})
    if not form.is_valid():
        return _form(request, form, about)
    antispam.count(network)
    held = comment(about=about, **form.comment)
    return HttpResponseRedirect(held.get_own_url())


@require_safe
@never_cache
def own(request: HttpRequest, token: str) -> HttpResponse:
    found = get_object_or_404(Comment.objects.with_secrets(), token=token)
    urgent = urgent_letter(found.words)  # as whoever it was sent to
    context = {"comment": masked_comment(found), "urgent": urgent, "today": dates.today()}
    return render(request, "localoffer/feedback/own_comment.html", context)


@require_POST
@never_cache
@from_our_own_page
def take_back(request: HttpRequest, token: str) -> HttpResponse:
    found = get_object_or_404(Comment, token=token)
    withdraw(comment=found)
    return HttpResponseRedirect(found.get_own_url())


def _form(request: HttpRequest, form: CommentForm, about: Subject) -> HttpResponse:
    """The form, empty or with what was not right, under a new seal."""
    seal = antispam.sealed(form.data.get("seal", ""))
    context = {"form": form, "about": about, "seal": seal, "themes": Theme.choices}
    return render(request, "localoffer/feedback/comment_form.html", context)
