"""A pack for print."""

from django import forms
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render
from django.views.decorators.http import require_safe

from localoffer.print_packs.selectors import Asked, pack
from search import registry
from search.lib import dates
from search.lib.request_cache import while_answering

# The vocabularies to choose from, with what stands for all of each.
CHOICES = {"need": "Any need", "topic": "Anything"}


class PackForm(forms.Form):
    """For whom it is."""

    need = forms.ChoiceField(label="What kind of need?", required=False)
    topic = forms.ChoiceField(label="What are you looking for?", required=False)
    age = forms.IntegerField(
        label="How old?",
        min_value=0,
        max_value=25,
        required=False,
        error_messages=dict.fromkeys(("invalid", "min_value", "max_value"), "Write the age as a number from 0 to 25."),
    )
    area = forms.RegexField(
        r"^\s*[A-Za-z]{1,2}[0-9][A-Za-z0-9]?\s*$",
        label="First half of the postcode",
        help_text="For example, SW1A",
        required=False,
        error_messages={"invalid": "Write the first half of a postcode, like SW1A."},
    )
    large = forms.BooleanField(label="In large print", required=False)

    def __init__(self, data: QueryDict) -> None:
        data, terms = data.copy(), {name: registry.vocabulary(name) for name in CHOICES}
        for name in CHOICES:
            merged = {before: term.code for term in terms[name] for before in term.formerly}
            code = data.get(name, "")
            data[name] = merged.get(str(code), code)  # an address that somebody saved
        super().__init__(data)
        for name, any_of_them in CHOICES.items():
            self.fields[name].choices = [  # type: ignore[attr-defined]  # a choice field's
                ("", any_of_them),
                *((term.code, term.name) for term in terms[name]),
            ]

    @property
    def asked(self) -> Asked:
        """What was asked for, as far as it can be read."""
        given = self.cleaned_data
        return Asked(
            need=given.get("need", ""),
            topic=given.get("topic", ""),
            age=given.get("age"),
            area=given.get("area", "").strip().upper(),
            large=given.get("large", False),
            part=self.data.get("part", ""),
        )


@require_safe
@while_answering()
def print_pack(request: HttpRequest) -> HttpResponse:
    form = PackForm(request.GET)
    is_asked = bool(request.GET) and form.is_valid()
    found = pack(form.asked, today=dates.today()) if is_asked else None
    asked = form.asked if is_asked else Asked()
    context = {"form": form, "pack": found, "asked": asked, "today": dates.today()}
    return render(request, "localoffer/print_packs/print_pack.html", context)
