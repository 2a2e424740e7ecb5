"""The Places to go page."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect


def places_to_go(request: HttpRequest) -> HttpResponse:
    return redirect("localoffer:search")
