"""Find the guide or page that this site already has on an old page's subject."""

from dataclasses import dataclass

import numpy as np
from django.conf import settings
from wagtail.models import Page

from cms.models import OldPage, StandardPage
from localoffer.models import GuidePage, GuideTerm
from search.semantic.embeddings import Vector, word_vector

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
