"""The filter form of the unmet needs report."""

from collections.abc import Mapping
from typing import Any

from django import forms

from search.unmet_needs.report import AXES, FACETS

# The URL value for "not given", since an empty value means "all".
NOT_GIVEN = "not-said"


class UnmetNeedForm(forms.Form):
    """Choose the report's facet, grouping and filters."""

    facet = forms.ChoiceField(label="Search filter", choices=list(FACETS.items()), required=False)
    by = forms.ChoiceField(label="Group by", choices=list(AXES.items()), required=False)
    area = forms.ChoiceField(required=False)
    age_band = forms.ChoiceField(label="Age", required=False)
    month = forms.ChoiceField(required=False)
    year = forms.ChoiceField(label="School year", required=False)

    def __init__(self, *args: Any, offered: Mapping[str, Mapping[str, str]], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for axis, values in offered.items():
            field = self.fields[axis]
            assert isinstance(field, forms.ChoiceField)
            field.choices = [("", "All"), *((value or NOT_GIVEN, name) for value, name in values.items())]

    def chosen(self) -> tuple[str, str, dict[str, str]]:
        """Return the facet, the grouping axis and the filters on the other axes. Invalid input gives the defaults."""
        picked = self.cleaned_data if self.is_valid() else {}
        only = {axis: "" if picked[axis] == NOT_GIVEN else picked[axis] for axis in AXES if picked.get(axis)}
        return picked.get("facet") or next(iter(FACETS)), picked.get("by") or next(iter(AXES)), only
