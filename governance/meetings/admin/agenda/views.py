"""Views for agenda items."""

from functools import partial

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect
from wagtail.admin import messages

from governance.decisions import sign_off
from governance.decisions.actions import confirm
from governance.decisions.admin import public_heading
from governance.exceptions import ActionError
from governance.meetings.actions import agenda
from governance.meetings.admin.agenda import panel as agenda_item_panel
from governance.meetings.admin.agenda.actions import AgendaItemForm
from governance.meetings.admin.agenda.context import render_item
from governance.meetings.admin.attendance import save_attendance, update_decisions
from governance.meetings.admin.context import get_meeting, get_waiting_submissions, render_meeting
from governance.meetings.admin.progress import Progress
from governance.models import AgendaItem, Person, Terms
from governance.rules import attendance as attendance_rules
from governance.rules import exempt_information, terms_of_reference
from governance.ui.base import action_view, run_action
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_item_url


@action_view
def list_item(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Add an item to the agenda."""
    meeting = get_meeting(pk)
    item_form = AgendaItemForm(request.POST, waiting=get_waiting_submissions(meeting), meeting=meeting)
    if item_form.is_valid():
        add_item = partial(agenda.list_item, meeting=meeting, by=by, **item_form.cleaned_data)
        if item := run_action(request, "Added to the agenda.", add_item):
            # A private item still needs its ground and public title.
            if exempt_information.is_private(item):
                return redirect(get_item_url(item))
            return redirect(get_step_url(meeting, Step.AGENDA))
    return render_meeting(request, pk, Step.AGENDA, new_item=item_form)


@action_view
def write_up(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Save any attendance sent with an item, its time and interests and, if `record` was pressed, its decision.

    If the decision is refused, the rest stays saved and the page is shown again with the clerk's input.
    """
    item = _item(pk)
    is_decided = item.decisions.exists()
    show_again = partial(render_item, request, item.meeting_id, str(pk))
    if "with-attendance" in request.POST and (rows := save_attendance(request, item.meeting, by)):
        item_forms = agenda_item_panel.build_forms(item, data=request.POST)
        return show_again(forms=item_forms.without_validation(), attendance=rows)
    item_forms = agenda_item_panel.build_forms(item, data=request.POST)
    try:
        agenda_item_panel.save_presence(item_forms, by)
        item_forms = agenda_item_panel.build_forms(_item(pk), data=request.POST, presence_is_saved=True)
        if "record" in request.POST:
            agenda_item_panel.record(item_forms, by)
            messages.success(request, f"Decision recorded for item {item.display_number}. {_describe_sign_off(item)}")
            if request.POST["record"] == "next":
                return redirect(_get_next_url(item, by))
            return redirect(get_item_url(item))
        if is_decided:
            update_decisions(request, item.meeting, by)
    except ActionError as error:
        return show_again(forms=item_forms, errors=error.reasons)
    messages.success(request, f"Time and interests saved for item {item.display_number}.")
    if is_decided:
        return redirect(get_item_url(item))
    more = "add-condition" in request.POST
    return show_again(forms=item_forms.without_validation(more=more))


@action_view
def preview_heading(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Return the public heading of an unsaved decision as JSON."""
    item_forms = agenda_item_panel.build_forms(_item(pk), data=request.POST)
    return JsonResponse({"heading": public_heading.preview_heading(item_forms)})


def _get_next_url(item: AgendaItem, by: Person) -> str:
    following = Progress(item.meeting, by).find_item_after(item)
    return following.url if following else get_step_url(item.meeting, Step.DECISIONS)


def _describe_sign_off(item: AgendaItem) -> str:
    """Return a sentence on how the decision is confirmed under the body's terms of reference."""
    body = item.meeting.body
    manner = terms_of_reference.confirmation_method(body, attendance_rules.day_of(item.meeting))
    if manner == Terms.Confirming.SHEET:
        return "Another officer can confirm it from the signed sheet now."
    if missing := confirm.validate_chair_available(body):
        return " ".join(missing)
    if manner == Terms.Confirming.LINK:
        return "Send the chair a confirmation link when you have finished. One link covers the whole meeting."
    if sign_off.count_unrecorded(item):
        return "The chair can confirm it now. They get one email when you have recorded the other items, or tomorrow."
    return "The chair can confirm it now."


def _item(pk: int) -> AgendaItem:
    return get_object_or_404(AgendaItem.objects.select_related("meeting__body", "submission__pin"), pk=pk)
