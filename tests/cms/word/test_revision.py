"""A revised Word file becomes the next version of a draft."""

from io import BytesIO

import docx
import pytest
from django.urls import reverse
from wagtail.models import Comment

from cms.downloads.presenters import build_marked_outline
from cms.launch.demo.images import image_block
from cms.models import ActionPlanPage, StandardPage
from cms.word.content import WordContent
from cms.word.revision import CurrentDraft
from governance.models import Indicator
from signpost.exports import to_docx
from signpost.exports.letterhead import Letterhead
from signpost.exports.word.elements import remove_all
from signpost.word.reader import read_word
from tests.factories import governance as making
from tests.factories.word import bold, p, picture, word_file


@pytest.fixture
def page(home):
    text = f'<p>4.2 Wait 20 weeks.</p><ol><li>Go <a linktype="page" id="{home.pk}">home</a></li><li>Rest</li></ol>'
    values = {
        "heading": "4. Waiting",
        "paragraph": text,
        "listings_by_topic": {"topic": "things-to-do"},
        "shared_contact": "send-team",
        "editor_note": "Check the wait.",
        "accordion": [{"title": "Why?", "text": "<p>Demand.</p>"}],
        "callout": {"style": "warning", "text": "<p>Call 999.</p>"},
        "quote": {"text": "<p>It helped.</p>", "attribution": "A parent"},
    }
    body = [*({"type": name, "value": value} for name, value in values.items()), image_block("bus", "A bus")]
    page = home.add_child(instance=StandardPage(title="Waits", introduction="How long.", body=body))
    page.save_revision().publish()
    return StandardPage.objects.get(pk=page.pk)


def url(page):
    return reverse("word:revise", args=[page.pk])


def latest(page):
    return StandardPage.objects.get(pk=page.pk).get_latest_revision_as_object().body.get_prep_value()


def download_and_edit(client, page, old="20 weeks", new="12 weeks"):
    word = docx.Document(BytesIO(client.get(reverse("page-download", args=[page.pk, "docx"])).getvalue()))
    for text in word.element.xpath("//w:t"):
        text.text = text.text.replace(old, new)
    file = BytesIO()
    word.save(file)
    return file.getvalue()


def test_download_comes_back_with_only_its_edit(page, client, upload, confirm):
    before = latest(page)

    preview = upload(url(page), download_and_edit(client, page))
    confirm(preview, tick=False)

    view, after = preview.context["view"], latest(page)
    assert [(each.before, each.after) for each in view.comparison.changed] == [
        ("4.2 Wait 20 weeks.", "4.2 Wait 12 weeks.")
    ]
    assert not view.losses
    assert after.pop(1)["value"] == before.pop(1)["value"].replace("20 weeks", "12 weeks")
    assert after == before
    assert "20 weeks" in client.get(page.url).text


def test_live_data_is_recognised_after_libreoffice_removes_its_boxes(demonstration):
    plan = ActionPlanPage.objects.live().filter(slug__startswith="action-plan").latest("pk")
    plan.body.append(("indicator_chart", {"indicator": str(Indicator.objects.get(slug="ehc-plans").pk)}))
    word = docx.Document(BytesIO(to_docx.render(build_marked_outline(plan), Letterhead(""))))
    assert "Priority 1:" in word.element.xpath("string()")
    remove_all(word.element, "//w:sdtPr/w:tag")
    for row_heading in word.element.xpath("//w:tbl[.//@w:firstColumn='1']/w:tr/w:tc[1]//w:r"):
        row_heading.get_or_add_rPr().get_or_add_b()
    file = BytesIO()
    word.save(file)

    blocks = CurrentDraft(plan).merge(WordContent(read_word(file.getvalue()).html).parts)

    assert blocks == plan.body.get_prep_value()


def test_edited_callout_keeps_its_list_and_its_neighbour(page, client, upload, confirm):
    texts = ["<p>Bring:</p><ul><li>20 weeks of notes</li></ul>", "<p>Ask us.</p>"]
    page.body = [{"type": "callout", "value": {"style": "information", "text": text}} for text in texts]
    page.save_revision()

    confirm(upload(url(page), download_and_edit(client, page)))

    assert [block["value"]["text"] for block in latest(page)] == [texts[0].replace("20", "12"), texts[1]]


def test_preview_names_the_blocks_that_would_be_lost(page, upload):
    preview = upload(url(page), word_file(p("New text")))

    losses = preview.context["view"].losses
    assert [loss.split()[0] for loss in losses] == ["Listings", "Shared", "Accordion", "Callout"]
    assert losses[0] in preview.text


def test_authors_own_file_keeps_the_earlier_choices(page, upload, confirm):
    confirm(upload(url(page), word_file(bold("1. Aims"), p(picture()))), bold_lines="h2", alt_1="A map")
    image = latest(page)[1]

    confirm(upload(url(page), word_file(p("Foreword"), bold("2. Aims"), p(picture()))))

    assert (latest(page)[1]["type"], latest(page)[2]) == ("heading", image)


def test_edit_after_the_preview_needs_a_new_preview(page, upload, confirm):
    preview = upload(url(page), word_file(p("New text")))
    page.save_revision()

    assert confirm(preview).context["view"].warnings
    assert "New text" not in str(latest(page))


def edit_on_site(page, heading, **options):
    draft = StandardPage.objects.get(pk=page.pk).get_latest_revision_as_object()
    draft.body[0] = ("heading", heading)
    return draft.save_revision(**options)


def test_edits_since_the_download_are_shown_and_lost_only_by_choice(page, client, upload, confirm):
    file = download_and_edit(client, page)
    edit_on_site(page, "4. Waiting times")

    refused = confirm(upload(url(page), file), tick=False)

    form = refused.context["form"]
    assert form.has_error(form.consent.name, "would_replace_edits")
    assert [each.after for each in refused.context["view"].later_edits.changed] == ["4. Waiting times"]
    assert latest(page)[0]["value"] == "4. Waiting times"

    confirm(refused)

    assert latest(page)[0]["value"] == "4. Waiting"


def test_autosave_after_the_download_counts_as_an_edit(page, client, upload, confirm):
    revision = edit_on_site(page, "4. Waits")
    file = download_and_edit(client, page)
    edit_on_site(page, "4. Waiting times", overwrite_revision=revision)

    confirm(upload(url(page), file), tick=False)

    assert latest(page)[0]["value"] == "4. Waiting times"


def test_file_that_was_not_downloaded_replaces_no_edit_unasked(page, upload, confirm):
    edit_on_site(page, "4. Waiting times")

    confirm(upload(url(page), word_file(p("New text"))), tick=False)

    assert "New text" not in str(latest(page))


def test_tick_does_not_cover_a_later_edit(page, upload, confirm):
    edit_on_site(page, "4. Waits")
    preview = upload(url(page), word_file(p("New text")))
    edit_on_site(page, "4. Waiting times")

    confirm(confirm(preview), tick=False)

    assert "New text" not in str(latest(page))


def test_title_changed_after_the_preview_is_shown_as_a_change(page, client, upload, confirm):
    preview = upload(url(page), download_and_edit(client, page))
    page.title = "Delays"
    page.save_revision()

    assert confirm(preview).context["view"].comparison.changed[0].before == "Title: Delays"


def test_comment_on_replaced_text_stays_visible(page, signed_in_editor, upload, confirm):
    Comment.objects.create(page=page, user=signed_in_editor, text="Too long", contentpath=f"body.{page.body[1].id}")

    confirm(upload(url(page), word_file(p("New text"))))

    assert Comment.objects.get().contentpath == "title"


def test_draft_submitted_after_the_preview_is_not_replaced(signed_in_editor, upload, confirm):
    board = making.board()
    edition = making.draft(board)
    signed_in_editor.groups.get().page_permissions.update(page=edition.page)
    preview = upload(url(edition.page), word_file(p("New text")))
    making.submit(edition, making.route(board), board)

    assert confirm(preview).status_code == 403
