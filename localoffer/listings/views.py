"""Public views for a listing: its page, similar listings and its calendar."""

from copy import copy
from datetime import date

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.http import require_safe
from wagtail.images.shortcuts import get_rendition_or_not_found

from localoffer.listings.ical import CONTENT_TYPE, build_calendar
from localoffer.listings.link_lists import Link
from localoffer.listings.loading import load_with_parts
from localoffer.listings.presenters.hosted import list_hosted_activities
from localoffer.listings.presenters.listing import get_related_search_links, present_listing
from localoffer.listings.presenters.schedules import present_term_dates_notice
from localoffer.listings.presenters.structured_data import build_structured_data
from localoffer.listings.related import get_similar_listings
from localoffer.listings.sessions import get_listing_sessions
from localoffer.models import Service, ServiceSlug
from localoffer.models.imports import SCHOOLS_SOURCE
from localoffer.privacy.masking import get_text_masker, masked
from localoffer.schedules.school_calendar import school_calendar
from localoffer.shortlist.sessions import present_chosen_date
from search.backends import get_index_version
from search.pipeline.parameters import SearchParameters
from search.pipeline.serializers import hit_as_json
from search.query import Hit, SearchRequest
from signpost import settable_clock
from signpost.caching.lookups import cache_until_changed

NOT_AVAILABLE = "This listing is not available"
THUMBNAIL = "fill-480x320|format-jpeg"
_SIMILAR_SHOWN = 3


@require_safe
def service(request: HttpRequest, slug: str) -> HttpResponse:
    instance = _get_listing_or_404(slug)
    if instance.merged_into:
        # Temporary, because a browser would remember a permanent redirect after the merge was undone.
        return redirect(reverse("localoffer:service", args=[instance.merged_into.slug], query=request.GET))
    if instance.slug != slug:
        return redirect(reverse("localoffer:service", args=[instance.slug], query=request.GET), permanent=True)
    if not instance.is_public:
        return _not_available(request, instance)
    listing = present_listing(instance, now=settable_clock.now(), calendar=school_calendar())
    similar = _get_similar_shown(slug, settable_clock.today(), get_index_version())
    context = {"listing": listing, "slug": slug, "hits": similar, "today": settable_clock.today()}
    context["chosen"] = present_chosen_date(request, instance)
    context["hosted"] = _get_hosted(slug, settable_clock.today())
    context["structured_data"] = build_structured_data(listing, settings.SITE_URL + instance.get_absolute_url())
    return render(request, "localoffer/listings/listing.html", context)


@require_safe
def similar_listings_json(request: HttpRequest, slug: str) -> JsonResponse:
    instance = _get_listing_or_404(slug)
    hits = get_similar_listings(instance) if instance.is_public else ()
    return JsonResponse({"results": [hit_as_json(hit, SearchParameters(SearchRequest())) for hit in hits]})


@require_safe
def service_calendar(request: HttpRequest, slug: str) -> HttpResponse:
    """Serve a listing's sessions as iCalendar.

    A listing that is not public gets an empty calendar, because subscribers would keep their old events after a 404.
    """
    slug_record = get_object_or_404(ServiceSlug, slug=slug)
    instance = get_object_or_404(Service.objects.with_secrets(), pk=slug_record.service_id)
    if instance.merged_into_id:
        instance = Service.objects.with_secrets().get(pk=instance.merged_into_id)
    sessions = get_listing_sessions(instance, now=settable_clock.now(), calendar=school_calendar())
    name = NOT_AVAILABLE
    notice = ""
    if instance.is_public:
        name = get_text_masker(instance)(instance.name)
        notice = present_term_dates_notice(instance, settable_clock.today(), school_calendar())
    file = build_calendar(name, sessions, site=settings.SITE_URL, now=settable_clock.now(), description=notice)
    return HttpResponse(file, content_type=CONTENT_TYPE)


@require_safe
def service_thumbnail(request: HttpRequest, slug: str) -> HttpResponse:
    """Redirect to a small copy of a listing's photo.

    The search index stores this URL, because a rendition's own URL changes when its image is edited.
    """
    instance = get_object_or_404(Service.objects.published().exclude(photo=None).select_related("photo"), slug=slug)
    return redirect(get_rendition_or_not_found(instance.photo, THUMBNAIL).url)


def _get_listing_or_404(slug: str) -> Service:
    """Return the masked listing that has or once had this slug, even if it is not public."""
    # A copy, so that what this request loads on demand, such as the photo, does not stay in the cache.
    return copy(_load_listing_or_404(slug))


@cache_until_changed
def _load_listing_or_404(slug: str) -> Service:
    """An unknown slug raises an error, so nothing that a visitor made up is cached."""
    slugs = ServiceSlug.objects.filter(slug=slug)
    listings = load_with_parts(Service.objects.filter(pk__in=slugs.values("service_id")))
    if not listings:
        raise Http404("No listing has this URL.")
    return masked(listings[0])


@cache_until_changed
def _get_similar_shown(slug: str, today: date, index_version: object) -> tuple[Hit, ...]:
    """The search is a third of the page's work. The date and version are only part of the cache key."""
    return get_similar_listings(_load_listing_or_404(slug))[:_SIMILAR_SHOWN]


@cache_until_changed
def _get_hosted(slug: str, today: date) -> list[Link]:
    return list_hosted_activities(_load_listing_or_404(slug), today)


def _not_available(request: HttpRequest, instance: Service) -> HttpResponse:
    """Respond with 410 and some alternatives, and give no reason unless it is a school that has closed."""
    context = {
        "is_closed_school": Service.objects.gone_from(SCHOOLS_SOURCE).filter(pk=instance.pk).exists(),
        "links": get_related_search_links(instance),
        "hits": get_similar_listings(instance),
    }
    return render(request, "localoffer/listings/not_available.html", context, status=410)
