"""Merging a release's default synonyms into an existing site's."""

import pytest

from cms.repairs.synonyms import merge_defaults, upgrade_synonyms
from search import bootstrap
from search.lexicon.thesaurus import Group
from search.models import SynonymGroup, SynonymVersion
from search.synonyms.actions import publish
from search.synonyms.preview import draft_groups, published_groups

OLD = Group("grief", same=("death", "loss", "hospice"))
NEW = Group("grief", same=("death", "mourning"), narrower=("hospice",))


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("stored", "expected"),
    [
        pytest.param([OLD], [NEW], id="unedited"),
        pytest.param([], [], id="deleted group"),
        pytest.param([Group("sorrow", OLD.same)], [Group("sorrow", OLD.same)], id="renamed group"),
        pytest.param([Group("grief", ("loss",))], [Group("grief", ("mourning",))], id="deleted lines"),
        pytest.param(
            [Group("Grief", (*OLD.same, "Rowan House"), translations=("pl: żałoba",))],
            [Group("Grief", ("death", "Rowan House", "mourning"), ("hospice",), translations=("pl: żałoba",))],
            id="added lines",
        ),
        pytest.param(
            [Group("grief", related=("loss", "hospice", "mourning"))],
            [Group("grief", related=("loss", "hospice", "mourning"))],
            id="moved lines",
        ),
    ],
)
def test_corrections_apply_except_where_an_editor_made_a_change(stored, expected):
    assert merge_defaults(stored, old=[OLD], new=[NEW]) == expected


@pytest.fixture
def no_synonyms(db):
    SynonymGroup.objects.all().delete()
    SynonymVersion.objects.all().delete()


@pytest.mark.everyday
def test_an_upgrade_corrects_once_and_publishes_no_draft_changes(no_synonyms, monkeypatch):
    grief = SynonymGroup.objects.create(term="grief", same="death\nloss\nhospice")
    SynonymGroup.objects.create(term="forces", same="army")
    publish(by=None, reason="As Signpost brings them")
    grief.same += "\nunpublished"
    grief.save()
    renamed = Group("military", ("army",))
    monkeypatch.setattr("cms.repairs.synonyms.read_default_groups", lambda: [NEW, renamed])

    upgrade_synonyms()
    assert published_groups() == [NEW, renamed]
    assert draft_groups() == [Group("grief", ("death", "unpublished", "mourning"), ("hospice",)), renamed]

    # The editor puts "loss" back, and a later release changes something else.
    grief.save()
    publish(by=None)
    monkeypatch.setattr("cms.repairs.synonyms.read_default_groups", lambda: [NEW])
    upgrade_synonyms()
    upgrade_synonyms()
    assert published_groups() == [Group("grief", (*OLD.same, "unpublished"))]
    assert SynonymVersion.objects.count() == 4


def test_a_new_site_needs_no_upgrade(no_synonyms):
    bootstrap.set_up_synonyms()
    upgrade_synonyms()

    assert SynonymVersion.objects.count() == 1


def test_a_site_that_never_had_the_defaults_keeps_its_own(no_synonyms):
    SynonymGroup.objects.create(term="bereavement", same="loss")
    publish(by=None, reason="Our own list")
    upgrade_synonyms()

    assert draft_groups() == published_groups() == [Group("bereavement", ("loss",))]
