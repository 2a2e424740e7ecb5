"""Each crisis theme's instruction, the services that help with it, and the guides that would do harm."""

from search.models import CrisisInstruction, CrisisTheme
from signpost.caching.lookups import cache_until_changed

# Every panel opens with this, so that it is safe when the theme is wrong. Editors cannot change it.
EMERGENCY_INSTRUCTION = "Call 999 if someone is hurt, very ill or in danger."
# Each follows that, and must never seem to overrule it. Each must be safe for its whole theme, and for a child to read.
DEFAULT_INSTRUCTIONS = {
    CrisisTheme.MEDICAL: (
        "A serious injury needs 999 now. So does an overdose or swallowing something harmful, even if they seem well."
    ),
    CrisisTheme.MISSING: (
        "A missing child or vulnerable person needs 999 now. You do not have to wait 24 hours. "
        "If you are lost or have run away, you can call 999 too."
    ),
    CrisisTheme.MENTAL_HEALTH: (
        "An overdose or any risk to life needs 999 now. If you do not need 999, talk to one of these services now."
    ),
    CrisisTheme.DOMESTIC_ABUSE: (
        "If you do not need 999, call a helpline when it is safe to talk. If you are a child, tell an adult you trust."
    ),
    CrisisTheme.CHILD_ABUSE: (
        "If you are worried about a child or young person and do not need 999, tell one of these services today. "
        "You do not need to be sure. If it is happening to you, it is not your fault."
    ),
    CrisisTheme.HOUSING: (
        "If you need somewhere to stay, call the council now and tell them, even at night. "
        "If you are under 18, ask for children’s social care."
    ),
}
SERVICE_NAMES = {
    CrisisTheme.MEDICAL: ("accident and emergency", "emergency department", "urgent treatment", "urgent care"),
    CrisisTheme.MISSING: ("missing children", "missing people", "missing from home", "runaway"),
    CrisisTheme.MENTAL_HEALTH: ("crisis", "suicide", "self-harm", "mental health"),
    CrisisTheme.DOMESTIC_ABUSE: ("domestic abuse", "domestic violence", "refuge"),
    CrisisTheme.CHILD_ABUSE: ("safeguarding", "child protection", "child abuse", "worried about a child"),
    CrisisTheme.HOUSING: ("homeless", "homelessness", "emergency accommodation", "housing advice", "eviction"),
}
_AFTER_A_DEATH = ("bereavement", "grief", "funeral", "inheritance", "letter of wishes")
# The subjects of guides that are withheld in each kind of emergency.
UNSAFE_GUIDE_NAMES = {
    # These would explain a swallowed battery, a child who cannot be woken or a seizure as something to manage at home.
    CrisisTheme.MEDICAL: ("eating", "sleep", "toileting", "meltdowns", "tics", *_AFTER_A_DEATH),
    # These would answer a suicide note with how to prepare for a death.
    CrisisTheme.MENTAL_HEALTH: _AFTER_A_DEATH,
    CrisisTheme.UNKNOWN: _AFTER_A_DEATH,
    # These would tell someone to calm a violent partner.
    CrisisTheme.DOMESTIC_ABUSE: ("meltdowns", "challenging behaviour"),
}


@cache_until_changed
def get_instructions() -> dict[CrisisTheme, str]:
    """Return each theme's instruction: the editors' wording, or else the default."""
    edited = {CrisisTheme(row.theme): row.text for row in CrisisInstruction.objects.all()}
    return DEFAULT_INSTRUCTIONS | edited
