"""Try families' common questions on the site's search. Nothing is recorded or counted."""

from dataclasses import dataclass

from localoffer.listings.related import GUIDE_KINDS
from localoffer.search.query_string import QueryString
from localoffer.topics.selectors import search_page_filters
from search.lib.request_cache import request_cache_scope

RESULTS_READ = 3
COMMON_QUESTIONS = (
    "how to ask for an EHC plan",
    "help with sleep",
    "how do I get an autism assessment",
    "my child is too anxious to go to school",
    "my child has been excluded",
    "how do I apply for school transport",
    "how do I get short breaks",
    "how to claim DLA",
    "how do I appeal to the tribunal",
    "my child is not talking",
    "what is SEN support",
    "how do I complain",
)


@dataclass(frozen=True, slots=True)
class Question:
    """`answer` is the title of the first guide in the top results, or empty. Partial matches do not count."""

    text: str
    url: str
    answer: str


@request_cache_scope()
def search_common_questions() -> list[Question]:
    return [Question(text, QueryString((("q", text),)).href, _find_answer(text)) for text in COMMON_QUESTIONS]


def _find_answer(text: str) -> str:
    hits = search_page_filters([("q", text)], kinds=()).result.hits
    for hit in hits[:RESULTS_READ]:
        if hit.kind in GUIDE_KINDS and not hit.only_fills:
            return hit.title
    return ""
