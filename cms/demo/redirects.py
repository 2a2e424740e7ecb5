"""Redirects from an invented earlier website."""

from django.urls import reverse
from wagtail.contrib.redirects.models import Redirect


def load() -> None:
    swimming = reverse("localoffer:service", args=["quiet-swim-with-hoist-and-pool-lift"])
    Redirect.add_redirect("/Services/View.aspx?id=12", swimming)
    Redirect.add_redirect("/local-offer/events.aspx", reverse("localoffer:whats-on"))
