"""The words that listings are sorted by can change without breaking an address that somebody saved."""

from datetime import timedelta
from importlib import import_module
from typing import Any

import pytest
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from jsonschema import Draft202012Validator

import search.indexing.actions
from cms.models import User
from localoffer.bootstrap import set_up
from localoffer.exceptions import ActionError
from localoffer.imports.actions.run import import_services
from localoffer.imports.actions.undo import undo as undo_import
from localoffer.listings.actions.restore import restore
from localoffer.models import (
    GuidePage,
    GuideTerm,
    ImportPlan,
    Language,
    Location,
    PaperRequest,
    PlanRow,
    Service,
    ServiceTerm,
    Source,
    Term,
    TermMapping,
    TermMerge,
    Vocabulary,
)
from localoffer.providers.editable_fields import read, load_listing
from localoffer.providers.forms.change import get_page_fields
from localoffer.taxonomy.actions import merge, preview, undo
from localoffer.taxonomy.admin import trees
from localoffer.taxonomy.identifiers import term_id
from tests.errors import raises_code
from tests.localoffer.support.council import at, key, needs, page, text
from tests.localoffer.support.editors import form_of
from tests.localoffer.support.feeds import a_service
from tests.localoffer.support.oruk_feed import FEED, get, names

pytestmark = pytest.mark.django_db
BOTH = "Swimming advice line"


@pytest.fixture
def adhd(council: None) -> Term:
    return Term.objects.get(vocabulary__code="need", code="adhd")


@pytest.fixture
def autism(council: None) -> Term:
    return Term.objects.get(vocabulary__code="need", code="autism")


@pytest.fixture
def keeper(council: None) -> User:
    return User.objects.create_user(email="keeper@example.org")


def about(term: Term) -> set[str]:
    return set(ServiceTerm.objects.filter(term=term).values_list("service__name", flat=True))


def found(client: Client, **asked: str) -> set[str]:
    return {hit["title"] for hit in client.get("/local-offer/search.json", asked).json()["results"]}


@pytest.mark.slow
def test_saved_addresses_feeds_and_imports_that_say_the_old_code_find_what_it_was_merged_into(
    client: Client, adhd: Term, autism: Term, keeper: User
) -> None:
    wanted = about(adhd) | about(autism)
    old, new = (term_id("need", term.code) for term in (adhd, autism))

    merge(term=adhd, into=autism, by=keeper)
    search.indexing.actions.rebuild()

    assert about(autism) == wanted
    assert found(client, need="adhd") == found(client, need="autism") >= wanted
    assert found(client, need="not-adhd") == found(client, need="not-autism")
    assert "We do not know" not in page(client, need="adhd").main.text
    assert names(client, taxonomy_term_id=old) == names(client, taxonomy_term_id=new) == wanted
    leads = client.get(f"{FEED}/taxonomy_terms/{old}")
    assert (leads.status_code, leads["Location"]) == (301, f"{FEED}/taxonomy_terms/{new}")
    import_services([a_service("Brand new", attributes=needs("ADHD"))], source="test")
    assert "Brand new" in about(autism)
    set_up()
    assert not Term.objects.filter(code="adhd").exists()


def test_the_preview_says_what_then_happens_and_undoing_brings_all_of_it_back(
    adhd: Term, autism: Term, keeper: User
) -> None:
    before = about(adhd), about(autism), list(autism.aliases)
    part = Term.objects.create(vocabulary=adhd.vocabulary, parent=adhd, name="Inattentive")
    word = TermMapping.objects.create(theirs="Hyper", term=adhd, source=Source.objects.create(name="them"))
    would = preview(term=adhd, into=autism)
    assert (would.listings, would.listings_with_both, would.parts, would.words_of_sources) == (1, 1, (part,), 1)
    assert "ADHD" in would.names

    merged = merge(term=adhd, into=autism, by=keeper)
    for each in (part, word, autism):
        each.refresh_from_db()
    assert (part.parent, word.term) == (autism, autism)
    assert "ADHD" in autism.aliases
    assert "Terms merged" in ServiceTerm.history.values_list("history_change_reason", flat=True)

    undo(merged=merged, by=keeper)
    for each in (part, word, autism):
        each.refresh_from_db()
    assert (about(adhd), about(autism), list(autism.aliases)) == before
    assert (part.parent, word.term) == (adhd, adhd)
    with raises_code(ActionError, "already_undone"):
        undo(merged=merged, by=keeper)


def test_what_an_editor_took_out_since_stays_out_when_a_merge_is_undone(adhd: Term, autism: Term, keeper: User) -> None:
    merged = merge(term=adhd, into=autism, by=keeper)
    ServiceTerm.objects.get(service__name="Swimming teachers", term=autism).delete()
    undo(merged=merged, by=keeper)
    assert about(adhd) == {BOTH}


def test_a_whole_is_merged_into_a_part_of_its_part_without_a_ring(autism: Term, keeper: User) -> None:
    whole = autism.parent
    assert whole is not None
    part = Term.objects.create(vocabulary=autism.vocabulary, code="pda", name="PDA", parent=autism)

    merged = merge(term=whole, into=part, by=keeper)

    part.refresh_from_db()
    autism.refresh_from_db()
    assert (part.parent, autism.parent) == (None, part)

    undo(merged=merged, by=keeper)

    part.refresh_from_db()
    autism.refresh_from_db()
    assert (part.parent, autism.parent) == (autism, whole)


def test_a_whole_is_merged_into_its_part_and_back(autism: Term, keeper: User) -> None:
    whole = autism.parent
    assert whole is not None
    siblings = set(whole.children.exclude(pk=autism.pk))
    merged = merge(term=whole, into=autism, by=keeper)
    autism.refresh_from_db()
    assert (autism.parent, set(autism.children.all())) == (None, siblings)
    assert whole.code not in autism.codes
    undo(merged=merged, by=keeper)
    autism.refresh_from_db()
    assert autism.parent == whole
    assert set(whole.children.all()) == siblings | {autism}


def test_a_version_from_before_a_merge_is_about_what_its_term_means_now(adhd: Term, autism: Term, keeper: User) -> None:
    for model in (Service, ServiceTerm):
        model.history.update(history_date=timezone.now() - timedelta(days=2))
    listings = [link.service for link in ServiceTerm.objects.filter(term=adhd)]
    merge(term=adhd, into=autism, by=keeper)

    for listing in listings:
        restore(service=listing, at=timezone.now() - timedelta(days=1), by=keeper)

    assert about(adhd) == set()
    assert about(autism) >= {listing.name for listing in listings}


def test_packs_for_print_that_somebody_saved_or_asked_for_know_what_a_need_was_merged_into(
    client: Client, adhd: Term, autism: Term, keeper: User
) -> None:
    request = PaperRequest.objects.create(words="Clubs", need=adhd)
    merged = merge(term=adhd, into=autism, by=keeper)

    saved = client.get("/local-offer/print/?need=adhd").content.decode()
    request.refresh_from_db()

    assert BOTH in saved
    assert request.need == autism
    undo(merged=merged, by=keeper)
    request.refresh_from_db()
    assert request.need == adhd


def test_merges_are_undone_from_the_last_one_back(adhd: Term, autism: Term, keeper: User) -> None:
    first = merge(term=adhd, into=autism, by=keeper)
    dyslexia = Term.objects.get(code__startswith="dyslexia")
    merge(term=autism, into=dyslexia, by=keeper)
    adhd.refresh_from_db()
    assert adhd.current == dyslexia
    with raises_code(ActionError, "merged_again"):
        undo(merged=first, by=keeper)
    with raises_code(ActionError, "already_merged"):
        merge(term=adhd, into=dyslexia, by=keeper)
    with pytest.raises(ActionError, match="Choose a category from"):
        merge(term=dyslexia, into=Term.objects.of("topic").tops()[0], by=keeper)


def test_a_new_term_takes_a_code_that_was_never_used_and_keeps_it(adhd: Term, autism: Term, keeper: User) -> None:
    merge(term=adhd, into=autism, by=keeper)
    again = Term.objects.create(vocabulary=autism.vocabulary, name="ADHD")
    assert again.code == "adhd-2"
    again.name = "Attention"
    again.save()
    assert again.code == "adhd-2"


def test_a_link_of_an_old_draft_to_what_was_merged_means_what_it_was_merged_into(
    adhd: Term, autism: Term, keeper: User
) -> None:
    merge(term=adhd, into=autism, by=keeper)
    stale = GuideTerm(term=Term.everything.get(pk=adhd.pk))
    assert stale.term.codes == autism.codes


@pytest.mark.parametrize("also_about_the_other", [False, True])
def test_a_draft_from_before_a_merge_is_published_about_what_its_terms_mean_now(
    adhd: Term, autism: Term, keeper: User, also_about_the_other: bool
) -> None:
    guide = GuidePage.objects.get(slug="sleep")
    guide.terms.set([GuideTerm(term=term) for term in (adhd, autism)[: 1 + also_about_the_other]])
    draft = guide.save_revision()
    merge(term=adhd, into=autism, by=keeper)

    draft.publish()

    assert GuidePage.objects.get(slug="sleep").needs() == [autism]


def test_a_vocabulary_can_be_had_as_skos(client: Client, adhd: Term, autism: Term, keeper: User) -> None:
    merge(term=adhd, into=autism, by=keeper)
    answer = client.get("/local-offer/vocabularies/need.jsonld")
    assert answer["Content-Type"] == "application/ld+json"
    graph = {each["@id"].rpartition("/")[2]: each for each in answer.json()["@graph"]}
    assert graph["need.jsonld"]["@type"] == "skos:ConceptScheme"
    one = graph["need.jsonld#autism"]
    assert autism.parent is not None
    assert (one["prefLabel"], one["broader"].rpartition("#")[2]) == ("Autism", autism.parent.code)
    assert one["@id"] in graph[f"need.jsonld#{autism.parent.code}"]["narrower"]
    assert "ADHD" in one["altLabel"]
    assert graph["need.jsonld#adhd"]["isReplacedBy"] == one["@id"]
    assert (
        client.get("/local-offer/vocabularies/need.jsonld", headers={"If-None-Match": answer["ETag"]}).status_code
        == 304
    )


def test_a_language_is_never_taken_for_another(editor: Client, council: None, keeper: User) -> None:
    term = Term.objects.get(code="fa")
    with raises_code(ActionError, "fixed_code"):
        merge(term=term, into=Term.objects.get(code="ar"), by=keeper)
    for screen in (reverse("term:tree"), reverse("term:edit", args=[term.pk])):
        assert reverse("term:merge", args=[term.pk]) not in editor.get(screen).content.decode()


# What one may need to get in, which places are asked about

SAND = "Wheelchair for the sand"


@pytest.fixture
def sand(council: None) -> Term:
    """A point of access that an editor added."""
    return Term.objects.create(vocabulary=Vocabulary.objects.get(code="access"), name=SAND)


def a_beach(name: str, *facts: dict[str, Any]) -> Service:
    """A listing that a feed gives, at a place of which it says how one gets in."""
    known = [{"id": key(f"{name} {number}")} | fact for number, fact in enumerate(facts)]
    beach = at("CV6 1AA", 52.428, -1.508, f"{name} beach", accessibility=known)
    assert import_services([a_service(name, service_at_locations=[beach])], source="beaches").refused == 0
    return Service.objects.get(name=name)


def getting_in(client: Client, listing: Service) -> dict[str, str]:
    """What families read of it: each point and its answer."""
    rows = page(client, listing.get_absolute_url()).select(".listing__access tbody tr")
    return {text(row.th): text(row.td) for row in rows}


def shared(client: Client, listing: Service) -> list[dict[str, Any]]:
    """What other programs read of it."""
    found: list[dict[str, Any]] = get(client, f"/services/{listing.pk}")["service_at_locations"][0]["location"][
        "accessibility"
    ]
    return found


def test_places_are_asked_about_a_point_of_access_that_an_editor_added(
    client: Client, editor: Client, sand: Term
) -> None:
    listing = a_beach("Crab hunt", {"send": {"point": "step_free", "answer": "yes"}})

    [not_asked] = [point for point, answer in getting_in(client, listing).items() if answer == "Not asked"]
    assert SAND in not_asked
    assert SAND in [change.label for change in get_page_fields("access", load_listing(listing.pk))]
    form = editor.get(reverse("location:edit", args=[listing.places.get().location_id])).content.decode()
    assert SAND in form
    assert "Autism" not in form


@pytest.mark.slow
@pytest.mark.parametrize(
    "said", [{"description": SAND}, {"send": {"point": "wheelchair-for-the-sand", "answer": "yes"}}]
)
def test_a_point_of_access_that_an_editor_added_is_imported_shown_found_and_shared(
    client: Client, sand: Term, said: dict[str, Any]
) -> None:
    listing = a_beach("Beach day", said)
    search.indexing.actions.rebuild()

    assert getting_in(client, listing)[SAND] == "Yes"
    assert found(client, access=sand.code) == {"Beach day"}
    [fact] = shared(client, listing)
    assert (fact["details"], fact["send"]) == (f"{SAND}: yes", {"point": sand.code, "answer": "yes"})
    schema = Draft202012Validator(get(client, "/send.schema.json"))
    assert not list(schema.iter_errors(get(client, f"/services/{listing.pk}")))


def test_a_point_of_access_that_another_council_added_is_told_in_its_words(client: Client, council: None) -> None:
    listing = a_beach(
        "Beach day", {"details": f"{SAND}: yes", "description": "Ring us.", "send": {"point": "sand", "answer": "yes"}}
    )

    assert f"{SAND}: yes" in page(client, listing.get_absolute_url()).text
    assert [fact["send"] for fact in shared(client, listing)] == [{"answer": "yes"}]


def test_a_point_of_access_has_its_new_name_everywhere_and_its_old_code(client: Client, council: None) -> None:
    listing = a_beach("Beach day", {"send": {"point": "lift", "answer": "no"}})
    before = timezone.now()
    lift = Term.objects.get(code="lift")
    lift.name = "Lift to every floor"
    lift.save()

    assert getting_in(client, listing)["Lift to every floor"] == "No"
    [fact] = shared(client, listing)
    assert (fact["details"], fact["send"]["point"]) == ("Lift to every floor: no", "lift")
    assert "Beach day" in names(client, modified_after=before.isoformat())


@pytest.mark.slow
def test_a_point_of_access_that_is_merged_leads_to_the_other_with_all_that_is_known_of_it(
    client: Client, sand: Term, keeper: User
) -> None:
    step_free = Term.objects.get(code="step_free")
    listing = a_beach(
        "Beach day",
        {"description": "Ask at the kiosk", "send": {"point": sand.code, "answer": "partly"}},
        {"description": "A ramp", "send": {"point": "step_free", "answer": "yes"}},
    )
    before = timezone.now()
    would = preview(term=sand, into=step_free)
    assert (would.places, would.places_with_both) == (1, 1)

    merged = merge(term=sand, into=step_free, by=keeper)
    search.indexing.actions.rebuild()

    assert "Beach day" in found(client, access=sand.code)
    assert {fact["send"]["point"] for fact in shared(client, listing)} == {"step_free"}
    assert {fact["description"] for fact in shared(client, listing)} == {"Ask at the kiosk", "A ramp"}
    again = a_beach("Rock pools", {"send": {"point": sand.code, "answer": "yes"}})
    assert getting_in(client, again)["Step-free way in"] == "Yes"
    waiting = f"access-{again.places.get().location_id.hex}-{sand.code}"
    assert read(load_listing(again.pk), waiting) == {"answer": "yes", "words": ""}
    restore(service=listing, at=before, by=keeper)
    assert {fact["send"]["point"] for fact in shared(client, listing)} == {"step_free"}

    undo(merged=merged, by=keeper)
    assert getting_in(client, listing)[SAND] == "Partly"


def test_a_source_goes_on_saying_how_one_gets_in_where_a_point_of_access_was_merged(
    client: Client, sand: Term, keeper: User
) -> None:
    listing = a_beach("Beach day", {"send": {"point": sand.code, "answer": "yes"}})
    merge(term=sand, into=Term.objects.get(code="step_free"), by=keeper)

    a_beach("Beach day", {"send": {"point": sand.code, "answer": "no"}})

    assert getting_in(client, listing)["Step-free way in"] == "No"


@pytest.mark.slow
def test_an_import_undone_after_a_merge_brings_back_what_was_known_of_the_point_that_it_means_now(
    client: Client, sand: Term, keeper: User
) -> None:
    listing = a_beach("Beach day", {"send": {"point": sand.code, "answer": "yes"}})
    a_beach("Beach day")
    assert "Yes" not in getting_in(client, listing).values()
    merge(term=sand, into=Term.objects.get(code="step_free"), by=keeper)

    undo_import(plan=ImportPlan.objects.latest("pk"), by=keeper)

    assert getting_in(client, listing)["Step-free way in"] == "Yes"


def test_what_was_known_of_getting_in_by_a_fixed_code_is_kept_by_the_migration(council: None) -> None:
    name = "0025_points_of_access_are_terms"
    migration = import_module(f"localoffer.migrations.{name}")
    state = MigrationExecutor(connection).loader.project_state([("localoffer", "0024_who_decides_and_places")])
    for operation in migration.Migration.operations[:4]:  # both columns stand side by side
        operation.state_forwards("localoffer", state)
    with connection.cursor() as cursor:
        for table in ("accessfact", "historicalaccessfact"):
            cursor.execute(f"ALTER TABLE localoffer_{table} ADD COLUMN code varchar(30) DEFAULT '' NOT NULL")
    facts = state.apps.get_model("localoffer", "AccessFact").objects
    place = Location.objects.all()[0]
    for code in ("hoist", "gone", ""):
        facts.create(location_id=place.pk, code=code, answer="yes")
    plan = ImportPlan.objects.create(source=Source.objects.create(name="them"))
    row = PlanRow.objects.create(plan=plan, journal=[["changed", "accessfact", 1, {"point": "hoist"}]])

    migration.say_by_term(state.apps, None)

    assert [str(fact) for fact in place.accessibility.all()] == ["Hoist: Yes", "Gone: Yes", ": Yes"]
    row.refresh_from_db()
    assert row.journal == [["changed", "accessfact", 1, {"point_id": Term.objects.get(code="hoist").pk}]]


def test_who_looks_for_a_point_of_access_finds_its_parts(client: Client, sand: Term) -> None:
    sand.parent = Term.objects.get(code="step_free")
    sand.save()
    a_beach("Beach day", {"send": {"point": sand.code, "answer": "yes"}})
    search.indexing.actions.rebuild()

    assert "Beach day" in found(client, access="step_free")
    assert Service.objects.with_access(["step_free"], ["yes"]).filter(name="Beach day").exists()


def test_the_tree_counts_listings_that_say_a_way_in_or_a_language(council: None) -> None:
    listing = a_beach("Beach day", {"send": {"point": "bus_near", "answer": "yes"}})
    Language.objects.create(service=listing, code="ku")
    counted = {each.term.code: each.listings for tree in trees() for each in tree.branches}
    assert (counted["ku"], counted["bus_near"]) == (1, 1)


def test_an_editor_sees_the_tree_with_its_counts_merges_two_terms_and_undoes_it(
    editor: Client, adhd: Term, autism: Term
) -> None:
    tree = editor.get(reverse("term:tree")).content.decode()
    assert "2 listings, 0 guides" in " ".join(tree.split())
    address = reverse("term:merge", args=[adhd.pk])
    assert address in tree

    would = editor.get(address, {"into": autism.pk}).content.decode()
    assert "1 listing and 0 guides will move to “Autism”" in " ".join(would.split())
    editor.post(address, {"into": autism.pk})
    assert "Previous codes: <code>adhd</code>" in editor.get(reverse("term:tree")).content.decode()

    merged = TermMerge.objects.get()
    assert reverse("term:undo", args=[merged.pk]) in editor.get(reverse("term:merges")).content.decode()
    editor.post(reverse("term:undo", args=[merged.pk]))
    assert Term.objects.filter(code="adhd").exists()
    form = form_of(editor, reverse("term:edit", args=[autism.pk]))
    editor.post(reverse("term:edit", args=[autism.pk]), form | {"code": "changed", "name": "Autism spectrum"})
    autism.refresh_from_db()
    assert (autism.code, autism.name) == ("autism", "Autism spectrum")
