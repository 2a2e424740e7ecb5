"""The page on which a reviewer reads a circulated draft, comments on it and reads the answers."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta
from http import HTTPStatus

from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import get_list_or_404, get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import cache_control, never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from governance.coproduction import selectors
from governance.coproduction.consultations.actions import comments
from governance.coproduction.consultations.forms import ReviewForm
from governance.coproduction.consultations.permissions import can_read_answers, can_review
from governance.coproduction.consultations.public.views import return_late_comment
from governance.coproduction.consultations.screening import get_screening
from governance.coproduction.consultations.selectors import CommentAnswers, list_comment_answers
from governance.coproduction.public import Response, build_responses
from governance.coproduction.sections import split_sections
from governance.core.files import snapshot_html
from governance.core.files.responses import serve_file
from governance.exceptions import ActionError
from governance.models import ConsultationComment, Reviewer
from signpost.inputs.csrf import check_origin
from signpost.private_links import LinkKey

# A forum passes one link round its members, so the link alone shows no comments. This lists the browser's own.
COOKIE = "review_comments"
COOKIE_AGE = timedelta(days=90)
LINK_ENDED = "This link no longer works. Copy your comments and email them to the person who sent it."


@dataclass(frozen=True, slots=True)
class ReviewerAnswers:
    """The answers that one link has been sent, and the published ones that other reviewers have been sent."""

    own: list[Response]
    others: list[Response]
    has_commented: bool
    waiting_count: int
    updating_count: int


def get_answers(reviewer: Reviewer) -> ReviewerAnswers:
    """The caller checks `can_read_answers()`."""
    edition = reviewer.consultation.edition
    rows = list_comment_answers(reviewer.consultation)
    own_rows = [row for row in rows if row.comment.reviewer == reviewer]
    own_ids = {theme.pk for row in own_rows for theme in row.sent}
    other_ids = {theme.pk for row in rows for theme in row.sent} - own_ids
    waiting = [row.comment for row in own_rows if _is_waiting(row)]
    updating = [comment for comment in waiting if comment.answer_sent_on]
    return ReviewerAnswers(
        own=build_responses(selectors.get_themes(edition, with_private=True).filter(pk__in=own_ids)),
        others=build_responses(selectors.get_themes(edition).filter(pk__in=other_ids)),
        has_commented=reviewer.comments.counted().exists(),
        waiting_count=len(waiting) - len(updating),
        updating_count=len(updating),
    )


def _is_waiting(row: CommentAnswers) -> bool:
    is_open = not row.sent and row.comment.status == ConsultationComment.Status.PENDING
    return is_open or bool(row.unsent)


@csrf_exempt
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def review(request: HttpRequest, token: LinkKey) -> HttpResponse:
    reviewer = get_object_or_404(Reviewer, token=token)
    screening = get_screening()
    if is_post := request.method == "POST":
        check_origin(request)
    boxes = (str(text).strip() for name, text in request.POST.items() if name.startswith(ReviewForm.PREFIX))
    unsent = "\n\n".join(filter(None, boxes))
    own = reviewer.comments.counted().filter(pk__in=_get_own_ids(request, token))
    if not can_review(reviewer):
        if unsent:
            return return_late_comment(request, unsent, None, LINK_ENDED)
        return _render_ended(request, reviewer, own)
    markup = snapshot_html.with_images(
        reviewer.consultation.pin, lambda image: reverse("governance:review-file", args=[token, image.sha256])
    )
    sections = split_sections(markup, at_subheadings=True)
    form = ReviewForm(request.POST if is_post else None, sections)
    if form.is_valid():
        data = form.cleaned_data
        try:
            saved = comments.submit_review(reviewer=reviewer, texts=data["texts"], form_id=data["form_id"])
        except ActionError as error:
            form.add_error(None, str(error))
        else:
            return _redirect_to_saved(request, token, saved)
    context = {
        "reviewer": reviewer,
        "consultation": reviewer.consultation,
        "sections": sections,
        "form": form,
        "own": own,
        "answers": get_answers(reviewer) if reviewer.consultation.answers_sent_on else None,
        "received": reviewer.comments.counted().count(),
        "seal": screening.new_spam_token(request),
        "screening": screening.screen(unsent),
    }
    return render(request, "governance/coproduction/consultations/review.html", context)


@cache_control(private=True, max_age=3600)  # or each comment sent would download every picture again
@require_safe
def file(request: HttpRequest, token: str, sha256: str) -> FileResponse:
    reviewer = get_object_or_404(Reviewer, token=token)
    if not can_review(reviewer):
        raise Http404
    return serve_file(get_list_or_404(reviewer.consultation.pin.files, sha256=sha256)[0])


def _render_ended(request: HttpRequest, reviewer: Reviewer, own: Iterable[ConsultationComment]) -> HttpResponse:
    """Show the answers if they have been sent, but never the draft."""
    template = "governance/coproduction/consultations/link_ended.html"
    is_usable = can_read_answers(reviewer)
    context = {"reviewer": reviewer, "own": own, "is_usable": is_usable, "answers": None}
    if is_usable and reviewer.consultation.answers_sent_on:
        return render(request, template, context | {"answers": get_answers(reviewer)})
    return render(request, template, context, status=HTTPStatus.GONE)


def _get_own_ids(request: HttpRequest, token: LinkKey) -> set[int]:
    listed = request.get_signed_cookie(COOKIE, default="", salt=token.as_sent)
    return set(map(int, listed.split("."))) if listed else set()


def _find_flagged(saved: list[ConsultationComment]) -> ConsultationComment | None:
    """Return the first emergency, or else the first comment that a moderator must read."""
    for comment in saved:
        if comment.status == comment.Status.HELD:
            return comment
    for comment in saved:
        if get_screening().has_unread_alert(source=str(comment)):
            return comment
    return None


def _redirect_to_saved(request: HttpRequest, token: LinkKey, saved: list[ConsultationComment]) -> HttpResponse:
    """Return to the reviewer's place in the draft, unless a comment needs the help on its own page."""
    url = request.path
    flagged = _find_flagged(saved)
    pressed = next((comment for comment in saved if str(comment.section) == request.POST.get("send")), saved[-1])
    response = redirect(flagged.get_private_url() if flagged else f"{url}#sent-{pressed.pk}")
    response.set_signed_cookie(
        COOKIE,
        ".".join(map(str, _get_own_ids(request, token) | {comment.pk for comment in saved})),
        salt=token.as_sent,
        max_age=COOKIE_AGE,
        path=url,
        secure=request.is_secure(),
        httponly=True,
        samesite="Lax",
    )
    return response
