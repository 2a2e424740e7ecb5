"""Panels that keep the listing form short, and say whether families will see its sessions."""

import json
from functools import cached_property
from typing import Any

from django.forms import BoundField
from wagtail.admin.panels import MultiFieldPanel, ObjectList, Panel

from localoffer.listings.facets import get_schedules
from localoffer.listings.open_activities import ACTIVITY_KINDS
from localoffer.models import Kind, Service, ServiceAtLocation
from localoffer.providers.editable_fields import TIMES
from localoffer.schedules.details import get_details
from localoffer.schedules.unsure import match_unsure_listings
from localoffer.whats_on.visibility import get_visibility


def show_if_any(**choices: list[str]) -> dict[str, str]:
    """Return the attributes with which Wagtail shows an element only while a field has one of these values."""
    return {"data-w-rules-target": "show", "data-w-rules-match": "any", "data-w-rules": json.dumps(choices)}


class FormPanel(ObjectList):
    """The whole form. Wagtail would render every widget a second time, for scripts that this form does not have."""

    class BoundPanel(ObjectList.BoundPanel):
        def js_opts(self) -> dict[str, Any]:
            return {**super().js_opts(), "children": []}


class FoldedPanel(MultiFieldPanel):
    """A section that starts collapsed. With an answer or an error it is open, and ignores `show_if_any()`."""

    @cached_property
    def contents(self) -> dict[str, Any]:
        return {"fields": [], "formsets": {}, **self.get_form_options()}

    class BoundPanel(MultiFieldPanel.BoundPanel):
        @cached_property
        def is_in_use(self) -> bool:
            contents = self.panel.contents
            if any(_is_in_use(self.form[name]) for name in contents["fields"]):
                return True
            return any(self.form.formsets[name].forms for name in contents["formsets"])

        def classes(self) -> list[str]:
            return [] if self.is_in_use else ["collapsed"]

        @property
        def attrs(self) -> dict[str, str]:
            return {} if self.is_in_use else self.panel.attrs


def _is_in_use(field: BoundField) -> bool:
    if field.errors or (field.form.is_bound and field.name in field.form.changed_data):
        return True
    return field.initial not in (*field.field.empty_values, field.field.initial)


class OwnPricesPanel(Panel):
    """List the saved sessions to which the prices of a listing, or of one of its venues, do not apply."""

    class BoundPanel(Panel.BoundPanel):
        template_name = "localoffer/admin/listings/own_prices.html"
        instance: Service | ServiceAtLocation

        def get_context_data(self, parent_context: Any = None) -> dict[str, Any]:
            owner = self.instance
            schedules = get_schedules(owner) if isinstance(owner, Service) else owner.schedules.all()
            sessions = []
            for schedule in schedules:
                if cost := get_details(schedule).cost:
                    sessions.append((TIMES.format(TIMES.serialize(schedule)), cost))
            return {"sessions": sessions}


class VenueDetailsPanel(Panel):
    """Link from a listing's venue to the details that apply only there, once it is saved."""

    class BoundPanel(Panel.BoundPanel):
        template_name = "localoffer/admin/listings/venue_details.html"
        instance: ServiceAtLocation

        def get_context_data(self, parent_context: Any = None) -> dict[str, Any]:
            return {"place": None if self.instance._state.adding else self.instance}


class WhatsOnPanel(Panel):
    """Say whether the saved listing is in What's on. For a new one, warn if its type would keep it out."""

    class BoundPanel(Panel.BoundPanel):
        template_name = "localoffer/admin/listings/whats_on.html"
        instance: Service

        def get_context_data(self, parent_context: Any = None) -> dict[str, Any]:
            if self.instance._state.adding:
                other_kinds = [kind for kind in Kind.values if kind not in ACTIVITY_KINDS]
                return {"attrs": show_if_any(kind=other_kinds)}
            places = ServiceAtLocation.objects.filter(service=self.instance).select_related("location")
            with_own_details = places.exclude(schedules=None, cost_options=None, contacts=None, phones=None)
            return {
                "visibility": get_visibility(self.instance),
                "places": with_own_details,
                "has_times_to_check": Service.objects.filter(match_unsure_listings(), pk=self.instance.pk).exists(),
                "listing": self.instance,
            }
