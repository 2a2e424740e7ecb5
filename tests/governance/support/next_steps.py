"""An edition's next steps, as its page and the lists describe them."""

from django.utils import timezone

from governance.models import Edition
from governance.overview.editions.admin.facts import SharedFacts, load_facts
from governance.overview.next_steps.editions import get_steps_by_edition, iter_steps


def list_steps(edition, today):
    """Return the steps as a list has them."""
    all_facts = load_facts(Edition.objects.filter(pk=edition.pk))
    return get_steps_by_edition(all_facts, today)[edition.pk]


def get_step(edition):
    return list_steps(edition, timezone.localdate())[0]


def describe_steps(edition) -> str:
    edition.refresh_from_db()
    return " ".join(step.detail for step in iter_steps(SharedFacts(edition), timezone.localdate()))
