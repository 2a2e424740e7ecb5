"""API views."""

from uuid import UUID

from django.conf import settings
from django.http import HttpRequest, HttpResponsePermanentRedirect, HttpResponseRedirect
from django.http.response import HttpResponseBase
from django.urls import reverse

from localoffer.models.services.merge import get_current_listing_id
from localoffer.oruk import endpoints
from localoffer.oruk.openapi import build_openapi_document, build_root_document, send_schema
from localoffer.oruk.responses import endpoint, error_response, json_response, object_response
from localoffer.taxonomy.identifiers import Taxonomies


@endpoint
def root(request: HttpRequest) -> HttpResponseBase:
    return json_response(build_root_document(_absolute_url("oruk:openapi"), _absolute_url("oruk:send-schema")))


@endpoint
def openapi(request: HttpRequest) -> HttpResponseBase:
    return json_response(build_openapi_document(_absolute_url("oruk:root")))


@endpoint
def schema(request: HttpRequest) -> HttpResponseBase:
    return json_response(send_schema(_absolute_url("oruk:send-schema")))


@endpoint
def service(request: HttpRequest, key: UUID) -> HttpResponseBase:
    listing = endpoints.service(key)
    if listing is None and (current := get_current_listing_id(key)) != key:
        return HttpResponseRedirect(reverse("oruk:service", args=[current]))
    return object_response(listing, what="public service")


@endpoint
def service_at_location(request: HttpRequest, key: UUID) -> HttpResponseBase:
    return object_response(endpoints.service_at_location(key), what="public service at a location")


@endpoint
def organization(request: HttpRequest, key: UUID) -> HttpResponseBase:
    return object_response(endpoints.one_organization(key), what="organisation with a public service")


@endpoint
def taxonomy(request: HttpRequest, key: UUID) -> HttpResponseBase:
    return object_response(Taxonomies.read().taxonomy(key), what="taxonomy")


@endpoint
def taxonomy_term(request: HttpRequest, key: UUID) -> HttpResponseBase:
    taxonomy_index = Taxonomies.read()
    if current_id := taxonomy_index.moved.get(key):
        # A merged term's URL redirects to its replacement.
        return HttpResponsePermanentRedirect(reverse("oruk:taxonomy-term", args=[current_id]))
    return object_response(taxonomy_index.term(key), what="taxonomy term")


@endpoint
def not_found(request: HttpRequest, rest: str) -> HttpResponseBase:
    return error_response(
        f"Not found. {_absolute_url('oruk:openapi')} lists the endpoints. "
        "URLs have no trailing slash, and IDs are UUIDs.",
        status=404,
    )


def _absolute_url(name: str) -> str:
    return settings.SITE_URL + reverse(name)
