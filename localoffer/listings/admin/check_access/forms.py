"""The grid of a venue's accessibility."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.db.models import Q

from localoffer.lib.tokens import digest
from localoffer.listings.access.evidence import Quote, gather_evidence, get_current_places
from localoffer.listings.admin.check_access.joining_forms import build_joining_forms
from localoffer.models import AccessFact, Answer, Location, Service, Term
from localoffer.models.services.choices import PLACE_KINDS, TYPE_CHOICES
from signpost.forms.staff import StaffFormMixin

ANSWERS = [
    *((answer.value, answer.label) for answer in (Answer.YES, Answer.PARTLY, Answer.NO)),
    (Answer.NOT_ASKED, "Not known"),
]


class FactTextForm(StaffFormMixin, forms.ModelForm):
    """The public text of one fact. It is never filled in from a suggestion, whose sentence may be unpublished."""

    class Meta:
        model = AccessFact
        fields = ["description", "details", "url"]
        labels = {"description": "Description", "details": "More details", "url": "Link"}
        widgets = dict.fromkeys(("description", "details"), forms.Textarea(attrs={"rows": 2}))

    def __init__(self, data: Any, fact: AccessFact) -> None:
        # Someone else may have saved the fact since the page offered it as a new one.
        is_new = fact.pk is None or f"new-{fact.point_id}-description" in (data or ())
        super().__init__(data, instance=fact, prefix=f"new-{fact.point_id}" if is_new else f"fact-{fact.pk}")

    @property
    def changed_text(self) -> list[str]:
        """The changed fields. A browser rewrites line endings, which is not a change."""
        return [name for name in self.changed_data if self.cleaned_data[name].split() != self.initial[name].split()]


@dataclass(frozen=True, slots=True)
class Row:
    """One feature. `texts` has a form for each of its facts, or for a new one."""

    field: forms.BoundField
    saved: str
    is_asked: bool
    quotes: list[Quote]
    texts: list[FactTextForm]

    @property
    def status(self) -> str:
        if not self.is_asked:
            return ""
        if self.saved != Answer.NOT_ASKED:
            return "Check the saved answer"
        if self.field.initial == Answer.NOT_ASKED:
            return "Unclear: you decide"
        return "Suggested"


class AccessForm(StaffFormMixin, forms.Form):
    def __init__(self, data: Any, venue: Location, *, can_change_listings: bool) -> None:
        super().__init__(data)
        self.venue = venue
        self.evidence = gather_evidence(Location.objects.filter(pk=venue.pk))[venue.pk]
        self.listings = Service.objects.filter(pk__in=get_current_places().filter(location=venue).values("service"))
        self.possible_places = self._list_possible_places() if can_change_listings else []
        facts = list(AccessFact.objects.filter(location=venue))
        self.joining_forms = build_joining_forms(data, self.listings) if can_change_listings else []
        joining = [form.version for form in self.joining_forms]
        # Saving marks the quoted sentences as read, so they must be the ones that the editor was shown.
        self.version = digest([self.evidence.keys, joining])

        self.rows = [self._build_row(term, facts, data) for term in Term.objects.of("access")]
        self.other_texts = [FactTextForm(data, fact) for fact in facts if fact.point_id is None]
        self.place_fields = [self._add_place_field(listing) for listing in self.possible_places]

    @property
    def asked_rows(self) -> list[Row]:
        return [row for row in self.rows if row.is_asked]

    @property
    def other_rows(self) -> list[Row]:
        return [row for row in self.rows if not row.is_asked]

    def is_valid(self) -> bool:
        texts = [*self.other_texts, *(text for row in self.rows for text in row.texts)]
        return super().is_valid() and all(form.is_valid() for form in (*texts, *self.joining_forms))

    def _list_possible_places(self) -> list[Service]:
        could_be_one = Q(is_place_to_go=True)
        if not self.venue.mask_exact_address:
            could_be_one |= Q(kind__in=PLACE_KINDS)
        return list(self.listings.filter(could_be_one).order_by("name", "pk"))

    def _add_place_field(self, listing: Service) -> forms.BoundField:
        name = f"type-{listing.pk}"
        self.fields[name] = forms.ChoiceField(label=listing.name, choices=TYPE_CHOICES)
        self.initial[name] = listing.type_code
        return self[name]

    def get_chosen_type(self, listing: Service) -> str:
        return str(self.cleaned_data[f"type-{listing.pk}"])

    def _build_row(self, term: Term, facts: list[AccessFact], data: Any) -> Row:
        name = f"answer-{term.code}"
        self.fields[name] = forms.ChoiceField(label=term.public_name, choices=ANSWERS, widget=forms.RadioSelect)
        saved = self.evidence.get_saved_answer(term.code)
        suggested = self.evidence.suggest_answer(term.code)
        if suggested == saved:
            self.initial[name] = saved
        else:
            self.fields[name].initial = suggested
        own_facts = [fact for fact in facts if fact.point_id == term.pk]
        if not own_facts:
            own_facts.append(AccessFact(location_id=self.venue.pk, point=term))
        return Row(
            field=self[name],
            saved=saved,
            is_asked=self.evidence.is_asked(term.code),
            quotes=list({quote.key: quote for quote in self.evidence.quotes.get(term.code, ())}.values()),
            texts=[FactTextForm(data, fact) for fact in own_facts],
        )
