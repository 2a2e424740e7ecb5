import pytest

from cms.find.admin import SearchForm
from cms.find.query import build_snippet, mark_matches, parse_query, strip_markup

NUMBERS = ["024 7696 0123", "02476960123", "(02476) 960-123", "+44 (0)24 7696 0123", "0044 24\u00a07696.0123"]


@pytest.mark.parametrize("typed", [*NUMBERS, "960123", "ring 02476 960123", '"0247 696 0123"'])
def test_a_phone_number_matches_however_it_is_spaced(typed):
    query = parse_query(typed)

    assert all(query.matches(f"Ring {number} 9am to 5pm") for number in NUMBERS)
    assert not query.matches("Ring 024 7696 0124")


@pytest.mark.parametrize(
    ("typed", "text", "matches"),
    [
        ("club SWIM", "Swimming club", True),
        ("swim gym", "Swimming club", False),
        ("art", "Partnership", False),
        ("Mary's", "St Mary’s", True),
        ("childrens scrutiny", "Children’s Services Scrutiny", True),
        ('"ST MARYS school"', "St Mary's School", True),
        ("news", "New school", False),
        ("o'brien", "O’Brien", True),
        ("“short breaks”", "Breaks that are short", False),
        ('"short breaks', "Short breaks", True),
        ("jo@example.org", "Jo is at sam@example.org", False),
        ("(a.*z", "abcz", False),
    ],
)
def test_words_match_from_their_start(typed, text, matches):
    assert parse_query(typed).matches(text) == matches


@pytest.mark.parametrize(
    ("typed", "code"),
    [
        ("%?", "no_terms"),
        (" ".join("abcdefghijklmnopqrstu"), "too_many_terms"),
        ("a" * 301, "max_length"),
        ("a\x00", "null_characters_not_allowed"),
    ],
    ids=range(4),
)
def test_an_unusable_query_is_an_error(typed, code):
    assert SearchForm({"q": typed}).has_error("q", code)


def test_a_snippet_surrounds_the_match_and_stays_text():
    query = parse_query("swim")
    text = strip_markup(f"<p>{'before ' * 50}&lt;i&gt;</p><p><b>S</b>wim {'after ' * 50}</p>")

    snippet = mark_matches(build_snippet(["Other", text], query), query)

    assert "&lt;i&gt; <mark>Swim</mark> after" in snippet
    assert snippet.startswith("…before")
    assert snippet.endswith("after…")
