import pytest
from django import forms

from signpost.internals.form_steps import AfterFieldsMixin

pytestmark = pytest.mark.everyday


def test_the_step_runs_after_the_fields_and_before_clean():
    steps = []

    class AgeForm(AfterFieldsMixin, forms.Form):
        age = forms.IntegerField()

        def after_fields_cleaned(self):
            steps.append(self.cleaned_data["age"])

        def clean(self):
            steps.append("clean")

    assert AgeForm({"age": "7"}).is_valid()
    assert steps == [7, "clean"]
