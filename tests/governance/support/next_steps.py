"""An edition's next steps, as its page describes them."""

from django.utils import timezone

from governance.admin.documents.page.facts import SharedFacts
from governance.admin.next_steps.editions import iter_steps


def describe_steps(edition) -> str:
    edition.refresh_from_db()
    return " ".join(step.detail for step in iter_steps(SharedFacts(edition), timezone.localdate()))
