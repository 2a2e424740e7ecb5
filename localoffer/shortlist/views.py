"""Views to show, add to, remove from and clear My list."""

from datetime import timedelta

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from localoffer.listings.ical import CONTENT_TYPE, build_calendar
from localoffer.models import Service
from localoffer.search.carried import select_carried_here
from localoffer.shortlist.cookie import MAX_AGE, MyList, read_current_list, set_cookie
from localoffer.shortlist.cookie import my_list as list_of
from localoffer.shortlist.guides import load_guides
from localoffer.shortlist.presenters import build_entries, build_my_list_page
from localoffer.shortlist.sessions import date_one_offs
from signpost import settable_clock
from signpost.inputs.csrf import get_safe_referer, require_same_origin


@require_safe
@never_cache
def my_list(request: HttpRequest) -> HttpResponse:
    is_copy = "ids" in request.GET
    shortlist = read_current_list(request.GET["ids"]) if is_copy else list_of(request)
    page = build_my_list_page(shortlist, is_copy=is_copy, today=settable_clock.today())
    context = {
        "page": page,
        "carried": select_carried_here(request),
        "entries": build_entries(page),
        "today": settable_clock.today(),
        "nothing_added": request.GET.get("added") == "none",
    }
    return render(request, "localoffer/shortlist/my_list.html", context)


@require_safe
@never_cache
def calendar(request: HttpRequest) -> HttpResponse:
    """Return the sessions in the URL as a calendar file. A calendar app has no access to the cookie."""
    page = build_my_list_page(read_current_list(request.GET.get("ids", "")), is_copy=True, today=settable_clock.today())
    entries = [item.calendar_entry for item in page.sessions]
    file = build_calendar("My Local Offer list", entries, site=settings.SITE_URL, now=settable_clock.now())
    return HttpResponse(file, content_type=CONTENT_TYPE)


@require_safe
@never_cache
def offline(request: HttpRequest) -> HttpResponse:
    """Return the page that the browser caches for offline use, or 204 if there is nothing to cache.

    Crisis services and guides about danger are left out because others may use the same phone.
    """
    page = build_my_list_page(list_of(request), is_copy=False, today=settable_clock.today())
    entries = build_entries(page, is_offline=True)
    if not entries:
        return HttpResponse(status=204)
    context = {"entries": entries, "is_offline": True, "today": settable_clock.today()}
    return render(request, "localoffer/shortlist/my_list_offline.html", context)


@require_safe
@never_cache
def checksum(request: HttpRequest) -> HttpResponse:
    return HttpResponse(list_of(request).checksum, content_type="text/plain")


@require_safe
def worker(request: HttpRequest) -> HttpResponse:
    """Serve the service worker. It needs its own URL because its scope is limited to the paths below it."""
    context = {"kept_for": MAX_AGE // timedelta(milliseconds=1)}
    return render(request, "localoffer/shortlist/my_list_worker.js", context, content_type="text/javascript")


@require_POST
@require_same_origin
def add(request: HttpRequest) -> HttpResponse:
    added = date_one_offs(_keep_public(_get_posted_list(request)))
    if not added:
        return HttpResponseRedirect(reverse("localoffer:my-list") + "?added=none")
    return _save_and_redirect(request, list_of(request), added, "added")


@require_POST
@require_same_origin
def remove(request: HttpRequest) -> HttpResponse:
    kept = list_of(request).without(_get_posted_list(request).items)
    return _save_and_redirect(request, kept, MyList(), "list")


@require_POST
@require_same_origin
def forget(request: HttpRequest) -> HttpResponse:
    response = HttpResponseRedirect(reverse("localoffer:my-list"))
    set_cookie(response, MyList())
    return response


def _keep_public(requested: MyList) -> MyList:
    wanted = {*requested.ids, *(key.service_id for key in requested.sessions)}
    known = set(Service.objects.published().filter(pk__in=wanted).values_list("pk", flat=True))
    known.update(load_guides(requested.ids))
    ids = tuple(pk for pk in requested.ids if pk in known)
    return MyList(ids, tuple(key for key in requested.sessions if key.service_id in known))


def _save_and_redirect(request: HttpRequest, kept: MyList, added: MyList, anchor: str) -> HttpResponse:
    """Save the list and redirect to the listing whose button was pressed. `anchor` is the fragment's prefix."""
    page = reverse("localoffer:my-list")
    back = page if request.POST.get("then") == "my-list" else get_safe_referer(request, otherwise=page)
    changed = kept.with_ids(added.ids).with_sessions(added.sessions)
    if not set(added.items) <= set(changed.items):
        back = page  # it explains that the list is full
    elif ids := _get_posted_list(request).items:
        back = f"{back}#{anchor}-{ids[0]}"
    response = HttpResponseRedirect(back)
    set_cookie(response, changed)
    return response


def _get_posted_list(request: HttpRequest) -> MyList:
    return read_current_list(".".join(request.POST.getlist("ids")))
