"""Withdraw the facilities that releases 1 to 6 took from a search alias, such as Quiet times from “Autism friendly”.

The source's words stay on the page, and Check access asks about those that it recognises.
"""

from cms.repairs.once import run_once
from localoffer.imports.formats.oruk.places import access_point
from localoffer.imports.term_mapping import Terms, key
from localoffer.listings.provenance import IMPORTED, get_manually_edited_fields
from localoffer.models import AccessFact, Answer


@run_once("facility aliases")
def withdraw_guessed_facilities() -> None:
    unchecked = AccessFact.objects.filter(answer=Answer.YES, checked_on=None).exclude(description="")
    for fact in unchecked.select_related("point", "location"):
        if _rests_on_alias(fact) and _is_as_imported(fact):
            fact.point = None
            fact.answer = Answer.NOT_ASKED
            # The version has no user, so imports do not mistake it for an edit.
            fact._change_reason = "Facility read again after an upgrade"
            fact.save()


def _rests_on_alias(fact: AccessFact) -> bool:
    if fact.point is None or key(fact.description) not in map(key, fact.point.aliases):
        return False
    point, _ = access_point(fact.description, Terms(source=fact.location.source))
    return point is None


def _is_as_imported(fact: AccessFact) -> bool:
    is_imported = fact.history.filter(history_change_reason__startswith=IMPORTED).exists()
    return is_imported and not get_manually_edited_fields(AccessFact, "id", [fact.pk]).get(fact.pk)
