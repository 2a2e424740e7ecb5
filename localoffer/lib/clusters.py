"""In-memory access to django-modelcluster child rows, for previews."""

from typing import Any

from django.db import models


def parts(owner: models.Model, relation: str) -> list[Any]:
    """Return the mutable list behind `relation`. Changes are visible through `owner`, but stored only if it is
    saved.
    """
    children: list[Any] = getattr(owner, relation).get_object_list()
    return children
