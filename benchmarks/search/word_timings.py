"""Time each of search's word features on one index. Django must be set up."""

import random
import sqlite3
import statistics
import time
from collections.abc import Callable, Iterable
from itertools import accumulate

from django.conf import settings

from benchmarks.support.growth import Costs
from search.backends import engine
from search.crisis import detection as crisis_detection
from search.documents import SearchDocument
from search.lexicon import thesaurus as lexicon_thesaurus
from search.lexicon.thesaurus import Group, Thesaurus
from search.lib import analysis
from search.pipeline import spelling
from search.pipeline.autocomplete import suggestions
from search.query import SearchRequest

SYNONYMS = 10_000
QUERIES = 300
SEED = 7


def vocabulary() -> list[str]:
    """Return English words of more than three letters, most frequent first."""
    lines = (analysis.DATA / "english_words.txt").read_text(encoding="utf-8").splitlines()
    return [line for line in lines if len(line) > 3 and not line.startswith("#")][:20_000]


def time_features(documents: int) -> Costs:
    rng = random.Random(SEED)
    english = vocabulary()
    weights = list(accumulate(1 / rank for rank in range(20, len(english) + 20)))

    def random_text(number: int) -> str:
        return " ".join(rng.choices(english, cum_weights=weights, k=number))

    engine().replace_all(
        (
            "listing",
            SearchDocument(id=str(number), kind="activity", url="/", title=random_text(4), body=random_text(60)),
        )
        for number in range(documents)
    )
    queries = [random_text(rng.choice((1, 2, 3, 5))) for _ in range(QUERIES)]
    groups = [
        Group(random_text(rng.choice((1, 2))), same=(random_text(1), random_text(2), random_text(3)))
        for _ in range(SYNONYMS // 4)
    ]
    print(f"{documents} listings, {len(engine().lexicon().words)} words, {4 * len(groups)} synonyms")

    started = time.process_time()
    thesaurus = Thesaurus(groups)
    print(f"compiling {SYNONYMS} synonyms, once per version: {(time.process_time() - started) * 1000:.0f} ms")
    costs = report("synonym lookup", thesaurus.concepts, queries)
    with lexicon_thesaurus.override_synonyms(()):
        prefixes = [random_prefix(query, rng) for query in queries]
        costs |= report("suggestions, from two letters on", suggestions, prefixes)
        costs |= report("suggestions for one typo", suggestions, [add_typo(query, rng) for query in queries])
        compare(
            "suggestions, against raw FTS5, best eight titles",
            suggestions,
            build_raw_prefix_search(),
            prefixes,
        )
        costs |= report("a query without typos", spelling.correct_spelling, queries)
        costs |= report("a query with one typo", spelling.correct_spelling, [add_typo(query, rng) for query in queries])
        costs |= report("a search", lambda text: engine().search(SearchRequest(text)), queries)
    costs |= report("the same with synonyms", lambda text: search_with_synonyms(thesaurus, text), queries)
    costs |= report("crisis detection", crisis_detection.detect_themes, queries)
    return costs


def search_with_synonyms(thesaurus: Thesaurus, text: str) -> object:
    return engine().search(SearchRequest(text, concepts=thesaurus.concepts(text)))


def random_prefix(query: str, rng: random.Random) -> str:
    return query[: rng.randint(2, max(2, min(len(query), 8)))]


def add_typo(query: str, rng: random.Random) -> str:
    """Swap two adjacent letters in the query's longest word."""
    word = max(query.split(), key=len)
    at = rng.randrange(1, len(word) - 1)
    return query.replace(word, word[:at] + word[at + 1] + word[at] + word[at + 2 :], 1)


def build_raw_prefix_search() -> Callable[[str], object]:
    """Return a raw FTS5 prefix search over the same titles."""
    db = sqlite3.connect(":memory:")
    db.execute("CREATE VIRTUAL TABLE raw USING fts5 (title, tokenize = 'ascii', prefix = '2 3')")
    titles = sqlite3.connect(settings.DATA_DIR / "search.sqlite3").execute("SELECT title FROM document")
    db.executemany("INSERT INTO raw (title) VALUES (?)", titles)
    db.execute("INSERT INTO raw (raw) VALUES ('optimize')")

    def ask(text: str) -> object:
        query = " AND ".join(f'"{word}"*' for word in analysis.plain(text))
        return db.execute("SELECT title FROM raw WHERE raw MATCH ? ORDER BY rank LIMIT 8", (query,)).fetchall()

    return ask


def compare(label: str, ours: Callable[[str], object], peer: Callable[[str], object], queries: Iterable[str]) -> None:
    """Print the median of the per-query time ratios."""
    ratios = []
    for query in queries:
        own = time_query(ours, query)
        theirs = time_query(peer, query)
        ratios.append(own / theirs)
    print(f"{label}: {statistics.median(ratios):.1f} times its time, median of {len(ratios)} pairs")


def time_query(work: Callable[[str], object], query: str) -> float:
    started = time.process_time()
    work(query)
    return (time.process_time() - started) * 1000


def report(label: str, work: Callable[[str], object], queries: Iterable[str]) -> Costs:
    times = sorted(time_query(work, query) for query in queries)
    print(f"{label}: {times[len(times) // 2]:.2f} ms, 95th percentile {times[int(0.95 * (len(times) - 1))]:.2f}")
    return {f"{label}, ms": times[len(times) // 2]}
