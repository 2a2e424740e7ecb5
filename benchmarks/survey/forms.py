"""Submit the commonest forms. Each function prepares any record that its form needs, so it can be run again."""

import sys
from collections.abc import Callable
from dataclasses import dataclass
from http import HTTPStatus
from itertools import count
from unittest.mock import patch
from urllib.parse import urljoin

from django.db.models import QuerySet
from django.urls import reverse

from benchmarks.support.costs import Cost
from benchmarks.support.forms import press_button
from benchmarks.support.measuring import (
    PROVIDER,
    VISITOR,
    change_every_table,
    open_page,
    post_form,
    record_statements,
)
from benchmarks.support.wsgi_requests import Response
from cms.launch.demo.localoffer.providers import LISTING
from governance.meetings.actions import agenda
from governance.models import Decision, Meeting, Person, ProgressUpdate
from governance.plan import selectors as plan_selectors
from governance.states import MeetingState, Outcome
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_item_url
from localoffer.lib import antispam
from localoffer.models import Comment, Confirmation, GuidePage, Service
from localoffer.models.feedback import Theme
from localoffer.shortlist import cookie as shortlist_cookie

BOARD = "SEND and AP Partnership Board"
GUIDE = "ask-for-an-ehc-needs-assessment"
REASON = "It cannot wait for the next meeting."

_numbers = count(1)


@dataclass(frozen=True, slots=True)
class Form:
    """A form, who fills it in and what they type. `is_saved` is needed because a refusal can also redirect."""

    role: str
    url: str
    button: str
    typed: dict[str, str]
    is_saved: Callable[[Response], bool]


def save_to_my_list() -> Form:
    def has_cookie(response: Response) -> bool:
        return f"{shortlist_cookie.COOKIE}=" in response.headers.get("Set-Cookie", "")

    return Form(VISITOR, _get_listing().get_absolute_url(), "My list", {}, has_cookie)


def send_comment() -> Form:
    typed = {"theme": Theme.values[0], "words": _make_text()}
    return Form(VISITOR, reverse("localoffer:new-comment"), "Send your comment", typed, _adds_to(Comment.objects.all()))


def confirm_listing() -> Form:
    listing = _get_listing()
    url = reverse("localoffer:provider-confirm", args=[listing.slug])
    return Form(PROVIDER, url, "Still correct", {}, _adds_to(Confirmation.objects.filter(service=listing)))


def send_change_request() -> Form:
    listing = _get_listing()
    draft_url = reverse("localoffer:provider-change-page", args=[listing.slug, "about"])
    _submit(Form(PROVIDER, draft_url, "Save", {"description": _make_text()}, _adds_to(listing.patches.all())))
    url = reverse("localoffer:provider-check", args=[listing.slug])
    return Form(PROVIDER, url, "Send", {}, _adds_to(listing.patches.sent()))


def accept_change_request() -> Form:
    _submit(send_change_request())
    change = _get_listing().patches.latest("pk")
    accepted = Service.objects.filter(description=change.rows.get(key="description").proposed)
    return Form("moderator", reverse("changes:detail", args=[change.pk]), "Accept all", {}, _adds_to(accepted))


def save_listing() -> Form:
    text = _make_text()
    url = reverse("service:edit", args=[_get_listing().pk])
    return Form("editor", url, "Save", {"description": text}, _adds_to(Service.objects.filter(description=text)))


def publish_guide() -> Form:
    text = _make_text()
    url = reverse("wagtailadmin_pages:edit", args=[GuidePage.objects.in_english().get(slug=GUIDE).pk])
    return Form("editor", url, "Publish", {"summary": text}, _adds_to(GuidePage.objects.live().filter(summary=text)))


def add_agenda_item() -> Form:
    meeting = _get_meeting(MeetingState.PUBLISHED)
    typed = {"title": _make_text(), "urgent_reason": REASON}
    return Form("clerk", get_step_url(meeting, Step.AGENDA), "Add to agenda", typed, _adds_to(meeting.items.all()))


def record_decision() -> Form:
    clerk = Person.objects.get(user__email="clerk@example.org")
    meeting = _get_meeting(MeetingState.HELD)
    item = agenda.list_item(meeting=meeting, title=_make_text(), urgent_reason=REASON, by=clerk)
    prefix = f"item-{item.pk}"
    typed = {f"{prefix}-outcome": Outcome.APPROVED, f"{prefix}-wording": _make_text()}
    recorded = Decision.records.filter(agenda_item=item)
    return Form("clerk", get_item_url(item), "Save and finish", typed, _adds_to(recorded))


def update_progress() -> Form:
    action = plan_selectors.actions().filter(priority__year=plan_selectors.current_year()).earliest("pk")
    typed = {"status": "green", "text": _make_text()}
    url = reverse("plan_admin:update", args=[action.pk])
    return Form("lead", url, "Publish update", typed, _adds_to(ProgressUpdate.objects.filter(action=action)))


PUBLIC_FORMS = {
    "form: a family saves to My list": save_to_my_list,
    "form: a family sends a comment": send_comment,
    "form: a provider confirms a listing": confirm_listing,
    "form: a provider sends a change request": send_change_request,
}
STAFF_FORMS = {
    "form: a moderator accepts a change request": accept_change_request,
    "form: an editor saves a listing": save_listing,
    "form: an editor publishes a guide": publish_guide,
    "form: a clerk adds an agenda item": add_agenda_item,
    "form: a clerk records a decision": record_decision,
    "form: a lead officer updates an action's progress": update_progress,
}
FORMS = PUBLIC_FORMS | STAFF_FORMS


def list_forms() -> dict[str, bool]:
    """Return whether each form is for staff, by its name."""
    return {name: name in STAFF_FORMS for name in FORMS}


# Nobody fills in forms as fast or as often as a benchmark.
@patch.multiple(antispam, MIN_AGE_SECONDS=0, MAX_PER_HOUR=sys.maxsize)
def measure_form(name: str, is_after_edit: bool) -> Cost:
    """Return the cost of the POST alone. The pages before and after it have their own rows."""
    try:
        return _submit(FORMS[name](), is_after_edit)
    except Exception as failure:  # noqa: BLE001 (it is reported, and the other forms are still sent)
        return Cost(0, 0, repr(failure))


def _submit(form: Form, is_after_edit: bool = False) -> Cost:
    action, values = press_button(open_page(form.role, form.url).body.decode(), form.button)
    if missing := form.typed.keys() - values.keys():
        raise LookupError(f"{form.url} has no {', '.join(missing)} field.")
    if is_after_edit:
        change_every_table()
    with record_statements() as statements:
        response = post_form(form.role, urljoin(form.url, action), values | form.typed)
    if response.status != HTTPStatus.FOUND or not form.is_saved(response):
        raise RuntimeError(f"{form.url} did not save, and gave status {response.status}.")
    return Cost(response.milliseconds, len(statements))


def _adds_to(rows: QuerySet) -> Callable[[Response], bool]:
    before = rows.count()
    return lambda response: rows.count() > before


def _get_listing() -> Service:
    return Service.objects.get(name=LISTING)


def _get_meeting(state: MeetingState) -> Meeting:
    return Meeting.objects.filter(body__name=BOARD, state=state).latest("starts_at")


def _make_text() -> str:
    """Return a new sentence each time, so that every submission is a change."""
    return f"Families told us that the sessions help, so there will be more of them ({next(_numbers)})."
