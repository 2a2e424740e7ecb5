"""Views for claiming a listing and proposing a new one. Neither needs an account."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.cache import add_never_cache_headers
from django.views.decorators.cache import cache_control, never_cache
from django.views.decorators.http import require_http_methods, require_safe

from localoffer.feedback.safeguarding import alert_if_flagged
from localoffer.lib import antispam
from localoffer.lib.screening.messages import build_receipt_url, parse_receipt_query
from localoffer.models import OfferSettings, Service
from localoffer.privacy.masking import get_text_masker
from localoffer.providers import auth, proposals
from localoffer.providers.actions import claims
from localoffer.providers.forms.change import get_network
from localoffer.providers.forms.claim import ClaimForm, ProposeForm
from localoffer.providers.proposals import Wizard, summarise_answers
from localoffer.providers.views import same_origin_on_post


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
@same_origin_on_post
def claim(request: HttpRequest, slug: str) -> HttpResponse:
    service = get_object_or_404(Service.objects.published().with_secrets().at_slug(slug))
    provider = auth.get_provider(request)
    if provider and provider.listings().filter(pk=service.pk).exists():
        return redirect("localoffer:provider-listing", slug=service.slug)
    form = ClaimForm(request.POST or None, network=get_network(request), provider=provider)
    if form.is_valid():
        return _submit(form, service=service)
    return _render(request, "claim", form, name=get_text_masker(service)(service.name), wizard=None)


@require_http_methods(["GET", "HEAD", "POST"])
@cache_control(private=True, no_cache=True)  # with no-store, the browser's Back button would show an error page
@same_origin_on_post
def propose(request: HttpRequest) -> HttpResponse:
    form = ProposeForm(request.POST or None, network=get_network(request), provider=auth.get_provider(request))
    if form.is_bound:
        return _continue_proposal(request, form)
    return _render(request, "claim", form, name="", step=proposals.ABOUT, wizard=None)


def _continue_proposal(request: HttpRequest, form: ProposeForm) -> HttpResponse:
    wizard = Wizard(form, request)
    if wizard.is_complete:
        return _submit(form, details=wizard.details.details)
    if wizard.step == proposals.ABOUT:
        return _render(request, "claim", form, name="", step=proposals.ABOUT, wizard=wizard)
    if wizard.step == proposals.CHECK:
        sections = summarise_answers(form, wizard.details)
        return _render(request, "new_check", form, wizard=wizard, sections=sections, review_period=_format_period())
    return _render(request, "new_details", form, wizard=wizard)


def _format_period() -> str:
    days = OfferSettings.load().days_to_review_claim
    return "1 day" if days == 1 else f"{days} days"


def _submit(form: ClaimForm, **more: Any) -> HttpResponse:
    antispam.record_submission(form.network)
    sent = claims.submit_claim(**form.claim, **more)
    source = f"Proposal for a new listing: {sent.name}" if sent.is_new else f"Claim for a listing: {sent.name}"
    screening = alert_if_flagged(text=form.free_text, source=source, contact=sent.email)
    return redirect(build_receipt_url(reverse("localoffer:claim-sent"), screening))


def _render(request: HttpRequest, template: str, form: ClaimForm, **context: Any) -> HttpResponse:
    seal = antispam.create_form_token(request.POST.get("seal", ""))
    response = render(request, f"localoffer/providers/{template}.html", {"form": form, "seal": seal, **context})
    has_confidential_address = "listing-place-new-secret" in request.POST
    if form.screening.flag_reason or has_confidential_address:
        add_never_cache_headers(response)  # someone else may use this device
    return response


@require_safe
@never_cache
def claim_sent(request: HttpRequest) -> HttpResponse:
    context = {"screening": parse_receipt_query(request.GET), "review_period": _format_period()}
    return render(request, "localoffer/providers/claim_sent.html", context)
