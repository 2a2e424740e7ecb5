"""Check access and booking: a venue’s accessibility and how to join its listings, suggested from their text.

With `next` in its URL, the screen edits one venue and returns there.
"""

from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django import forms
from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from wagtail.admin import messages
from wagtail.admin.auth import permission_required
from wagtail.admin.utils import get_valid_next_url_from_request

from localoffer.lib.tokens import digest
from localoffer.lib.values.waits import WAITING_LIST_TEXT
from localoffer.listings.access.evidence import Quote, gather_evidence, get_current_places
from localoffer.listings.access.joining import (
    AVAILABLE,
    BOOKING,
    FULL,
    REFERRAL,
    SPACES,
    WAITING_LIST,
    JoiningQuestion,
    gather_joining,
)
from localoffer.listings.admin.queues import ACCESS, QuestionView
from localoffer.models import AccessFact, Answer, Booking, Location, Referral, Service, Term
from localoffer.models.services.availability import Availability, get_wait_changes, read_availability
from localoffer.models.services.choices import PLACE_KINDS, TYPE_CHOICES
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.models.services.parts import build_missing_topic
from localoffer.privacy.admin import warn_about_privacy
from signpost import settable_clock
from signpost.forms.staff import StaffFormMixin

_NOT_KNOWN = "not_known"
_NOT_KNOWN_CHOICE = (_NOT_KNOWN, "Not known")
ANSWERS = [
    *((answer.value, answer.label) for answer in (Answer.YES, Answer.PARTLY, Answer.NO)),
    (Answer.NOT_ASKED, "Not known"),
]
_REASON = "Access and booking checked"
_HAS_SPACES = {AVAILABLE: True, FULL: False}
_TEXT_CHANGED = "The quoted text changed after you opened the page. Check your answers against it, then save again."


@dataclass(frozen=True, slots=True)
class JoiningRow:
    field: forms.BoundField
    question: JoiningQuestion

    @property
    def status(self) -> str:
        if not self.question.is_asked:
            return ""
        if _is_unclear(self.question):
            return "Unclear: you decide"
        return "Check the saved answer" if self.question.saved else "Suggested"

    @property
    def answer(self) -> tuple[str, ...]:
        """Return the editor's answer. The form must be valid."""
        value = self.field.form.cleaned_data[self.field.name]
        chosen = value if isinstance(value, list) else [value]
        return tuple(code for code in chosen if code not in ("", _NOT_KNOWN))


class JoiningForm(StaffFormMixin, forms.Form):
    """One listing's questions. Those that its text does not mention are left to the listing's own form."""

    def __init__(self, data: Any, listing: Service, questions: list[JoiningQuestion]) -> None:
        super().__init__(data, prefix=f"joining-{listing.pk}")
        self.listing = listing
        self.rows = [self._add_row(question) for question in questions if question.quotes or question.is_asked]
        self.version = digest([row.question.keys for row in self.rows])

    def _add_row(self, question: JoiningQuestion) -> JoiningRow:
        field = _build_field(question)
        if question.suggestion == question.saved:
            self.initial[question.code] = field.initial
            field.initial = None
        self.fields[question.code] = field
        return JoiningRow(self[question.code], question)


def _build_joining_forms(data: Any, listings: ServiceQuerySet) -> list[JoiningForm]:
    """Return a form for each listing with something to show. Answered ones are included, so that a slip can be undone."""
    joining = gather_joining(listings)
    mentioned = listings.filter(pk__in=list(joining)).order_by("name", "pk")
    built = [JoiningForm(data, listing, joining[listing.pk].questions) for listing in mentioned]
    return [form for form in built if form.rows]


def _is_unclear(question: JoiningQuestion) -> bool:
    """Return whether the editor must decide, because there is no suggested or saved answer."""
    return question.is_asked and not question.suggestion and not question.saved


def _build_field(question: JoiningQuestion) -> forms.Field:
    """Build a question's field. An unclear one is required, or one click would drop a fact that the source gives."""
    field = _build_referral_field(question) if question.code == REFERRAL else _build_radio_field(question)
    field.label = question.code.capitalize()
    field.error_messages["required"] = "Choose an answer, or “Not known”."
    return field


def _build_referral_field(question: JoiningQuestion) -> forms.MultipleChoiceField:
    is_unclear = _is_unclear(question)
    choices = [*Referral.choices, _NOT_KNOWN_CHOICE] if is_unclear else Referral.choices
    return forms.MultipleChoiceField(
        choices=choices, widget=forms.CheckboxSelectMultiple, initial=list(question.suggestion), required=is_unclear
    )


def _build_radio_field(question: JoiningQuestion) -> forms.ChoiceField:
    """Build the field for booking or spaces. An unclear question starts with nothing selected."""
    is_unclear = _is_unclear(question)
    spaces = [(AVAILABLE, "Spaces available"), (FULL, "Currently full")]
    if question.is_clinical or question.saved == (WAITING_LIST,):
        spaces.append((WAITING_LIST, "Waiting list"))
    choices = {BOOKING: Booking.choices, SPACES: spaces}
    default = None if is_unclear else _NOT_KNOWN
    return forms.ChoiceField(
        choices=[*choices[question.code], _NOT_KNOWN_CHOICE],
        widget=forms.RadioSelect,
        initial=question.suggestion[0] if question.suggestion else default,
        required=is_unclear,
    )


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
        self.joining_forms = _build_joining_forms(data, self.listings) if can_change_listings else []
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


class AccessView(QuestionView):
    queue = ACCESS
    template_name = "localoffer/admin/listings/check_access/question.html"

    def get_next_url(self) -> str:
        return get_valid_next_url_from_request(self.request) or super().get_next_url()

    def get(self, request: Any, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._render(self._build_form(None, get_object_or_404(Location, pk=kwargs["pk"])))

    @transaction.atomic
    def post(self, request: Any, pk: UUID) -> HttpResponse:
        venue = get_object_or_404(Location.objects.select_for_update(), pk=pk)
        form = self._build_form(request.POST, venue)
        if request.POST.get("version") != form.version:
            messages.error(request, _TEXT_CHANGED)
            return self._render(form)
        if not form.is_valid():
            return self._render(form)
        # Saving can move the venue in the queue.
        next_url = self.get_next_url()
        _save_access(form=form, by=request.user)
        edit_url = reverse("location:edit", args=[pk])
        self.report_saved(f"Saved the answers for “{venue}”.", key=pk, edit_url=edit_url, noun="venue")
        warn_about_privacy(request, venue)
        return redirect(next_url)

    def _build_form(self, data: Any, venue: Location) -> AccessForm:
        return AccessForm(data, venue, can_change_listings=self.request.user.has_perm("localoffer.change_service"))

    def _render(self, form: AccessForm) -> HttpResponse:
        is_in_queue = not get_valid_next_url_from_request(self.request)
        return self.render_to_response(self.get_context_data(form=form, is_in_queue=is_in_queue))


class _ListingView(QuestionView):
    """A listing that has no venue in the queue."""

    queue = ACCESS
    template_name = "localoffer/admin/listings/check_access/listing.html"

    def get(self, request: Any, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._render(self._build_form(None))

    @transaction.atomic
    def post(self, request: Any, pk: UUID) -> HttpResponse:
        get_object_or_404(Service.objects.select_for_update(), pk=pk)
        form = self._build_form(request.POST)
        if request.POST.get("version") != form.version:
            messages.error(request, _TEXT_CHANGED)
            return self._render(form)
        if not form.is_valid():
            return self._render(form)
        _save_joining(form=form, by=request.user)
        edit_url = reverse("service:edit", args=[pk])
        self.report_saved(f"Saved the answers for “{form.listing}”.", key=pk, edit_url=edit_url)
        return redirect(self.get_next_url())

    def _build_form(self, data: Any) -> JoiningForm:
        listings = Service.objects.filter(pk=self.kwargs["pk"])
        found = _build_joining_forms(data, listings)
        return found[0] if found else JoiningForm(data, listings.get(), [])

    def _render(self, form: JoiningForm) -> HttpResponse:
        return self.render_to_response(self.get_context_data(form=form, is_in_queue=True))


def show_question(request: HttpRequest, pk: UUID) -> HttpResponse:
    """The queue's keys are those of venues and of listings."""
    view = AccessView.as_view()
    if Service.objects.filter(pk=pk).exists():
        view = permission_required("localoffer.change_service")(_ListingView.as_view())
    response: HttpResponse = view(request, pk=pk)
    return response


@transaction.atomic
def _save_access(*, form: AccessForm, by: AbstractBaseUser) -> None:
    """Write only what the editor changed, as ordinary edits, which later imports do not overwrite."""
    for row in form.rows:
        _save_row(row, form.cleaned_data[row.field.name], by)

    for text in form.other_texts:
        if not text.changed_text:
            continue
        if any(text.cleaned_data.values()):
            text.instance.save_as(by, _REASON)
        else:
            text.instance.delete_as(by, _REASON)

    for listing in form.possible_places:
        _save_type(listing, form.get_chosen_type(listing), by)

    for joining_form in form.joining_forms:
        # The history copies the whole listing, whose type may just have changed.
        joining_form.listing.refresh_from_db()
        _save_joining(form=joining_form, by=by)

    if form.venue.access_read != form.evidence.keys:
        form.venue.access_read = form.evidence.keys
        form.venue.save_as(by, _REASON, update_fields=["access_read"])


def _save_joining(*, form: JoiningForm, by: AbstractBaseUser) -> None:
    """Write the answers that changed, and remember the sentences so that they are not asked about again."""
    listing = form.listing
    changes: dict[str, Any] = {}
    for row in form.rows:
        if row.answer != row.question.saved:
            changes |= _convert_answer(listing, row.question.code, row.answer)
    read = {row.question.code: row.question.keys for row in form.rows}
    if read and read != listing.joining_read:
        changes["joining_read"] = read
    _save_changes(listing, changes, by)


def _save_type(listing: Service, code: str, by: AbstractBaseUser) -> None:
    changes = listing.get_type_changes(code)
    _save_changes(listing, changes, by)
    if topic := build_missing_topic(listing):
        topic.save_as(by, _REASON)


def _save_changes(listing: Service, changes: dict[str, Any], by: AbstractBaseUser) -> None:
    for name, value in changes.items():
        setattr(listing, name, value)
    if changes:
        listing.save_as(by, _REASON, update_fields=list(changes))


def _convert_answer(listing: Service, question: str, answer: tuple[str, ...]) -> dict[str, Any]:
    """Return the listing's values for an answer."""
    if question == REFERRAL:
        return {"referral": list(answer)}
    choice = next(iter(answer), "")
    if question == BOOKING:
        return {"booking": choice}
    return _convert_spaces(listing, choice)


def _convert_spaces(listing: Service, choice: str) -> dict[str, Any]:
    """A known length stays unless the answer says that there is no wait, or that it is not known."""
    old = read_availability(listing)
    new = Availability(note=old.note)
    if choice in (FULL, WAITING_LIST) and (old.weeks or old.words not in ("", WAITING_LIST_TEXT)):
        new = old
    elif choice == WAITING_LIST:
        new = Availability(words=WAITING_LIST_TEXT, note=old.note)
    entered = {"waiting_open": _HAS_SPACES.get(choice), "waiting_weeks": new.weeks, "wait_time": new.text}
    today = settable_clock.today()
    return get_wait_changes(listing, entered, today) | {"waiting_as_of": today if choice else None}


def _save_row(row: Row, answer: str, by: AbstractBaseUser) -> None:
    for text in row.texts:
        fact = text.instance
        if answer != row.saved:
            fact.answer = answer
            fact.checked_on = None  # the confirmation was of the old answer
        if answer != row.saved or text.changed_text:
            fact.save_as(by, _REASON)
