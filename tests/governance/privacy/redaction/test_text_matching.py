"""Normalised text matching, checked against a simple reference implementation."""

import html
import re
import unicodedata

import pytest
from hypothesis import given
from hypothesis import strategies as st

from governance.models.hiding.matching import TextMatcher, matchers_for, normalize_text
from signpost.database.erasure import ERASED

SPACES = re.compile(r"\s+")
TAG = re.compile("</?(p|br|b|a)( [^<>]*)?>")
ESCAPED = re.compile(r"&#?\w+;")
EQUIVALENTS = str.maketrans(
    {
        **dict.fromkeys("‘’ʼ`´", "'"),
        **dict.fromkeys("“”", '"'),
        **dict.fromkeys("‐‑‒–—−", "-"),
        **dict.fromkeys("\u00ad\u200b\u200c\u200d\u2060\ufeff", ""),
    }
)
# Favour the characters that matter, which random text would seldom put side by side.
TEXTS = st.lists(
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


def reference_normalize(text: str) -> str:
    text = TAG.sub(lambda mark: " " if mark[1] in ("p", "br") else "", text)
    text = SPACES.sub(" ", ESCAPED.sub(lambda match: html.unescape(match[0]), text)).translate(EQUIVALENTS)
    text = "".join(each for each in unicodedata.normalize("NFKD", text) if not unicodedata.combining(each))
    return text.translate(EQUIVALENTS).casefold()


@given(TEXTS)
def test_normalization_matches_reference(text):
    assert normalize_text(text) == reference_normalize(text)


@given(TEXTS, TEXTS, TEXTS)
def test_matching_agrees_with_reference(words, before, after):
    if not reference_normalize(words).strip():
        return
    copy, text = TextMatcher(words, ERASED, frozenset()), f"{before}{words}{after}"

    # Tag attributes are searched separately.
    read = [reference_normalize(each) for each in (text, *re.findall('<a href="(.*?)">', text))]
    assert copy.is_in(text) == any(copy.words.search(each) for each in read)


INLINE = st.lists(st.sampled_from(["<b>", "</em>", '<a href="/x">', '<span lang="cy">', "<x-y>"])).map("".join)


@given(INLINE, INLINE, st.sampled_from([" ", "<br/>", "</td><td>", " </li>\n<li>"]))
def test_replacement_spans_tags(within_a_word, between, space):
    copy, text = TextMatcher("Sam Jones", "a member", frozenset()), f"So S{within_a_word}am{between}{space}Jones came"
    marks = "" if space == " " else space.replace(" ", "").replace("\n", "")

    assert copy.replace_in(text) == f"So a member{within_a_word}{between}{marks} came"


def test_sentence_notice_is_bracketed_inside_sentence():
    copy = TextMatcher("Sam Jones", "Part withheld.", frozenset())

    assert copy.replace_in("That Sam Jones be heard.") == "That [Part withheld] be heard."
    assert copy.replace_in("Sam Jones came.") == "[Part withheld] came."
    assert copy.replace_in("<p>Sam Jones</p>") == "<p>Part withheld.</p>"
    assert copy.replace_in("Sam Jones") == "Part withheld."


def test_replacement_in_attributes():
    copy = TextMatcher("Sam Jones", "a member", frozenset())

    result = copy.replace_in('<p>So <a title="Sam Jones" href="/x">he</a>, <b>Sam</b> Jones, came</p>')

    assert result == '<p>So <a title="a member" href="/x">he</a>, <b>a member</b>, came</p>'


def test_paragraphs_match_despite_markup():
    (copy,) = matchers_for("<p>Sam <b>Jones</b> moved to the Elm Road flat.</p>", notice="withheld", is_text=True)

    assert copy.replace_in("Sam Jones moved to the <i>Elm</i> Road flat.") == "Withheld"


def test_no_combining_characters_below_u0300():
    assert not any(unicodedata.combining(chr(number)) for number in range(0x300))


@pytest.mark.parametrize(
    "line",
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
def test_boilerplate_has_no_matcher(line):
    assert not list(matchers_for(line, notice="withheld"))
    assert [each.said for each in matchers_for(f"{line}\nTo place Sam Jones.", notice="withheld")][
        -1
    ] == "To place Sam Jones."


@pytest.mark.parametrize(
    "line",
    [
        "The officers made the decision without the committee.",
        "The chair did this without the board.",
        "The chair declared an interest.",
        "To place the child in care.",
        "To accept the offer of 41500.",
    ],
)
def test_distinctive_text_has_matcher(line):
    assert [each.said for each in matchers_for(line, notice="withheld")] == [line]


@pytest.mark.parametrize(
    "line", ["{}", "Approval of the {}", "That the {} be approved.", "That the Board approves the {}."]
)
def test_public_title_with_boilerplate_has_no_matcher(line):
    title = "Draft SEND and AP Strategy"
    assert not list(
        matchers_for(line.format(title), notice="withheld", titles=[normalize_text(f"{title} (title not stated)")])
    )


def test_name_made_of_common_words_has_matcher():
    assert list(matchers_for("Will May", notice="a member", is_name=True))
