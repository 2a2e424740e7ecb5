"""The texts that word vectors are trained on."""

import pytest

from training import word_vectors

pytestmark = pytest.mark.everyday


def test_every_topic_has_queries_and_descriptions():
    asked, offered = set(), set()
    for topic, is_asked, _ in word_vectors.texts():
        (asked if is_asked else offered).add(topic)

    assert asked == offered
