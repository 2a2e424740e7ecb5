"""An officer's task takes its text under either of the names that it has had."""

from datetime import date
from pkgutil import resolve_name

import pytest

from governance.admin.dashboard.base import Task


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
@pytest.mark.parametrize("name", ["governance.admin.dashboard.tasks:Task", "governance.desk:Due"])
@pytest.mark.parametrize("argument", ["sentence", "title"])
def test_a_task_takes_a_sentence_or_a_title(name, argument):
    old_class = resolve_name(name)

    task = old_class(on=date(2026, 1, 5), action="Open", subject=None, **{argument: "Publish the papers"})

    assert task == Task(date(2026, 1, 5), "Publish the papers", "Open", None)
    assert task.sentence == "Publish the papers"
    assert isinstance(task, old_class)
