"""Decide whether an old page is advice, and which topic lists it."""

import re

from cms.launch.site_import.extraction.content import Content
from cms.launch.site_import.old_urls import get_segments
from cms.launch.site_import.review.nearest import SimilarPages
from cms.models import OldPage
from localoffer.models import GuideTerm, Kind, Term
from localoffer.suggestions.suggester import Suggester
from localoffer.suggestions.types import Evidence

_NEWS = r"(?:latest )?news(?:letters?| and events)?|blog"
_SMALL_PRINT = r"privacy|cookies|accessibility|disclaimer|copyright|site ?map|terms (?:and conditions|of use)"
_NAMES_A_NOTICE = r".*\b(?:(?:privacy|cookies?) (?:notices?|policy)|accessibility statement)\b.*"
_NOT_ADVICE = re.compile(rf"{_NEWS}|{_SMALL_PRINT}|{_NAMES_A_NOTICE}")


def is_advice(old_page: OldPage) -> bool:
    """Return False for news and legal pages, which would crowd search results."""
    names = (old_page.title.lower(), *get_segments(old_page.url))
    return not any(_NOT_ADVICE.fullmatch(re.sub(r"[-_]", " ", name)) for name in names)


class PageSuggester:
    def __init__(self) -> None:
        self._suggester = Suggester()
        self._similar_pages = SimilarPages()
        self._topics = Term.objects.of("topic")

    def suggest(self, old_page: OldPage, content: Content) -> None:
        """Set the similar page, and the topic unless the editor chose it, without saving them."""
        text = " ".join(content.body.get_text(" ").split())
        topic_id = self._find_topic_id(old_page.title, text)
        old_page.suggestion_id = self._similar_pages.find(old_page.title, topic_id, text)
        if old_page.is_topic_chosen or not is_advice(old_page):
            return
        if topic_id is None and old_page.suggestion_id:
            tags = GuideTerm.objects.filter(page=old_page.suggestion_id, term__in=self._topics)
            topic_id = tags.values_list("term", flat=True).first()
        old_page.topic_id = topic_id

    def _find_topic_id(self, title: str, text: str) -> int | None:
        codes = self._suggester.suggest(Evidence(title, text, Kind.SERVICE)).topics
        return self._topics.get(code=codes[0]).pk if codes else None
