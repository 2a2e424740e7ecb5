"""What a provider opens from our e-mail. Opening it does nothing, since mail programs open links by themselves: only
the button on it answers."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from types import MappingProxyType

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from localoffer.feedback.safeguarding import HELP_NOW, screen_submission
from localoffer.lib.csrf import require_same_origin
from localoffer.listings.presenters.listing import present_listing
from localoffer.models import ReviewLink, Service
from localoffer.reviews.actions.answer import REASONS, SpentError, answer
from localoffer.reviews.actions.confirm import has_own_access, provider_role, to_read_again
from localoffer.reviews.forms import AnswerForm
from localoffer.reviews.tokens import link_of
from localoffer.schedules.school_calendar import school_calendar
from search.crisis import detection as crisis_detection
from search.lib import dates
from search.lib.request_cache import while_answering


@require_safe
@never_cache
def still_right(request: HttpRequest, token: str) -> HttpResponse:
    link = link_of(token)
    if link is None or not link.is_usable(dates.today()):
        return _no_longer(request, link)
    listings = _listings(link)
    if not listings:
        return _no_longer(request, link)
    return _form(request, token, link, AnswerForm(listings, known=provider_role(listings)))


@require_POST
@never_cache
@require_same_origin
def send_answer(request: HttpRequest, token: str) -> HttpResponse:
    link = link_of(token)
    if link is None or not link.is_usable(dates.today()):
        return _no_longer(request, link)
    listings = _listings(link, request.POST)
    if not listings:  # answered in another way since the page was opened
        return _no_longer(request, link)
    form = AnswerForm(listings, request.POST, known=provider_role(listings))
    if form.is_valid:
        form.problem = to_read_again(form.said_right, opened=request.POST.get("opened", ""))
    if not form.is_valid:
        return _form(request, token, link, form)
    with suppress(SpentError):  # somebody pressed the button twice
        answer(link=link, given=form.given, role=form.role)
    names = ", ".join(each.service.name for each in form.fields if each.words)
    concern = screen_submission(
        text=form.free_text, source=f"Reply to a listing check: {names}", contact=link.request.name
    )
    return HttpResponseRedirect(reverse("localoffer:still-right", args=[token]) + (f"?{HELP_NOW}" if concern else ""))


@while_answering()
def _form(request: HttpRequest, token: str, link: ReviewLink, form: AnswerForm) -> HttpResponse:
    """What families read now of each listing, with the questions under it."""
    calendar = school_calendar()
    said = [
        (field, present_listing(field.service, now=dates.now(), calendar=calendar), field.service.get_absolute_url())
        for field in form.fields
    ]
    context = {"form": form, "said": said, "token": token, "asked": link.request, "today": dates.today()}
    context |= {"has_own_access": has_own_access, "opened": timezone.now().isoformat()}
    context["urgent"] = crisis_detection.urgent_letter(form.free_text)
    return render(request, "localoffer/reviews/still_right.html", context)


def _no_longer(request: HttpRequest, link: ReviewLink | None) -> HttpResponse:
    """Thanks where it was used, and what to do where it is too old or was never ours."""
    asked = link.request if link else None
    answered = asked.listings.with_parts().order_by("name") if asked and link and link.used_at else ()
    left = asked is not None and asked.unanswered().exists()
    urgent = crisis_detection.help_now() if HELP_NOW in request.GET else None
    context = {"link": link, "answered": answered, "left": left, "today": dates.today(), "urgent": urgent}
    is_well = link is not None and (link.used_at is not None or not left)
    return render(request, "localoffer/reviews/still_right_no_longer.html", context, status=200 if is_well else 410)


def _listings(link: ReviewLink, sent: Mapping[str, str] = MappingProxyType({})) -> Sequence[Service]:
    """Those that wait for an answer, and those of which was `sent` that something is wrong: we hear of that though
    somebody else has answered since the page was opened."""
    asked = link.request.running().with_parts().order_by("name", "pk")
    waits = set(link.request.unanswered().values_list("pk", flat=True))
    return [each for each in asked if each.pk in waits or sent.get(f"answer-{each.pk.hex}") in REASONS]
