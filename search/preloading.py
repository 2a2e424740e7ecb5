"""Load search's models before the server forks, so that its processes share them and no visitor waits for them."""

import logging
from collections.abc import Callable
from functools import partial

from search.crisis.dangers import score_dangers
from search.crisis.detection import detect_level
from search.languages.detection import classify_language
from search.lexicon import word_frequency
from search.semantic import embeddings, example_phrases
from search.semantic.purpose import classify_purpose

# Long enough to need the sentence classifiers, with a typo to need the word lists.
_SAMPLE = "my daughter is seven and would like to find a swiming club near our home that she can go to with her brother"

logger = logging.getLogger(__name__)


def preload_models() -> None:
    """Run each model once. A failure is only logged, because the rest of the site and the urgent panel still work."""
    models: list[Callable[[str], object]] = [
        classify_language,  # first, so that the others reuse the memory that loading it frees
        detect_level,
        score_dangers,
        embeddings.embed_query,
        classify_purpose,
        partial(example_phrases.themes, unexplained=example_phrases.FULL_WEIGHT_WORDS),
        word_frequency.frequency,
    ]
    for model in models:
        try:
            model(_SAMPLE)
        except Exception:
            logger.exception("A search model could not be loaded.")
