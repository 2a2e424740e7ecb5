"""Lets a list of the editors' admin show the views that were saved of it."""

from typing import Any

from django import template

from localoffer.admin_base.saved_filters import get_filter_query
from localoffer.models import SavedView

register = template.Library()


@register.inclusion_tag("localoffer/admin/base/_saved_views.html", takes_context=True)
def saved_views(context: template.Context) -> dict[str, Any]:
    """The saved views of the list that is shown, as links, and the way to save what it shows now."""
    listing = context["view"]
    views = SavedView.objects.above(listing.index_url_name, user=listing.request.user)
    return {"views": views, "query": get_filter_query(listing), "url_name": listing.index_url_name}
