"""The provider's page for a listing's calendars."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_http_methods, require_POST

from localoffer.calendars import actions
from localoffer.calendars.forms import FeedForm
from localoffer.calendars.presenters import get_feeds, list_dates, list_facts
from localoffer.exceptions import ActionError
from localoffer.models import Provider, Service
from localoffer.providers.views import check_is_active, provider_required


@require_http_methods(["GET", "HEAD", "POST"])
@provider_required
def calendar(request: HttpRequest, provider: Provider, service: Service) -> HttpResponse:
    check_is_active(service)
    form = FeedForm(request.POST if request.method == "POST" else None, service=service)
    if form.is_valid():
        try:
            actions.add_feed(**form.cleaned_data)
        except ActionError as error:
            form.add_error("address", str(error))
        else:
            return redirect("localoffer:provider-calendar", slug=service.slug)
    feeds = [(feed, list_facts(feed), list_dates(feed)) for feed in get_feeds(service)]
    return render(request, "localoffer/providers/calendar.html", {"service": service, "form": form, "feeds": feeds})


@require_POST
@provider_required
def remove(request: HttpRequest, provider: Provider, service: Service, pk: int) -> HttpResponse:
    check_is_active(service)
    actions.remove_feed(feed=get_object_or_404(get_feeds(service), pk=pk), by=None)
    return redirect("localoffer:provider-calendar", slug=service.slug)
