"""Answers that belong to no page: is the site well, and what to say when something went wrong."""

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.template import loader
from django.views.decorators.cache import cache_control, never_cache
from django.views.decorators.csrf import requires_csrf_token
from django.views.decorators.http import require_safe

from cms import health
from cms.templating.environment import site_settings
from governance import middleware
from signpost.colours import BLACK, WHITE, mix


@require_safe
@cache_control(max_age=24 * 60 * 60)
def brand_css(request: HttpRequest) -> HttpResponse:
    """Override the colours in frontend/scss/_brand.scss. The content security policy forbids inline styles."""
    colour = site_settings(request).theme_colour
    tint = mix(colour, WHITE, 0.94)
    properties = {
        "govuk-brand-colour": colour,
        "govuk-template-background-colour": tint,
        "govuk-surface-background-colour": tint,
        "govuk-surface-border-colour": mix(colour, WHITE, 0.65),
        "site-deep-colour": mix(colour, BLACK, 0.25),
        "site-tint-colour": tint,
        "site-line-colour": mix(colour, WHITE, 0.78),
    }
    declarations = "".join(f"--{name}:{value};" for name, value in properties.items())
    return HttpResponse(f":root{{{declarations}}}", content_type="text/css")


@require_safe
@never_cache
def live(request: HttpRequest) -> JsonResponse:
    """The process answers. No database is asked: a restart would not mend one."""
    return JsonResponse({"status": "ok"})


@require_safe
@never_cache
def ready(request: HttpRequest) -> JsonResponse:
    """Whether visitors can be sent here: 200, or 503 with the names of the parts that are not well,
    and nothing more about them, since anyone may ask."""
    parts = health.run_checks()
    status = "ok" if all(parts.values()) else "not ready"
    said = {name: "ok" if well else "not ready" for name, well in parts.items()}
    return JsonResponse({"status": status, "parts": said}, status=200 if status == "ok" else 503)


def bad_request(request: HttpRequest, exception: Exception) -> HttpResponse:
    """The request may itself be what is wrong (its host, its encoding), so the page is told nothing of it."""
    return HttpResponse(loader.render_to_string("400.html"), status=400)


@requires_csrf_token
def permission_denied(request: HttpRequest, exception: Exception) -> HttpResponse:
    return HttpResponse(loader.render_to_string("403.html", request=request), status=403)


@requires_csrf_token
def csrf_failure(request: HttpRequest, reason: str = "") -> HttpResponse:
    """A form was sent from a page that had stood open too long, or without cookies."""
    if middleware.is_sent_here(request) and middleware.is_ours(request):
        return middleware.kept(request)
    return HttpResponse(loader.render_to_string("403_form.html", request=request), status=403)


@requires_csrf_token
def page_not_found(request: HttpRequest, exception: Exception) -> HttpResponse:
    return HttpResponse(loader.render_to_string("404.html", request=request), status=404)


def server_error(request: HttpRequest) -> HttpResponse:
    """Rendered without request and database: either may be what has just failed."""
    return HttpResponse(loader.render_to_string("500.html"), status=500)
