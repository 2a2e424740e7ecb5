"""The choices for a listing's fields."""

from django.db import models


class Status(models.TextChoices):
    ACTIVE = "active", "Open"
    TEMPORARILY_CLOSED = "temporarily closed", "Temporarily closed"
    INACTIVE = "inactive", "Draft or unpublished"
    DEFUNCT = "defunct", "Closed for good"


# A temporarily closed listing is shown with a notice.
PUBLIC_STATUSES = (Status.ACTIVE, Status.TEMPORARILY_CLOSED)


class Kind(models.TextChoices):
    ACTIVITY = "activity", "Activity"
    SERVICE = "service", "Service"
    SUPPORT_GROUP = "support_group", "Support group"
    SETTING = "setting", "School or setting"
    CHILDCARE = "childcare", "Childcare"
    EVENT = "event", "Event"
    HELPLINE = "helpline", "Helpline"


# Editors and families see a place to go as a type. It is stored as a flag beside one of PLACE_KINDS, which the API gives.
PLACE = "place"
PLACE_TO_GO = "Place to go"
PLACE_KINDS = (Kind.ACTIVITY, Kind.SERVICE)
TYPE_CHOICES = [Kind.choices[0], (PLACE, PLACE_TO_GO), *Kind.choices[1:]]


class Tier(models.TextChoices):
    UNIVERSAL = "universal", "Anyone"
    TARGETED = "targeted", "Some children and young people"
    SPECIALIST = "specialist", "After an assessment"


class ShortBreakKind(models.TextChoices):
    """The required range of short breaks (Breaks for Carers of Disabled Children Regulations 2011)."""

    DAY = "day", "In the day"
    EVENING = "evening", "In the evening"
    OVERNIGHT = "overnight", "Overnight"
    WEEKEND = "weekend", "At the weekend"
    HOLIDAY = "holiday", "In the school holidays"
    ACTIVITY = "activity", "Learning and fun outside the home"


class Diagnosis(models.TextChoices):
    NOT_NEEDED = "not_needed", "You do not need a diagnosis"
    WAITING_IS_ENOUGH = "waiting_is_enough", "Waiting for a diagnosis is enough"
    NEEDED = "needed", "You need a diagnosis"
    NOT_ASKED = "not_asked", "Not asked"


# A need code that matches every listing with no diagnosis requirement, because families look for it among the needs.
NO_DIAGNOSIS = "no-diagnosis-needed"
WITHOUT_DIAGNOSIS = (Diagnosis.NOT_NEEDED, Diagnosis.WAITING_IS_ENOUGH)


class Plan(models.TextChoices):
    NOT_NEEDED = "not_needed", "You do not need an EHC plan"
    NEEDED = "needed", "You need an EHC plan"
    NOT_ASKED = "not_asked", "Not asked"


class Referral(models.TextChoices):
    SELF = "self", "You can refer yourself"
    SCHOOL = "school", "Through school"
    GP = "gp", "Through a GP"
    HEALTH_VISITOR = "health_visitor", "Through a health visitor"
    SOCIAL_WORKER = "social_worker", "Through a social worker"
    ANY_PROFESSIONAL = "any_professional", "Through any professional"


class Booking(models.TextChoices):
    BOOK_FIRST = "book_first", "Book first"
    TURN_UP = "turn_up", "Just turn up"


class Carer(models.TextChoices):
    FREE = "free", "A carer comes free"
    PAYS = "pays", "A carer pays"
    MUST_STAY = "must_stay", "A parent or carer stays"
    NOT_NEEDED = "not_needed", "No parent or carer needs to stay"
    NOT_ASKED = "not_asked", "Not asked"


class Delivery(models.TextChoices):
    IN_PERSON = "in_person", "In person"
    ONLINE = "online", "Online"
    PHONE = "phone", "By phone"
    HOME_VISIT = "home_visit", "At your home"


class Reach(models.TextChoices):
    PLACE = "place", "People who come to its place"
    CITY = "city", "Anyone in the area"
    NATIONAL = "national", "Anyone in the country"


class CheckedBy(models.TextChoices):
    PROVIDER = "provider", "the provider"
    COUNCIL = "council", "the council"
