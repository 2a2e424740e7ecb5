"""The fields that a table's columns can be mapped to, and the headings that suggest each one."""

from dataclasses import dataclass
from itertools import product

from localoffer import listing_fields


@dataclass(frozen=True, slots=True)
class Field:
    """A field that a column can be mapped to, with the headings that map to it automatically."""

    code: str
    label: str
    headings: tuple[str, ...] = ()


# The listing fields that take a cell as it is, by code. The other columns need parsing.
PLAIN_FIELDS = {field.column_code or field.name: field for field in listing_fields.FIELDS if field.columns}
OLD_PAGES = ("old", "old site", "old directory", "old listing", "previous", "former", "legacy", "original", "existing", "current", "listing", "record", "directory", "local offer")  # fmt: skip
LINKS = ("url", "urls", "link", "web address", "web addresses", "page", "page url", "page address")
FIELDS = (
    Field("id", "Source ID", ("id", "ref", "reference", "service id", "unique id", "urn", "its number or code at the source")),
    Field("name", "Name", ("name", "title", "service name", "service", "activity", "club", "club name", "activity name", "name of service", "group name", "establishment name", "school name", "setting name")),
    Field("status", "Status (open or closed)", ("status", "service status", "listing status", "current status", "active", "is active", "still running", "open closed", "status open closed", "open or closed", "archived", "closed", "is closed", "service closed", "permanently closed", "closed y n", "closed yes no", "inactive", "deleted", "establishment status", "establishment status name")),
    Field("publish", "Publish only the rows that say Yes"),
    Field("withhold", "Do not publish the rows that say Yes"),
    *(Field(code, field.label, field.columns) for code, field in PLAIN_FIELDS.items()),
    Field("organisation", "Organisation", ("organisation", "organization", "provider", "organisation name", "run by")),
    Field("url", "Website", ("website", "web site", "url", "web", "web address", "link", "school website")),
    Field("email", "Email", ("email", "e mail", "email address", "e mail address", "contact email", "contact email address", "public email", "public email address", "email 1", "email 2")),
    Field("phone", "Phone", ("phone", "telephone", "tel", "phone number", "telephone number", "contact phone", "contact number", "tel no", "phone no", "telephone no", "contact telephone", "phone 1", "phone 2", "telephone 1", "telephone 2", "telephone num")),
    Field("contact", "Contact name", ("contact", "contact name", "contact details", "who to ask for")),
    Field("place", "Venue name", ("venue", "location", "location name", "place", "venue name", "building", "name of the place")),
    Field("address", "Street address", ("address", "address 1", "street", "street address", "address line 1", "address 2", "address 3", "address 4", "address line 2", "address line 3", "address line 4", "venue address", "full address", "address and postcode")),
    Field("city", "Town or city", ("city", "town", "town city")),
    Field("postcode", "Postcode", ("postcode", "post code", "postal code", "location postcode")),
    Field("secret", "Confidential address (yes or no)", ("secret address", "address secret", "address hidden", "hide address", "confidential address", "address confidential", "confidential", "whether its address is kept secret")),
    Field("latitude", "Latitude", ("latitude", "lat")),
    Field("longitude", "Longitude", ("longitude", "lng", "lon", "long")),
    Field("ages", "Age range, such as “5 to 11”", ("age", "ages", "age range", "age group", "ages such as 5 to 11")),
    Field("minimum_age", "Minimum age", ("min age", "minimum age", "age from", "from age", "youngest age", "statutory low age")),
    Field("maximum_age", "Maximum age", ("max age", "maximum age", "age to", "to age", "oldest age", "statutory high age")),
    Field("fees", "Cost", ("cost", "costs", "price", "fee", "fees", "charges", "what it costs")),
    Field("is_free", "Free (yes or no)", ("free", "is free", "is it free", "free of charge", "free to attend", "free y n")),
    Field("times", "Opening times (text)", ("when", "times", "opening times", "opening hours", "time", "session times", "sessions", "day and time", "days and times", "hours", "when in words")),
    Field("day_hours", "Hours on the day in the heading"),
    Field("day", "Day of the week", ("day", "days", "weekday", "day of week")),
    Field("date", "Session dates", ("event date", "date of event", "session date", "date of session", "activity date")),
    Field("start_date", "Start date", ("start date", "date from", "from date", "first date", "first day", "first session", "starts on", "event start date")),
    Field("end_date", "End date", ("end date", "finish date", "date to", "to date", "last date", "last day", "last session", "ends on", "event end date")),
    Field("opens", "Start time", ("start time", "start", "opens", "opens at", "from time", "starts", "starts at")),
    Field("closes", "End time", ("end time", "finish time", "end", "finish", "closes", "closes at", "to time", "ends", "finishes", "ends at")),
    Field("frequency", "Frequency, such as “Monthly”", ("frequency", "freq", "session frequency", "meeting frequency", "how often", "how often do you meet", "how often does it run", "repeats", "recurrence")),
    Field("terms", "Needs, topics or categories", ("category", "categories", "topics", "topic", "needs", "need", "tags", "taxonomy")),
    Field("languages", "Languages", ("language", "languages")),
    Field("accessibility", "Accessibility", ("accessibility", "accessibilities", "accessible", "accessibility information", "accessibility info", "accessibility features", "accessibility details", "accessibility notes", "venue accessibility", "access information", "access info", "access notes", "access features", "access facilities", "disabled access", "disability access", "disabled facilities", "accessible facilities", "physical access", "building access")),
    Field("old_url", "Old web address (to redirect)", ("permalink", "redirect from", *map(" ".join, product(OLD_PAGES, LINKS)))),
)  # fmt: skip
# Looser headings, by code. They are used only for a field that has none of the headings above.
OTHER_HEADINGS = {
    "id": ("record id", "listing id", "external id", "entry id", "directory id", "ref no", "ref number", "reference number", "reference no", "service ref", "record number"),
    "name": ("record title", "record name", "entry name", "entry title", "display name", "listing", "event"),
    "description": ("service description", "activity description", "description of service", "description of activity", "full description", "long description", "short description", "brief description", "overview", "about us", "about the service", "service details", "service summary", "what we offer"),
    "eligibility": ("eligibility criteria", "who can attend", "who can use it", "referral criteria", "target audience"),
    "application": ("how to access", "how to join", "how to refer", "referral process", "referral details", "booking details", "booking information", "booking link"),
    "organisation": ("provider name", "service provider", "organization name", "name of organisation", "name of provider", "org", "org name", "parent organisation", "provided by", "delivered by"),
    "url": ("website address", "website url", "website link", "web link", "web page", "home page", "provider website", "organisation website", "service website", "contact website"),
    "email": ("service email", "enquiries email", "general email", "office email", "main email"),
    "phone": ("contact tel", "contact tel no", "contact no", "contact phone number", "contact telephone number", "tel number", "public phone", "public telephone", "service phone", "service telephone", "office phone", "main phone"),
    "contact": ("contact person", "main contact", "named contact", "name of contact"),
    "place": ("where", "meeting place", "name of venue"),
    "address": ("location address", "service address", "venue street", *map(" ".join, product(("venue address", "venue address line", "public address"), "12345"))),
    "city": ("venue town", "post town", "postal town", "town village", "town or village", "city town", "village", "location town"),
    "postcode": ("venue postcode", "service postcode", "address postcode", "public address postcode"),
    "ages": ("age ranges", "age groups", "age band", "age bands", "ages served", "suitable ages", "suitable for ages", "ages catered for"),
    "minimum_age": ("age min", "lower age", "lower age limit", "age range from"),
    "maximum_age": ("age max", "upper age", "upper age limit", "age range to"),
    "fees": ("cost details", "cost description", "cost information", "cost text", "fees text", "fee details", "fees description", "price details", "prices", "pricing", "charge", "fees and charges", "how much"),
    "times": ("when is it on", "day time", "days times", "dates and times", "date and time", "meeting times", "session time", "opening days and times", "time of day", "schedule"),
    "day": ("days of the week", "days of week", "days open", "opening days", "meeting day", "meeting days", "session day", "session days"),
    "terms": ("service category", "service categories", "main category", "category name", "sub category", "sub categories", "themes", "send needs", "needs supported", "needs catered for"),
    "languages": ("languages spoken",),
}  # fmt: skip
CODES = {field.code for field in FIELDS}
# Mappings for a column that is stored but not published, and one that is not imported (such as personal data).
KEEP = ""
SKIP = "skip"
# The fields that say whether a row is public.
VISIBILITY = ("status", "publish", "withhold")
# The fields that say when a session runs.
DATES = ("date", "start_date", "end_date")
SESSION = ("times", "day_hours", "day", *DATES, "opens", "closes", "frequency")
# Headings that may mean when a session runs, or when the row was added.
PLAIN_DATES = {"date", "dates"}
# Fields that are often spread over several columns.
REPEATABLE = {"address", "phone", "email", "status", "accessibility", "old_url", "day_hours", "wait"}
# Headings that help to find the heading row. The words left out are also common values, under “Type” or “Status”.
KNOWN_HEADINGS = {heading for field in FIELDS for heading in field.headings}.union(*OTHER_HEADINGS.values()) - {
    "accessible",
    "disabled access",
    "village",
    "activity",
    "club",
    "event",
    "service",
    "active",
    "archived",
    "closed",
    "inactive",
    "deleted",
    "service closed",
    "permanently closed",
}
