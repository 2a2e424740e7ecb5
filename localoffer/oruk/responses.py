"""JSON responses for the API, with pages or NDJSON, CORS, conditional requests and error messages."""

import json
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import wraps
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse, StreamingHttpResponse
from django.http.response import HttpResponseBase
from django.utils.http import http_date
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import conditional_page

from localoffer.oruk.last_modified import latest_change
from localoffer.oruk.parameters import NDJSON, InvalidParameterError, Parameters, parse_parameters
from signpost.transactions import batched

Values = dict[str, Any]
View = Callable[..., HttpResponseBase]
METHODS = ("GET", "HEAD", "OPTIONS")
CORS_HEADERS = {"Access-Control-Allow-Origin": "*", "Access-Control-Expose-Headers": "ETag, Last-Modified"}
# Browsers send a preflight request before using a header such as If-None-Match.
PREFLIGHT = {
    "Access-Control-Allow-Methods": ", ".join(METHODS),
    "Access-Control-Allow-Headers": "Accept, Cache-Control, If-Modified-Since, If-None-Match",
    "Access-Control-Max-Age": "86400",
}
STREAM_BATCH_SIZE = 100  # items held in memory while streaming


@dataclass(frozen=True, slots=True)
class ResultSet:
    """Lazy results: the keys of all of them in order, and a function that serialises some."""

    keys: Sequence[Any]
    serialize: Callable[[Sequence[Any]], Sequence[Values]]


def endpoint(view: View) -> View:
    """Decorate a read-only API view with CORS, ETag handling and a 400 response for invalid parameters."""
    conditional_view = conditional_page(view)

    @wraps(view)
    def wrapper(request: HttpRequest, **kwargs: Any) -> HttpResponseBase:
        if request.method == "OPTIONS":
            response: HttpResponseBase = HttpResponse(status=204, headers=PREFLIGHT)
        elif request.method not in METHODS:
            response = error_response(
                "This API is read-only. Use GET.", status=405, headers={"Allow": ", ".join(METHODS)}
            )
        else:
            try:
                response = conditional_view(request, **kwargs)
            except InvalidParameterError as error:
                response = error_response(error.advice, status=400, parameter=error.name)
        for name, value in CORS_HEADERS.items():
            response.headers[name] = value
        return response

    # The API is read-only, so a POST should get a JSON 405 rather than a CSRF failure page.
    return csrf_exempt(wrapper)


def error_response(message: str, *, status: int, headers: dict[str, str] | None = None, **more: str) -> JsonResponse:
    return JsonResponse({"error": message} | more, status=status, headers=headers)


def list_view(find: Callable[[Parameters], ResultSet]) -> View:
    """Return a view of one page of results, or all of them as NDJSON."""

    @endpoint
    def view(request: HttpRequest) -> HttpResponseBase:
        params = parse_parameters(request.GET, accept=request.headers.get("Accept", ""))
        if params.format == NDJSON:
            headers = _cache_headers(is_stream=True)
            return StreamingHttpResponse(
                _stream_ndjson(find(params)), content_type="application/x-ndjson", headers=headers
            )
        return json_response(_paginate(find(params), params), headers=_cache_headers())

    return view


def object_response(result: Values | None, *, what: str) -> HttpResponse:
    """Return one object, or the same 404 whether it is missing or not public."""
    if result is None:
        return error_response(f"There is no {what} with this ID.", status=404)
    return json_response(result, headers=_cache_headers())


def json_response(values: Values, *, headers: dict[str, str] | None = None) -> JsonResponse:
    return JsonResponse(values, json_dumps_params={"ensure_ascii": False}, headers=headers)


def _cache_headers(*, is_stream: bool = False) -> dict[str, str]:
    """Allow caching but require revalidation, because a listing can be taken down at any time.

    A stream cannot be hashed in advance, so its ETag is weak (RFC 9110, 8.8.3) and based on the latest change.
    """
    moment = latest_change()
    headers = {"Cache-Control": "public, no-cache", "Vary": "Accept"}
    if moment:
        headers["Last-Modified"] = http_date(moment.timestamp())
        if is_stream:
            headers["ETag"] = f'W/"{moment.timestamp():.6f}"'
    return headers


def _paginate(listed: ResultSet, parameters: Parameters) -> Values:
    """Return the requested page. A page past the end is empty but has correct totals."""
    total = len(listed.keys)
    everything = parameters.minimal and not parameters.is_paged
    per_page = max(total, 1) if everything else parameters.per_page
    pages = max(-(-total // per_page), 1)
    first = (parameters.page - 1) * per_page
    contents = listed.serialize(listed.keys[first : first + per_page]) if first < total else []
    return {
        "total_items": total,
        "total_pages": pages,
        "page_number": parameters.page,
        "size": len(contents),
        "first_page": parameters.page == 1,
        "last_page": parameters.page >= pages,
        "empty": not contents,
        "contents": contents,
    }


def _stream_ndjson(listed: ResultSet) -> Iterator[str]:
    for keys in batched(listed.keys, STREAM_BATCH_SIZE):
        for value in listed.serialize(keys):
            yield json.dumps(value, ensure_ascii=False) + "\n"
