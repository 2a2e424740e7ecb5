"""A family's list: to see, to add to, to take from and to forget."""

from datetime import timedelta

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from localoffer.lib.csrf import require_same_origin, get_safe_referer
from localoffer.models import Service
from localoffer.shortlist.cookie import KEPT_FOR, MyList, keep
from localoffer.shortlist.cookie import my_list as list_of
from localoffer.shortlist.presenters import my_list_page
from search.lib import dates


@require_safe
@never_cache
def my_list(request: HttpRequest) -> HttpResponse:
    is_copy = "ids" in request.GET
    kept = MyList.read(request.GET["ids"]) if is_copy else list_of(request)
    page = my_list_page(kept, is_copy=is_copy, today=dates.today())
    return render(request, "localoffer/shortlist/my_list.html", {"page": page, "today": dates.today()})


@require_safe
@never_cache
def offline(request: HttpRequest) -> HttpResponse:
    """The page that the browser keeps, to show when there is no connection; 204 where there is nothing to keep. Help for
    somebody in danger is not on it: others may use the same phone."""
    page = my_list_page(list_of(request), is_copy=False, today=dates.today())
    saved = [each for each in page.saved if not each.is_about_danger]
    if not saved:
        return HttpResponse(status=204)
    return render(request, "localoffer/shortlist/my_list_offline.html", {"saved": saved, "today": dates.today()})


@require_safe
def worker(request: HttpRequest) -> HttpResponse:
    """The script that shows it. Browsers let such a script answer only for what lies below its own address."""
    context = {"kept_for": KEPT_FOR // timedelta(milliseconds=1)}
    return render(request, "localoffer/shortlist/my_list_worker.js", context, content_type="text/javascript")


@require_POST
@require_same_origin
def add(request: HttpRequest) -> HttpResponse:
    wanted = MyList.read(request.POST.get("ids", ""))
    known = set(Service.objects.published().filter(pk__in=wanted.ids).values_list("pk", flat=True))
    changed = list_of(request).having(each for each in wanted.ids if each in known)
    if known <= set(changed.ids):
        return _changed(request, changed, "added")
    response = HttpResponseRedirect(reverse("localoffer:my-list"))  # it is full, and says so there
    keep(response, changed)
    return response


@require_POST
@require_same_origin
def remove(request: HttpRequest) -> HttpResponse:
    return _changed(request, list_of(request).without(MyList.read(request.POST.get("ids", "")).ids), "list")


@require_POST
@require_same_origin
def forget(request: HttpRequest) -> HttpResponse:
    response = HttpResponseRedirect(reverse("localoffer:my-list"))
    keep(response, MyList())
    return response


def _changed(request: HttpRequest, changed: MyList, part: str) -> HttpResponse:
    """Back to the page and the very listing whose button was pressed; `part` is where on it."""
    page = reverse("localoffer:my-list")
    back = page if request.POST.get("then") == "my-list" else get_safe_referer(request, otherwise=page)
    ids = MyList.read(request.POST.get("ids", "")).ids
    response = HttpResponseRedirect(f"{back}#{part}-{ids[0]}" if len(ids) == 1 else back)
    keep(response, changed)
    return response
