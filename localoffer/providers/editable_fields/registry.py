"""All editable fields, and the form pages on which they appear."""

from dataclasses import asdict

from localoffer import listing_fields
from localoffer.listing_fields import CLOSED, SAFETY
from localoffer.providers.editable_fields.base import Field
from localoffer.providers.editable_fields.categories import NEEDS, TOPICS
from localoffer.providers.editable_fields.columns import AvailabilityColumn, Column
from localoffer.providers.editable_fields.contacts import PHONES, ContactsField, LanguagesField
from localoffer.providers.editable_fields.photo import PhotoField
from localoffer.providers.editable_fields.places import AccessibilityField, VenuesField
from localoffer.providers.editable_fields.prices import PRICES
from localoffer.providers.editable_fields.questions import AnswersField
from localoffer.providers.editable_fields.schedules import TIMES, CancelledDatesField
from localoffer.providers.editable_fields.session_details import SESSION_DETAILS

# (code, title) of each form page, in order.
PAGES = (
    ("about", "About this service"),
    ("topics", "Topics and needs"),
    ("photo", "Photo"),
    ("for", "Who it is for"),
    ("asking", "Booking, referrals and waiting times"),
    ("where", "Where it is"),
    ("times", "Days and times"),
    ("cost", "What it costs"),
    ("sessions", "Sessions with their own ages or price"),
    ("access", "Accessibility"),
    ("contact", "Contact details"),
    ("questions", "Questions families ask"),
)
# Each page asks for its fields in this order.
FIELDS: tuple[Field, ...] = (
    VenuesField("place", "where", "Where it is", harm=SAFETY),
    TIMES,
    AccessibilityField("access", "access", "Accessibility", harm=SAFETY),
    *(Column(field.name, **asdict(field.question)) for field in listing_fields.FIELDS if field.question),
    LanguagesField("language", "for", "Languages", trusted=True),
    TOPICS,
    NEEDS,
    PhotoField("photo", "photo", "Photo"),
    PRICES,
    SESSION_DETAILS,
    PHONES,
    ContactsField("contact", "contact", "Who to ask for"),
    AnswersField("answer", "questions", "Questions families ask", trusted=True),
    # These are on no form page. Quick updates change them.
    Column("status", "", "Open or closed", at_once=True, harm=CLOSED),
    AvailabilityColumn("waiting_open", "", "Availability", at_once=True),
    Column("waiting_weeks", "", "Weeks to wait", at_once=True),
    Column("waiting_as_of", "", "Availability last updated", at_once=True),
    CancelledDatesField("dates", "", "Cancelled dates", at_once=True),
)
BY_CODE = {field.code: field for field in FIELDS}


def get_field(key: str) -> Field:
    """Return the field for a key. Raises KeyError."""
    return BY_CODE[key] if key in BY_CODE else BY_CODE[key.split("-", 1)[0]]
