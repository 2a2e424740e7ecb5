"""Editing and merging terms without breaking saved URLs."""

from datetime import timedelta
from importlib import import_module
from typing import Any

import pytest
from bs4 import BeautifulSoup
from django.db import connection
from django.db.migrations.loader import MigrationLoader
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
from localoffer.providers.editable_fields import load_listing, read
from localoffer.providers.forms.change import get_page_fields
from localoffer.taxonomy.actions import merge, preview, undo
from localoffer.taxonomy.admin import build_trees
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
def merge_user(council: None) -> User:
    return User.objects.create_user(email="keeper@example.org")


def listings_with(term: Term) -> set[str]:
    return set(ServiceTerm.objects.filter(term=term).values_list("service__name", flat=True))


def search_titles(client: Client, **params: str) -> set[str]:
    return {hit["title"] for hit in client.get("/local-offer/search.json", params).json()["results"]}


def test_old_code_resolves_in_search_api_and_imports(
    client: Client, adhd: Term, autism: Term, merge_user: User
) -> None:
    wanted = listings_with(adhd) | listings_with(autism)
    old, new = (term_id("need", term.code) for term in (adhd, autism))

    merge(term=adhd, into=autism, by=merge_user)
    search.indexing.actions.rebuild()

    assert listings_with(autism) == wanted
    assert search_titles(client, need="adhd") == search_titles(client, need="autism") >= wanted
    assert search_titles(client, need="not-adhd") == search_titles(client, need="not-autism")
    assert "We do not know" not in page(client, need="adhd").main.text
    assert "We do not know" in page(client, need="no-such-need").main.text
    assert names(client, taxonomy_term_id=old) == names(client, taxonomy_term_id=new) == wanted
    response = client.get(f"{FEED}/taxonomy_terms/{old}")
    assert (response.status_code, response["Location"]) == (301, f"{FEED}/taxonomy_terms/{new}")
    import_services([a_service("Brand new", attributes=needs("ADHD"))], source="test")
    assert "Brand new" in listings_with(autism)
    set_up()
    assert not Term.objects.filter(code="adhd").exists()


def test_preview_matches_merge_and_undo_restores_everything(adhd: Term, autism: Term, merge_user: User) -> None:
    before = listings_with(adhd), listings_with(autism), list(autism.aliases)
    part = Term.objects.create(vocabulary=adhd.vocabulary, parent=adhd, name="Inattentive")
    mapping = TermMapping.objects.create(theirs="Hyper", term=adhd, source=Source.objects.create(name="them"))
    effects = preview(term=adhd, into=autism)
    assert (effects.listings, effects.listings_with_both, effects.parts, effects.words_of_sources) == (1, 1, (part,), 1)
    assert "ADHD" in effects.names

    merged = merge(term=adhd, into=autism, by=merge_user)
    for row in (part, mapping, autism):
        row.refresh_from_db()
    assert (part.parent, mapping.term) == (autism, autism)
    assert "ADHD" in autism.aliases
    assert "Terms merged" in ServiceTerm.history.values_list("history_change_reason", flat=True)

    undo(merged=merged, by=merge_user)
    for row in (part, mapping, autism):
        row.refresh_from_db()
    assert (listings_with(adhd), listings_with(autism), list(autism.aliases)) == before
    assert (part.parent, mapping.term) == (adhd, adhd)
    with raises_code(ActionError, "already_undone"):
        undo(merged=merged, by=merge_user)


def test_undo_does_not_restore_links_removed_since(adhd: Term, autism: Term, merge_user: User) -> None:
    merged = merge(term=adhd, into=autism, by=merge_user)
    ServiceTerm.objects.get(service__name="Swimming teachers", term=autism).delete()
    undo(merged=merged, by=merge_user)
    assert listings_with(adhd) == {BOTH}


def test_merging_into_a_grandchild_creates_no_cycle(autism: Term, merge_user: User) -> None:
    whole = autism.parent
    assert whole is not None
    part = Term.objects.create(vocabulary=autism.vocabulary, code="pda", name="PDA", parent=autism)

    merged = merge(term=whole, into=part, by=merge_user)

    part.refresh_from_db()
    autism.refresh_from_db()
    assert (part.parent, autism.parent) == (None, part)

    undo(merged=merged, by=merge_user)

    part.refresh_from_db()
    autism.refresh_from_db()
    assert (part.parent, autism.parent) == (autism, whole)


def test_merging_into_a_child_can_be_undone(autism: Term, merge_user: User) -> None:
    whole = autism.parent
    assert whole is not None
    siblings = set(whole.children.exclude(pk=autism.pk))
    merged = merge(term=whole, into=autism, by=merge_user)
    autism.refresh_from_db()
    assert (autism.parent, set(autism.children.all())) == (None, siblings)
    assert whole.code not in autism.codes
    undo(merged=merged, by=merge_user)
    autism.refresh_from_db()
    assert autism.parent == whole
    assert set(whole.children.all()) == siblings | {autism}


@pytest.mark.everyday
def test_restored_version_uses_current_terms(adhd: Term, autism: Term, merge_user: User) -> None:
    for model in (Service, ServiceTerm):
        model.history.update(history_date=timezone.now() - timedelta(days=2))
    listings = [link.service for link in ServiceTerm.objects.filter(term=adhd)]
    merge(term=adhd, into=autism, by=merge_user)

    for listing in listings:
        restore(service=listing, at=timezone.now() - timedelta(days=1), by=merge_user)

    assert listings_with(adhd) == set()
    assert listings_with(autism) >= {listing.name for listing in listings}


def test_print_packs_follow_merges(client: Client, adhd: Term, autism: Term, merge_user: User) -> None:
    request = PaperRequest.objects.create(words="Clubs", need=adhd)
    merged = merge(term=adhd, into=autism, by=merge_user)

    saved = client.get("/local-offer/print/?need=adhd").content.decode()
    request.refresh_from_db()

    assert BOTH in saved
    assert request.need == autism
    undo(merged=merged, by=merge_user)
    request.refresh_from_db()
    assert request.need == adhd


def test_merges_are_undone_in_reverse_order(adhd: Term, autism: Term, merge_user: User) -> None:
    first = merge(term=adhd, into=autism, by=merge_user)
    dyslexia = Term.objects.get(code__startswith="dyslexia")
    merge(term=autism, into=dyslexia, by=merge_user)
    adhd.refresh_from_db()
    assert adhd.current == dyslexia
    with raises_code(ActionError, "merged_again"):
        undo(merged=first, by=merge_user)
    with raises_code(ActionError, "already_merged"):
        merge(term=adhd, into=dyslexia, by=merge_user)
    with raises_code(ActionError, "different_vocabulary"):
        merge(term=dyslexia, into=Term.objects.of("topic").filter(parent=None)[0], by=merge_user)


def test_codes_are_never_reused_or_changed(adhd: Term, autism: Term, merge_user: User) -> None:
    merge(term=adhd, into=autism, by=merge_user)
    again = Term.objects.create(vocabulary=autism.vocabulary, name="ADHD")
    assert again.code == "adhd-2"
    again.name = "Attention"
    again.save()
    assert again.code == "adhd-2"


def test_stale_link_resolves_to_merged_term(adhd: Term, autism: Term, merge_user: User) -> None:
    merge(term=adhd, into=autism, by=merge_user)
    stale = GuideTerm(term=Term.everything.get(pk=adhd.pk))
    assert stale.term.codes == autism.codes


@pytest.mark.parametrize("also_about_the_other", [False, True])
def test_old_draft_is_published_with_current_terms(
    adhd: Term, autism: Term, merge_user: User, also_about_the_other: bool
) -> None:
    guide = GuidePage.objects.get(slug="sleep")
    guide.terms.set([GuideTerm(term=term) for term in (adhd, autism)[: 1 + also_about_the_other]])
    draft = guide.save_revision()
    merge(term=adhd, into=autism, by=merge_user)

    draft.publish()

    assert GuidePage.objects.get(slug="sleep").needs() == [autism]


@pytest.mark.everyday
def test_skos_export(client: Client, adhd: Term, autism: Term, merge_user: User) -> None:
    merge(term=adhd, into=autism, by=merge_user)
    response = client.get("/local-offer/vocabularies/need.jsonld")
    assert response["Content-Type"] == "application/ld+json"
    graph = {node["@id"].rpartition("/")[2]: node for node in response.json()["@graph"]}
    assert graph["need.jsonld"]["@type"] == "skos:ConceptScheme"
    one = graph["need.jsonld#autism"]
    assert autism.parent is not None
    assert (one["prefLabel"], one["broader"].rpartition("#")[2]) == ("Autism", autism.parent.code)
    assert one["@id"] in graph[f"need.jsonld#{autism.parent.code}"]["narrower"]
    assert "ADHD" in one["altLabel"]
    assert graph["need.jsonld#adhd"]["isReplacedBy"] == one["@id"]
    assert (
        client.get("/local-offer/vocabularies/need.jsonld", headers={"If-None-Match": response["ETag"]}).status_code
        == 304
    )


@pytest.mark.everyday
def test_languages_cannot_be_merged(editor: Client, council: None, merge_user: User) -> None:
    term = Term.objects.get(code="fa")
    with raises_code(ActionError, "fixed_code"):
        merge(term=term, into=Term.objects.get(code="ar"), by=merge_user)
    for screen in (reverse("term:tree"), reverse("term:edit", args=[term.pk])):
        assert reverse("term:merge", args=[term.pk]) not in editor.get(screen).content.decode()


# Access points

SAND = "Wheelchair for the sand"


@pytest.fixture
def sand(council: None) -> Term:
    """An access point added by an editor."""
    return Term.objects.create(vocabulary=Vocabulary.objects.get(code="access"), name=SAND)


def a_beach(name: str, *facts: dict[str, Any]) -> Service:
    """Import a listing with one venue that has these access facts."""
    known = [{"id": key(f"{name} {number}")} | fact for number, fact in enumerate(facts)]
    beach = at("CV6 1AA", 52.428, -1.508, f"{name} beach", accessibility=known)
    assert import_services([a_service(name, service_at_locations=[beach])], source="beaches").refused == 0
    return Service.objects.get(name=name)


def access_table(client: Client, listing: Service) -> dict[str, str]:
    """Return {access point: answer} from the listing's public page."""
    answers = {}
    for badge in page(client, listing.get_absolute_url()).select(".listing__facts .badge"):
        point, _, answer = text(badge).partition(": ")
        answers[point] = answer.capitalize() or "Yes"
    return answers


def api_access_facts(client: Client, listing: Service) -> list[dict[str, Any]]:
    facts: list[dict[str, Any]] = get(client, f"/services/{listing.pk}")["service_at_locations"][0]["location"][
        "accessibility"
    ]
    return facts


def test_custom_access_point_appears_on_page_and_forms(client: Client, editor: Client, sand: Term) -> None:
    listing = a_beach("Crab hunt", {"send": {"point": "step_free", "answer": "yes"}})

    assert SAND in page(client, listing.get_absolute_url()).select_one(".listing__not-asked").text
    assert SAND in [change.label for change in get_page_fields("access", load_listing(listing.pk))]
    form = editor.get(reverse("check_times:access", args=[listing.places.get().location_id])).content.decode()
    assert SAND in form
    assert "Autism" not in form


@pytest.mark.parametrize(
    "fact_data", [{"description": SAND}, {"send": {"point": "wheelchair-for-the-sand", "answer": "yes"}}]
)
def test_custom_access_point_is_imported_shown_searchable_and_exported(
    client: Client, sand: Term, fact_data: dict[str, Any]
) -> None:
    listing = a_beach("Beach day", fact_data)
    search.indexing.actions.rebuild()

    assert access_table(client, listing)[SAND] == "Yes"
    assert search_titles(client, access=sand.code) == {"Beach day"}
    [fact] = api_access_facts(client, listing)
    assert (fact["details"], fact["send"]) == (f"{SAND}: yes", {"point": sand.code, "answer": "yes"})
    schema = Draft202012Validator(get(client, "/send.schema.json"))
    assert not list(schema.iter_errors(get(client, f"/services/{listing.pk}")))


def test_unknown_access_point_keeps_its_text(client: Client, council: None) -> None:
    listing = a_beach(
        "Beach day", {"details": f"{SAND}: yes", "description": "Ring us.", "send": {"point": "sand", "answer": "yes"}}
    )

    assert f"{SAND}: yes" in page(client, listing.get_absolute_url()).text
    assert [fact["send"] for fact in api_access_facts(client, listing)] == [{"answer": "yes"}]


def test_renamed_access_point_keeps_its_code(client: Client, council: None) -> None:
    listing = a_beach("Beach day", {"send": {"point": "lift", "answer": "no"}})
    before = timezone.now()
    lift = Term.objects.get(code="lift")
    lift.name = "Lift to every floor"
    lift.save()

    assert access_table(client, listing)["Lift to every floor"] == "No"
    [fact] = api_access_facts(client, listing)
    assert (fact["details"], fact["send"]["point"]) == ("Lift to every floor: no", "lift")
    assert "Beach day" in names(client, modified_after=before.isoformat())


def test_merged_access_point_keeps_its_facts(client: Client, sand: Term, merge_user: User) -> None:
    step_free = Term.objects.get(code="step_free")
    listing = a_beach(
        "Beach day",
        {"description": "Ask at the kiosk", "send": {"point": sand.code, "answer": "partly"}},
        {"description": "A ramp", "send": {"point": "step_free", "answer": "yes"}},
    )
    before = timezone.now()
    effects = preview(term=sand, into=step_free)
    assert (effects.places, effects.places_with_both) == (1, 1)

    a_beach("Dunes", {"send": {"point": sand.code, "answer": "yes"}})
    merged = merge(term=sand, into=step_free, by=merge_user)
    search.indexing.actions.rebuild()

    # One venue now has both "Yes" and "Partly" for the feature.
    assert search_titles(client, access=sand.code) & {"Beach day", "Dunes"} == {"Dunes"}
    assert {fact["send"]["point"] for fact in api_access_facts(client, listing)} == {"step_free"}
    assert {fact["description"] for fact in api_access_facts(client, listing)} == {"Ask at the kiosk", "A ramp"}
    again = a_beach("Rock pools", {"send": {"point": sand.code, "answer": "yes"}})
    assert access_table(client, again)[Term.objects.get(code="step_free").name] == "Yes"
    waiting = f"access-{again.places.get().location_id.hex}-{sand.code}"
    assert read(load_listing(again.pk), waiting) == {"answer": "yes", "words": ""}
    restore(service=listing, at=before, by=merge_user)
    assert {fact["send"]["point"] for fact in api_access_facts(client, listing)} == {"step_free"}

    undo(merged=merged, by=merge_user)
    assert access_table(client, listing)[SAND] == "Partly"


@pytest.mark.everyday
def test_source_can_update_a_merged_access_point(client: Client, sand: Term, merge_user: User) -> None:
    listing = a_beach("Beach day", {"send": {"point": sand.code, "answer": "yes"}})
    merge(term=sand, into=Term.objects.get(code="step_free"), by=merge_user)

    a_beach("Beach day", {"send": {"point": sand.code, "answer": "no"}})

    assert access_table(client, listing)[Term.objects.get(code="step_free").name] == "No"


def test_import_undo_resolves_merged_access_point(client: Client, sand: Term, merge_user: User) -> None:
    listing = a_beach("Beach day", {"send": {"point": sand.code, "answer": "yes"}})
    a_beach("Beach day")
    assert "Yes" not in access_table(client, listing).values()
    merge(term=sand, into=Term.objects.get(code="step_free"), by=merge_user)

    undo_import(plan=ImportPlan.objects.latest("pk"), by=merge_user)

    assert access_table(client, listing)[Term.objects.get(code="step_free").name] == "Yes"


def test_migration_converts_access_codes_to_terms(council: None) -> None:
    name = "0025_points_of_access_are_terms"
    migration = import_module(f"localoffer.migrations.{name}")
    state = MigrationLoader(connection, replace_migrations=False).project_state(
        [("localoffer", "0024_who_decides_and_places")]
    )
    for operation in migration.Migration.operations[:4]:  # both columns exist at this point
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


def test_access_filter_includes_child_terms(client: Client, sand: Term) -> None:
    sand.parent = Term.objects.get(code="step_free")
    sand.save()
    a_beach("Beach day", {"send": {"point": sand.code, "answer": "yes"}})
    search.indexing.actions.rebuild()

    assert "Beach day" in search_titles(client, access="step_free")


def test_tree_counts_access_points_and_languages(council: None) -> None:
    listing = a_beach("Beach day", {"send": {"point": "bus_near", "answer": "yes"}})
    Language.objects.create(service=listing, code="ku")
    counted = {branch.term.code: branch.listings for tree in build_trees() for branch in tree.branches}
    assert (counted["ku"], counted["bus_near"]) == (1, 1)


def test_editor_can_view_merge_and_undo(editor: Client, adhd: Term, autism: Term) -> None:
    tree = editor.get(reverse("term:tree")).content.decode()
    assert "2 listings, 0 guides" in " ".join(tree.split())
    url = reverse("term:merge", args=[adhd.pk])
    assert url in tree

    preview_page = editor.get(url, {"into": autism.pk}).content.decode()
    assert "1 listing and 0 guides will move to “Autism”" in " ".join(preview_page.split())
    editor.post(url, {"into": autism.pk})
    assert "Previous codes: <code>adhd</code>" in editor.get(reverse("term:tree")).content.decode()

    merged = TermMerge.objects.get()
    assert reverse("term:undo", args=[merged.pk]) in editor.get(reverse("term:merges")).content.decode()
    editor.post(reverse("term:undo", args=[merged.pk]))
    assert Term.objects.filter(code="adhd").exists()
    form = form_of(editor, reverse("term:edit", args=[autism.pk]))
    editor.post(reverse("term:edit", args=[autism.pk]), form | {"code": "changed", "name": "Autism spectrum"})
    autism.refresh_from_db()
    assert (autism.code, autism.name) == ("autism", "Autism spectrum")


def test_a_category_is_offered_only_the_parents_that_it_can_have(editor):
    autism = Term.objects.get(code="autism", vocabulary__code="need")
    child = Term.objects.create(vocabulary=autism.vocabulary, parent=autism, name="Demand avoidance")

    form = BeautifulSoup(editor.get(reverse("term:edit", args=[autism.pk])).content, "lxml")

    offered = Term.objects.filter(pk__in=[option["value"] for option in form.select("#id_parent optgroup option")])
    assert set(offered) == set(Term.objects.of("need")) - {autism, child}
