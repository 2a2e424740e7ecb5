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
    ("about", "What happens there"),
    ("for", "Who it is for"),
    ("asking", "How to get it, and waiting"),
    ("where", "Where it is"),
    ("times", "Days and times"),
    ("cost", "What it costs"),
    ("access", "Getting in and being there"),
    ("contact", "How to reach you"),
    ("questions", "Questions families ask"),
)
FIELDS: tuple[Field, ...] = (
    Column("name", "about", "What is it called?", "text"),
    Column(
        "description",
        "about",
        "What happens there?",
        "long",
        hint="Say it as you would tell a parent on the phone. Short sentences are best.",
    ),
    Column(
        "alert",
        "about",
        "Is there something families must know now?",
        "long",
        hint="It stands at the top.",
        trusted=True,
    ),
    Column("minimum_age", "for", "From which age?", "age", hint="Leave it empty if any age can come."),
    Column("maximum_age", "for", "Up to which age?", "age", hint="Leave it empty if there is no oldest age."),
    Column("eligibility_description", "for", "Who is it for, in your words?", "long"),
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
    Column("referral", "asking", "Who can ask for it?", "ticks", hint="Tick all that are right."),
    Column("application_process", "asking", "How do people ask, and what happens next?", "long"),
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
    Column("wait_time", "asking", "How long do people wait, in your words?", "long", trusted=True),
    Column("waiting_meanwhile", "asking", "What can they do while they wait?", "long", trusted=True),
    VenuesField("place", "where", "Where it is", harm=SAFETY),
    TIMES,
    Column("delivery", "times", "Where does it happen?", "ticks", hint="Tick all that are right.", at_once=True),
    Column("fees", "cost", "What does it cost, in your words?", "long", harm=COST),
    PRICES,
    AccessibilityField("access", "access", "Getting in and being there", harm=SAFETY),
    Column("url", "contact", "Your website", "web"),
    Column("email", "contact", "E-mail address for families", "mail"),
    PHONES,
    ContactsField("contact", "contact", "Whom to ask for"),
    AnswersField("answer", "questions", "Questions families ask", trusted=True),
    # These are on no form page. Quick updates change them.
    Column("status", "", "Open or closed", "choice", at_once=True, harm=CLOSED),
    Column("waiting_open", "", "Full, or space", "yes", at_once=True),
    Column("waiting_weeks", "", "Weeks to wait", "weeks", at_once=True),
    Column("waiting_as_of", "", "Full or space, as of", "day", at_once=True),
    CancelledDatesField("dates", "", "Cancelled dates", at_once=True),
)
BY_CODE = {field.code: field for field in FIELDS}


def get_field(key: str) -> Field:
    """Return the field for a key. Raises KeyError."""
    return BY_CODE[key] if key in BY_CODE else BY_CODE[key.split("-", 1)[0]]
