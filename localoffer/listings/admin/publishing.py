"""Save a listing as a draft or publish it, with warnings about missing details.

A draft is a listing whose status is `Status.INACTIVE`, which every public query already excludes.
"""

from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin import messages
from wagtail.admin.utils import get_valid_next_url_from_request, set_query_params

from localoffer.listings.admin.form import ListingForm
from localoffer.listings.selectors import ACTIVITY_KINDS
from localoffer.models import Location, LocationType, Service, Status
from localoffer.models.services.choices import PUBLIC_STATUSES
from localoffer.reviews.admin.confirm import CONFIRM
from localoffer.whats_on.visibility import Visibility, get_visibility
from search import geography


class PublishingMixin:
    """Adds "Save draft", "Save and preview" and "Publish" to a listing's create and edit views."""

    request: HttpRequest
    object: Service
    stored_status: str = Status.INACTIVE
    warnings: dict[str, str] | None = None

    @property
    def is_draft(self) -> bool:
        return self.stored_status == Status.INACTIVE

    @property
    def next_url(self) -> str | None:
        """The filtered list that the editor came from."""
        return get_valid_next_url_from_request(self.request) or None

    def get_template_names(self) -> list[str]:
        return ["localoffer/admin/listings/form.html"]

    def get_object(self, queryset: Any = None) -> Service:
        service: Service = super().get_object(queryset)  # type: ignore[misc]  # a mixin
        self.stored_status = service.status
        return service

    def get_form_kwargs(self) -> dict[str, Any]:
        kwargs: dict[str, Any] = super().get_form_kwargs()  # type: ignore[misc]  # a mixin
        if "data" in kwargs:
            data = kwargs["data"] = kwargs["data"].copy()
            if "action-draft" in data or "action-preview" in data:
                data["status"] = Status.INACTIVE
            elif "action-publish" in data and data.get("status") == Status.INACTIVE:
                data["status"] = Status.ACTIVE
        return kwargs

    def is_valid(self, form: ListingForm) -> bool:
        if not super().is_valid(form):  # type: ignore[misc]  # a mixin
            return False
        if self.stored_status in PUBLIC_STATUSES or form.instance.status not in PUBLIC_STATUSES:
            return True
        warnings = find_warnings(form)
        if set(warnings) <= set(self.request.POST.get("accept-warnings", "").split()):
            return True
        self.warnings = warnings
        self.produced_error_message = None
        messages.warning(self.request, "Some details are missing or may be wrong. The listing has not been published.")
        return False

    def get_success_message(self, *args: Any) -> str | None:
        if "action-preview" in self.request.POST:
            return None  # the preview is a public page, so the message would wait for some later admin page
        if self.is_draft and self.object.status == Status.INACTIVE:
            return f"Draft “{self.object}” saved. It is not public."
        if self.is_draft and self.object.is_public:
            return _describe_published(self.object)
        return str(super().get_success_message(*args))  # type: ignore[misc]  # a mixin

    def get_success_buttons(self) -> list[Any]:
        """Offer to confirm the listing, because saving does not."""
        buttons: list[Any] = super().get_success_buttons()  # type: ignore[misc]  # a mixin
        buttons.append(messages.button(reverse("service:confirm", args=[self.object.pk]), CONFIRM))
        if self.object.is_public:
            buttons.append(messages.button(self.object.get_absolute_url(), "View live"))
        else:
            url = reverse("service:preview", args=[self.object.pk])
            buttons.append(messages.button(url, "Preview", new_window=True))
        return buttons

    def get_success_url(self) -> str:
        for action, url_name in (("action-draft", "service:edit"), ("action-preview", "service:preview")):
            if action in self.request.POST:
                url = reverse(url_name, args=[self.object.pk])
                return str(set_query_params(url, {"next": self.next_url}))
        return self.next_url or str(super().get_success_url())  # type: ignore[misc]  # a mixin


def _describe_published(listing: Service) -> str:
    message = f"Listing “{listing}” published."
    visibility = get_visibility(listing)
    if visibility == Visibility.NO_DATES and listing.kind not in ACTIVITY_KINDS:
        return message  # nobody expects it in What's on
    return f"{message} {visibility.label}"


def find_warnings(form: ListingForm) -> dict[str, str]:
    """Return messages, by code, about what families would miss if this valid form were published."""
    warnings = {}
    if not form.instance.description.strip():
        warnings["no_description"] = "There is no description."
    if not _has_contact(form):
        warnings["no_contact"] = "There is no public phone number, email address or website."
    for place in _rows(form, "places"):
        if _has_unknown_postcode(place.location):
            warnings[f"unknown_postcode:{place.location_id}"] = (
                f"The postcode of “{place.location}” was not found. It may be mistyped or outside your area."
            )
    return warnings


def _rows(form: ListingForm, relation: str) -> list[Any]:
    """Return the related objects that saving the form would keep or add."""
    formset = form.formsets[relation]
    rows = (row for row in formset.forms if row not in formset.deleted_forms)
    return [row.instance for row in rows if row.instance.pk or row.has_changed()]


def _has_contact(form: ListingForm) -> bool:
    phones = _rows(form, "phones")
    contacts = _rows(form, "contacts")
    for place in _rows(form, "places"):
        phones += place.phones.all()
        contacts += place.contacts.all()
    has_public_contact = any(contact.is_public and (contact.phone or contact.email) for contact in contacts)
    return bool(form.instance.email or form.instance.url or phones or has_public_contact)


def _has_unknown_postcode(location: Location) -> bool:
    if location.location_type != LocationType.PHYSICAL or not location.postal_code:
        return False
    return geography.find_place(location.postal_code) is None
