"""Translations in synonym groups, and adding the default ones to an existing site."""

import pytest
from django.core.exceptions import ValidationError

from cms.repairs.synonyms import add_translations, set_aside_unpublished_changes
from search.languages.translation import translate_query
from search.lexicon import thesaurus
from search.models import LoadedTable, SynonymGroup, SynonymVersion
from search.synonyms.actions import publish, restore_version
from search.synonyms.preview import changes, draft_groups, published_groups


@pytest.fixture
def old_version(db):
    """A site from before translations, with one unpublished synonym."""
    for model in (LoadedTable, SynonymGroup, SynonymVersion):
        model.objects.all().delete()
    SynonymGroup.objects.create(term="Autism", same="ASD\nunpublished")
    group = {"term": "Autism", "same": ["ASD"], "narrower": [], "related": []}
    return SynonymVersion.objects.create(number=1, groups=[group])


def test_an_upgrade_publishes_the_translations_and_nothing_else(old_version):
    english = thesaurus.concepts("autism special school")

    add_translations()

    assert translate_query("autyzm", "pl") == "Autism"
    assert thesaurus.concepts("autism special school") == english
    assert [(each.added, each.removed) for each in changes(published_groups(), draft_groups())] == [
        (("unpublished",), ())
    ]
    for group in SynonymGroup.objects.all():
        group.clean()
        assert "pl (machine-written): " in group.translations


def test_edits_and_deletions_outlast_later_upgrades(old_version):
    add_translations()
    SynonymGroup.objects.filter(term="Autism").update(translations="pl: spektrum")
    SynonymGroup.objects.filter(term="school").delete()
    publish(by=None)

    add_translations()

    assert [translate_query(text, "pl") for text in ("spektrum", "autyzm", "szkoła")] == ["Autism", "", ""]


def test_an_old_draft_is_set_aside_and_can_be_restored(old_version):
    for _ in range(2):
        set_aside_unpublished_changes()

    in_use, set_aside, _ = SynonymVersion.objects.all()
    assert published_groups() == draft_groups()
    assert (in_use.groups[0]["same"], set_aside.groups[0]["same"]) == (["ASD"], ["ASD", "unpublished"])


def test_a_version_from_before_translations_can_be_restored(old_version):
    restore_version(version=old_version, by=None)

    assert SynonymGroup.objects.get().same == "ASD"


@pytest.mark.parametrize("line", ["autyzm", "xx: autyzm", "pl: *"])
def test_a_line_needs_a_language_and_a_word(db, line):
    with pytest.raises(ValidationError) as raised:
        SynonymGroup(term="a new term", translations=line).clean()

    assert raised.value.error_dict["translations"][0].code == "invalid_translation"
