"""The parts of the public site that are not in the page tree. Each has one total for all its pages."""

from django.urls import reverse

# Search is left out, because it has its own total.
TITLES = {
    "localoffer:whats-on": "What’s on",
    "localoffer:places-to-go": "Places to go",
    "localoffer:schools": "Schools",
    "localoffer:waiting-times": "Waiting times",
    "localoffer:annual-reports": "Annual reports",
    "localoffer:short-breaks-statement": "Short breaks statement",
    "localoffer:coverage": "What the Local Offer covers",
    "localoffer:providers": "For providers",
    "governance:documents": "Strategies and plans",
    "governance:decisions": "Decisions",
    "governance:bodies": "Boards",
    "governance:meetings": "Meetings",
    "governance:forward-plan": "Forward plan",
    "governance:consultations": "Have your say",
    "governance:plan": "Delivery plan",
    "governance:indicators": "Indicators",
    "governance:scrutiny": "Scrutiny",
    "you-said-we-did": "You said, we did",
}


def get_paths() -> dict[str, str]:
    """Return each section's URL name, by the path that its pages start with."""
    return {reverse(name): name for name in TITLES}
