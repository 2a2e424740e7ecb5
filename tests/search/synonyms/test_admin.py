"""Editing, previewing, publishing and restoring synonyms in the admin."""

import pytest
from django.contrib.auth.models import Group
from django.urls import reverse

from cms.models import User
from search import bootstrap
from search.models import SynonymGroup, SynonymVersion

PUBLISHING = "synonym_publishing:index"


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
def test_an_editor_adds_a_group_sees_what_it_changes_and_publishes_it(client):
    editor = signed_in(client, "Editor")
    assert b"Nothing has changed" in editor.get(reverse(PUBLISHING)).content

    editor.post(reverse("synonyms:add"), {"term": "hydrotherapy", "same": "warm water", "narrower": "", "related": ""})
    page = editor.get(reverse(PUBLISHING)).content.decode()

    assert "1 group changed" in page
    assert "warm water" in page
    editor.post(reverse(PUBLISHING), {"reason": "Parents say it so"})
    newest = SynonymVersion.objects.first()
    assert (newest.number, newest.reason) == (2, "Parents say it so")
    assert newest.published_by.email == "editor@example.org"


@pytest.mark.slow
@pytest.mark.usefixtures("published")
def test_draft_changed_after_preview_is_not_published(client):
    editor = signed_in(client, "Editor")
    editor.post(reverse("synonyms:add"), {"term": "hydrotherapy", "same": "warm water"})
    previewed = editor.get(reverse(PUBLISHING)).context_data["form"].initial
    editor.post(reverse("synonyms:add"), {"term": "hamster", "same": "swimming"})

    refused = editor.post(reverse(PUBLISHING), previewed, follow=True)

    assert b"Someone else changed the draft" in refused.content
    assert SynonymVersion.objects.count() == 1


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
def test_saving_shows_draft_message(client):
    editor = signed_in(client, "Editor")

    added = editor.post(reverse("synonyms:add"), {"term": "hydrotherapy", "same": "warm water"}, follow=True)
    values = reverse("synonyms:edit", args=[SynonymGroup.objects.get(term="hydrotherapy").pk])
    changed = editor.post(values, {"term": "hydrotherapy", "same": "warm pool"}, follow=True)

    assert all("“hydrotherapy” saved as a draft" in page.content.decode() for page in (added, changed))


@pytest.mark.usefixtures("published")
def test_an_earlier_version_becomes_the_draft_again(client):
    editor = signed_in(client, "Editor")
    SynonymGroup.objects.filter(term="autism").delete()
    editor.post(reverse(PUBLISHING), {"reason": ""})

    editor.post(reverse("synonym_publishing:versions"), {"version": SynonymVersion.objects.last().pk})

    assert SynonymGroup.objects.filter(term="autism").exists()
    assert SynonymVersion.objects.count() == 2


@pytest.mark.usefixtures("published")
@pytest.mark.parametrize("screen", [PUBLISHING, "synonym_publishing:versions", "synonyms:index"])
@pytest.mark.parametrize("role", ["Governance officer", "Chair"])
def test_other_roles_are_denied(client, role, screen):
    result = signed_in(client, role).get(reverse(screen))

    assert result.status_code in (302, 403)
