"""Whether the name of a contact is a person's, or that of a team, a desk or a place."""

import re

# A name that ends so is nobody's own. One that says nothing of the kind is taken for a person's: whom we mistake for one
# is missed until an editor looks, whom we did not take for one would be read by everybody.
_TEAM = (
    "academy|admissions|association|bookings|bureau|centre|charity|club|college|committee|council|department|desk|"
    "enquiries|enquiry|foundation|group|helpdesk|helpline|hospital|hotline|hub|network|nhs|nursery|office|partnership|"
    "playgroup|preschool|reception|school|sendiass|service|services|switchboard|team|trust|unit"
)
# What people are, beside whose name these often stand: they say so only where nothing else is said.
_ROLE = (
    "admin|administration|administrator|advice|adviser|assistant|children|contact|coordinator|customer|deputy|director|"
    "duty|family|general|head|headteacher|information|lead|leader|main|manager|of|officer|organiser|owner|practice|"
    "provider|receptionist|secretary|senco|senior|sen|send|support|the|worker"
)
_NOBODY = re.compile(rf"(.*\b)?({_TEAM})\W*|(\W*\b({_TEAM}|{_ROLE})\b)*\W*", re.IGNORECASE | re.DOTALL)
# Between a person and where they are: “Sue Lee, Happy Club”, “Jo at the office”.
_APART = re.compile(r"\s*[,/;()]\s*|\s+[-–—]\s+|\s+(?:at|from)\s+", re.IGNORECASE)


def is_a_person(name: str) -> bool:
    """Whether `name` is to be taken for a person's, or names one beside a team; nobody's is empty."""
    return not all(map(_NOBODY.fullmatch, _APART.split(name)))
