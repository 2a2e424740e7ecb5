"""Form data and checks for setting up a site. The names are model-written."""

from django.urls import reverse
from django.utils import timezone

MEMBERS = "Name\tOrganisation\tSeat\nNia Cole\tNHS Bristol\tNHS representative\nPat Shah\t\tparent carer\n"


def boards_data(**changes):
    data = {
        "valid_from": timezone.localdate().isoformat(),
        "lead_name": "Lee Dunn",
        "lead_email": "lead@example.org",
        "clerk_name": "Cleo Marsh",
        "clerk_email": "clerk@example.org",
    }
    for key, name in (("partnership", "SEND Partnership Board"), ("health", "Health and Wellbeing Board")):
        data |= {
            f"{key}_name": name,
            f"{key}_quorum": 3,
            f"{key}_chair_name": "Charlie Reed",
            f"{key}_chair_email": "chair@example.org",
            f"{key}_chair_seat": "councillor",
            f"{key}_members": MEMBERS,
        }
    return data | changes


def get_steps(client):
    """Return the steps of the set-up list, by code."""
    parts = client.get(reverse("onboarding:launch")).context["parts"]
    return {step.code: step for part in parts for step in part.steps}


def finish_list(client):
    """Bring back the home page's tasks that the set-up list replaces."""
    assert client.post(reverse("onboarding:launch"), {"finish": ""}).status_code == 302


def assert_opens(client, url):
    """Assert that the screen neither sends the user away nor says that they cannot use it."""
    response = client.get(url, follow=True)
    assert response.status_code == 200, url
    assert response.wsgi_request.path.startswith(url)
    assert not response.context.get("blocking_errors"), url
