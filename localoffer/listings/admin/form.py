"""The listing form: the essentials first, and the rest folded."""

import json
from functools import cached_property
from typing import Any

from django.forms import BoundField
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, MultiFieldPanel, ObjectList, Panel

from localoffer.listing_fields import FIELDS, Section
from localoffer.listings.admin.queues import ACCESS
from localoffer.listings.facets import get_schedules
from localoffer.listings.questionnaire import SEN_REPORT_QUESTION
from localoffer.listings.selectors import ACTIVITY_KINDS
from localoffer.models import Kind, Location, Service, ServiceAtLocation, Tier
from localoffer.models.services.availability import get_wait_changes
from localoffer.models.services.choices import TYPE_CHOICES
from localoffer.models.services.parts import get_default_topic
from localoffer.privacy.admin import ProvenancePanel
from localoffer.providers.editable_fields import TIMES
from localoffer.schedules.admin.sessions import SessionPanel, SessionsPanel
from localoffer.schedules.details import get_details
from localoffer.schedules.unsure import match_unsure_listings
from localoffer.ui.forms import TermsForm
from localoffer.whats_on.visibility import get_visibility
from signpost import settable_clock

CONTACTS = [
    FieldRowPanel([FieldPanel("name"), FieldPanel("title")]),
    FieldRowPanel([FieldPanel("email"), FieldPanel("phone", heading="Direct line")]),
    FieldPanel("is_personal"),
    FieldRowPanel([FieldPanel("agreed_on"), FieldPanel("agreed_with")]),
]
_SESSION_ROWS = SessionsPanel(
    "schedules", panels=[SessionPanel()], heading="Sessions and opening times", label="session"
)
_CONTACT_ROWS = InlinePanel("contacts", panels=CONTACTS, heading="Contacts", label="contact")
_AREA_ROWS = InlinePanel("service_areas", heading="Areas served", label="area", panels=[FieldPanel("name")])
_LANGUAGE_ROWS = InlinePanel(
    "languages", heading="Languages", label="language", panels=[FieldRowPanel([FieldPanel("name"), FieldPanel("code")])]
)
_ANSWER_ROWS = InlinePanel(
    "answers",
    heading="Local Offer answers",
    label="answer",
    help_text=f"To link to a school’s SEN information report, add the question “{SEN_REPORT_QUESTION}” "
    "and enter only the full URL as the answer.",
    panels=[FieldPanel("question"), FieldPanel("answer")],
)


def clear_default_type(form: Any) -> None:
    """Make the editor choose a new listing's type. The model's default would keep a club out of What's on."""
    field = form.fields["kind"]
    field.choices = [("", "Choose a type"), *TYPE_CHOICES]
    field.error_messages["required"] = "Choose a type. A club is an activity."
    form.initial["kind"] = ""


def store_type(form: Any, code: str) -> None:
    """Turn one of `TYPE_CHOICES` into the two fields that hold it."""
    changes = form.instance.get_type_changes(code)
    form.instance.is_place_to_go = changes.get("is_place_to_go", form.instance.is_place_to_go)
    form.cleaned_data["kind"] = changes.get("kind", form.instance.kind)


class ListingForm(TermsForm):
    """The listing form."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if "kind" in self.fields:
            self._offer_types()
        if "wait_time" in self.fields:
            self.fields["wait_time"].label = "Note about the wait"
            self.fields["wait_time"].help_text = "Shown beside the wait. If you change the wait, check this too."
        if "waiting_as_of" in self.fields and self.instance.availability.is_out_of_date:
            self.fields["waiting_as_of"].help_text = "Out of date. Check with the provider, then enter today’s date."

    def _offer_types(self) -> None:
        self.fields["kind"].choices = TYPE_CHOICES
        self.initial["kind"] = self.instance.type_code
        if self.instance._state.adding:
            clear_default_type(self)

    def save(self, commit: bool = True) -> Any:
        if self.instance.is_place_to_go:
            self._set_term_links()
        return super().save(commit=commit)

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        if "kind" in cleaned:
            store_type(self, cleaned["kind"])
        if self.instance.is_place_to_go and not cleaned.get("topics") and (topic := get_default_topic()):
            cleaned["topics"] = [topic]
        return cleaned | get_wait_changes(self.instance, cleaned, settable_clock.today())


def _show_if_any(**choices: list[str]) -> dict[str, str]:
    """Return the attributes with which Wagtail shows an element only while a field has one of these values."""
    return {"data-w-rules-target": "show", "data-w-rules-match": "any", "data-w-rules": json.dumps(choices)}


class FormPanel(ObjectList):
    """The whole form. Wagtail would render every widget a second time, for scripts that this form does not have."""

    class BoundPanel(ObjectList.BoundPanel):
        def js_opts(self) -> dict[str, Any]:
            return {**super().js_opts(), "children": []}


class FoldedPanel(MultiFieldPanel):
    """A section that starts collapsed. With an answer or an error it is open, and ignores `_show_if_any()`."""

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
                return {"attrs": _show_if_any(kind=other_kinds)}
            places = ServiceAtLocation.objects.filter(service=self.instance).select_related("location")
            with_own_details = places.exclude(schedules=None, cost_options=None, contacts=None, phones=None)
            return {
                "visibility": get_visibility(self.instance),
                "places": with_own_details,
                "has_times_to_check": Service.objects.filter(match_unsure_listings(), pk=self.instance.pk).exists(),
                "listing": self.instance,
            }


class AccessLinksPanel(Panel):
    class BoundPanel(Panel.BoundPanel):
        template_name = "localoffer/admin/listings/check_access/links.html"

        def is_shown(self) -> bool:
            return not self.instance._state.adding and self.request.user.has_perm(ACCESS.permission)

        def get_context_data(self, parent_context: Any = None) -> dict[str, Any]:
            venues = [self.instance]
            if not isinstance(self.instance, Location):
                venues = list(Location.objects.physical().filter(services__service=self.instance).distinct())
            return {"venues": venues, "back_url": self.request.path}


def section_panels(section: Section) -> list[FieldPanel | FieldRowPanel]:
    """Return the panels for one section of the listing form, in the model's order."""
    rows: list[list[FieldPanel]] = []
    for field in sorted((field for field in FIELDS if field.section == section), key=lambda field: field.model_field):
        if not field.same_row:
            rows.append([])
        rows[-1].append(FieldPanel(field.name))
    return [FieldRowPanel(row) if len(row) > 1 else row[0] for row in rows]


def _fold(heading: str, *panels: Panel) -> ObjectList:
    """Fold part of an inline row. Wagtail can collapse only the children of an ObjectList."""
    return ObjectList([FoldedPanel(panels, heading=heading)])


PRICES = [
    FieldRowPanel(
        [
            FieldPanel("amount", heading="Pounds (0 if free)"),
            FieldPanel(
                "amount_description",
                heading="Per, or the price in words",
                help_text="For example, “a session”. With no amount, give the whole price in words.",
            ),
        ]
    ),
    _fold(
        "Who pays this price, and when",
        FieldRowPanel([FieldPanel("option"), FieldPanel("payer")]),
        FieldRowPanel([FieldPanel("valid_from"), FieldPanel("valid_to")]),
    ),
]
PHONES = [
    FieldPanel("number", help_text="This is public. Add a personal number as a named contact, with their consent."),
    _fold(
        "Label, text or fax",
        FieldRowPanel(
            [FieldPanel("description", heading="Label", help_text="For example, “Bookings”."), FieldPanel("type")]
        ),
    ),
]
_VENUES = [
    FieldPanel("location", heading="Venue"),
    _fold("Only at this venue", FieldPanel("description"), VenueDetailsPanel()),
]

_PRICE_ROWS = InlinePanel("cost_options", panels=PRICES, heading="Prices", label="price")
_PHONE_ROWS = InlinePanel("phones", panels=PHONES, heading="Phone numbers", label="phone number")
PARTS = [_SESSION_ROWS, OwnPricesPanel(), _PRICE_ROWS, _CONTACT_ROWS, _PHONE_ROWS]

_ESSENTIALS = [
    *section_panels("summary"),
    FieldPanel("organization"),
    _SESSION_ROWS,
    WhatsOnPanel(),
    InlinePanel("places", panels=_VENUES, heading="Venues", label="venue"),
    AccessLinksPanel(),
    *section_panels("ages"),
    OwnPricesPanel(),
    _PRICE_ROWS,
    *section_panels("booking"),
    *section_panels("contact"),
    _PHONE_ROWS,
]

# A club can need a referral too, if it is a short break or is not open to everyone.
_MAY_NEED_REFERRAL = _show_if_any(
    kind=[Kind.SERVICE, Kind.SETTING, Kind.CHILDCARE], tier=[Tier.TARGETED, Tier.SPECIALIST], short_break=["true"]
)

LISTING_PANELS = FormPanel(
    [
        ProvenancePanel(template="localoffer/admin/listings/warnings.html"),
        MultiFieldPanel(_ESSENTIALS, heading="Essentials"),
        FoldedPanel(section_panels("status"), heading="Status and notice"),
        FoldedPanel([FieldPanel("needs"), FieldPanel("topics")], heading="Needs and topics"),
        FoldedPanel(section_panels("eligibility"), heading="Who it is for"),
        FoldedPanel(section_panels("referral"), heading="Referrals", attrs=_MAY_NEED_REFERRAL),
        FoldedPanel(section_panels("admissions"), heading="Admissions", attrs=_show_if_any(kind=[Kind.SETTING])),
        FoldedPanel(section_panels("waiting"), heading="How to apply and waiting list"),
        FoldedPanel(section_panels("cost"), heading="Funding and help with costs"),
        FoldedPanel([_CONTACT_ROWS], heading="Named contacts"),
        FoldedPanel([*section_panels("delivery"), _AREA_ROWS], heading="Delivery and area"),
        FoldedPanel(
            [FieldPanel("photo"), FieldPanel("photo_alt"), FieldPanel("drawing"), FieldPanel("logo")], heading="Images"
        ),
        FoldedPanel([*section_panels("about"), FieldPanel("old_urls")], heading="Other names and old web addresses"),
        FoldedPanel(
            [_LANGUAGE_ROWS, *section_panels("other"), _ANSWER_ROWS], heading="Languages, accreditations and answers"
        ),
        # The checklist is too long to open whenever a box is ticked.
        FieldPanel("statutory", classname="collapsed"),
        ProvenancePanel(template="localoffer/admin/listings/provenance.html", heading="Checks and sources"),
    ],
    base_form_class=ListingForm,
    attrs={"data-listing-form": True, "data-controller": "w-rules", "data-action": "change->w-rules#resolve"},
)
