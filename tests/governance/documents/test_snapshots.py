"""A snapshot holds an edition's fields, HTML, files and authors, and later changes do not affect it."""

import hashlib
import json
from datetime import UTC, datetime

import pytest
from django.core.files.base import ContentFile
from wagtail.documents import get_document_model
from wagtail.models import Page

from cms.models import StandardPage
from governance.bodies.actions import registers
from governance.core.files import storage
from governance.core.ledger.canonical_json import canonical, digest
from governance.documents.actions import snapshots
from governance.exceptions import ActionError
from governance.models import Pin
from signpost.errors import error_codes
from tests.errors import raises_code
from tests.factories.governance import BY, decide, draft, submit, write


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board | {"edition": draft(one_board["send_board"])}


@pytest.fixture
def plan():
    file = get_document_model()(title="The plan")
    file.file.save("plan.txt", ContentFile(b"the plan as it was"))
    return file


def attach(edition, file, author):
    page = Page.objects.get(pk=edition.page_id).specific
    page.body = [("paragraph", "<p>See the plan.</p>"), ("attachment", file)]
    page.save_revision(user=author.user)


def test_it_holds_the_declared_fields_and_the_readable_text(edition, send_board):
    pin = snapshots.pin_edition(edition=edition, by=send_board.lead)

    content = json.loads(pin.content)
    assert canonical(content).decode() == pin.content
    assert content["title"] == pin.title == "Strategy 2026"
    assert "Every child is heard." in pin.html
    assert pin.pinned_by == send_board.lead


def test_fingerprint_is_reproducible(edition, send_board):
    pin = snapshots.pin_edition(edition=edition, by=send_board.lead)

    assert pin.fingerprint == digest(
        {
            "schema": pin.schema,
            "content": json.loads(pin.content),
            "html": hashlib.sha256(pin.html.encode()).hexdigest(),
            "manifest": json.loads(pin.manifest),
        }
    )


def test_fingerprint_depends_only_on_text(edition, send_board):
    first = snapshots.pin_edition(edition=edition, by=send_board.lead)
    same = snapshots.pin_edition(edition=edition, by=send_board.lead)
    write(edition, "Every child is heard!", author=send_board.lead)
    other = snapshots.pin_edition(edition=edition, by=send_board.lead)

    assert first.fingerprint == same.fingerprint != other.fingerprint


def test_snapshot_revision_has_no_user(edition, send_board):
    draft = edition.page.latest_revision

    pin = snapshots.pin_edition(edition=edition, by=send_board.lead)

    edition.page.refresh_from_db()
    assert pin.revision.user is None
    assert pin.revision != draft
    assert edition.page.latest_revision == pin.revision


def test_files_are_copied_and_stay_whatever_becomes_of_the_originals(edition, send_board, plan):
    attach(edition, plan, send_board.lead)

    pin = snapshots.pin_edition(edition=edition, by=send_board.lead)
    plan.file.delete()
    plan.delete()

    (file,) = pin.files.all()
    assert storage.path(file.sha256).read_bytes() == b"the plan as it was"
    assert json.loads(pin.manifest)["files"] == [
        {"name": file.name, "media_type": "text/plain", "size": 18, "sha256": file.sha256}
    ]
    assert snapshots.validate_integrity(pin) == []


def test_a_text_whose_file_is_missing_is_not_pinned(edition, send_board, plan):
    attach(edition, plan, send_board.lead)
    plan.file.storage.delete(plan.file.name)

    with raises_code(ActionError, "file_missing"):
        snapshots.pin_edition(edition=edition, by=send_board.lead)

    assert not Pin.objects.exists()


def test_everyone_who_wrote_any_of_it_is_an_author(edition, send_board, wellbeing):
    write(edition, "Every child and young person is heard.", author=wellbeing.lead)

    pin = snapshots.pin_edition(edition=edition, by=send_board.lead)

    assert set(pin.authors.all()) == {send_board.lead, wellbeing.lead}


def test_authors_carry_over_when_revisions_are_purged(edition, send_board, wellbeing, route):
    edition.page.revisions.all().update(user=wellbeing.lead.user)
    submit(edition, route, send_board)
    decide(send_board, edition, "referred_back")
    edition.page.revisions.filter(user__isnull=False).delete()
    write(edition, "New words.", author=send_board.lead)

    assert set(submit(edition, route, send_board).pin.authors.all()) == {send_board.lead, wellbeing.lead}


def test_author_who_may_be_an_unlinked_post_holder_is_rejected(edition, send_board):
    stranger = send_board.chair
    stranger.email = stranger.user.email
    write(edition, "Words of a stranger.", author=stranger)
    user, stranger.user = stranger.user, None
    registers.save_record(row=stranger, by=BY)

    with raises_code(ActionError, "author_unknown"):
        snapshots.pin_edition(edition=edition, by=send_board.lead)

    stranger.user = user
    registers.save_record(row=stranger, by=BY)
    assert stranger in snapshots.pin_edition(edition=edition, by=send_board.lead).authors.all()


class TestStore:
    @pytest.mark.everyday
    def test_the_same_bytes_are_kept_once_and_cannot_be_written_to(self):
        sha256 = storage.store(b"some bytes")

        assert storage.store(b"some bytes") == sha256
        assert storage.path(sha256).stat().st_mode & 0o222 == 0
        assert [each.name for each in storage.path(sha256).parent.iterdir() if each.name == sha256] == [sha256]

    @pytest.mark.everyday
    def test_storing_again_repairs_a_corrupt_file(self):
        sha256 = storage.store(b"more bytes")
        storage.path(sha256).chmod(0o644)
        storage.path(sha256).write_bytes(b"less")

        assert not storage.is_intact(sha256)
        storage.store(b"more bytes")
        assert storage.is_intact(sha256)
        assert not storage.is_intact("0" * 64)


HEADING = ("heading", "What we will do")


@pytest.mark.parametrize(
    ("title", "blocks", "reason"),
    [
        ("", [HEADING], "Title: "),
        ("Strategy", [HEADING, ("heading", "")], "Under “What we will do”, heading: this cannot be left blank."),
        ("Strategy", [("paragraph", "")], "Text: this cannot be left blank."),
        ("Strategy", [("paragraph", ""), HEADING], "Before the first heading, text: this cannot be left blank."),
        (
            "Strategy",
            [("paragraph", "<p>Before.</p>"), HEADING, ("paragraph", "<p>Here.</p>"), ("paragraph", "")],
            "Under “What we will do”, text 2: this cannot be left blank.",
        ),
        (
            "Strategy",
            [HEADING, ("priorities", [{"title": "", "text": "Soon."}])],
            "Under “What we will do”, priorities, number 1, title: this cannot be left blank.",
        ),
        (
            "Strategy",
            [HEADING, ("attachment", None)],
            "Under “What we will do”, document: this cannot be left blank.",
        ),
        ("Strategy", [], "There is no text yet."),
        ("Strategy", [("paragraph", "<p> </p>")], "There is no text yet."),
    ],
)
def test_incomplete_draft_is_rejected_with_location(edition, send_board, title, blocks, reason):
    page = Page.objects.get(pk=edition.page_id).specific
    page.title, page.summary, page.body = title, "", blocks
    page.save_revision(user=send_board.lead.user, clean=False)

    errors = snapshots.validate_snapshot(edition=edition)

    assert len(errors) == 1
    assert errors[0].startswith(reason)
    with pytest.raises(ActionError):
        snapshots.pin_edition(edition=edition, by=send_board.lead)
    assert not Pin.objects.exists()


def test_ungoverned_page_is_rejected(edition, send_board):
    page = StandardPage(title="News", slug="news")
    Page.get_first_root_node().add_child(instance=page)
    page.save_revision(user=send_board.lead.user)
    edition.page_id = page.pk

    assert error_codes(snapshots.validate_snapshot(edition=edition)) == ["not_governed"]


@pytest.mark.everyday
def test_snapshot_name_uses_local_time():
    pin = Pin(title="The plan", pinned_at=datetime(2026, 7, 1, 15, 2, tzinfo=UTC))

    assert str(pin) == "The plan, version of 1 July 2026 at 4:02pm"
