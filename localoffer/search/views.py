"""The search page and API, and the anonymous "I could not find what I needed" button.

Invalid parameters are explained on the page and never cause an error response."""

from dataclasses import replace
from urllib.parse import parse_qsl, urlencode, urlsplit

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect, JsonResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_POST, require_safe

from localoffer.schedules.school_calendar import school_calendar
from localoffer.search.answers.selectors import find_quote, promote_quoted_guide
from localoffer.search.answers.waits import find_wait_answer
from localoffer.search.carried import carry_to_new_query
from localoffer.search.contacts import render_contacts
from localoffer.search.feeds import render_feed
from localoffer.search.filter_form import read_prefilled_form
from localoffer.search.openapi import build_description
from localoffer.search.presenters import build_results
from localoffer.search.query_string import QueryString
from localoffer.search.unconfirmed import find_unconfirmed
from localoffer.usage.searches import note_search
from search.documents import OUTING_KINDS
from search.lib.request_cache import request_cache_scope
from search.pipeline.autocomplete import suggestions
from search.pipeline.parameters import drop_stale_parameters, read_parameters
from search.pipeline.run import execute_search
from search.pipeline.serializers import as_json, suggestions_as_json
from search.query import Preference
from search.unmet_needs import summary as unmet_need_summary
from search.unmet_needs.actions import RATE_LIMITED, claim_token, count_unmet_need
from signpost import settable_clock
from signpost.inputs.csrf import get_safe_referer, require_same_origin
from signpost.settable_clock import today

# Proxies reject long headers (4 kB in nginx). Someone in crisis would get an error page instead of a helpline.
MAX_REDIRECT_LENGTH = 2_000
# Below a contact, "team" does not mean a sports team.
_NO_ACTIVITIES = Preference("kind", OUTING_KINDS, refused=True)


@require_safe
@request_cache_scope()
def search(request: HttpRequest) -> HttpResponse:
    parameters = drop_stale_parameters(carry_to_new_query(read_prefilled_form(request.GET)))
    url = f"{request.path}?{parameters.urlencode()}"
    if parameters != request.GET and len(url) <= MAX_REDIRECT_LENGTH:
        return redirect(url)
    query = read_parameters(parameters)
    contacts = render_contacts(query.request)
    if contacts:
        query = replace(query, request=replace(query.request, demands=(*query.request.demands, _NO_ACTIVITIES)))
    answer = execute_search(query.request, relevant_only=True)
    quote = find_quote(query, answer)
    if quote:
        answer = promote_quoted_guide(answer, quote)
    note_search(request, query, answer, has_contacts=bool(contacts))
    unconfirmed = find_unconfirmed(query.request, answer)
    page = build_results(query, answer, today=today(), calendar=school_calendar(), unconfirmed=unconfirmed)
    return render(
        request,
        "localoffer/search/results.html",
        {
            "results": page,
            "contacts": contacts,
            "definition": answer.definition,
            "quote": quote,
            "wait_answer": find_wait_answer(query, answer, quote),
            "today": today(),
            "told": request.GET.get("told"),
        },
    )


@require_safe
@request_cache_scope()
def search_json(request: HttpRequest) -> JsonResponse:
    query = read_parameters(request.GET)
    return JsonResponse(
        as_json(query, execute_search(query.request), page=reverse("localoffer:search")),
        headers={"Access-Control-Allow-Origin": "*"},
    )


@require_safe
@request_cache_scope()
def search_atom(request: HttpRequest) -> HttpResponse:
    """Return a search as an Atom feed. Full postcodes are reduced to districts before searching."""
    shared = QueryString.of(read_parameters(request.GET)).shared
    query = read_parameters(QueryDict(urlencode(shared.parameters)))
    return HttpResponse(
        render_feed(query, execute_search(query.request), site=settings.SITE_URL, today=today()),
        content_type="application/atom+xml; charset=utf-8",
    )


@require_safe
@request_cache_scope()
def suggestions_json(request: HttpRequest) -> JsonResponse:
    """Return autocomplete suggestions. The text is never stored or logged."""
    prefix = request.GET.get("q", "")
    return JsonResponse(suggestions_as_json(prefix, suggestions(prefix)), headers={"Cache-Control": "no-store"})


@require_safe
def search_openapi(request: HttpRequest) -> JsonResponse:
    """Return the OpenAPI description."""
    return JsonResponse(
        build_description(settings.SITE_URL),
        json_dumps_params={"ensure_ascii": False},
        headers={"Access-Control-Allow-Origin": "*", "Cache-Control": "public, no-cache"},
    )


# Outcomes of the "could not find" form, and the anchor where the page shows them.
RECORDED = "yes"
TRY_AGAIN = "again"
TRY_LATER = "later"
ANCHOR = "could-not-find"


@require_POST
@require_same_origin
def could_not_find(request: HttpRequest) -> HttpResponse:
    payload = unmet_need_summary.unsign_summary(request.POST.get("seal", ""))
    if payload is None:
        return _redirect_back(request, TRY_AGAIN)
    asking, mark = payload
    errors = claim_token(mark)
    if not errors:
        count_unmet_need(asking=asking, month=settable_clock.today())
    return _redirect_back(request, TRY_LATER if RATE_LIMITED in errors else RECORDED)


def _redirect_back(request: HttpRequest, outcome: str) -> HttpResponse:
    """Redirect to the same results, with the outcome in the query string."""
    page = urlsplit(get_safe_referer(request, otherwise=reverse("localoffer:search")))
    parameters = [(name, value) for name, value in parse_qsl(page.query) if name != "told"]
    parameters.append(("told", outcome))
    target = page._replace(query=urlencode(parameters), fragment=ANCHOR)
    return HttpResponseRedirect(target.geturl())
