"""Have your say: consultations, the comment form and published results."""

from http import HTTPStatus

from django.core.paginator import Paginator
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from governance.coproduction.consultations import selectors
from governance.coproduction.consultations.actions import comments
from governance.coproduction.consultations.forms import AgreementForm, CommentForm
from governance.coproduction.consultations.screening import get_screening
from governance.coproduction.consultations.selectors import count_agreement, count_comments_by_group
from governance.coproduction.public import build_responses
from governance.coproduction.sections import Section, section_headings, select_for_agreement, split_sections
from governance.core.files import snapshot_html
from governance.core.files.responses import serve_file
from governance.models import Consultation, ConsultationComment
from governance.ui.public.pages import Content, public_page, render_content
from signpost.inputs.csrf import check_origin

COMMENTS_PER_PAGE = 50


@public_page()
def index() -> Content:
    consultations = list(Consultation.objects.public())
    context = {
        "open": [consultation for consultation in reversed(consultations) if consultation.is_open],
        "closed": [consultation for consultation in consultations if not consultation.is_open],
    }
    return render_content("governance/coproduction/consultations/index.html", context)


@public_page()
def detail(pk: int) -> Content:
    consultation = _get_consultation(pk)
    context = {"consultation": consultation, "sections": _get_sections(consultation)}
    return render_content("governance/coproduction/consultations/consultation.html", context)


@require_safe
def file(request: HttpRequest, pk: int, sha256: str, name: str) -> FileResponse:
    for attachment in _get_consultation(pk).pin.files.filter(sha256=sha256):
        if attachment.name == name:
            return serve_file(attachment)
    raise Http404


@public_page("page")
def results(pk: int, **query: str) -> Content:
    consultation = _get_consultation(pk)
    if not consultation.results_published_on:
        raise Http404
    approved = consultation.comments.approved().order_by("section", "pk").only("consultation", "section", "public_text")
    context = {
        "consultation": consultation,
        "counts": selectors.count_comments(consultation),
        "by_group": count_comments_by_group(consultation),
        "agreement": count_agreement(consultation),
        "responses": build_responses(selectors.tagged_themes(consultation)),
        "comments": Paginator(approved, COMMENTS_PER_PAGE).get_page(query.get("page")),
        "page_url": "?page={}#comments".format,
        "headings": section_headings(consultation.pin),
    }
    return render_content("governance/coproduction/consultations/results.html", context)


@csrf_exempt
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def comment(request: HttpRequest, pk: int) -> HttpResponse:
    screening = get_screening()
    if request.method == "POST":
        check_origin(request)
        if not (target := Consultation.objects.public().filter(pk=pk).first()) or not target.is_open:
            return return_late_comment(request, request.POST.get("text", ""), target)
    consultation = _get_consultation(pk)
    if not consultation.is_open:
        return redirect(consultation)
    headings = section_headings(consultation.pin)
    form = CommentForm(request, headings)
    if form.is_valid():
        section = form.cleaned_data["section"]
        text = form.cleaned_data["text"]
        token = screening.record_submission(request, f"{section}\n{text}")
        saved = comments.submit_comment(
            consultation=consultation,
            section=section,
            text=text,
            token=token,
            respondent=form.cleaned_data["respondent"],
        )
        return redirect(saved.get_private_url())
    text = request.POST.get("text", "")
    context = {
        "consultation": consultation,
        "form": form,
        "selected": request.POST.get("section", request.GET.get("section", "0")),
        "text": text,
        "seal": screening.new_spam_token(request),
        "screening": screening.screen(text),
    }
    return render(request, "governance/coproduction/consultations/comment_form.html", context)


@csrf_exempt
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def agreement(request: HttpRequest, pk: int) -> HttpResponse:
    """Ask whether the visitor agrees with each section, or with the whole draft if it has no headings."""
    consultation = _get_consultation(pk)
    screening = get_screening()
    if not consultation.asks_agreement:
        raise Http404
    if request.method == "POST":
        check_origin(request)
    sections = select_for_agreement(_get_sections(consultation))
    form = AgreementForm(request, sections)
    if consultation.is_open and form.is_valid():
        comments.submit_response(
            consultation=consultation,
            respondent=form.cleaned_data["respondent"],
            answers=form.cleaned_data["answers"],
            token=screening.record_submission(request, ""),
        )
        return redirect(f"{request.path}?sent=1")
    context = {
        "consultation": consultation,
        "form": form,
        "sections": sections,
        "seal": screening.new_spam_token(request),
        "is_sent": "sent" in request.GET,
    }
    return render(request, "governance/coproduction/consultations/agreement.html", context)


@csrf_exempt
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def own_comment(request: HttpRequest, token: str) -> HttpResponse:
    """Show the writer their comment. A POST withdraws it."""
    own = get_object_or_404(ConsultationComment, token=token)
    if request.method == "POST":
        check_origin(request)
        comments.withdraw_comment(comment=own)
        return redirect(own.get_private_url())
    context = {
        "comment": own,
        "consultation": Consultation.objects.public().filter(pk=own.consultation_id).first(),
        "screening": get_screening().screen(own.text),
        "is_unread": get_screening().has_unread_alert(source=str(own)),
    }
    return render(request, "governance/coproduction/consultations/own_comment.html", context)


def return_late_comment(
    request: HttpRequest, text: str, consultation: Consultation | None, error: str = comments.NOT_OPEN
) -> HttpResponse:
    """Give the text back. It cannot be sent again, so any alert about it is raised now."""
    screening = get_screening()
    text = text.replace("\x00", "")
    screened = screening.screen(text)
    is_reported = bool(screened.flag_reason) and not screening.spam_errors(request)
    if is_reported:
        screening.record_submission(request, text)
        screening.raise_alert(text=text, source="Comment sent after a consultation closed", screened=screened)
    errors = comments.validate_open(consultation=consultation) if consultation else [error]
    context = {
        "consultation": consultation,
        "errors": errors,
        "text": text,
        "screening": screened,
        "is_reported": is_reported,
    }
    status = HTTPStatus.OK if consultation else HTTPStatus.NOT_FOUND
    return render(request, "governance/coproduction/consultations/closed.html", context, status=status)


def _get_consultation(pk: int) -> Consultation:
    return get_object_or_404(Consultation.objects.public().select_related("pin", "edition"), pk=pk)


def _get_sections(consultation: Consultation) -> list[Section]:
    markup = snapshot_html.with_images(
        consultation.pin,
        lambda image: reverse("governance:consultation-file", args=[consultation.pk, image.sha256, image.name]),
    )
    return split_sections(markup)
