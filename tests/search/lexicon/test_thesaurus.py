"""Synonym expansion, matching and publishing."""

import pytest
from django.http import QueryDict
from hypothesis import given
from hypothesis import strategies as st

from search import bootstrap
from search.documents import SearchDocument
from search.lexicon import thesaurus as lexicon_thesaurus
from search.lexicon.thesaurus import Group, Thesaurus
from search.lib import analysis, data_files
from search.models import PracticeQuestion, SynonymGroup, SynonymVersion
from search.pipeline.parameters import read_parameters
from search.query import SearchRequest
from search.synonyms import actions as synonym_actions
from search.synonyms import preview as synonym_preview

THERAPY = Group("speech and language therapy", same=("SALT", "speech therapy"), related=("Makaton",))
BREAKS = Group("short breaks", same=("respite",), narrower=("overnight stay",))


def variants(thesaurus, text):
    """Return each concept of a query as a list of its variants."""
    return [[" ".join(variant.tokens) for variant in concept.ways] for concept in thesaurus.concepts(text)]


@pytest.mark.everyday
def test_word_expands_to_synonyms_with_typed_form_first():
    assert variants(Thesaurus([THERAPY]), "salt for my son") == [
        ["salt", "speech and languag therapi", "speech therapi"],
        ["son"],
    ]


@pytest.mark.everyday
@pytest.mark.parametrize(
    "typed", ["speech and language therapy", "Speech & Language Therapy", "speech language therapy"]
)
def test_phrase_matches_with_or_without_stop_words(typed):
    [[first, *others]] = variants(Thesaurus([THERAPY]), typed)

    assert first == "speech languag therapi"
    assert others == ["salt", "speech therapi"]


@pytest.mark.everyday
def test_longest_term_wins():
    thesaurus = Thesaurus([Group("autism", same=("ASD",)), Group("relaxed session", same=("autism friendly",))])

    assert variants(thesaurus, "autism friendly cinema") == [["autism friendly", "relax session"], ["cinema"]]


@pytest.mark.everyday
def test_narrower_term_does_not_expand_to_its_parent():
    thesaurus = Thesaurus([BREAKS])

    assert variants(thesaurus, "short breaks") == [["short break", "respit", "overnight stay"]]
    assert variants(thesaurus, "overnight stay") == [["overnight"], ["stay"]]


@pytest.mark.everyday
def test_a_related_term_is_offered_and_not_searched_for():
    thesaurus = Thesaurus([THERAPY])

    assert variants(thesaurus, "makaton") == [["makaton"]]
    assert thesaurus.related("makaton classes") == ("speech and language therapy",)
    assert thesaurus.related("speech therapy") == ()
    assert thesaurus.related("speech and language therapy") == ("Makaton",)


@pytest.mark.everyday
def test_loops_do_no_harm():
    thesaurus = Thesaurus(
        [Group("one", same=("two",)), Group("two", same=("three", "two")), Group("three", same=("one",))]
    )

    assert variants(thesaurus, "one") == [["one", "two", "three"]]
    assert variants(thesaurus, "two") == [["two", "one", "three"]]


@pytest.mark.everyday
def test_a_word_of_two_groups_means_both():
    thesaurus = Thesaurus([Group("autism", same=("ASC",)), Group("adult social care", same=("ASC",))])

    assert variants(thesaurus, "asc") == [["asc", "autism", "adult social care"]]


@pytest.mark.everyday
def test_also_called_uses_only_the_terms_own_group():
    thesaurus = Thesaurus([Group("wheelchair user", same=("uses a chair",)), Group("physio", same=("mobility",))])

    assert thesaurus.also_called("Wheelchair user") == (("use", "a", "chair"),)
    assert thesaurus.also_called("mobility") == ()


@pytest.mark.everyday
def test_a_greeting_is_no_hearing_impairment():
    thesaurus = Thesaurus([Group("hearing impairment", same=("HI",))])

    assert variants(thesaurus, "hi I need a swimming club") == [["swim"], ["club"]]
    assert variants(thesaurus, "HI") == [["hi", "hear impair"]]


@pytest.mark.everyday
@given(
    st.lists(st.builds(Group, st.text(max_size=20), *[st.lists(st.text(max_size=20), max_size=3).map(tuple)] * 3)),
    st.text(),
)
def test_arbitrary_groups_and_queries_never_raise(groups, question):
    thesaurus = Thesaurus(groups)

    for concept in thesaurus.concepts(question):
        assert all(variant.tokens for variant in concept.ways)
        assert len(concept.ways) == len({variant.tokens for variant in concept.ways})
    thesaurus.related(question)


@pytest.mark.everyday
def test_query_without_synonyms_is_its_words():
    for text in ("swimming club", "who am I", "", "swim swimming"):
        assert variants(Thesaurus([]), text) == [[token] for token in analysis.query_terms(text)]


# Matching


@pytest.fixture
def therapies(embedded):
    embedded.put(
        "test",
        [
            SearchDocument(id="typed", kind="service", url="/", title="SALT drop-in"),
            SearchDocument(id="other", kind="service", url="/", title="Speech and language therapy"),
            SearchDocument(id="apart", kind="service", url="/", title="Therapy for speech in another language"),
            *(SearchDocument(id=f"none-{number}", kind="service", url="/", title="Swimming") for number in range(9)),
        ],
    )
    return embedded


def result_ids(engine, text, groups=(THERAPY,)):
    return [hit.id for hit in engine.search(SearchRequest(text, concepts=Thesaurus(groups).concepts(text))).hits]


@pytest.mark.everyday
def test_synonym_matches_as_a_phrase(therapies):
    assert result_ids(therapies, "salt") == ["typed", "other"]


@pytest.mark.everyday
def test_typed_words_need_not_be_adjacent(therapies):
    assert set(result_ids(therapies, "speech language therapy")) == {"other", "apart", "typed"}


@pytest.mark.everyday
def test_only_the_best_variant_scores(embedded):
    embedded.put(
        "test",
        [
            SearchDocument(id="all-ways", kind="service", url="/", title="Club", body="SALT SALT speech therapy"),
            SearchDocument(id="title", kind="service", url="/", title="SALT club"),
            *(SearchDocument(id=f"none-{number}", kind="service", url="/", title="Swimming") for number in range(9)),
        ],
    )

    assert result_ids(embedded, "salt club") == ["title", "all-ways"]


@pytest.mark.everyday
def test_rare_synonym_does_not_outrank_typed_word(embedded):
    embedded.put(
        "test",
        [
            SearchDocument(id="rare", kind="service", url="/", title="Speech therapy"),
            *(SearchDocument(id=f"typed-{number}", kind="service", url="/", title="SALT club") for number in range(4)),
            *(SearchDocument(id=f"none-{number}", kind="service", url="/", title="Swimming") for number in range(20)),
        ],
    )

    assert result_ids(embedded, "salt")[-1] == "rare"


# Publishing


@pytest.fixture
def published(db, source):
    SynonymVersion.objects.all().delete()
    SynonymGroup.objects.all().delete()
    PracticeQuestion.objects.all().delete()
    SynonymGroup.objects.create(term="short breaks", same="respite\n")
    synonym_actions.publish(by=None, reason="The first")


def concepts_of(query):
    return read_parameters(QueryDict(query)).request.concepts


@pytest.mark.usefixtures("published")
def test_a_draft_changes_nothing_until_it_is_published():
    SynonymGroup.objects.filter(term="short breaks").update(same="respite\ntime off")

    assert len(concepts_of("q=respite")[0].ways) == 2
    synonym_actions.publish(by=None)
    assert len(concepts_of("q=respite")[0].ways) == 3


@pytest.mark.usefixtures("published")
def test_related_terms_are_suggested():
    SynonymGroup.objects.filter(term="short breaks").update(related="direct payments")
    synonym_actions.publish(by=None)

    assert read_parameters(QueryDict("q=respite+or+short+breaks")).related == ("direct payments",)
    assert read_parameters(QueryDict("q=short+breaks&literal=1")).related == ()


@pytest.mark.usefixtures("published")
def test_words_taken_literally_have_no_synonyms():
    assert concepts_of("q=respite&literal=1") == ()


@pytest.mark.usefixtures("published")
def test_nothing_is_published_twice():
    assert synonym_actions.publish(by=None) is None
    assert SynonymVersion.objects.count() == 1


@pytest.mark.usefixtures("published")
def test_earlier_version_can_be_restored():
    first = SynonymVersion.objects.get()
    SynonymGroup.objects.all().delete()
    SynonymGroup.objects.create(term="autism", same="ASD")
    synonym_actions.publish(by=None)

    third = synonym_actions.restore_version(version=first, by=None)

    assert (third.number, third.groups) == (3, first.groups)
    assert SynonymVersion.objects.count() == 3


@pytest.mark.everyday
def test_preview_lists_changed_queries(published, source):
    from search.indexing import outbox

    source.put("breaks", "Short breaks")
    source.put("nights", "Quillon")
    source.put("swim", "Swimming")
    outbox.enqueue("memory", list(source))
    outbox.drain()
    PracticeQuestion.objects.bulk_create([PracticeQuestion(text="respite please"), PracticeQuestion(text="swimming")])
    SynonymGroup.objects.filter(term="short breaks").update(same="respite\nquillon")

    preview = synonym_preview.find_effects(synonym_actions.publish(by=None))

    [group] = preview.groups
    assert (group.term, group.added, group.removed) == ("short breaks", ("quillon",), ())
    changed = {change.question: change for change in preview.questions}
    assert set(changed) == {"respite please", "short breaks", "quillon"}
    assert changed["respite please"].enter == ("Quillon",)
    assert preview.asked == 4


def test_setting_up_publishes_the_synonyms_once(db):
    SynonymVersion.objects.all().delete()
    SynonymGroup.objects.all().delete()
    bootstrap.set_up_synonyms()

    assert SynonymVersion.objects.get().number == 1
    assert lexicon_thesaurus.related("dla") == ("personal independence payment",)
    assert variants(lexicon_thesaurus.active_thesaurus(), "SALT")[0][:2] == ["salt", "speech and languag therapi"]


def test_default_related_terms_are_not_synonyms(db):
    bootstrap.set_up_synonyms()
    pairs = [
        (row["display_term"], row["also_said"])
        for row in data_files.rows("synonyms.csv")
        if row["relation"] == "related"
    ]

    assert [
        pair
        for pair in pairs
        if tuple(analysis.tokens(pair[1])) in lexicon_thesaurus.active_thesaurus().others(pair[0])
    ] == []


@pytest.mark.everyday
def test_loose_synonym_in_body_is_a_partial_match(index):
    thesaurus = Thesaurus([Group("speech therapy", same=("talking", "SALT"))])
    said = {"called": ("Talking together", ""), "passing": ("Stamps", "We talk."), "rare": ("Clinic", "SALT is here.")}
    index.put(
        "test", [SearchDocument(key, "guide", title=title, url="/", body=body) for key, (title, body) in said.items()]
    )

    result = index.search(SearchRequest("speech therapy", concepts=thesaurus.concepts("speech therapy")))

    assert {hit.id: hit.only_fills for hit in result.hits} == {"called": False, "rare": False, "passing": True}
    assert result.total == 2
