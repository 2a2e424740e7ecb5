"""The "In your area" section of a guide or topic page."""

import pytest
from django.core.exceptions import PermissionDenied, ValidationError

from cms.launch.starter_pages.actions import add_drafts
from cms.models import User
from cms.models.approval import turn_on_approval
from cms.starter import actions, files
from cms.starter.local_section import HEADING, add_blocks
from cms.starter.selectors import find_page
from localoffer.models import GuideIndexPage, GuidePage
from tests.errors import raises_code


def heading(value):
    return {"type": "heading", "value": value}


def text(value, block_id=None):
    return {"type": "paragraph", "value": value, "id": block_id}


def read(body):
    return [block["value"] for block in body]


WARNING = {"type": "callout", "value": {"style": "warning", "text": "Get help now."}}
SAFEGUARDING = {"type": "shared_contact", "value": "child-safeguarding"}
CLINIC = text("<p>The Otterbrook clinic opens on Mondays.</p>", "clinic")


@pytest.fixture
def guide(db):
    page = GuidePage(title="Our own", slug="our-own", summary="Summary.", body="Opening.\n\n## Steps\n\nAsk.")
    return GuideIndexPage.objects.get().add_child(instance=page)


@pytest.mark.parametrize(
    ("above", "below"),
    [
        ([text("Opening")], []),
        ([text("Opening")], [heading("Steps"), text("Ask"), heading("Later"), text("Call 999")]),
        ([heading("Opening"), text("Answer")], [heading("Steps")]),
        ([text("Opening"), heading("Urgent"), text("Call <b>999</b>.")], [heading("Steps")]),
        ([text("Opening"), heading("Urgent"), WARNING], [heading("Steps")]),
        ([text("Opening"), heading("Contact"), SAFEGUARDING, heading("Missing"), WARNING], [heading("Steps")]),
    ],
)
def test_the_section_follows_the_opening_and_urgent_help(above, below):
    body = above + below

    add_blocks(body, [text("Local")])

    assert read(body) == [*read(above), HEADING, "Local", *read(below)]


def test_no_blocks_make_no_section():
    body = [text("Opening")]

    add_blocks(body, [])

    assert read(body) == ["Opening"]


def test_headings_stay_inside_the_section_and_adding_again_replaces():
    body = [text("Opening"), heading("Steps")]
    title = heading("Q & A") | {"id": "title"}
    add_blocks(body, [title, text("Old", "one")])
    body[1] = body[1] | {"value": "In Otterbrook"}

    add_blocks(body, [title, text("<h3>Cost</h3>", "one"), text("More", "two")])

    assert read(body) == ["Opening", "In Otterbrook", "<h3>Q &amp; A</h3>", "<h4>Cost</h4>", "More", "Steps"]


def test_text_with_no_subheading_does_not_go_under_another():
    body = [text("Opening")]
    add_blocks(body, [text("First"), heading("Nurses"), text("Call us")])

    add_blocks(body, [text("Second")])

    assert read(body) == ["Opening", HEADING, "First", "Second", "<h3>Nurses</h3>", "Call us"]


def test_local_text_is_published_in_a_councils_own_guide(guide, editor_user):
    actions.add_local_text(guide, [CLINIC], by=editor_user)

    guide.refresh_from_db()
    assert guide.html.index(HEADING) < guide.html.index("Otterbrook") < guide.html.index("Steps")
    assert guide.revisions.count() == 1


def test_local_text_joins_the_draft_of_a_starter_topic_page(editor_user):
    add_drafts([file for file in files.read_files() if file.key == "topics/health"])

    actions.add_local_text(find_page("topics/health"), [CLINIC], by=editor_user)

    page = find_page("topics/health")
    assert not page.live
    assert read(page.get_latest_revision_as_object().body.raw_data)[-2:] == [HEADING, CLINIC["value"]]


def test_local_text_waits_for_approval_and_no_more_is_added_meanwhile(guide, editor_user):
    turn_on_approval()

    actions.add_local_text(guide, [CLINIC], by=editor_user)

    guide.refresh_from_db()
    assert "Otterbrook" not in guide.html
    with raises_code(ValidationError, "awaiting_approval"):
        actions.add_local_text(guide, [text("More")], by=editor_user)


def test_only_an_editor_adds_local_text(guide):
    with pytest.raises(PermissionDenied):
        actions.add_local_text(guide, [CLINIC], by=User.objects.create_user("mo@example.org"))
