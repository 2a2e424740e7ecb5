"""Saving and restoring synonyms in the admin."""

import pytest
from django.contrib.auth.models import Group
from django.urls import reverse

from cms.models import User
from search import bootstrap
from search.models import SynonymGroup, SynonymVersion
from search.synonyms.preview import published_groups


@pytest.fixture
def published(db, own_index):
    SynonymVersion.objects.all().delete()
    SynonymGroup.objects.all().delete()
    bootstrap.set_up_synonyms()


def signed_in(client, role):
    user = User.objects.create_user(email=f"{role.replace(' ', '-')}@example.org".lower(), password="x")
    user.groups.add(Group.objects.get(name=role))
    client.force_login(user)
    return client


@pytest.mark.usefixtures("published")
def test_saving_publishes_and_shows_what_changed(client):
    editor = signed_in(client, "Editor")

    saved = editor.post(reverse("synonyms:add"), {"term": "hydrotherapy", "same": "warm water"}, follow=True)

    newest = SynonymVersion.objects.first()
    assert (newest.number, newest.reason) == (2, "Saved “hydrotherapy”")
    assert newest.published_by.email == "editor@example.org"
    url = reverse("synonyms:version", args=[newest.pk])
    assert url in saved.text
    page = editor.get(url).text
    assert "1 group changed" in page
    assert "warm water" in page


@pytest.mark.usefixtures("published")
def test_restoring_does_not_undo_a_change_made_since_the_page_was_opened(client):
    editor = signed_in(client, "Editor")
    editor.post(reverse("synonyms:add"), {"term": "hydrotherapy", "same": "warm water"})
    url = reverse("synonyms:version", args=[SynonymVersion.objects.last().pk])
    opened = {"seen": editor.get(url).context["form"]["seen"].value()}
    editor.post(reverse("synonyms:add"), {"term": "hamster", "same": "swimming"})

    refused = editor.post(url, opened)

    assert refused.context["form"].has_error("__all__", "edit_conflict")
    assert SynonymVersion.objects.count() == 3


@pytest.mark.usefixtures("published")
@pytest.mark.parametrize(
    ("term", "same", "told"),
    [
        ("hydrotherapy", "warm\n???", "does not contain a word"),
        ("hydrotherapy", "warm water, warm pool", "on its own line"),
        ("hydrotherapy", "", "at least one synonym"),
        ("SWIMMING", "dip", "already has a synonym group"),
    ],
)
def test_invalid_group_is_rejected(client, term, same, told):
    editor = signed_in(client, "Editor")

    result = editor.post(reverse("synonyms:add"), {"term": term, "same": same})

    assert told in result.content.decode()


@pytest.mark.usefixtures("published")
def test_default_groups_are_valid():
    groups = SynonymGroup.objects.all()

    assert groups
    for group in groups:
        group.full_clean()


@pytest.mark.usefixtures("published")
def test_editing_deleting_and_restoring_each_publish(client):
    editor = signed_in(client, "Editor")
    key = SynonymGroup.objects.get(term="autism").pk

    def get_synonyms():
        return {group.term: group.same for group in published_groups()}

    original = get_synonyms()
    editor.post(reverse("synonyms:edit", args=[key]), {"term": "autism", "same": "quillon"})
    assert get_synonyms()["autism"] == ("quillon",)
    editor.post(reverse("synonyms:delete", args=[key]))
    assert "autism" not in get_synonyms()
    editor.post(reverse("synonyms:version", args=[SynonymVersion.objects.last().pk]))
    assert get_synonyms() == original
    assert SynonymGroup.objects.filter(term="autism").exists()
    assert SynonymVersion.objects.count() == 4


@pytest.mark.usefixtures("published")
@pytest.mark.parametrize("screen", ["synonyms:versions", "synonyms:index"])
@pytest.mark.parametrize("role", ["Governance officer", "Chair"])
def test_other_roles_are_denied(client, role, screen):
    result = signed_in(client, role).get(reverse(screen))

    assert result.status_code in (302, 403)
