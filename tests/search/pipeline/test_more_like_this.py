"""Similar listings and related guides."""

from unittest.mock import patch

from search.pipeline.more_like_this import find_similar
from search.semantic import embeddings, long_query_topics


def test_a_long_title_does_not_run_the_sentence_model():
    title = "A better night: a Saturday sleep workshop for parents' and carers' groups"
    with patch("search.pipeline.more_like_this.engine") as engine:
        find_similar(title, codes={}, filters={})
    [request] = engine().search.call_args.args

    with patch.object(long_query_topics, "probabilities") as run_model:
        assert embeddings.embed_query(request.meant) is not None

    run_model.assert_not_called()
    assert request.hints == title
