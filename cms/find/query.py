"""Parse a query into terms, which can be matched both in the database and in Python, and mark them in a text."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from html import unescape
from typing import Any

from django.db.models import BooleanField, Func, Q
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from signpost.phones.recogniser import SEPARATOR, normalize_fragment

_NUMBER_GAP = SEPARATOR + "{0,4}"

_TOKEN = re.compile(
    rf"""
    ["“]?\(?(?P<number>\+?[0-9](?:{_NUMBER_GAP}[0-9]){{5,}})(?!\w)["”]?
    |["“][^"“”]+["”]
    |\S+
    """,
    re.VERBOSE,
)
_POSSESSIVE = re.compile(r"['’]s\W*$", re.IGNORECASE)
_WORD_GAP = r"\W+"
_APOSTROPHES = ("'", "’", "&#x27;", "&#39;")
_MIN_STEM_LENGTH = 3

_LIKE = "{text} {like} %s"
_REGEX = "{text} {regex} %s"
_OPERATORS = {"sqlite": {"like": "LIKE", "regex": "REGEXP"}, "postgresql": {"like": "ILIKE", "regex": "~"}}
SNIPPET_LENGTH = 200
_LEAD_LENGTH = 60
_INLINE_TAG = re.compile(r"</?(?:a|b|i|em|strong|sub|sup)\b[^<>]*>")
_TAG = re.compile(r"</?[a-zA-Z][^<>]*>")


class _AnyColumn(Func):
    """An SQL condition on `{text}`, tried on each column. Django's lookups take longer to build than this takes to run."""

    output_field = BooleanField()

    def __init__(self, fields: Sequence[str], condition: str, params: Sequence[str]) -> None:
        super().__init__(*fields)
        self.condition = condition
        self.params = params

    def as_sql(self, compiler: Any, connection: Any, *args: Any, **kwargs: Any) -> tuple[str, Any]:
        conditions = []
        for column in self.get_source_expressions():
            text, _ = compiler.compile(column)
            conditions.append(self.condition.format(text=text, **_OPERATORS[connection.vendor]))
        return f"({' OR '.join(conditions)})", list(self.params) * len(conditions)


@dataclass(frozen=True, slots=True)
class Term:
    """A word, phrase or number. The database looks for `key`, which is its longest word or its digits."""

    pattern: re.Pattern[str]
    key: str
    is_number: bool = False

    def build_filter(self, fields: Sequence[str]) -> Q:
        """Return a filter for the rows that may have the term in these fields.

        SQLite calls Python for a regular expression, so LIKE settles as many rows as it can first.
        """
        if not fields:
            return Q(pk__in=[])
        if self.is_number:
            digits_in_order = f"%{'%'.join(self.key)}%"
            return Q(_AnyColumn(fields, f"{_LIKE} AND {_REGEX}", [digits_in_order, _NUMBER_GAP.join(self.key)]))
        # LIKE may ignore case only in ASCII, so any other letter becomes a wildcard.
        word = re.sub(r"\W", "_", self.key, flags=re.ASCII)
        stem = _remove_final_s(word)
        spellings = [f"%{word}%"]
        if stem != word:
            spellings += [f"%{stem}{apostrophe}s%" for apostrophe in _APOSTROPHES]
        has_spelling = " OR ".join([_LIKE] * len(spellings))
        condition = f"{_LIKE} AND ({has_spelling}) AND ({_LIKE} OR {_REGEX})"
        params = [f"%{stem}%", *spellings, f"% {self.key}%", _build_word_pattern(self.key)]
        return Q(_AnyColumn(fields, condition, params))


@dataclass(frozen=True, slots=True)
class Query:
    terms: tuple[Term, ...]

    def matches(self, *texts: str) -> bool:
        """Return whether every term is in at least one of the texts."""
        return all(any(map(term.pattern.search, texts)) for term in self.terms)

    def count_terms_in(self, text: str) -> int:
        return sum(1 for term in self.terms if term.pattern.search(text))

    @property
    def any_term(self) -> re.Pattern[str]:
        return re.compile("|".join(term.pattern.pattern for term in self.terms))


def parse_query(text: str) -> Query:
    terms = []
    for token in _TOKEN.finditer(text):
        words = re.findall(r"\w+", _POSSESSIVE.sub("", token[0]))
        if token["number"]:
            terms.append(_build_number_term(token["number"]))
        elif words:
            terms.append(_build_word_term(words))
    # A longer term is usually rarer, so it rules out most rows before the others are tried.
    terms.sort(key=lambda term: len(term.key), reverse=True)
    return Query(tuple(dict.fromkeys(terms)))


def _build_number_term(number: str) -> Term:
    digits = normalize_fragment(number)
    return Term(re.compile(f"0?{_NUMBER_GAP.join(digits)}"), digits, is_number=True)


def _build_word_term(words: list[str]) -> Term:
    """The database looks for only one word of a phrase, because stored text may have markup between them."""
    pattern = re.compile(_WORD_GAP.join(map(_build_word_pattern, words)))
    return Term(pattern, max(words, key=len))


def _build_word_pattern(word: str) -> str:
    """Match the start of a word, in Python or PostgreSQL. "childrens" also matches "Children’s".

    Both cases are listed because PostgreSQL's C locale ignores case only in ASCII. The check for the start of a word
    follows the first letter, so that Python can skip to that letter.
    """
    letters = [f"[{letter}{letter.swapcase()}]" for letter in word]
    if _remove_final_s(word) != word:
        letters.insert(-1, f"(?:{'|'.join(_APOSTROPHES)})?")
    letters.insert(1, r"(?<!\w.)")
    return "".join(letters)


def _remove_final_s(word: str) -> str:
    if len(word) > _MIN_STEM_LENGTH and word.endswith(("s", "S")):
        return word[:-1]
    return word


def strip_markup(html: str) -> str:
    """Unlike Django's `strip_tags`, this separates paragraphs, and is fast enough to run on every page."""
    return unescape(_TAG.sub(" ", _INLINE_TAG.sub("", html)))


def remove_notices(text: str, notices: Iterable[str]) -> str:
    """Remove the notices that replace hidden text.

    The database selects rows by their stored text, so a match on a notice would show that the hidden text has that word.
    """
    for notice in sorted(set(filter(None, notices)), key=len, reverse=True):
        text = re.sub(re.escape(notice.rstrip(".")), "…", text, flags=re.IGNORECASE)
    return text


def build_snippet(texts: Sequence[str], query: Query) -> str:
    """Return the words around the first match in the text that has the most terms, or "" if none has any."""
    text = " ".join(max(texts, key=query.count_terms_in, default="").split())
    match = query.any_term.search(text)
    if match is None:
        return ""
    if match.start() > _LEAD_LENGTH:
        lead = text[match.start() - _LEAD_LENGTH : match.start()]
        text = f"…{lead.partition(' ')[2]}{text[match.start() :]}"
    if len(text) > SNIPPET_LENGTH:
        text = f"{text[:SNIPPET_LENGTH].rsplit(' ', 1)[0]}…"
    return text


def mark_matches(text: str, query: Query) -> SafeString:
    parts = []
    position = 0
    for match in query.any_term.finditer(text):
        parts.append((text[position : match.start()], match[0]))
        position = match.end()
    return format_html("{}{}", format_html_join("", "{}<mark>{}</mark>", parts), text[position:])
