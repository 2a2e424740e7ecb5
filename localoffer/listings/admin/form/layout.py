"""The listing form: the essentials first, and the rest folded."""

from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, MultiFieldPanel, ObjectList, Panel

from localoffer.listing_fields import FIELDS, Section
from localoffer.listings.admin.check_access.panels import AccessLinksPanel
from localoffer.listings.admin.form.listing import ListingForm
from localoffer.listings.admin.form.panels import (
    FoldedPanel,
    FormPanel,
    OwnPricesPanel,
    VenueDetailsPanel,
    WhatsOnPanel,
    show_if_any,
)
from localoffer.listings.questionnaire import SEN_REPORT_QUESTION
from localoffer.models import Kind, Tier
from localoffer.privacy.admin import ProvenancePanel
from localoffer.schedules.admin.sessions.panels import SessionPanel, SessionsPanel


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
CONTACTS = [
    FieldRowPanel([FieldPanel("name"), FieldPanel("title")]),
    FieldRowPanel([FieldPanel("email"), FieldPanel("phone", heading="Direct line")]),
    FieldPanel("is_personal"),
    FieldRowPanel([FieldPanel("agreed_on"), FieldPanel("agreed_with")]),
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

_SESSION_ROWS = SessionsPanel(
    "schedules", panels=[SessionPanel()], heading="Sessions and opening times", label="session"
)
_PRICE_ROWS = InlinePanel("cost_options", panels=PRICES, heading="Prices", label="price")
_CONTACT_ROWS = InlinePanel("contacts", panels=CONTACTS, heading="Contacts", label="contact")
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
_MAY_NEED_REFERRAL = show_if_any(
    kind=[Kind.SERVICE, Kind.SETTING, Kind.CHILDCARE], tier=[Tier.TARGETED, Tier.SPECIALIST], short_break=["true"]
)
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

LISTING_PANELS = FormPanel(
    [
        ProvenancePanel(template="localoffer/admin/listings/warnings.html"),
        MultiFieldPanel(_ESSENTIALS, heading="Essentials"),
        FoldedPanel(section_panels("status"), heading="Status and notice"),
        FoldedPanel([FieldPanel("needs"), FieldPanel("topics")], heading="Needs and topics"),
        FoldedPanel(section_panels("eligibility"), heading="Who it is for"),
        FoldedPanel(section_panels("referral"), heading="Referrals", attrs=_MAY_NEED_REFERRAL),
        FoldedPanel(section_panels("admissions"), heading="Admissions", attrs=show_if_any(kind=[Kind.SETTING])),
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
