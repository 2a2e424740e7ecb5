"""Words learn to mean what families and services mean by them."""

import numpy as np

from search.training import word_vectors

COT, CLINIC, BALL, TEAM, RARE = range(5)


def directions() -> np.ndarray:
    """Five words that English takes to have nothing to do with each other."""
    return np.eye(5, dtype=np.float32)


def test_what_is_asked_for_turns_towards_what_is_offered_and_away_from_the_rest():
    things = [([np.array([COT])], [np.array([CLINIC])]), ([np.array([BALL])], [np.array([TEAM])])]

    turned = word_vectors.train(directions(), things)

    assert turned[COT] @ turned[CLINIC] > 0.1 > turned[COT] @ turned[TEAM]
    assert np.allclose(turned[RARE], directions()[RARE])


def test_every_thing_is_asked_for_and_offered():
    asked, offered = set(), set()
    for thing, is_asked, _ in word_vectors.texts():
        (asked if is_asked else offered).add(thing)

    assert asked == offered
