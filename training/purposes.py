"""Train `search.semantic.purpose` on `data/query_purposes.csv` and a sample of the topics' queries.

    python -m training.purposes

This is deterministic and takes a minute. Rerun it after `training.topics`, whose model gives it part of its input.
"""

from collections.abc import Iterator
from itertools import cycle

import numpy as np

from search.lib import data_files
from search.query import Purpose
from search.semantic import purpose
from training import corpus, word_vectors

INVERSE_REGULARIZATION = 8
MAX_ITERATIONS = 1000
# One in this many of the topics' queries is used, so that they do not swamp the days out.
SAMPLE_STEP = 4
# Some of these topics' queries are wishes for a day out, and none is labelled as one.
MIXED_TOPICS = frozenset({"playground", "outdoor", "residential trips", "trains", "beach wheelchairs"})


def iter_examples() -> Iterator[tuple[Purpose, str]]:
    details = cycle(line.strip() for line in corpus.lines("query_details.txt"))
    for row in corpus.rows("query_purposes.csv"):
        label = Purpose(row["purpose"])
        yield label, row["text"]
        yield label, f"{row['text']} {next(details)}"
        yield label, f"{row['text']} {next(details)}"

    attended = {row["thing"] for row in data_files.rows("topic_listing_types.csv") if row["kind"] == "activity"}
    queries = [(topic, text) for topic, is_query, text in word_vectors.texts() if is_query]
    queries += [(row["thing"], row["text"]) for row in corpus.rows("indirect_queries.csv")]
    for topic, text in queries[::SAMPLE_STEP]:
        if topic not in MIXED_TOPICS:
            yield Purpose.ACTIVITY if topic in attended else Purpose.HELP, text


def main() -> None:
    """Train the classifier and write `purpose_weights.npz`."""
    from sklearn.linear_model import LogisticRegression  # noqa: PLC0415 an optional dependency

    examples = list(iter_examples())
    features = np.array([purpose.extract_features(text) for _, text in examples])
    labels = [purpose.PURPOSES.index(label) for label, _ in examples]
    model = LogisticRegression(C=INVERSE_REGULARIZATION, max_iter=MAX_ITERATIONS).fit(features, labels)
    np.savez_compressed(
        purpose.WEIGHTS, weights=model.coef_.astype(np.float32), bias=model.intercept_.astype(np.float32)
    )


if __name__ == "__main__":
    main()
