"""All editable fields, and the form pages on which they appear."""

from localoffer.models import Kind
from localoffer.providers.editable_fields.base import CLOSED, COST, SAFETY, Field
from localoffer.providers.editable_fields.columns import Column
from localoffer.providers.editable_fields.contacts import PHONES, ContactsField, LanguagesField
from localoffer.providers.editable_fields.places import AccessibilityField, VenuesField
from localoffer.providers.editable_fields.prices import PRICES
from localoffer.providers.editable_fields.questions import AnswersField
from localoffer.providers.editable_fields.schedules import TIMES, CancelledDatesField

# (code, title) of each form page, in order.
PAGES = (
    ("about", "About this service"),
    ("for", "Who it is for"),
    ("asking", "Referrals and waiting times"),
    ("where", "Where it is"),
    ("times", "Days and times"),
    ("cost", "What it costs"),
    ("access", "Accessibility"),
    ("contact", "Contact details"),
    ("questions", "Questions families ask"),
)
FIELDS: tuple[Field, ...] = (
    Column("name", "about", "What is it called?", "text"),
    Column(
        "description",
        "about",
        "Description",
        "long",
        hint="Describe it as you would to a parent on the phone. Short sentences are best.",
    ),
    Column(
        "alert",
        "about",
        "Important notice for families",
        "long",
        hint="This is shown at the top of your listing.",
        trusted=True,
    ),
    Column("minimum_age", "for", "Minimum age", "age", hint="Leave blank if there is no minimum age."),
    Column("maximum_age", "for", "Maximum age", "age", hint="Leave blank if there is no maximum age."),
    Column("eligibility_description", "for", "Who is it for?", "long"),
    Column("diagnosis", "for", "Do you ask for a diagnosis?", "choice"),
    Column("plan", "for", "Do you ask for an EHC plan?", "choice"),
    Column(
        "who_decides",
        "for",
        "Who decides if a child or young person can have it?",
        "long",
        hint="For example: “The SENCO and the council’s panel decide together.” Leave it empty if anybody can come.",
    ),
    LanguagesField("language", "for", "Languages", trusted=True),
    Column("referral", "asking", "Who can make a referral?", "ticks", hint="Select all that apply."),
    Column("application_process", "asking", "How do people apply, and what happens next?", "long"),
    Column(
        "admission_places",
        "asking",
        "How many places do you have, and for whom?",
        "long",
        hint="Say how many are free, and from when.",
        trusted=True,
        only_of=Kind.SETTING,
    ),
    Column(
        "admission_process",
        "asking",
        "How do families apply for a place, and by when?",
        "long",
        only_of=Kind.SETTING,
    ),
    Column("carer", "asking", "Does a parent or carer stay?", "choice", at_once=True, harm=SAFETY),
    Column("wait_time", "asking", "How long do people usually wait?", "long", trusted=True),
    Column("waiting_meanwhile", "asking", "What can they do while they wait?", "long", trusted=True),
    VenuesField("place", "where", "Where it is", harm=SAFETY),
    TIMES,
    Column("delivery", "times", "Where does it happen?", "ticks", hint="Select all that apply.", at_once=True),
    Column("fees", "cost", "Information about costs", "long", harm=COST),
    PRICES,
    AccessibilityField("access", "access", "Accessibility", harm=SAFETY),
    Column("url", "contact", "Your website", "web"),
    Column("email", "contact", "Email address for families", "mail"),
    PHONES,
    ContactsField("contact", "contact", "Who to ask for"),
    AnswersField("answer", "questions", "Questions families ask", trusted=True),
    # These are on no form page. Quick updates change them.
    Column("status", "", "Open or closed", "choice", at_once=True, harm=CLOSED),
    Column("waiting_open", "", "Availability", "yes", at_once=True),
    Column("waiting_weeks", "", "Weeks to wait", "weeks", at_once=True),
    Column("waiting_as_of", "", "Availability last updated", "day", at_once=True),
    CancelledDatesField("dates", "", "Cancelled dates", at_once=True),
)
BY_CODE = {field.code: field for field in FIELDS}


def get_field(key: str) -> Field:
    """Return the field for a key. Raises KeyError."""
    return BY_CODE[key] if key in BY_CODE else BY_CODE[key.split("-", 1)[0]]
