"""Bodies, meetings, papers and the forward plan, for anyone."""

from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_safe

from governance.coproduction import selectors as coproduction_selectors
from governance.documents import implications
from governance.forward_plan import selectors as forward_plan_selectors
from governance.meetings import papers
from governance.models import Body, Meeting, Paper
from governance.public.presenters import body as body_presenters
from governance.public.presenters import decision_list, meeting_list
from governance.public.presenters import meeting as meeting_presenters
from governance.public.views.documents import served


@require_safe
def bodies(request: HttpRequest) -> HttpResponse:
    return render(request, "governance/bodies/index.html", {"bodies": body_presenters.bodies()})


@require_safe
def body(request: HttpRequest, slug: str) -> HttpResponse:
    """A body at its address; one that it had before leads there."""
    found = Body.objects.filter(slug=slug).first()
    if found is None:
        before = Body.history.filter(slug=slug).order_by("-history_id").values("id")[:1]
        return redirect("governance:body", slug=get_object_or_404(Body, pk__in=before).slug, permanent=True)
    return render(request, "governance/bodies/body.html", {"page": body_presenters.read(found)})


@require_safe
def meetings(request: HttpRequest) -> HttpResponse:
    return render(request, "governance/meetings/index.html", {"found": meeting_list.page(request.GET)})


@require_safe
def meeting(request: HttpRequest, pk: int) -> HttpResponse:
    found = get_object_or_404(Meeting.objects.select_related("body", "continued_as__body"), pk=pk)
    return render(request, "governance/meetings/meeting.html", {"page": meeting_presenters.read(found)})


@require_safe
def paper(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """A paper as it was published, with what it is for and what became of it."""
    found = _public(pk, number)
    means = implications.before_meeting(found.meeting, found.pin.edition) if found.pin else []
    submission = found.agenda_item.submission if found.pin and found.agenda_item else None
    decisions = decision_list.public_decisions().filter(agenda_item=found.agenda_item_id)
    # What is confirmed comes before a draft.
    decision = min(decisions, key=lambda each: not each.is_settled, default=None)
    context = {
        "paper": found,
        "file": papers.public_file(found),
        "implications": means,
        "engagement_gap": coproduction_selectors.get_gap(submission) if submission else None,
        "has_coproduction": found.pin and coproduction_selectors.has_public_record(found.pin.edition),
        "difference": papers.difference(found),
        "standing": papers.status_label(found) if decision is None else "",
        "decision": decision,
    }
    return render(request, "governance/meetings/paper.html", context)


@require_safe
def paper_file(request: HttpRequest, pk: int, number: int, name: str) -> FileResponse:
    """The file of a paper, byte for byte."""
    file = _public(pk, number).file
    if file is None or file.name != name:
        raise Http404
    return served(file)


@require_safe
def plan(request: HttpRequest) -> HttpResponse:
    return render(request, "governance/forward_plan/index.html", {"plan": forward_plan_selectors.get_forward_plan()})


def _public(meeting: int, number: int) -> Paper:
    chosen = Paper.objects.public().select_related(
        "agenda_item", "meeting__body", "pin__edition__document", "file", "replaces"
    )
    return get_object_or_404(chosen, meeting=meeting, number=number)
