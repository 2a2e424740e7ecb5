"""Provider views: sign in and keep a listing up to date."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.conf import settings
from django.contrib.auth.decorators import login_not_required
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from localoffer.exceptions import ActionError
from localoffer.listings.link_checker import get_broken_links
from localoffer.listings.presenters.listing import present_listing
from localoffer.listings.presenters.waits import WaitText
from localoffer.models import Flag, PatchRow, Provider, RowState, Service
from localoffer.providers import auth, editable_fields, quick_updates
from localoffer.providers.access_questions import AccessQuestions
from localoffer.providers.actions import changes
from localoffer.providers.forms.change import PageForm, get_page_fields
from localoffer.providers.forms.claim import EmailForm
from localoffer.providers.preview import preview_page
from localoffer.reviews.actions.confirm import has_own_access, validate_confirmation
from localoffer.reviews.actions.flag import flag
from localoffer.reviews.forms import ROLES
from localoffer.schedules.school_calendar import school_calendar
from localoffer.usage.selectors import list_listing_views
from signpost import settable_clock
from signpost.comparison.word_diff import Piece, diff_words
from signpost.inputs.csrf import check_origin, require_same_origin

PAGES = dict(editable_fields.PAGES)


def same_origin_on_post(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Apply the same-origin check to POST requests only."""

    @csrf_exempt
    @wraps(view)
    def wrapper(request: HttpRequest, **kwargs: Any) -> HttpResponse:
        if request.method == "POST":
            check_origin(request)
        return view(request, **kwargs)

    return wrapper


def provider_required(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Call a view with a signed-in provider who has accepted the terms, and their listing with its parts.

    An ActionError, such as for a listing that has just been suspended, redirects to the listing's overview.
    """

    @never_cache
    @same_origin_on_post
    @wraps(view)
    def wrapper(request: HttpRequest, slug: str, **kwargs: Any) -> HttpResponse:
        provider = auth.get_provider(request)
        if provider is None:
            return redirect("localoffer:providers")
        if provider.terms_accepted_on is None:
            return redirect("localoffer:provider-terms")
        key = get_object_or_404(provider.listings(), slug=slug).pk
        try:
            return view(request, provider, editable_fields.load_listing(key), **kwargs)
        except ActionError:
            return redirect("localoffer:provider-listing", slug=slug)

    return wrapper


# Signing in


@require_safe
@never_cache
def landing_page(request: HttpRequest) -> HttpResponse:
    """Show the provider's listings, or the sign-in page."""
    provider = auth.get_provider(request)
    if provider is None:
        return render(request, "localoffer/providers/front.html", {"form": EmailForm()})
    if provider.terms_accepted_on is None:
        return redirect("localoffer:provider-terms")
    waiting = set(Service.objects.with_pending_change().values_list("pk", flat=True))
    drafts = set(provider.patches.filter(sent_at=None).values_list("service", flat=True))
    listings = provider.listings().select_related("organization").order_by("organization__name", "name", "pk")
    context = {
        "provider": provider,
        "listings": listings,
        "waiting": waiting,
        "drafts": drafts,
        "today": settable_clock.today(),
    }
    context["claims"] = provider.claims.waiting().filter(is_new=True)
    return render(request, "localoffer/providers/listings.html", context)


@login_not_required
@require_POST
@never_cache
@require_same_origin
def request_link(request: HttpRequest) -> HttpResponse:
    form = EmailForm(request.POST)
    if form.is_valid() and not settings.CAN_SEND_EMAIL:
        message = "Email is not set up on this website, so we cannot send you a link. Contact us to update a listing."
        form.add_error("email", ValidationError(message, code="email_not_set_up"))
    if not form.is_valid():
        return render(request, "localoffer/providers/front.html", {"form": form})
    auth.send_link(form.cleaned_data["email"])
    return redirect("localoffer:provider-link-sent")


@require_safe
@never_cache
def link_sent(request: HttpRequest) -> HttpResponse:
    return render(request, "localoffer/providers/link_sent.html")


@login_not_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
@same_origin_on_post
def sign_in(request: HttpRequest, token: str) -> HttpResponse:
    """Show a sign-in button on GET, and sign in on POST."""
    link = auth.get_link(token)
    if link is not None and request.method == "POST":
        try:
            auth.sign_in(request, link=link)
        except auth.LinkExpiredError:
            link = None
        else:
            return redirect("localoffer:providers")
    elif link is not None and not link.is_usable(timezone.now()):
        link = None
    context = {"token": token, "form": EmailForm(), "is_good": link is not None}
    return render(request, "localoffer/providers/link.html", context, status=200 if link else 410)


@login_not_required
@require_POST
@never_cache
@require_same_origin
def sign_out(request: HttpRequest) -> HttpResponse:
    auth.sign_out(request)
    return redirect("localoffer:providers")


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
@same_origin_on_post
def terms(request: HttpRequest) -> HttpResponse:
    provider = auth.get_provider(request)
    if provider is None:
        return redirect("localoffer:providers")
    error = ""
    if request.method == "POST":
        if "accept" in request.POST:
            auth.accept_terms(provider=provider)
            return redirect("localoffer:providers")
        error = "Tick the box to confirm that you agree"
    return render(request, "localoffer/providers/terms.html", {"provider": provider, "problem": error})


# Quick updates


@require_safe
@provider_required
def listing(request: HttpRequest, provider: Provider, service: Service) -> HttpResponse:
    # Colleagues' submitted requests are shown, but not their drafts.
    sent = service.patches.sent().prefetch_related("rows")[:20]
    rows = [
        (patch, [(row, _diff_row(row), changes.get_superseding_value(row, service)) for row in patch.rows.all()])
        for patch in sent
    ]
    context = {
        "service": service,
        "rows": rows,
        "heading_of": editable_fields.get_row_heading,
        "has_topic": bool(editable_fields.read(service, "topic")),
        "draft": changes.get_draft(service=service, provider=provider),
        "views": list_listing_views(service, settable_clock.today()),
        "broken_links": get_broken_links(service),
        "done": request.GET.get("done", ""),
        "waits": any(row.state == RowState.WAITING for _, patch_rows in rows for row, *_ in patch_rows),
    }
    return render(request, "localoffer/providers/listing.html", context)


def _diff_row(row: PatchRow) -> list[Piece]:
    """Diff the original value against the proposed one, or the moderator's edit of it."""
    after = row.taken if row.state == RowState.AMENDED else row.proposed
    return diff_words(editable_fields.format_value(row.key, row.based_on), editable_fields.format_value(row.key, after))


@require_http_methods(["GET", "HEAD", "POST"])
@provider_required
def still_right(request: HttpRequest, provider: Provider, service: Service) -> HttpResponse:
    check_is_active(service)
    role = provider.role_for(service)
    access = "access" in request.POST
    error = ""
    questions = AccessQuestions([service], request.POST)
    if request.method == "POST":
        role = request.POST.get("role", "")
        error = validate_confirmation([service], opened=request.POST.get("opened", ""))
        if not error:
            role = role if role in ROLES else ""
            with transaction.atomic():
                changes.confirm_as_provider(service=service, role=role, access=access)
                questions.submit(provider=provider, role=role)
            return _redirect_to_listing(service, "right")
    context = {
        "service": service,
        "opened": timezone.now().isoformat(),
        "listing": present_listing(
            editable_fields.load_listing(service.pk), now=settable_clock.now(), calendar=school_calendar()
        ),
        "roles": ROLES,
        "role": role,
        "access": access,
        "has_own_access": has_own_access(service),
        "access_questions": questions,
        "problem": error,
        "today": settable_clock.today(),
    }
    return render(request, "localoffer/providers/still_right.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
@provider_required
def cancel(request: HttpRequest, provider: Provider, service: Service) -> HttpResponse:
    """List upcoming dates, each with a button to cancel or reinstate it."""
    check_is_active(service)
    sessions = quick_updates.get_upcoming_dates(service, now=settable_clock.now(), calendar=school_calendar())
    error = ""
    if request.method == "POST":
        if "ended" in request.POST:
            if not service.has_ended:
                flag(service=service, reason=Flag.Reason.CLOSED)
            return _redirect_to_listing(service, "ended")
        for done, values in quick_updates.STATUS_VALUES.items():
            if done in request.POST:
                return _send_quick_update(service, provider, values, done)
        is_on = "on" in request.POST
        code = request.POST.get("on" if is_on else "cancel")
        if selected := next((session for session in sessions if session.code == code), None):
            with transaction.atomic():
                # Re-read under lock, in case another date has just been cancelled.
                dates_off = quick_updates.get_cancellation_values(
                    changes.lock_listing(service.pk), selected, is_on=is_on
                )
                return _send_quick_update(service, provider, dates_off, "on" if is_on else "cancelled")
        error = "That date has passed or its time has changed, so nothing was updated. Choose from the current dates"
    lead = _get_publication_notice(service, provider, quick_updates.DATE_FIELDS)
    context = {"service": service, "sessions": sessions, "lead": lead, "problem": error}
    return render(request, "localoffer/providers/cancel.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
@provider_required
def availability(request: HttpRequest, provider: Provider, service: Service) -> HttpResponse:
    """Mark a listing as having spaces or a waiting list, or as full or reopened."""
    check_is_active(service)
    error = ""
    if request.method == "POST":
        action = request.POST.get("act", "")
        if action not in quick_updates.AVAILABILITY_ACTIONS:
            raise Http404
        try:
            values = quick_updates.get_availability_values(service, action, request.POST.get("weeks", "").strip())
            return _send_quick_update(service, provider, values, action)
        except ActionError as invalid:
            error = str(invalid)
    lead = _get_publication_notice(service, provider, quick_updates.AVAILABILITY_FIELDS)
    context = {"service": service, "lead": lead, "problem": error, "weeks": request.POST.get("weeks", "")}
    context["wait"] = WaitText(service.availability)
    return render(request, "localoffer/providers/places.html", context)


def _get_publication_notice(service: Service, provider: Provider, codes: tuple[str, ...]) -> str:
    """Say whether changes to these fields are published immediately."""
    if changes.is_published_immediately(service=service, provider=provider, codes=codes):
        return "Your update will be published straight away."
    return "The council may review your update before it is published."


def check_is_active(service: Service) -> None:
    """Raise ActionError if the listing is suspended, unpublished or permanently closed."""
    if service.suspended_on or service.status not in changes.OPEN_OR_CLOSED:
        raise ActionError("This listing is not published.", code="listing_inactive")


def _send_quick_update(service: Service, provider: Provider, values: dict[str, Any], done: str) -> HttpResponseRedirect:
    """Redirect with the message `done`, or one saying that the update awaits review. Raises ActionError."""
    sent = changes.apply_quick_update(
        service=service, provider=provider, values=values, role=provider.role_for(service)
    )
    return _redirect_to_listing(service, "sent" if sent.pk and sent.closed_at is None else done)


def _redirect_to_listing(service: Service, done: str) -> HttpResponseRedirect:
    return HttpResponseRedirect(f"{reverse('localoffer:provider-listing', args=[service.slug])}?done={done}")


# Change requests


@require_safe
@provider_required
def change(request: HttpRequest, provider: Provider, service: Service) -> HttpResponse:
    """List the form's pages, marking those with draft or pending changes."""
    _check_not_suspended(service)
    draft = changes.get_draft(service=service, provider=provider)
    keys = set(draft.rows.values_list("key", flat=True)) if draft else set()
    sent = {row.key for row in _get_pending_rows(service)}
    on_page = [
        (code, name, {item.key for item in get_page_fields(code, service)}) for code, name in editable_fields.PAGES
    ]
    pages = [(code, name, bool(page_keys & keys), bool(page_keys & sent)) for code, name, page_keys in on_page]
    return render(request, "localoffer/providers/tasks.html", {"service": service, "pages": pages, "draft": draft})


def _get_pending_rows(service: Service) -> QuerySet[PatchRow]:
    return PatchRow.objects.filter(patch__service=service, state=RowState.WAITING)


@require_http_methods(["GET", "HEAD", "POST"])
@provider_required
def change_page(request: HttpRequest, provider: Provider, service: Service, page: str) -> HttpResponse:
    if page not in PAGES:
        raise Http404
    # Save input to the draft even if the listing has just been suspended.
    if request.method != "POST":
        _check_not_suspended(service)
    draft = changes.get_draft(service=service, provider=provider)
    draft_values = {row.key: (row.based_on, row.proposed) for row in draft.rows.all()} if draft else {}
    form = PageForm(page, service, draft_values, request if request.method == "POST" else None)
    if form.is_bound and form.is_valid():
        changes.save_draft_page(service=service, provider=provider, page=form.page())
        name = "provider-preview" if "preview" in request.POST else "provider-change"
        return redirect(f"localoffer:{name}", slug=service.slug)
    sent = [
        (editable_fields.get_row_heading(row), editable_fields.format_value(row.key, row.proposed))
        for row in _get_pending_rows(service)
        if row.key in form.seen
    ]
    context = {"service": service, "form": form, "page": page, "title": PAGES[page], "sent": sent}
    if not form.is_bound:
        context["photo"] = editable_fields.get_image(form.start.get("photo"))
    return render(request, "localoffer/providers/change_page.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
@provider_required
def check(request: HttpRequest, provider: Provider, service: Service) -> HttpResponse:
    """Summarise the draft, showing what needs review, and submit it on POST."""
    _check_not_suspended(service)
    draft = changes.get_draft(service=service, provider=provider)
    if draft is None:  # already submitted, perhaps by a double tap
        return redirect("localoffer:provider-listing", slug=service.slug)
    error = ""
    if request.method == "POST":
        says_right = "right" in request.POST
        if says_right:
            error = validate_confirmation([service], opened=request.POST.get("opened", ""))
        if not error:
            try:
                sent = changes.submit_draft(patch=draft, role=provider.role_for(service), says_right=says_right)
            except ActionError as exc:
                error = str(exc)
            else:
                return _redirect_to_listing(service, "sent" if sent.closed_at is None else "changed")
    context = {
        "service": service,
        "opened": timezone.now().isoformat(),
        "lines": changes.compare_draft(draft, service),
        "problem": error,
        "heading_of": editable_fields.get_row_heading,
        "image_of": editable_fields.get_image,
        "is_new": not service.is_public,
    }
    return render(request, "localoffer/providers/check.html", context)


@require_POST
@provider_required
def discard(request: HttpRequest, provider: Provider, service: Service) -> HttpResponse:
    changes.discard_draft(service=service, provider=provider)
    return redirect("localoffer:provider-listing", slug=service.slug)


@require_POST
@provider_required
def withdraw_request(request: HttpRequest, provider: Provider, service: Service, pk: int) -> HttpResponse:
    changes.withdraw(patch=get_object_or_404(service.patches.waiting(), pk=pk, provider=provider))
    return _redirect_to_listing(service, "taken-back")


@require_safe
@provider_required
def preview(request: HttpRequest, provider: Provider, service: Service) -> HttpResponse:
    """Preview the listing with the draft applied."""
    _check_not_suspended(service)
    draft = changes.get_draft(service=service, provider=provider)
    rows = draft.rows.all() if draft else ()
    editable_fields.preview(service, {row.key: row.proposed for row in rows})
    return preview_page(request, service, base="provider")


def _check_not_suspended(service: Service) -> None:
    if service.suspended_on:
        raise ActionError("This listing cannot be changed now.", code="suspended")
