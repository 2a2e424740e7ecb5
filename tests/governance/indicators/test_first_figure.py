"""A site's first public figure is noticed at once."""

from governance.models.hiding.figures import FigureReader, read_figures_as
from governance.overview.public import has_content
from tests.governance.indicators.tables import load, row


def test_an_answer_cached_for_a_visitor_changes_with_the_first_figure(db):
    visitor = FigureReader(find_own=frozenset)
    assert visitor.visible == frozenset()
    with read_figures_as(visitor):
        assert not has_content("indicators")

    load(row(2024, 40))

    assert has_content("indicators")
