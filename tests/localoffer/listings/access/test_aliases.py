"""A search alias is not evidence of a facility."""

import pytest
from django.utils import timezone

from cms.repairs.facilities import withdraw_guessed_facilities
from localoffer.imports.formats.oruk.places import access_point
from localoffer.imports.term_mapping import Terms
from localoffer.listings.access.selectors import count_waiting_venues
from localoffer.listings.provenance import IMPORTED
from localoffer.models import AccessFact, Term, TermMapping
from search.models import LoadedTable
from tests.localoffer.imports.support import import_csv

pytestmark = pytest.mark.usefixtures("db")

TABLE = """Name,Venue,Address,Postcode,Accessibility
Bramling Woodwork,Bramling Workshop,3 Tansy Road,CV2 1JF,Autism friendly
Yarrow Soft Play,Yarrow Play Barn,8 Tansy Road,CV2 1JF,Quiet hour
"""
ONLY_FOR_SEARCH = {"adult changing", "low sensory", "autism friendly", "sign language", "1:1", "secure", "enclosed"}


def list_facts():
    return set(AccessFact.objects.values_list("description", "point__code", "answer"))


def test_autism_friendly_is_shown_as_written_and_asked_about():
    import_csv(TABLE)

    assert list_facts() == {("Autism friendly", None, "not_asked"), ("Quiet hour", "low_sensory_times", "yes")}
    assert count_waiting_venues() == 1


def test_only_an_alias_that_states_its_facility_is_read_as_one():
    terms = Terms()
    aliases = {alias: term.code for term in Term.objects.of("access") for alias in term.aliases}

    unread = {alias for alias, code in aliases.items() if access_point(alias, terms) != (code, "yes")}

    assert unread == ONLY_FOR_SEARCH


def test_an_editors_mapping_is_evidence_but_their_alias_is_not():
    hoist = Term.objects.get(code="hoist")
    hoist.aliases = ["help to transfer", "Oxford Midi"]
    hoist.save()
    TermMapping.objects.create(theirs="Oxford Midi", term=hoist)

    assert access_point("help to transfer", Terms()) == (None, None)
    assert access_point("Oxford Midi", Terms()) == ("hoist", "yes")


@pytest.mark.parametrize("vouched_by", ["nobody", "editor", "confirmation"])
def test_an_upgrade_withdraws_a_guess_unless_someone_vouched_for_it(vouched_by, admin_user):
    import_csv(TABLE)
    fact = AccessFact.objects.get(description="Autism friendly")
    fact.point = Term.objects.get(code="low_sensory_times")
    fact.answer = "yes"
    if vouched_by == "editor":
        fact._history_user = admin_user
    else:
        fact._change_reason = f"{IMPORTED}table"
    if vouched_by == "confirmation":
        fact.checked_on = timezone.localdate()
    fact.save()
    LoadedTable.objects.filter(name="facility aliases").delete()

    withdraw_guessed_facilities()

    expected = (None, "not_asked") if vouched_by == "nobody" else ("low_sensory_times", "yes")
    assert list_facts() == {("Autism friendly", *expected), ("Quiet hour", "low_sensory_times", "yes")}
