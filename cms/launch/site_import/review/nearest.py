"""Match an old page to this site: its topic, the page on its subject, or else the nearest page to redirect it to."""

import re
from dataclasses import dataclass
from functools import cached_property

import numpy as np
from django.conf import settings
from wagtail.models import Page

from cms.launch.site_import.extraction.content import Content
from cms.launch.site_import.old_urls import get_segments
from cms.models import OldPage, StandardPage
from localoffer.models import GuidePage, GuideTerm, Kind, LocalOfferPage, Term, TopicPage
from localoffer.suggestions.suggester import Suggester
from localoffer.suggestions.types import Evidence
from search.semantic.embeddings import Vector, word_vector
from signpost.caching.sites import get_home_page

_NEWS = r"(?:latest )?news(?:letters?| and events)?|blog"
_SMALL_PRINT = r"privacy|cookies|accessibility|disclaimer|copyright|site ?map|terms (?:and conditions|of use)"
_NAMES_A_NOTICE = r".*\b(?:(?:privacy|cookies?) (?:notices?|policy)|accessibility statement)\b.*"
_NOT_ADVICE = re.compile(rf"{_NEWS}|{_SMALL_PRINT}|{_NAMES_A_NOTICE}")
MIN_SIMILARITY = 0.5
# This only ranks the pages that are close enough, because a topic has guides on many subjects.
_SAME_TOPIC_BOOST = 0.1


@dataclass(frozen=True)
class _Candidate:
    pk: int
    # One row for each name.
    names: Vector
    subject: Vector

    def measure_similarity(self, title: Vector, text: Vector) -> float:
        """One shared name is not enough, so the title and the text must also suit the page as a whole."""
        closest_name = (self.names @ title).max()
        return float(np.mean([closest_name, self.subject @ title, self.subject @ text]))


class SimilarPages:
    """The guides and standard pages that did not come from an import, including drafts."""

    def __init__(self) -> None:
        imported = OldPage.objects.exclude(page=None).values("page")
        pages = Page.objects.filter(locale__language_code=settings.LANGUAGE_CODE).exclude(pk__in=imported)
        self._candidates: list[_Candidate] = []
        for guide in GuidePage.objects.filter(pk__in=pages).defer("body"):
            self._add(guide.pk, [guide.title, *guide.also_called], guide.summary)
        for page in StandardPage.objects.filter(pk__in=pages).defer("body"):
            self._add(page.pk, [page.title], page.introduction)
        self._tags = set(GuideTerm.objects.values_list("page", "term"))

    def _add(self, pk: int, names: list[str], summary: str) -> None:
        vectors = [vector for vector in map(word_vector, names) if vector is not None]
        subject = word_vector(" ".join([*names, summary]))
        if vectors and subject is not None:
            self._candidates.append(_Candidate(pk, np.array(vectors), subject))

    def find(self, title: str, topic_id: int | None = None, text: str = "") -> int | None:
        """Return the ID of the closest page, or None if nothing is close."""
        title_vector = word_vector(title)
        text_vector = word_vector(f"{title}. {text}")
        if title_vector is None or text_vector is None:
            return None
        scores = {}
        for candidate in self._candidates:
            score = candidate.measure_similarity(title_vector, text_vector)
            if score < MIN_SIMILARITY:
                continue
            if (candidate.pk, topic_id) in self._tags:
                score += _SAME_TOPIC_BOOST
            scores[candidate.pk] = score
        return max(scores, key=lambda pk: scores[pk], default=None)


class NearestPages:
    def __init__(self, *, only_live: bool = False) -> None:
        self._pages = Page.objects.filter(locale__language_code=settings.LANGUAGE_CODE)
        if only_live:
            self._pages = self._pages.live().public()
        self._usable_ids = set(self._pages.values_list("pk", flat=True))

    def find(self, old_page: OldPage) -> Page:
        """Return the guide or page on its subject, or else its topic's page, or else the Local Offer's front page."""
        similar = old_page.suggestion if old_page.title else self._find_by_address(old_page.url)
        if similar and similar.pk in self._usable_ids:
            return similar
        if old_page.topic and old_page.topic.current.pk in self._topic_pages:
            return self._topic_pages[old_page.topic.current.pk]
        return self._front_page

    def _find_by_address(self, url: str) -> Page | None:
        """A page that could not be read has only the end of its address to go by."""
        name = " ".join(get_segments(url)[-1:]).replace("-", " ").replace("_", " ")
        return self._pages.filter(pk=self._similar_pages.find(name)).first()

    @cached_property
    def _similar_pages(self) -> SimilarPages:
        return SimilarPages()

    @cached_property
    def _topic_pages(self) -> dict[int, Page]:
        """The first page for each topic, by the topic's ID."""
        pages = TopicPage.objects.filter(pk__in=self._pages.exact_type(TopicPage)).exclude(topic=None)
        return {page.topic.current.pk: page for page in pages.select_related("topic").defer("body").order_by("-path")}

    @cached_property
    def _front_page(self) -> Page:
        return self._pages.type(LocalOfferPage).first() or get_home_page()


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
