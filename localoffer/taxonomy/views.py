"""Publish vocabularies for API clients."""

from django.conf import settings
from django.http import HttpRequest, JsonResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.views.decorators.http import require_safe

from localoffer.models import Vocabulary
from localoffer.taxonomy.skos import build_concept_scheme


@require_safe
def vocabulary_skos(request: HttpRequest, code: str) -> JsonResponse:
    vocabulary = get_object_or_404(Vocabulary, code=code)
    url = settings.SITE_URL + reverse("localoffer:vocabulary", args=[code])
    return JsonResponse(
        build_concept_scheme(vocabulary, address=url),
        json_dumps_params={"ensure_ascii": False},
        content_type="application/ld+json",
        headers={"Access-Control-Allow-Origin": "*", "Cache-Control": "public, no-cache"},
    )
