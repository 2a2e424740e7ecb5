"""The search page and API, and the anonymous "I could not find what I needed" button.

Invalid parameters are explained on the page and never cause an error response."""

from urllib.parse import parse_qsl, urlencode, urlsplit

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect, JsonResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import conditional_page, require_POST, require_safe

from localoffer.lib.csrf import require_same_origin, get_safe_referer
from localoffer.schedules.school_calendar import school_calendar
from localoffer.search.feeds import feed
from localoffer.search.openapi import description
from localoffer.search.presenters import results
from localoffer.search.query_string import Question
from search.lib import dates
from search.lib.dates import today
from search.lib.request_cache import while_answering
from search.pipeline.autocomplete import suggestions
from search.pipeline.parameters import of_this_question, read_parameters
from search.pipeline.run import answer
from search.pipeline.serializers import as_json, suggestions_as_json
from search.unmet_needs import summary as unmet_need_summary
from search.unmet_needs.actions import TOO_MANY, count_unmet_need, refusals_to_count

# Proxies take no long headers from us (nginx: 4 kB): whoever is in danger would see an error page, and no number to call.
LONGEST_REDIRECT = 2_000


@require_safe
@while_answering()
def search(request: HttpRequest) -> HttpResponse:
    parameters = of_this_question(request.GET)
    address = f"{request.path}?{parameters.urlencode()}"
    if parameters != request.GET and len(address) <= LONGEST_REDIRECT:
        return redirect(address)
    asked = read_parameters(parameters)
    found = results(asked, answer(asked.request), today=today(), calendar=school_calendar())
    return render(
        request, "localoffer/search/results.html", {"results": found, "today": today(), "told": request.GET.get("told")}
    )


@require_safe
@while_answering()
def search_json(request: HttpRequest) -> JsonResponse:
    asked = read_parameters(request.GET)
    return JsonResponse(
        as_json(asked, answer(asked.request), page=reverse("localoffer:search")),
        headers={"Access-Control-Allow-Origin": "*"},
    )


@require_safe
@while_answering()
def search_atom(request: HttpRequest) -> HttpResponse:
    """A saved search for a feed reader. A full postcode is cut to its district before anything is looked for."""
    shared = Question.of(read_parameters(request.GET)).shared
    asked = read_parameters(QueryDict(urlencode(shared.parameters)))
    return HttpResponse(
        feed(asked, answer(asked.request), site=settings.SITE_URL, today=today()),
        content_type="application/atom+xml; charset=utf-8",
    )


@require_safe
@while_answering()
def suggestions_json(request: HttpRequest) -> JsonResponse:
    """What may be meant by what is being typed. Kept nowhere, and no word of it is logged."""
    typed = request.GET.get("q", "")
    return JsonResponse(suggestions_as_json(typed, suggestions(typed)), headers={"Cache-Control": "no-store"})


@require_safe
@conditional_page
def search_openapi(request: HttpRequest) -> JsonResponse:
    """What another program can ask of these addresses, and what it is answered."""
    return JsonResponse(
        description(settings.SITE_URL),
        json_dumps_params={"ensure_ascii": False},
        headers={"Access-Control-Allow-Origin": "*", "Cache-Control": "public, no-cache"},
    )


# What the page says of it, and where on the page.
TOLD, AGAIN, LATER = "yes", "again", "later"
ANCHOR = "could-not-find"


@require_POST
@require_same_origin
def could_not_find(request: HttpRequest) -> HttpResponse:
    opened = unmet_need_summary.opened(request.POST.get("seal", ""))
    if opened is None:
        return _back(request, AGAIN)
    asking, mark = opened
    refusals = refusals_to_count(mark)
    if not refusals:
        count_unmet_need(asking=asking, month=dates.today())
    return _back(request, LATER if TOO_MANY in refusals else TOLD)


def _back(request: HttpRequest, told: str) -> HttpResponse:
    """To the very results it was said of, which now say that it was heard."""
    page = urlsplit(get_safe_referer(request, otherwise=reverse("localoffer:search")))
    query = [pair for pair in parse_qsl(page.query) if pair[0] != "told"]
    return HttpResponseRedirect(page._replace(query=urlencode([*query, ("told", told)]), fragment=ANCHOR).geturl())
