"""Health checks, error pages and the brand stylesheet."""

import sys

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.template import loader
from django.views.decorators.cache import cache_control, never_cache
from django.views.decorators.csrf import requires_csrf_token
from django.views.decorators.http import require_safe

from cms import health
from cms.middleware.form_tickets import has_ticket
from cms.middleware.storage_errors import render_disk_full
from cms.middleware.unsaved_forms import render_session_ended
from cms.templating.environment import site_settings
from signpost.colours import BLACK, WHITE, mix
from signpost.inputs.csrf import is_same_origin
from signpost.storage_errors import is_disk_full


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
    """Liveness check. It does not query the database, because restarting the process would not fix that."""
    return JsonResponse({"status": "ok"})


@require_safe
@never_cache
def ready(request: HttpRequest) -> JsonResponse:
    """Readiness check: 200, or 503 if a component fails. The URL is public, so it gives no error details."""
    parts = health.run_checks()
    status = "ok" if all(parts.values()) else "not ready"
    statuses = {name: "ok" if is_healthy else "not ready" for name, is_healthy in parts.items()}
    result: dict[str, object] = {"status": status, "parts": statuses}
    if parts["database"] and not parts["files"]:
        result["lost_folders"] = health.name_lost_folders()
    return JsonResponse(result, status=200 if status == "ok" else 503)


def bad_request(request: HttpRequest, exception: Exception) -> HttpResponse:
    """Render without the request, because its host or encoding may be the cause of the error."""
    return HttpResponse(loader.render_to_string("400.html"), status=400)


@requires_csrf_token
def csrf_failure(request: HttpRequest, reason: str = "") -> HttpResponse:
    """Handle a form submitted from an expired page or without cookies."""
    # Signing in replaces the token. Another site must not be able to prefill a form.
    if is_same_origin(request) and has_ticket(request):
        return render_session_ended(request)
    return HttpResponse(loader.render_to_string("403_form.html", request=request), status=403)


def server_error(request: HttpRequest) -> HttpResponse:
    """Render without the request or the database, because either may have caused the error."""
    if is_disk_full(sys.exception()):
        return render_disk_full(request)
    return HttpResponse(loader.render_to_string("500.html"), status=500)
