"""The admin screens for adding, reading and publishing starter pages."""

import time

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_POST
from wagtail.admin import messages
from wagtail.admin.utils import get_valid_next_url_from_request
from wagtail.models import Page

from cms.admin.page_approval import warn_if_no_approver
from cms.launch.starter_pages import actions
from cms.starter import files, outlines, permissions, presenters
from cms.starter.files import LANGUAGE_HELP, StarterFile
from cms.starter.selectors import StarterPage, get_progress
from cms.starter.views import (
    TITLE,
    editors_only,
    get_starter_or_404,
    render_screen,
    report_new_version,
    report_statuses,
)
from search.indexing import outbox
from signpost.pages.approval import is_approval_required

SECONDS_PER_REQUEST = 10


@editors_only
def index(request: HttpRequest) -> HttpResponse:
    progress = get_progress()
    groups: dict[str, list[StarterPage]] = {}
    for starter in progress.pages:
        groups.setdefault(files.get_reading_group(starter.file), []).append(starter)
    tickable = [starter for starter in progress.to_read if not outlines.needs_answers(starter)]
    context = {"groups": groups, "tickable": tickable, "needs_approval": is_approval_required()}
    return render_screen(request, "index", TITLE, progress, **context)


@editors_only
@require_POST
def publish_ticked(request: HttpRequest) -> HttpResponse:
    revision_ids = dict(tick.partition(":")[::2] for tick in request.POST.getlist("ticked"))
    ticked = [starter for starter in get_progress().to_read if str(starter.record.pk) in revision_ids]
    deadline = time.monotonic() + SECONDS_PER_REQUEST
    refusals = []
    with outbox.defer_indexing():
        for starter in ticked:
            try:
                actions.publish(starter, revision_id=revision_ids[str(starter.record.pk)], by=request.user)
            except ValidationError as error:
                refusals.append(f"“{starter.page.draft_title}” is still a draft. {' '.join(error.messages)}")
                continue
            if time.monotonic() >= deadline:
                return _post_again(request, left=len(get_progress().to_read))
    for refusal in refusals:
        messages.error(request, refusal)
    _report_ticked(request, [starter for starter in get_progress().pages if str(starter.record.pk) in revision_ids])
    return redirect("starter:index")


def _report_ticked(request: HttpRequest, ticked: list[StarterPage]) -> None:
    if not ticked:
        messages.error(request, "Tick the pages that you have read.")
    elif sent := [starter for starter in ticked if not starter.is_to_read]:
        report_statuses(request, "Your ticked pages have been saved.", sent)


def _post_again(request: HttpRequest, *, left: int) -> HttpResponse:
    """Have the browser repeat its request, so that a slow server never keeps one open until it times out."""
    return HttpResponseRedirect(f"{request.path}?left={left}", preserve_request=True)


@editors_only
@require_POST
def add(request: HttpRequest) -> HttpResponse:
    actions.add_drafts(get_progress().to_add, by=request.user, max_seconds=SECONDS_PER_REQUEST)
    if remaining := get_progress().to_add:
        return _post_again(request, left=len(remaining))
    actions.add_age_guides()
    messages.success(request, "The starter pages have been added as drafts.")
    return redirect("starter:index")


@editors_only
@require_POST
def add_again(request: HttpRequest) -> HttpResponse:
    for file in get_progress().left_out:
        if file.key != request.POST.get("key"):
            continue
        title = file.fields["title"]
        if actions.add_again(file, by=request.user):
            messages.success(request, f"“{title}” has been added as a draft.")
        else:
            _report_not_added(request, file)
    return redirect("starter:index")


def _report_not_added(request: HttpRequest, file: StarterFile) -> None:
    base = actions.find_base_page(file)
    buttons = []
    if base and (clash := actions.find_clash(file, base)):
        reason = _describe_clash(file, clash)
        buttons.append(messages.button(reverse("wagtailadmin_pages:edit", args=[clash.pk]), "Edit that page"))
    elif file.kind == "translations":
        reason = "Add the English page, “Help in your language”, first."
    else:
        reason = "Its parent page is missing. Add that page first."
    messages.error(request, f"“{file.fields['title']}” was not added. {reason}", buttons=buttons)


def _describe_clash(file: StarterFile, clash: Page) -> str:
    page = f"Your page “{clash.draft_title}”"
    if file.kind == "translations":
        return f"{page} is already the version in that language. Keep your page, or delete it and try again."
    if clash.slug == file.name:
        return f"{page} already has the web address “{clash.slug}”. Keep your page, or change its web address and try again."
    return f"{page} already covers the same topic. Keep your page, or change its topic and try again."


@editors_only
def review(request: HttpRequest, pk: int) -> HttpResponse:
    progress = get_progress()
    starter = get_starter_or_404(progress, pk)
    following = progress.get_next(starter)
    next_url = following.review_url if following else reverse("starter:index")
    if request.method == "POST":
        return _publish(request, starter, next_url)
    return render_screen(
        request,
        "review",
        starter.page.draft_title,
        progress,
        starter=starter,
        next_url=next_url,
        needs_answers=outlines.needs_answers(starter),
        prompts=presenters.get_prompts(starter),
        needs_approval=permissions.needs_approval(starter.page),
        translations=progress.translations if starter.file.key == LANGUAGE_HELP else [],
    )


def _publish(request: HttpRequest, starter: StarterPage, next_url: str) -> HttpResponse:
    replaces_live_text = starter.page.live and starter.page.has_unpublished_changes
    try:
        actions.publish(starter, revision_id=request.POST.get("revision", ""), by=request.user)
    except ValidationError as error:
        messages.error(request, " ".join(error.messages))
        return redirect(starter.review_url)
    warn_if_no_approver(request, starter.page)
    if replaces_live_text:
        report_new_version(request, starter)
        return redirect(next_url)
    return redirect(f"{next_url}?done={starter.record.pk}")


@editors_only
@require_POST
def undo(request: HttpRequest, pk: int) -> HttpResponse:
    starter = get_starter_or_404(get_progress(), pk)
    actions.return_to_draft(starter, by=request.user)
    messages.success(request, f"“{starter.page.draft_title}” is a draft again.")
    return redirect(starter.review_url)


def return_after_edit(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Go back to the starter screen after "Save draft" too. Wagtail only does so after publishing."""
    next_url = get_valid_next_url_from_request(request)
    is_autosave = not request.accepts("text/html")
    if is_autosave or not next_url.startswith(reverse("starter:index")):
        return None
    return HttpResponseRedirect(next_url)
