"""Check times: the queue of imported sessions whose days and times need an editor.

Check access shares its index and URLs.
"""

from collections.abc import Iterator
from copy import copy
from functools import cached_property
from itertools import zip_longest
from typing import Any

from django import forms
from django.contrib.auth.base_user import AbstractBaseUser
from django.core.paginator import Paginator
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.loader import render_to_string
from django.urls import URLPattern, path, reverse
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.auth import permission_required
from wagtail.admin.viewsets.base import ViewSet

from localoffer.exceptions import ActionError
from localoffer.imports.admin.clubs import find_clubs, list_possible_clubs
from localoffer.imports.formats.oruk.parts import map_sessions
from localoffer.imports.formats.stated_dates import CHECK_DATES
from localoffer.imports.types import Values
from localoffer.imports.writer.time_answers import derive_session_id, get_imported_values
from localoffer.lib.tokens import digest
from localoffer.listings.admin.bulk_actions import report_change
from localoffer.listings.admin.check_access import show_question
from localoffer.listings.admin.queues import ACCESS, INDEX_TITLE, TIMES, QuestionView
from localoffer.listings.diff import field_values, format_schedules
from localoffer.listings.edits.actions import set_field
from localoffer.listings.edits.undo_log import parse_values
from localoffer.listings.facets import get_schedules
from localoffer.listings.provenance import TIMES_CHECKED, get_unpublished_cells
from localoffer.models import Kind, Schedule, Season, Service
from localoffer.models.schedules import Purpose
from localoffer.models.services.choices import PLACE
from localoffer.models.services.time_checks import NO_DATES, get_quotes, remove_words, serialize_session
from localoffer.schedules.admin.sessions import SessionForm, present_preview
from localoffer.schedules.descriptions import describe_pattern
from localoffer.schedules.opening_hours import select_sessions
from localoffer.schedules.yearly_limits import LIMIT_FIELDS
from localoffer.ui.views import BaseAdminView
from localoffer.whats_on.visibility import get_visibility
from localoffer.when.disagreements import find_unused_restrictions
from localoffer.when.reader import read_when
from localoffer.when.types import Reading

_MAX_SESSIONS = 50
_PAGE_SIZE = 50


class Question:
    """`sessions` holds the unsure session, or all those that answer it."""

    def __init__(self, session: Schedule) -> None:
        self.stored = session.question
        self.venue = session.service_at_location
        self.listing: Service = session.service or self.venue.service
        siblings = Schedule.objects.filter(service=session.service, service_at_location=self.venue)
        self.sessions = [session]
        if not session.is_unsure:
            self.sessions = [sibling for sibling in siblings.filter(is_unsure=False) if sibling.question == self.stored]

    @property
    def is_answered(self) -> bool:
        return not self.sessions[0].is_unsure

    @property
    def is_extra(self) -> bool:
        """Whether it offers a session from an unpublished note."""
        return "is_extra" in self.stored

    @cached_property
    def unused_restrictions(self) -> list[str]:
        """The phrases, such as “not at Christmas”, that make the best guess wrong as it is."""
        if self.sessions[0].has_set_times:
            return []
        guesses = [field_values(session) for session in self.suggest_sessions()]
        return find_unused_restrictions([self.stored["words"], *get_quotes(self.stored)], guesses)

    @cached_property
    def missing_details(self) -> list[str]:
        """The details that the source does not give, and without which the guess has no dates."""
        missing = [detail for session in self.suggest_sessions() for detail in _find_missing_details(session)]
        return list(dict.fromkeys(missing))

    @property
    def is_unexplained(self) -> bool:
        """Whether it was stored with no reason or guess. Its words may then not be the source's own."""
        return not self.stored["reason"]

    @property
    def reason(self) -> str:
        if self.is_unexplained:
            return ". ".join(("An earlier import gave it no dates", *self._reading.doubts)) + "."
        return str(self.stored["reason"])

    @property
    def words(self) -> str:
        """The source's times, without the caution that Signpost adds for families."""
        if self.is_extra:
            return str(self.stored["words"])
        session = self.build_undated()
        if self.is_unexplained:
            return format_schedules([session])
        return session.description.replace(f"{CHECK_DATES}.", "")

    @property
    def other_columns(self) -> dict[str, str]:
        """The row's unpublished cells by heading, which often hold the answer."""
        return get_unpublished_cells(self.listing.extra)

    @property
    def version(self) -> str:
        return digest([field_values(session) for session in self.sessions])

    def build_undated(self) -> Schedule:
        """Return an unsaved session with the times and words that were imported."""
        session = copy(self.sessions[0])
        session.pk = None
        if session.has_set_times:
            imported = get_imported_values(self.stored)
            for name in (*NO_DATES, *LIMIT_FIELDS, "valid_to", "season", "description"):
                setattr(session, name, imported[name])
        return session

    def build_no_set_times(self) -> list[Schedule]:
        """Return the answer that adds no dates. An extra session has no public words to keep."""
        return [] if self.is_extra else [self.build_undated()]

    def build_session(self, guess: Values) -> Schedule:
        """Return an unsaved session with the guess in place of the words. It keeps details such as ages and price."""
        session = self.build_undated()
        notes = [session.description, guess.get("description", "")]
        defaults = field_values(Schedule())
        for name, value in parse_values(Schedule, serialize_session(guess)).items():
            if value != defaults[name]:
                setattr(session, name, value)
        lines = [line for note in notes for line in remove_words(note, self.stored["words"]).splitlines()]
        session.description = "\n".join(dict.fromkeys(lines))
        return session

    def suggest_sessions(self) -> list[Schedule]:
        """Return the sessions to fill the form with: the last answer, the best guess or a blank one."""
        if self.sessions[0].has_set_times:
            return [copy(session) for session in self.sessions]
        guesses = self.stored["guesses"]
        if self.is_unexplained:
            guesses = map_sessions(self._reading.sessions, self.listing.pk)
        if self.listing.is_place_to_go and get_quotes(self.stored):
            # What else a place says about the holidays is usually about its events, and not about when it is open.
            guesses = [guess | {"season": Season.ALL_YEAR} for guess in guesses]
        suggested = [self.build_session(guess) for guess in guesses or [{}]]
        if self.listing.is_place_to_go:
            self._suggest_purposes([session for session in suggested if session.opens_at])
        return suggested

    def _suggest_purposes(self, suggested: list[Schedule]) -> None:
        sessions = select_sessions([*suggested, *get_schedules(self.listing)])
        for row in suggested:
            row.purpose = Purpose.SESSION if self.is_extra or row in sessions else Purpose.OPENING_HOURS

    @cached_property
    def _reading(self) -> Reading:
        words = self.stored["words"].replace(CHECK_DATES, "")
        return read_when(describe_pattern(self.build_undated()), words)


def _find_missing_details(session: Schedule) -> Iterator[str]:
    has_first_day = session.dtstart or session.valid_from
    if not (has_first_day or session.byday or session.bymonthday):
        yield "the days or a date"
    if not has_first_day and session.interval > 1:
        yield "the date of the first session"
    if not session.opens_at:
        yield "a start time"


class _AnswerForm(SessionForm):
    def __init__(self, *args: Any, is_incomplete: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.is_incomplete = is_incomplete

    @property
    def with_preview(self) -> str:
        return render_to_string("localoffer/admin/schedules/session.html", {"form": self, **present_preview(self)})

    @property
    def needs_first_date(self) -> bool:
        return self.instance.interval > 1 and not (self.instance.dtstart or self.instance.valid_from)

    @property
    def has_option_errors(self) -> bool:
        return self.is_incomplete or self.needs_first_date or super().has_option_errors


class _BaseAnswerFormSet(forms.BaseFormSet):
    def __init__(self, data: Any, question: Question) -> None:
        self.question = question
        self.suggested = question.suggest_sessions()
        super().__init__(data, initial=[{} for _ in self.suggested], prefix="sessions")

    def get_form_kwargs(self, index: int | None) -> dict[str, Any]:
        if index is not None and index < len(self.suggested):
            return {"instance": self.suggested[index], "is_incomplete": bool(self.question.unused_restrictions)}
        return {"instance": self.question.build_session({})}

    @property
    def sessions(self) -> list[Schedule]:
        added = [form for form in self.extra_forms if form.has_changed()]
        return [form.instance for form in (*self.initial_forms, *added) if not form.cleaned_data.get("DELETE")]

    def clean(self) -> None:
        if any(self.errors):
            return
        if not self.sessions or not all(session.has_set_times for session in self.sessions):
            message = "Enter the days and a start time for each session, or select “No set times”."
            raise forms.ValidationError(message, code="times_required")
        if self.question.unused_restrictions and not (self.has_changed() or "dates-are-right" in self.data):
            message = "Change the dates to fit the source’s words, or tick that they are right."
            raise forms.ValidationError(message, code="restriction_unused")


AnswerFormSet: Any = forms.formset_factory(
    _AnswerForm, _BaseAnswerFormSet, extra=0, can_delete=True, max_num=_MAX_SESSIONS, validate_max=True
)


@transaction.atomic
def _save_answer(*, question: Question, sessions: list[Schedule], by: AbstractBaseUser) -> None:
    """Replace the question's sessions, reusing their rows."""
    reason = TIMES_CHECKED
    if question.is_unexplained:
        # An import cannot tell whether the words have changed, so the answer needs the protection of an ordinary edit.
        reason = "Times entered"
    for position, (stored, session) in enumerate(zip_longest(question.sessions, sessions)):
        if session is None:
            stored.delete_as(by, reason)
            continue
        session.pk = stored.pk if stored else None
        session.oruk_id = stored.oruk_id if stored else derive_session_id(question.stored, position)
        session.is_unsure = False
        session.save_as(by, reason)


class _IndexView(BaseAdminView, TemplateView):
    page_title = INDEX_TITLE
    header_icon = "time"
    template_name = "localoffer/admin/imports/check_times/index.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        answered = Schedule.objects.filter(time_check__isnull=False, is_unsure=False)
        answered = answered.select_related("service", "service_at_location__service").order_by("-pk")
        page = Paginator(answered, _PAGE_SIZE).get_page(self.request.GET.get("p"))
        answers = [(session, format_schedules([session])) for session in page]
        clubs = find_clubs()
        return super().get_context_data(
            clubs=clubs, possible_clubs=list_possible_clubs(clubs), page=page, answers=answers, **kwargs
        )

    def post(self, request: Any) -> HttpResponse:
        ticked = request.POST.getlist("listings")
        ids = [listing.pk for listing in list_possible_clubs(find_clubs()) if str(listing.pk) in ticked]
        if not ids:
            messages.error(request, "Select at least one listing.")
            return redirect(request.path)
        code = PLACE if "place" in request.POST else Kind.ACTIVITY
        try:
            report_change(request, set_field(service_ids=ids, name="kind", value=code, by=request.user))
        except ActionError as error:
            messages.error(request, str(error))
        return redirect(request.path)


class _QuestionView(QuestionView):
    queue = TIMES
    template_name = "localoffer/admin/imports/check_times/question.html"

    @cached_property
    def question(self) -> Question:
        return Question(get_object_or_404(Schedule, pk=self.kwargs["pk"], time_check__isnull=False))

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        if "formset" not in kwargs:
            kwargs["formset"] = AnswerFormSet(None, self.question)
        return super().get_context_data(question=self.question, **kwargs)

    @transaction.atomic
    def post(self, request: Any, pk: int) -> HttpResponse:
        is_asked = Schedule.objects.select_for_update().filter(pk=pk, time_check__isnull=False).first()
        if not is_asked or request.POST.get("version") != self.question.version:
            messages.error(request, "These times changed after you opened the page, so your answer was not saved.")
            return redirect(request.path if is_asked else self.get_next_url())
        if "no-set-times" in request.POST:
            sessions = self.question.build_no_set_times()
        else:
            formset = AnswerFormSet(request.POST, self.question)
            if not formset.is_valid():
                return self.render_to_response(self.get_context_data(formset=formset))
            sessions = formset.sessions
        _save_answer(question=self.question, sessions=sessions, by=request.user)
        self._report_saved(sessions)
        return redirect(self.get_next_url())

    def _report_saved(self, sessions: list[Schedule]) -> None:
        listing = self.question.listing
        if not sessions:
            messages.success(self.request, f"No session was added to “{listing}”.")
            return
        visibility = get_visibility(listing)
        times = format_schedules(sessions).rstrip(".")
        edit_url = reverse("service:edit", args=[listing.pk])
        self.report_saved(f"Saved “{listing}”: {times}. {visibility.label}", key=sessions[0].pk, edit_url=edit_url)


class CheckTimesViewSet(ViewSet):
    name = "check_times"
    url_prefix = "check-times"

    def get_urlpatterns(self) -> list[URLPattern]:
        for_editors = permission_required(TIMES.permission)
        for_venue_editors = permission_required(ACCESS.permission)
        return [
            path("", for_editors(_IndexView.as_view()), name="index"),
            path("start/", for_editors(TIMES.start), name="start"),
            path("listing/<uuid:listing_id>/", for_editors(TIMES.start), name="listing"),
            path("<int:pk>/", for_editors(_QuestionView.as_view()), name="question"),
            path("access/", for_venue_editors(ACCESS.start), name="start_access"),
            path("access/<uuid:pk>/", for_venue_editors(show_question), name="access"),
        ]
