"""The print pack page."""

from django import forms
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render
from django.views.decorators.http import require_safe

from localoffer.print_packs.selectors import PackFilters, build_pack
from search import registry
from search.lib.request_cache import request_cache_scope
from signpost import settable_clock
from signpost.forms.text_limits import TextLimitsMixin

# The vocabularies to filter by, each with the label of its empty choice.
CHOICES = {"need": "Any need", "topic": "Anything"}


class PackForm(TextLimitsMixin, forms.Form):
    """The filters for a print pack."""

    need = forms.ChoiceField(label="Type of need", required=False)
    topic = forms.ChoiceField(label="What are you looking for?", required=False)
    age = forms.IntegerField(
        label="Age of the child or young person",
        min_value=0,
        max_value=25,
        required=False,
        error_messages=dict.fromkeys(("invalid", "min_value", "max_value"), "Enter an age from 0 to 25."),
    )
    area = forms.RegexField(
        r"^\s*[A-Za-z]{1,2}[0-9][A-Za-z0-9]?\s*$",
        label="First half of the postcode",
        help_text="For example, SW1A",
        required=False,
        error_messages={"invalid": "Enter the first half of a postcode, like SW1A."},
    )
    large = forms.BooleanField(label="Use large print", required=False)

    def __init__(self, data: QueryDict) -> None:
        data = data.copy()
        terms = {name: registry.vocabulary(name) for name in CHOICES}
        for name in CHOICES:
            merged = {old_code: term.code for term in terms[name] for old_code in term.formerly}
            code = data.get(name, "")
            data[name] = merged.get(str(code), code)  # a bookmarked URL may use a merged term's code
        super().__init__(data)
        for name, empty_label in CHOICES.items():
            self.fields[name].choices = [  # type: ignore[attr-defined]  # it is a ChoiceField
                ("", empty_label),
                *((term.code, term.name) for term in terms[name]),
            ]

    @property
    def asked(self) -> PackFilters:
        """The valid filters."""
        data = self.cleaned_data
        return PackFilters(
            need=data.get("need", ""),
            topic=data.get("topic", ""),
            age=data.get("age"),
            area=data.get("area", "").strip().upper(),
            large=data.get("large", False),
            part=self.data.get("part", ""),
        )


@require_safe
@request_cache_scope()
def print_pack(request: HttpRequest) -> HttpResponse:
    form = PackForm(request.GET)
    is_submitted = bool(request.GET) and form.is_valid()
    result = build_pack(form.asked, today=settable_clock.today()) if is_submitted else None
    asked = form.asked if is_submitted else PackFilters()
    context = {"form": form, "pack": result, "asked": asked, "today": settable_clock.today()}
    return render(request, "localoffer/print_packs/print_pack.html", context)
