"""Choose the site's other pages, and the glossary entries, that are about a query.

A strategy or a privacy notice mentions almost everything, so these need a closer match than a listing does.
"""

import sqlite3
from collections.abc import Sequence

import numpy as np

from search.backends.embedded.columns import Bits, Columns, row_bits, rows_of, unpacked
from search.backends.embedded.cutoff import CONFIDENT_SIMILARITY, SOME_WORDS_SIMILARITY
from search.backends.embedded.matching import ConceptMatcher, having_all
from search.documents import (
    BOARD,
    CONSULTATION,
    DEFINITION,
    FILE,
    MAIN_PLAN,
    OLD_NEWS,
    PAGE_KINDS,
    PRIORITY,
    SCHOOL,
    SITE_KINDS,
    STRATEGY,
    TOPIC,
    TRANSLATION,
)
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.query import Concept, Intent, SearchRequest, Variant, any_of, verbatim
from search.semantic import embeddings

# This many of a strategy's title words are unlikely to be about something else.
MIN_TITLE_WORDS = 3
MAX_FILES = 5
MIN_WORD_LENGTH = 3


def match_pages(db: sqlite3.Connection, columns: Columns, request: SearchRequest, concepts: Sequence[Concept]) -> Bits:
    """Return the pages that may be results. `concepts` covers the whole query, including words parsed as filters.

    A page needs every word in its name. If none has, its text counts when no listing or guide has the words, or for a
    strategy or consultation when the query is about the council's plans.
    """
    text = request.corrected_question
    has_subject = bool(request.words or request.asides)
    matcher = ConceptMatcher(db, columns, concepts if has_subject else [any_of([text])], verbatim=verbatim(text))
    full = matcher.with_all()
    pages = full & _of_kind(columns, *PAGE_KINDS) & ~_of_kind(columns, FILE)
    if not request.with_decisions:
        # Their titles name subjects on which a family wants help, such as wellbeing.
        pages &= ~_of_kind(columns, PRIORITY, BOARD)
    if request.language != ENGLISH:
        pages &= ~_of_kind(columns, TRANSLATION)  # These come from `match_translations`.
    if request.intent == Intent.ADVICE and request.is_a_story and not request.with_decisions:
        pages &= ~_of_kind(columns, STRATEGY, TOPIC)
    has_directory_match = (full & _directory(columns)).any()
    if has_directory_match:
        pages &= ~_of_kind(columns, OLD_NEWS)
    if not pages.any():
        return pages
    named = matcher.with_all(naming=True)
    word_count = len(analysis.query_terms(text))
    if (named & _directory(columns)).any():
        # "EHC" is in a translation's title, and "needs assessment" in the JSNA's, but a guide is what was wanted.
        pages &= ~_of_kind(columns, TRANSLATION)
        if not request.with_decisions and word_count < MIN_TITLE_WORDS:
            pages &= ~_of_kind(columns, STRATEGY)
    if (pages & named).any():
        return pages & named
    if not request.words or has_directory_match:
        pages &= _of_kind(columns, STRATEGY, CONSULTATION) if request.with_decisions else columns.nobody
    return pages if word_count == 1 else pages & (matcher.with_some(naming=True) | matcher.saying_it)


def match_files(db: sqlite3.Connection, columns: Columns, request: SearchRequest, concepts: Sequence[Concept]) -> Bits:
    """Return the best few files that have the query in their title, or text that no listing or guide has.

    A long file has most words somewhere, so that text must be the whole query as a phrase, or include a rare word.
    """
    files = _of_kind(columns, FILE) & columns.alive
    if not files.any():
        return files
    text = request.corrected_question
    words = analysis.query_terms(text)
    phrase = verbatim(text) or Variant(tuple(analysis.query_tokens(text)))
    matcher = ConceptMatcher(db, columns, concepts, verbatim=phrase)
    directory = _directory(columns)
    found = files & matcher.with_all(naming=True)
    if request.words or request.asides:
        if not ((matcher.saying_it | matcher.with_all(naming=True)) & directory).any():
            found |= files & matcher.saying_it
        if not found.any() and not (matcher.with_all() & directory).any():
            uncommon = set(words) - analysis.common_stems()
            if any(not (having_all(columns, [word]) & directory).any() for word in uncommon):
                found = files & having_all(columns, words)
    rows = rows_of(found)
    best = np.argsort(-matcher.scores(rows), kind="stable")[:MAX_FILES]
    return row_bits(rows[best], columns.size)


def match_priority(
    db: sqlite3.Connection, columns: Columns, request: SearchRequest, subject: Sequence[Concept]
) -> Bits:
    """Return the priority that is closest to a question about the council's plans, preferring the main plan."""
    rows = rows_of(_of_kind(columns, PRIORITY) & columns.alive)
    vector = embeddings.embed_query(request.plan_subject)
    if vector is None or not len(rows):
        return columns.nobody
    matcher = ConceptMatcher(db, columns, subject)
    similarity = embeddings.cosine_similarity(vector, columns.meanings[rows])
    has_all_words = unpacked(matcher.with_all())[rows]
    has_some_words = unpacked(matcher.with_some())[rows]
    is_similar = similarity >= np.where(has_some_words, CONFIDENT_SIMILARITY, SOME_WORDS_SIMILARITY)
    is_about_it = has_all_words | is_similar
    scores = embeddings.hybrid_score(matcher.scores(rows), np.ones(len(rows)), similarity)
    is_main = unpacked(columns.having("focus", (MAIN_PLAN,), all_of_them=False))[rows]
    best = np.lexsort((-scores[is_about_it], ~is_main[is_about_it]))[:1]
    return row_bits(rows[is_about_it][best], columns.size)


def match_translations(db: sqlite3.Connection, columns: Columns, request: SearchRequest) -> Bits:
    """Return the pages in the query's language that have a typed word or a translated term."""
    pages = _of_kind(columns, TRANSLATION) & columns.having("language", (request.language,), all_of_them=False)
    if not pages.any():
        return pages
    texts = (*request.full_text.split()[: analysis.MAX_QUERY_WORDS], *request.corrected_question.split(","))
    names = [text for text in texts if len(text) >= MIN_WORD_LENGTH and analysis.plain(text)]
    return pages & ConceptMatcher(db, columns, [any_of(names)]).with_all() if names else columns.nobody


def match_definitions(db: sqlite3.Connection, columns: Columns, concepts: Sequence[Concept]) -> Bits:
    """Return the glossary entries with every concept in their term or, if nothing has such a name, their text."""
    matcher = ConceptMatcher(db, columns, concepts)
    entries = matcher.with_all() & _of_kind(columns, DEFINITION)
    if not entries.any():
        return entries
    named = matcher.with_all(naming=True)
    return entries & named if (named & (entries | _directory(columns))).any() else entries


def _directory(columns: Columns) -> Bits:
    return ~(_of_kind(columns, *SITE_KINDS) | columns.decisions | columns.having_any(SCHOOL))


def _of_kind(columns: Columns, *kinds: str) -> Bits:
    return columns.having("kind", kinds, all_of_them=False)
