"""An adapter for an officer's task."""

from typing import Any

from cms.compat.members import OldConstructor
from governance.admin.dashboard import base


class Task(base.Task, metaclass=OldConstructor):
    """Also accepts `title` under its earlier name, `sentence`."""

    def __new__(cls, *args: Any, **kwargs: Any) -> Any:
        if "sentence" in kwargs:
            kwargs["title"] = kwargs.pop("sentence")
        return base.Task(*args, **kwargs)
