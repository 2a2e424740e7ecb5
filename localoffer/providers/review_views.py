"""Views for replying to a review email. A GET changes nothing, because mail scanners open links."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from types import MappingProxyType

from django.db import transaction
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from localoffer.feedback.safeguarding import alert_if_flagged
from localoffer.lib.screening.messages import build_receipt_url, parse_receipt_query, screen_message
from localoffer.listings.presenters.listing import present_listing
from localoffer.models import ReviewLink, Service
from localoffer.providers.access_questions import AccessQuestions
from localoffer.reviews.actions.answer import REASONS, LinkExpiredError, record_replies
from localoffer.reviews.actions.confirm import get_last_provider_role, has_own_access, validate_confirmation
from localoffer.reviews.forms import AnswerForm
from localoffer.reviews.tokens import get_link
from localoffer.schedules.school_calendar import school_calendar
from search.lib.request_cache import request_cache_scope
from signpost import settable_clock
from signpost.inputs.csrf import require_same_origin


@require_safe
@never_cache
def still_right(request: HttpRequest, token: str) -> HttpResponse:
    link = get_link(token)
    listings = _get_listings(link)
    if link is None or not listings:
        return _render_closed(request, link)
    return _render_form(request, token, link, AnswerForm(listings, known=get_last_provider_role(listings)))


@require_POST
@never_cache
@require_same_origin
def send_answer(request: HttpRequest, token: str) -> HttpResponse:
    link = get_link(token)
    listings = _get_listings(link, request.POST)
    if link is None or not listings:  # perhaps answered another way since the page was opened
        return _render_closed(request, link)
    form = AnswerForm(listings, request.POST, known=get_last_provider_role(listings))
    if form.is_valid:
        form.problem = validate_confirmation(form.said_right, opened=request.POST.get("opened", ""))
    if not form.is_valid:
        return _render_form(request, token, link, form)
    with suppress(LinkExpiredError), transaction.atomic():  # the error means that it was submitted twice
        record_replies(link=link, replies=form.replies, role=form.role)
        AccessQuestions(listings, request.POST).submit(provider=None, role=form.role)
    names = ", ".join(field.service.name for field in form.fields if field.words)
    screening = alert_if_flagged(
        text=form.free_text, source=f"Reply to a listing check: {names}", contact=link.request.name
    )
    return HttpResponseRedirect(build_receipt_url(reverse("localoffer:confirm-listings", args=[token]), screening))


@request_cache_scope()
def _render_form(request: HttpRequest, token: str, link: ReviewLink, form: AnswerForm) -> HttpResponse:
    """Render each listing's public details with its questions."""
    calendar = school_calendar()
    entries = [
        (
            field,
            present_listing(field.service, now=settable_clock.now(), calendar=calendar),
            field.service.get_absolute_url(),
        )
        for field in form.fields
    ]
    context = {"form": form, "said": entries, "token": token, "asked": link.request, "today": settable_clock.today()}
    context |= {"has_own_access": has_own_access, "opened": timezone.now().isoformat()}
    context["access_questions"] = AccessQuestions([field.service for field in form.fields], request.POST)
    context["screening"] = screen_message(form.free_text)
    return render(request, "localoffer/reviews/still_right.html", context)


def _render_closed(request: HttpRequest, link: ReviewLink | None) -> HttpResponse:
    """Thank the provider for a used link, or explain an expired or invalid one."""
    review_request = link.request if link else None
    answered = review_request.listings.with_parts().order_by("name") if review_request and link and link.used_at else ()
    has_unanswered = review_request is not None and review_request.unanswered().exists()
    context = {
        "link": link,
        "answered": answered,
        "left": has_unanswered,
        "today": settable_clock.today(),
        "screening": parse_receipt_query(request.GET),
    }
    is_complete = link is not None and (link.used_at is not None or not has_unanswered)
    return render(request, "localoffer/reviews/still_right_no_longer.html", context, status=200 if is_complete else 410)


def _get_listings(link: ReviewLink | None, sent: Mapping[str, str] = MappingProxyType({})) -> Sequence[Service]:
    """Return the unanswered listings, plus any for which `sent` reports a problem, even if already answered."""
    if link is None or not link.is_usable(settable_clock.today()):
        return []
    listings = link.request.running().with_parts().order_by("name", "pk")
    unanswered = set(link.request.unanswered().values_list("pk", flat=True))
    return [
        service for service in listings if service.pk in unanswered or sent.get(f"answer-{service.pk.hex}") in REASONS
    ]
