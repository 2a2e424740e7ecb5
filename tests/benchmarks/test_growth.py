"""A benchmark fails when a cost grows faster than its input."""

import pytest

from benchmarks.support.growth import check_growth


@pytest.mark.parametrize(("before", "after"), [(2, 1), (2, 20), (2, 40), (0, 0), (1e9, 1e10)])
def test_linear_growth_with_noise_passes_whatever_the_cost(before, after):
    check_growth("Rows", {100: {"time": before}, 1000: {"time": after}})


@pytest.mark.parametrize(("before", "after"), [(2, 41), (0.001, 0.1), (0, 1)])
def test_faster_growth_fails_whatever_the_cost(before, after):
    with pytest.raises(SystemExit, match="time"):
        check_growth("Rows", {100: {"time": before}, 1000: {"time": after}})


def test_a_failure_names_its_cost_and_every_ratio_is_still_printed(capsys):
    with pytest.raises(SystemExit, match=r": time$"):
        check_growth("Rows", {1: {"time": 1, "memory": 4}, 2: {"time": 8, "memory": 5}})

    assert [line.split()[-2] for line in capsys.readouterr().out.splitlines()] == ["2.00", "8.00", "1.25"]


def test_each_size_is_compared_with_the_next_smaller():
    with pytest.raises(SystemExit):
        check_growth("Rows", {100: {"time": 50}, 1: {"time": 1}, 10: {"time": 1}})
