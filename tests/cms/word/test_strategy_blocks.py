"""A strategy's priorities are chosen in the preview, and its designed blocks survive a trip through Word."""

from io import BytesIO

import docx
import pytest
from django.urls import reverse
from docx.shared import Cm
from wagtail.images.models import Image

from cms.launch.demo import office_files as demo_word
from cms.launch.demo.images import illustration
from cms.models import StandardPage, StrategyPage
from cms.word import actions, presenters
from cms.word.content import WordContent
from cms.word.revision import CurrentDraft
from governance.core.files import snapshot_html
from governance.documents import exports, serializers
from governance.models import Pin
from signpost.exports import to_docx
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Cover, Outline, PinnedText
from signpost.word.reader import read_word
from tests.factories import governance as making
from tests.factories.word import bold, definition, in_list, level, p, run, word_file

BULLETS = definition(level(0, "•", "bullet"), level(1, "•", "bullet"))
NUMBERS = definition(level(0, "%1."))


@pytest.fixture
def board(db):
    return making.board()


@pytest.fixture
def edition(board, signed_in_editor):
    edition = making.draft(board)
    signed_in_editor.groups.get().page_permissions.update(page=edition.page)
    return edition


@pytest.fixture
def url(edition):
    return reverse("word:revise", args=[edition.page_id])


@pytest.fixture
def designed(edition):
    page = latest(edition)
    page.cover = [
        {"type": "picture", "value": {"image": illustration("park").pk, "alt": "A park"}},
        {"type": "logo", "value": {"image": illustration("bus").pk, "name": "The NHS"}},
        {"type": "logo", "value": {"image": illustration("music").pk, "name": "The forum"}},
    ]
    text = "<p>We <b>heard</b> you.</p><ol><li>Ask</li><li>Act</li></ol><ul><li>Check</li></ul><p>Thanks.</p>"
    blocks = [
        ("foreword", {"text": text, "name": "Jo Example", "role": "Chair", "portrait": illustration("meeting").pk}),
        ("foreword", {"text": "<p>We heard too.</p>", "name": "Al Example", "role": "", "portrait": None}),
        ("paragraph", "<p>Waits are long.</p>"),
        ("key_figures", [{"figure": "1 in 5", "text": "felt heard"}, {"figure": "4.5", "text": "weeks to wait"}]),
        ("priorities", [{"title": "Being heard", "text": "We ask & act."}, {"title": "Early help", "text": ""}]),
        ("quote", {"text": "<p>I was heard.</p>", "attribution": "A parent"}),
    ]
    page.body = [{"type": name, "value": value} for name, value in blocks]
    page.save_revision()
    return edition


def latest(edition):
    return StrategyPage.objects.get(pk=edition.page_id).get_latest_revision_as_object()


def body(edition):
    return [(block["type"], block["value"]) for block in latest(edition).pinned_content()["body"]]


def cards(*titles):
    return "priorities", [{"title": title, "text": ""} for title in titles]


def item(title, text="", depth=0):
    return p(run(title, "<w:b/>"), run(text), properties=in_list(level=depth))


def choices(preview):
    return {name: key for key, name in preview.context["form"].fields["priorities"].choices}


def choose_only_candidate(preview, confirm, /, **changes):
    _, key = choices(preview).values()
    return confirm(preview, priorities=key, **changes)


def edit(data, old, new):
    word = docx.Document(BytesIO(data))
    for text in word.element.xpath("//w:t"):
        text.text = text.text.replace(old, new)
    word.save(file := BytesIO())
    return file.getvalue()


def download(client, edition):
    return client.get(reverse("page-download", args=[edition.page_id, "docx"])).getvalue()


def aims(numbering):
    items = item("Early help", ": it comes sooner."), p("Inclusion;", properties=in_list())
    return word_file(p("Our aims", style="H1"), *items, p("Next"), numbering=numbering)


@pytest.mark.parametrize("numbering", [BULLETS, NUMBERS], ids=["bullets", "numbers"])
def test_chosen_list_becomes_the_priorities(edition, url, upload, confirm, numbering):
    preview = upload(url, aims(numbering))
    assert list(choices(preview)) == ["None of these", "After “Our aims”, 2 items: Early help; Inclusion"]
    assert "Which are the strategy’s priorities?" in preview.text

    assert "and 2 priorities" in choose_only_candidate(preview, confirm, confirm="").text
    choose_only_candidate(preview, confirm)

    assert body(edition) == [
        ("heading", "Our aims"),
        ("priorities", [{"title": "Early help", "text": "it comes sooner."}, {"title": "Inclusion", "text": ""}]),
        ("paragraph", "<p>Next</p>"),
    ]


def test_nothing_is_a_priority_unless_it_is_chosen(edition, url, upload, confirm):
    confirm(upload(url, aims(BULLETS)))

    assert [name for name, _ in body(edition)] == ["heading", "paragraph"]


def test_only_a_strategy_is_asked(home, upload):
    assert "priorities" not in upload(reverse("word:new", args=[home.pk]), aims(BULLETS)).context["form"].fields


def test_authors_next_file_keeps_the_choice(edition, url, upload, confirm):
    choose_only_candidate(upload(url, aims(NUMBERS)), confirm)

    assert upload(url, aims(NUMBERS)).context["view"].is_unchanged


@pytest.mark.parametrize("style", ["H1", "H2"])
def test_chosen_headings_stay_below_their_cards(edition, url, upload, confirm, style):
    titles = "Priority 1: Early help", "Priority 2 - Inclusion"
    sections = [p(title, style=style) + p("Why.") for title in titles]

    choose_only_candidate(upload(url, word_file(p("Aims", style="H1"), *sections, p("Money", style="H1"))), confirm)

    assert body(edition)[1] == cards("Early help", "Inclusion")
    assert all(title in latest(edition).readable_html() for title in titles)


@pytest.mark.parametrize(
    ("detail", "numbering"), [(p("Detail"), NUMBERS), (item("Detail", depth=1), BULLETS)], ids=["text", "sub-list"]
)
def test_list_that_cards_cannot_hold_stays_below_them(edition, url, upload, confirm, detail, numbering):
    file = word_file(item("Early help", " for all"), detail, item("Inclusion", " too"), numbering=numbering)

    choose_only_candidate(upload(url, file), confirm)

    first, (_, text) = body(edition)
    assert first == cards("Early help", "Inclusion")
    assert all(words in text for words in ("for all", "Detail", "too"))


def test_bold_lines_that_count_themselves_are_offered(edition, url, upload, confirm):
    file = word_file(bold("Aim 1: Early help"), p("Why."), bold("Aim 2: Inclusion"), bold("Money"))

    choose_only_candidate(upload(url, file), confirm)

    assert body(edition)[0] == cards("Early help", "Inclusion")


def test_bold_lines_are_offered_while_they_are_headings(edition, url, upload, confirm):
    first = upload(url, word_file(bold("Early help"), p("Why."), bold("Inclusion")))
    preview = confirm(first, bold_lines="h3", confirm="")

    assert choose_only_candidate(preview, confirm, bold_lines="text").context["form"].has_error("priorities")
    choose_only_candidate(preview, confirm)
    assert body(edition)[0] == cards("Early help", "Inclusion")


@pytest.mark.parametrize(("old", "new"), [("long", "short"), ("heard", "valued"), ("Example", "Sample")])
def test_round_trip_changes_only_the_edited_words(designed, url, client, upload, confirm, old, new):
    designed_page = latest(designed)
    expected = str(designed_page.pinned_content()["body"]).replace(old, new)
    images = Image.objects.count()

    preview = upload(url, edit(download(client, designed), old, new))
    confirm(preview, tick=False)

    page = latest(designed)
    assert str(page.pinned_content()["body"]) == expected
    assert page.pinned_content()["cover"] == designed_page.pinned_content()["cover"]
    assert Image.objects.count() == images
    assert not preview.context["view"].losses
    assert "priorities" not in preview.context["form"].fields


def test_blank_lines_and_a_new_item_stay_in_their_blocks(designed, url, client, upload, confirm):
    word = docx.Document(BytesIO(download(client, designed)))
    for paragraph in word.paragraphs:
        if paragraph.text in ("Thanks.", "Early help"):
            paragraph.insert_paragraph_before("", paragraph.style)
        if paragraph.text == "Early help":
            paragraph.insert_paragraph_before("Jobs\nFor all.", paragraph.style)
    word.save(file := BytesIO())
    expected = body(designed)
    expected[4][1].insert(1, {"title": "Jobs", "text": "For all."})

    confirm(upload(url, file.getvalue()))

    assert body(designed) == expected


def test_preview_warns_when_a_file_has_none_of_the_blocks(designed, url, upload):
    losses = upload(url, word_file(p("New text"))).context["view"].losses

    assert [loss.split()[0] for loss in losses] == ["Foreword", "Foreword", "Key", "Priorities"]


def test_snapshots_download_starts_another_draft(designed, board):
    making.submit(designed, making.route(board), board)
    data = to_docx.render(exports.for_officer(designed), Letterhead(""))
    page = latest(making.draft(board, slug="2027"))

    blocks = CurrentDraft(page).merge(WordContent(read_word(data).html, is_governed=True).parts)

    assert [block["type"] for block in blocks] == [name for name, _ in body(designed)]
    assert "Portrait of Jo Example" in presenters.render_block(page, blocks[0])
    actions.save_draft(page, blocks)
    assert page.body[0].value["portrait"].title == "Picture 1 from Word"
    assert not serializers.validate_stream(page.body)


def test_board_paper_has_every_word_and_small_pictures(designed, board):
    making.submit(designed, making.route(board), board)
    text = PinnedText(snapshot_html.with_embedded_images(Pin.objects.get(edition=designed)))

    word = docx.Document(BytesIO(to_docx.render(Outline("Papers", "", (text,)), Letterhead(""))))

    lines = [paragraph.text for paragraph in word.paragraphs]
    assert {"Jo Example\nChair", "1 in 5 felt heard", "Being heard\nWe ask & act.", "A parent"} <= set(lines)
    heights = {shape._inline.docPr.get("descr"): shape.height for shape in word.inline_shapes}
    assert max(heights["The NHS"], heights["The forum"], heights["Portrait of Jo Example"]) <= Cm(3.01)


def test_download_gives_the_covers_period_and_approval():
    outline = Outline("Strategy", "", (), cover=Cover("2027 to 2030", "Approved by the board."))

    word = docx.Document(BytesIO(to_docx.render(outline, Letterhead(""))))

    assert [paragraph.text for paragraph in word.paragraphs] == ["Strategy", "2027 to 2030", "Approved by the board."]


def test_demos_sample_strategy_offers_two_lists(url, upload):
    assert len(choices(upload(url, demo_word._build_strategy()))) == 3


def test_standard_page_takes_the_blocks_as_text(designed, client):
    blocks = CurrentDraft(StandardPage()).merge(WordContent(read_word(download(client, designed)).html).parts)

    assert [block["type"] for block in blocks] == ["image", "paragraph", "quote"]
    assert "Jo Example" in blocks[1]["value"]
    assert "data-part" not in blocks[1]["value"]
