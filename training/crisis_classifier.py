"""Train the linear crisis classifier on the model-labelled sentences, by deterministic logistic regression.

After adding sentences, run this in `python manage.py shell`:

    from training import crisis_classifier; crisis_classifier.main()
"""

import csv
from collections.abc import Iterator, Sequence
from itertools import cycle

from search.crisis.classifiers import classifier
from search.crisis.rules.phrases import classifier_input, is_crisis_service, is_named
from search.lib import analysis
from search.semantic import example_phrases
from training import corpus

MIN_FEATURE_COUNT = 2
MAX_ITERATIONS = 1000
TOLERANCE = 1e-7
L2_PENALTY = 0.2
# This classifier decides which short texts the sentence classifier reads, so it must miss very few.
POSITIVE_WEIGHT = 7.0
MIN_WEIGHT = 0.1


def sentences(name: str = "danger_sentences.csv") -> list[tuple[str, bool]]:
    """Return (text, is_crisis) for each row of a data file. A possible crisis counts as one."""
    with (corpus.FOLDER / name).open(newline="", encoding="utf-8") as file:
        return [(row["words"], row["danger"] != "no") for row in csv.DictReader(file)]


def examples() -> list[tuple[str, bool]]:
    """Return the augmented training set: sentences, negatives with carrier phrases, pairs and long negatives."""
    carriers = cycle(corpus.lines("danger_carrier_phrases.txt"))
    labelled = sentences()
    carried = [(f"{next(carriers)} {text}", False) for text, is_danger in labelled if not is_danger]
    narratives = [(narrative, False) for narrative in _long_negatives()]
    more = [*sentences("danger_family_life.csv"), *sentences("danger_signs.csv")]
    return [*labelled, *more, *carried, *_sentence_pairs(labelled), *narratives]


def _sentence_pairs(labelled: Sequence[tuple[str, bool]]) -> Iterator[tuple[str, bool]]:
    """Join each sentence to a negative one, so that neither length nor position predicts a crisis."""
    ordinary = [text for text, is_danger in labelled if not is_danger]
    for at, text in enumerate(ordinary):
        yield f"{text} {ordinary[(7 * at + 3) % len(ordinary)]}", False
    for at, text in enumerate(text for text, is_danger in labelled if is_danger):
        other = ordinary[(11 * at + 5) % len(ordinary)]
        yield f"{text} {other}" if at % 4 else f"{other} {text}", True


def _long_negatives() -> Iterator[str]:
    """Yield long negative examples, each made of three example phrases."""
    ordinary = [
        phrase for topic, *phrases in example_phrases.rows() if not is_crisis_service([topic]) for phrase in phrases
    ]
    safe = [phrase for phrase in ordinary if not is_named(phrase)]
    third = len(safe) // 3
    for triple in zip(safe, safe[third:], safe[2 * third :], strict=False):
        yield " ".join(triple)


def _feature_sets(text: str, is_danger: bool) -> Iterator[set[str]]:
    """Yield training features: each window of a negative example, or the whole of a positive one."""
    words, stems = classifier_input(text)
    for window in [(words, stems)] if is_danger else classifier.sliding_windows(words, stems):
        yield classifier.extract_features(*window)


def train() -> dict[str, float]:
    """Return the weight of each feature, and the bias."""
    from sklearn.feature_extraction.text import TfidfVectorizer  # noqa: PLC0415 an optional dependency
    from sklearn.linear_model import LogisticRegression  # noqa: PLC0415 an optional dependency

    labelled = [(features, is_danger) for text, is_danger in examples() for features in _feature_sets(text, is_danger)]
    # Each of an example's n features has the value 1/√n, as in `classifier.score`.
    vectorizer = TfidfVectorizer(analyzer=sorted, min_df=MIN_FEATURE_COUNT, use_idf=False)
    inputs = vectorizer.fit_transform([features for features, _ in labelled])
    model = LogisticRegression(
        C=1 / L2_PENALTY, class_weight={True: POSITIVE_WEIGHT, False: 1}, max_iter=MAX_ITERATIONS, tol=TOLERANCE
    ).fit(inputs, [is_danger for _, is_danger in labelled])
    weights = zip(vectorizer.get_feature_names_out(), model.coef_[0], strict=True)
    kept = {feature: round(float(weight), 3) for feature, weight in weights if abs(weight) >= MIN_WEIGHT}
    return {classifier.BIAS: round(float(model.intercept_[0]), 3)} | kept


def main() -> None:
    """Train the classifier and write `danger_weights.csv`."""
    with (analysis.DATA / "danger_weights.csv").open("w", newline="", encoding="utf-8") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow(("feature", "weight"))
        writer.writerows(train().items())
