"""Tell a person's name from that of a team or place."""

import re

# A name ending in one of these is a team. Anything else is assumed to be a person: a team hidden by mistake only
# waits for an editor, but a person published by mistake is exposed.
_TEAM = (
    "academy|admissions|association|bookings|bureau|centre|charity|club|college|committee|council|department|desk|"
    "enquiries|enquiry|foundation|group|helpdesk|helpline|hospital|hotline|hub|network|nhs|nursery|office|partnership|"
    "playgroup|preschool|reception|school|sendiass|service|services|switchboard|team|trust|unit"
)
# Job titles often accompany a name, so they indicate a team only when there is nothing else.
_ROLE = (
    "admin|administration|administrator|advice|adviser|assistant|children|contact|coordinator|customer|deputy|director|"
    "duty|family|general|head|headteacher|information|lead|leader|main|manager|of|officer|organiser|owner|practice|"
    "provider|receptionist|secretary|senco|senior|sen|send|support|the|worker"
)
_NOT_A_PERSON = re.compile(rf"(.*\b)?({_TEAM})\W*|(\W*\b({_TEAM}|{_ROLE})\b)*\W*", re.IGNORECASE | re.DOTALL)
# Separates a person from their organisation: “Sue Lee, Happy Club”, “Jo at the office”.
_SEPARATOR = re.compile(r"\s*[,/;()]\s*|\s+[-–—]\s+|\s+(?:at|from)\s+", re.IGNORECASE)


def is_personal_name(name: str) -> bool:
    """Return whether `name` appears to include a person's name. An empty name does not."""
    return not all(map(_NOT_A_PERSON.fullmatch, _SEPARATOR.split(name)))
