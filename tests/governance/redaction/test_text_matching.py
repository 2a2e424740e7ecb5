"""Words are known again however they are typed: read the quick way as the slow way reads them, letter by letter."""

import html
import re
import unicodedata

import pytest
from hypothesis import given
from hypothesis import strategies as st

from governance.models.redaction.columns import ERASED
from governance.models.redaction.matching import TextMatcher, matchers_for, normalize_text

SPACES = re.compile(r"(?:\s|&nbsp;|\\[nrt])+")
MARK = re.compile("</?(p|br|b|a)( [^<>]*)?>")
ESCAPED = re.compile("&(?:amp|lt|gt|quot|#39|#x27);")
ALIKE = str.maketrans(
    {
        **dict.fromkeys("‘’ʼ`´", "'"),
        **dict.fromkeys("“”", '"'),
        **dict.fromkeys("‐‑‒–—−", "-"),
        **dict.fromkeys("\u00ad\u200b\u200c\u200d\u2060\ufeff", ""),
    }
)
# What makes a difference, often: a text of any letters seldom holds two of these side by side.
TYPED = st.lists(
    st.sampled_from(
        [
            *"aAéßﬁ12-'\"`’“—\\nrt&; \n\t\x1c\x85\xa0\u2028\u00ad\u200b\u0301\u00a8\u01c6\u1e9e",
            "<b>",
            "</b>",
            '<a href="/12/aé">',
            "</a>",
            "</p><p>",
            "<br>",
            "&nbsp;",
            "&amp;",
            "&lt;",
            "&#x27;",
            "\\n",
            "İ",
            "が",
        ]
    )
    | st.characters(),
    max_size=40,
).map("".join)


def letter_by_letter(text: str) -> str:
    text = SPACES.sub(" ", MARK.sub(lambda mark: " " if mark[1] in ("p", "br") else "", text))
    text = ESCAPED.sub(lambda found: html.unescape(found[0]), text).translate(ALIKE)
    text = "".join(each for each in unicodedata.normalize("NFKD", text) if not unicodedata.combining(each))
    return text.translate(ALIKE).casefold()


@given(TYPED)
def test_a_text_is_read_quickly_as_it_is_read_letter_by_letter(text):
    assert normalize_text(text) == letter_by_letter(text)


@given(TYPED, TYPED, TYPED)
def test_words_are_found_where_the_slow_way_finds_them(words, before, after):
    if not letter_by_letter(words).strip():
        return
    copy, text = TextMatcher(words, ERASED, frozenset()), f"{before}{words}{after}"

    # What a mark says is read by itself.
    read = [letter_by_letter(each) for each in (text, *(mark[2] for mark in MARK.finditer(text) if mark[2]))]
    assert copy.is_in(text) == any(copy.words.search(each) for each in read)


INLINE = st.lists(st.sampled_from(["<b>", "</em>", '<a href="/x">', '<span lang="cy">', "<x-y>"])).map("".join)


@given(INLINE, INLINE, st.sampled_from([" ", "<br/>", "</td><td>", " </li>\n<li>"]))
def test_words_are_taken_out_whatever_marks_stand_in_the_middle_of_them(within_a_word, between, space):
    copy, text = TextMatcher("Sam Jones", "a member", frozenset()), f"So S{within_a_word}am{between}{space}Jones came"
    marks = "" if space == " " else space.replace(" ", "").replace("\n", "")

    assert copy.replace_in(text) == f"So a member{within_a_word}{between}{marks} came"


def test_a_notice_that_is_a_sentence_stands_in_brackets_within_another():
    copy = TextMatcher("Sam Jones", "Part withheld.", frozenset())

    assert copy.replace_in("That Sam Jones be heard.") == "That [Part withheld] be heard."
    assert copy.replace_in("Sam Jones came.") == "[Part withheld] came."
    assert copy.replace_in("<p>Sam Jones</p>") == "<p>Part withheld.</p>"
    assert copy.replace_in("Sam Jones") == "Part withheld."


def test_words_are_taken_out_of_what_a_mark_says():
    copy = TextMatcher("Sam Jones", "a member", frozenset())

    said = copy.replace_in('<p>So <a title="Sam Jones" href="/x">he</a>, <b>Sam</b> Jones, came</p>')

    assert said == '<p>So <a title="a member" href="/x">he</a>, <b>a member</b>, came</p>'


def test_paragraphs_are_known_again_whatever_is_marked_up_in_them():
    (copy,) = matchers_for("<p>Sam <b>Jones</b> moved to the Elm Road flat.</p>", notice="withheld", is_text=True)

    assert copy.replace_in("Sam Jones moved to the <i>Elm</i> Road flat.") == "Withheld<i></i>"


def test_no_accent_comes_before_those_that_are_looked_for():
    assert not any(unicodedata.combining(chr(number)) for number in range(0x300))


@pytest.mark.parametrize(
    "said",
    [
        "Approved.",
        "Agreed as recommended.",
        "That it be approved.",
        "That the Board approve the text as put before it.",
        "That the recommendations set out in the report be agreed.",
        "To approve the recommendations.",
        "To note the report.",
        "To receive the report.",
        "To agree the minutes",
        "The report was noted for information.",
        "None were considered.",
        "None declared.",
        "No conflicts were declared.",
        "There were no declarations of interest.",
        "No member declared an interest.",
        "No interests were declared by members.",
        "That members note the report.",
        "The Board notes the report.",
        "The Board agrees the recommendations.",
        "Scheme of delegation to officers",
        "Constitution, part 3",
        "Delegated powers",
        "The body’s decision",
        "The chair of scrutiny",
        "The Monitoring Officer",
    ],
)
def test_what_any_decision_may_say_is_no_copy_of_one(said):
    assert not list(matchers_for(said, notice="withheld"))
    assert [each.said for each in matchers_for(f"{said}\nTo place Sam Jones.", notice="withheld")][
        -1
    ] == "To place Sam Jones."


@pytest.mark.parametrize(
    "said",
    [
        "The officers made the decision without the committee.",
        "The chair did this without the board.",
        "The chair declared an interest.",
        "To place the child in care.",
        "To accept the offer of 41500.",
    ],
)
def test_what_only_one_decision_may_say_is_known_again(said):
    assert [each.said for each in matchers_for(said, notice="withheld")] == [said]


@pytest.mark.parametrize(
    "said", ["{}", "Approval of the {}", "That the {} be approved.", "That the Board approves the {}."]
)
def test_what_is_said_in_the_words_of_an_open_title_is_no_copy(said):
    title = "Draft SEND and AP Strategy"
    assert not list(matchers_for(said.format(title), notice="withheld", titles=[normalize_text(f"{title} (title not stated)")]))


def test_a_name_is_known_again_whatever_words_it_is_made_of():
    assert list(matchers_for("Will May", notice="a member", is_name=True))
