"""A linear model adds up the weights of exactly the features that it knows."""

import pytest

from search.crisis.classifiers.linear_model import LinearModel


@pytest.fixture
def model(tmp_path):
    path = tmp_path / "weights.csv"
    path.write_text('feature,second,first\n"#a, b",20,2\n(always),-10,-1\nhurt myself,40,4\ncafé,80,8\n', "utf-8")
    return LinearModel(path, ["first", "second"])


@pytest.mark.parametrize(
    ("features", "expected"),
    [
        (set(), -1),
        ({"café", "unknown"}, 7),
        ({"#a, b", "hurt myself"}, -1 + 6 / 2**0.5),
        ({"hurt", "hurt myself again", "", "!", "żal", "\ud800"}, -1),
    ],
)
def test_score(model, features, expected):
    assert model.score(features).tolist() == pytest.approx([expected, 10 * expected])
