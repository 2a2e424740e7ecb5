"""Which of the things that families ask for a text is about."""

import numpy as np
import pytest

from search.semantic import embeddings, long_query_topics
from search.semantic import topics as semantic_topics
from search.training import long_query_topics as training_long_query_topics
from search.training import topics, word_vectors


@pytest.mark.parametrize(
    ("text", "thing"),
    [
        ("I cut hair on the floor, in the garden, in ten visits if need be", "haircuts"),
        ("she never goes off before midnight and is up again at three", "sleep clinic"),
        ("he wants to take the bus to college by himself", "travel training"),
    ],
)
def test_a_text_is_about_a_thing_whatever_words_it_has(text, thing):
    direction = embeddings.word_vector(text)
    assert direction is not None

    shares = semantic_topics.probabilities(direction)

    assert semantic_topics.names()[int(shares.argmax())] == thing
    assert shares.sum() == pytest.approx(1)


def test_every_thing_that_is_asked_for_is_known():
    assert {*semantic_topics.names()} == {thing for thing, _, _ in word_vectors.texts()}


def test_things_are_told_apart_by_what_was_said_of_each():
    said = np.eye(3, dtype=np.float32)[[0, 0, 1, 1, 2, 2]]

    weights, bias = topics.train(said, np.array([0, 0, 1, 1, 2, 2]))

    assert (said @ weights.T + bias).argmax(axis=1).tolist() == [0, 0, 1, 1, 2, 2]


@pytest.mark.parametrize(
    ("text", "thing"),
    [
        ("he lines up cars and wont play with the others", "autism"),
        ("the council said no and i have got two months to do something about it", "EHC plan refused"),
        ("she holds it in all day then screams when we get home", "masking at school"),
    ],
)
def test_a_long_question_is_about_a_thing_that_no_word_of_it_names(text, thing):
    shares = long_query_topics.probabilities(text)

    assert semantic_topics.names()[int(shares.argmax())] == thing
    assert shares.sum() == pytest.approx(1, abs=1e-4)


def test_what_else_helps_is_looked_for_too():
    friendship = np.array([name == "friendship" for name in semantic_topics.names()], np.float32)

    shares = dict(zip(semantic_topics.names(), semantic_topics.with_related_topics(friendship), strict=True))

    assert shares["friendship"] > shares["youth club"] > shares["haircuts"] == 0
    assert sum(shares.values()) == pytest.approx(1)


def test_a_reader_learns_what_tells_things_apart():
    meant = np.eye(4, dtype=np.float32)[[0, 1, 2, 3]].repeat(20, axis=0)
    things_of = np.array([0, 1, 1, 0]).repeat(20)  # which no line parts

    weights = training_long_query_topics.train(meant, things_of, steps=40)

    between = np.maximum(long_query_topics.INPUT_SCALE * meant @ weights["between.weight"].T + weights["between.bias"], 0)
    assert ((between @ weights["thing.weight"].T + weights["thing.bias"]).argmax(axis=1) == things_of).all()
