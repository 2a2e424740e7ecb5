"""Model-written calendars in the forms that Google, Outlook and Apple export.

Each has a Saturday swim at 10am. The clocks go forward on 28 March 2027, the swim on 3 April moves to 2pm, and the one
on 10 April is cancelled.
"""

from datetime import date

TODAY = date(2027, 3, 16)  # a Tuesday
CHILD = "Zebedee"


def wrap(body: str, header: str = "PRODID:-//Test//EN") -> bytes:
    lines = f"BEGIN:VCALENDAR\nVERSION:2.0\n{header}\n{body}\nEND:VCALENDAR".splitlines()
    return "".join(f"{line}\r\n" for line in lines if line).encode()


def event(*lines: str, uid: str = "swim", title: str = "Junior swim") -> str:
    return "\n".join(("BEGIN:VEVENT", f"UID:{uid}", f"SUMMARY:{title}", *lines, "END:VEVENT\n"))


def zone(name: str, year: int) -> str:
    return f"""BEGIN:VTIMEZONE
TZID:{name}
BEGIN:STANDARD
DTSTART:{year}0101T020000
TZOFFSETFROM:+0100
TZOFFSETTO:+0000
RRULE:FREQ=YEARLY;INTERVAL=1;BYDAY=-1SU;BYMONTH=10
END:STANDARD
BEGIN:DAYLIGHT
DTSTART:{year}0101T010000
TZOFFSETFROM:+0000
TZOFFSETTO:+0100
RRULE:FREQ=YEARLY;INTERVAL=1;BYDAY=-1SU;BYMONTH=3
END:DAYLIGHT
END:VTIMEZONE
"""


def hours(day: str, start: str = "1000", end: str = "1200", tzid: str = "Europe/London") -> str:
    return f"DTSTART;TZID={tzid}:{day}T{start}00\nDTEND;TZID={tzid}:{day}T{end}00"


RULE = "RRULE:FREQ=WEEKLY;UNTIL=20270417T090000Z;BYDAY=SA"
UNCHANGED = wrap(event(hours("20270109"), RULE))
WINDOWS = "GMT Standard Time"

GOOGLE = wrap(
    zone("Europe/London", 1970)
    + event(hours("20270109"), RULE, "EXDATE;TZID=Europe/London:20270410T100000", "STATUS:CONFIRMED", "SEQUENCE:0")
    + event(
        hours("20270403", "1400", "1600"),
        "RECURRENCE-ID;TZID=Europe/London:20270403T100000",
        "SEQUENCE:1",
        f"DESCRIPTION:{CHILD} needs the hoist",
        title=f"Junior swim ({CHILD}’s party)",
    )
    + event("DTSTART:20270322T180000Z", "DTEND:20270322T190000Z", uid="meeting@google.com", title="Committee"),
    "PRODID:-//Google Inc//Google Calendar 70.9054//EN\nMETHOD:PUBLISH\nX-WR-TIMEZONE:Europe/London",
)
OUTLOOK = wrap(
    zone(WINDOWS, 1601)
    + event(hours("20270109", tzid=WINDOWS), f"{RULE};INTERVAL=1;WKST=MO", "CLASS:PUBLIC")
    + event(hours("20270403", "1400", "1600", WINDOWS), f"RECURRENCE-ID;TZID={WINDOWS}:20270403T100000")
    + event(
        hours("20270410", tzid=WINDOWS),
        f"RECURRENCE-ID;TZID={WINDOWS}:20270410T100000",
        "X-MICROSOFT-CDO-BUSYSTATUS:FREE",
        title="Canceled: Junior swim",
    )
    + event(hours("20270323", tzid=WINDOWS), "CLASS:PRIVATE", uid="040000008200E0", title=f"Junior swim: {CHILD}"),
    "PRODID:Microsoft Exchange Server 2010\nMETHOD:PUBLISH",
)
APPLE = wrap(
    event(hours("20270109"), RULE, "BEGIN:VALARM\nACTION:NONE\nTRIGGER;VALUE=DATE-TIME:19760401T005545Z\nEND:VALARM")
    + event(
        hours("20270403", "1400", "1600"),
        "RECURRENCE-ID:20270403T090000Z",
        'X-APPLE-STRUCTURED-LOCATION;VALUE=URI;X-TITLE="Quill\n  Pool":geo:52.4,-1.5',
    )
    + event(hours("20270410"), "RECURRENCE-ID;TZID=Europe/London:20270410T100000", "STATUS:CANCELLED")
    + zone("Europe/London", 1996),
    "PRODID:-//caldav.icloud.com//CALDAVJ 2514B607//EN\nX-APPLE-CALENDAR-COLOR:#1BADF8",
)
EXPORTS = {"google": GOOGLE, "outlook": OUTLOOK, "apple": APPLE}
