"""What a provider does, without an account: sign in by a link, keep their listings true, and ask to be let in."""

from collections.abc import Callable
from functools import partial, wraps
from typing import Any, Concatenate, ParamSpec

from django.db import transaction
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from localoffer.exceptions import ActionError
from localoffer.feedback.safeguarding import HELP_NOW, screen_submission
from localoffer.lib import antispam
from localoffer.lib.csrf import require_same_origin
from localoffer.listings.link_checker import get_broken_links
from localoffer.listings.presenters.listing import present_listing
from localoffer.models import Flag, Patch, PatchRow, Provider, RowState, Service
from localoffer.privacy.masking import get_text_masker
from localoffer.providers import auth, editable_fields, quick_updates
from localoffer.providers.actions import changes, claims
from localoffer.providers.diff import Piece, marked
from localoffer.providers.forms.change import PageForm, changes_on
from localoffer.providers.forms.claim import ClaimForm, EmailForm, ProposeForm
from localoffer.providers.preview import preview_page
from localoffer.reviews.actions.confirm import has_own_access, to_read_again
from localoffer.reviews.actions.flag import flag
from localoffer.reviews.forms import ROLES
from localoffer.schedules.school_calendar import school_calendar
from search.crisis import detection as crisis_detection
from search.lib import dates
from signpost import throttling

PAGES = dict(editable_fields.PAGES)
# In the address of the page after a claim in which a danger was named: its words are nowhere else on the way there.
Given = ParamSpec("Given")
OfProvider = Callable[Concatenate[HttpRequest, Provider, Given], HttpResponse]


def for_providers(
    view: OfProvider[Given], *, before_terms: bool = False
) -> Callable[Concatenate[HttpRequest, Given], HttpResponse]:
    """`view` for whoever is signed in and has accepted the terms; others are led to do so. What cannot be done now, since
    the listing was suspended or closed meanwhile, leads to the page that says how it stands."""

    @never_cache
    @from_our_own_page_when_posted
    @wraps(view)
    def guarded(request: HttpRequest, /, *args: Given.args, **kwargs: Given.kwargs) -> HttpResponse:
        provider = auth.signed_in(request)
        if provider is None:
            return redirect("localoffer:providers")
        if provider.terms_accepted_on is None and not before_terms:
            return redirect("localoffer:provider-terms")
        try:
            return view(request, provider, *args, **kwargs)
        except ActionError:
            return redirect("localoffer:provider-listing", slug=kwargs["slug"])

    return guarded


def from_our_own_page_when_posted(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Forms come from our own pages only; reading is free."""
    posted = require_same_origin(view)

    @wraps(posted)
    def either(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return posted(request, *args, **kwargs) if request.method == "POST" else view(request, *args, **kwargs)

    either.csrf_exempt = True  # type: ignore[attr-defined]  # as from_our_own_page says of itself
    return either


def _listing(provider: Provider, slug: str) -> Service:
    """The listing, if it is theirs; to anybody else it is as if there were none. Raises Http404."""
    return get_object_or_404(provider.listings(), slug=slug)


# Signing in


@require_safe
@never_cache
def front(request: HttpRequest) -> HttpResponse:
    """Your listings; or, for whoever is not signed in, what this is and how to get in."""
    provider = auth.signed_in(request)
    if provider is None:
        return render(request, "localoffer/providers/front.html", {"form": EmailForm()})
    if provider.terms_accepted_on is None:
        return redirect("localoffer:provider-terms")
    waiting = set(Service.objects.with_pending_change().values_list("pk", flat=True))
    drafts = set(provider.patches.filter(sent_at=None).values_list("service", flat=True))
    listings = provider.listings().select_related("organization").order_by("organization__name", "name", "pk")
    context = {"provider": provider, "listings": listings, "waiting": waiting, "drafts": drafts, "today": dates.today()}
    return render(request, "localoffer/providers/listings.html", context)


@require_POST
@never_cache
@require_same_origin
def ask_for_link(request: HttpRequest) -> HttpResponse:
    form = EmailForm(request.POST)
    if not form.is_valid():
        return render(request, "localoffer/providers/front.html", {"form": form})
    auth.send_link(form.cleaned_data["email"])
    return redirect("localoffer:provider-link-sent")


@require_safe
@never_cache
def link_sent(request: HttpRequest) -> HttpResponse:
    return render(request, "localoffer/providers/link_sent.html")


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
@from_our_own_page_when_posted
def link(request: HttpRequest, token: str) -> HttpResponse:
    """Reading the page does nothing; its button signs in."""
    found = auth.link_of(token)
    if found is not None and request.method == "POST":
        try:
            auth.sign_in(request, link=found)
        except auth.SpentError:
            found = None
        else:
            return redirect("localoffer:providers")
    elif found is not None and not found.is_usable(timezone.now()):
        found = None
    context = {"token": token, "form": EmailForm(), "is_good": found is not None}
    return render(request, "localoffer/providers/link.html", context, status=200 if found else 410)


@require_POST
@never_cache
@require_same_origin
def sign_out(request: HttpRequest) -> HttpResponse:
    auth.sign_out(request)
    return redirect("localoffer:providers")


@require_http_methods(["GET", "HEAD", "POST"])
@partial(for_providers, before_terms=True)
def terms(request: HttpRequest, provider: Provider) -> HttpResponse:
    problem = ""
    if request.method == "POST":
        if "accept" in request.POST:
            auth.accept_terms(provider=provider)
            return redirect("localoffer:providers")
        problem = "Tick the box to say that you agree"
    return render(request, "localoffer/providers/terms.html", {"provider": provider, "problem": problem})


# Asking to be let in


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
@from_our_own_page_when_posted
def claim(request: HttpRequest, slug: str) -> HttpResponse:
    service = get_object_or_404(Service.objects.published().with_secrets(), slug=slug)
    provider = auth.signed_in(request)
    if provider and provider.listings().filter(pk=service.pk).exists():
        return redirect("localoffer:provider-listing", slug=slug)
    form = ClaimForm(request.POST or None, network=_network(request), email=provider.email if provider else "")
    return _claimed(request, form, service)


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
@from_our_own_page_when_posted
def propose(request: HttpRequest) -> HttpResponse:
    provider = auth.signed_in(request)
    form = ProposeForm(
        request.POST or None,
        network=_network(request),
        email=provider.email if provider else "",
        organizations=provider.organisations() if provider else (),
    )
    return _claimed(request, form, None)


def _claimed(request: HttpRequest, form: ClaimForm, service: Service | None) -> HttpResponse:
    """`service` (fetched `with_secrets`) is the listing that is claimed; None where a new one is proposed."""
    if form.is_bound and form.is_valid():
        antispam.record_submission(form.network)
        claim = claims.claim(service=service, **form.claim)
        source = f"Claim for a listing: {claim.name}" if service else f"Proposal for a new listing: {claim.name}"
        concern = screen_submission(text=form.free_text, source=source, contact=claim.email)
        return redirect(reverse("localoffer:claim-sent") + (f"?{HELP_NOW}" if concern else ""))
    name = get_text_masker(service)(service.name) if service else ""
    context = {"form": form, "name": name, "seal": antispam.create_form_token()}
    return render(request, "localoffer/providers/claim.html", context)


@require_safe
@never_cache
def claim_sent(request: HttpRequest) -> HttpResponse:
    urgent = crisis_detection.help_now() if HELP_NOW in request.GET else None
    return render(request, "localoffer/providers/claim_sent.html", {"urgent": urgent})


def _network(request: HttpRequest) -> str:
    return throttling.network_of(request.META.get("REMOTE_ADDR", ""))


# One listing: the buttons


@require_safe
@for_providers
def listing(request: HttpRequest, provider: Provider, slug: str) -> HttpResponse:
    service = _listing(provider, slug)
    # What a colleague sent is theirs too; what a colleague drafts is not.
    sent = service.patches.sent().prefetch_related("rows")[:20]
    held = editable_fields.with_parts(service.pk)
    rows = [(patch, [(row, _compared(row), changes.since(row, held)) for row in patch.rows.all()]) for patch in sent]
    context = {
        "service": service,
        "rows": rows,
        "draft": changes.draft_of(service=service, provider=provider),
        "broken_links": get_broken_links(service),
        "done": request.GET.get("done", ""),
        "waits": any(row.state == RowState.WAITING for _, found in rows for row, *_ in found),
    }
    return render(request, "localoffer/providers/listing.html", context)


def _compared(row: PatchRow) -> list[Piece]:
    """What it was beside what was proposed or, where the council took other words, beside these."""
    after = row.taken if row.state == RowState.AMENDED else row.proposed
    return marked(editable_fields.shown(row.key, row.based_on), editable_fields.shown(row.key, after))


@require_http_methods(["GET", "HEAD", "POST"])
@for_providers
def still_right(request: HttpRequest, provider: Provider, slug: str) -> HttpResponse:
    service = _listing(provider, slug)
    _refuse_what_is_not_shown(service)
    role, access, problem = provider.role_for(service), "access" in request.POST, ""
    if request.method == "POST":
        role = request.POST.get("role", "")
        problem = to_read_again([service], opened=request.POST.get("opened", ""))
        if not problem:
            changes.say_right(service=service, role=role if role in ROLES else "", access=access)
            return _back(service, "right")
    context = {
        "service": service,
        "opened": timezone.now().isoformat(),
        "listing": _public(service.pk),
        "roles": ROLES,
        "role": role,
        "access": access,
        "has_own_access": has_own_access(service),
        "problem": problem,
        "today": dates.today(),
    }
    return render(request, "localoffer/providers/still_right.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
@for_providers
def cancel(request: HttpRequest, provider: Provider, slug: str) -> HttpResponse:
    """The dates to come, each with a button: the second tap of two."""
    service = editable_fields.with_parts(_listing(provider, slug).pk)
    _refuse_what_is_not_shown(service)
    sessions = quick_updates.dates(service, now=dates.now(), calendar=school_calendar())
    template = "localoffer/providers/cancel.html"
    context = {"service": service, "sessions": sessions, "lead": _when_seen(service, provider, quick_updates.OF_DATES)}
    if request.method == "POST":
        if "ended" in request.POST:
            if not service.has_ended:
                flag(service=service, reason=Flag.Reason.CLOSED)
            return _back(service, "ended")
        is_on = "on" in request.POST
        code = request.POST.get("on" if is_on else "cancel")
        pressed = next((each for each in sessions if each.code == code), None)
        if moved := {"closed", "open"} & set(request.POST):
            done = moved.pop()
            values = quick_updates.closed() if done == "closed" else quick_updates.PLACES["open"](None)
            role = provider.role_for(service)
            sent = changes.change_at_once(service=service, provider=provider, values=values, role=role)
            return _pressed(service, done, sent)
        if pressed is None:
            problem = "That date is over, or its time was changed. Nothing was done. These are the dates now"
            return render(request, template, context | {"problem": problem})
        with transaction.atomic():
            # Another date may have been cancelled since `service` was read: it stays so.
            values = quick_updates.cancelled(changes.locked(service.pk), pressed, is_on=is_on)
            role = provider.role_for(service)
            sent = changes.change_at_once(service=service, provider=provider, values=values, role=role)
        return _pressed(service, "on" if is_on else "cancelled", sent)
    return render(request, template, context)


@require_http_methods(["GET", "HEAD", "POST"])
@for_providers
def places(request: HttpRequest, provider: Provider, slug: str) -> HttpResponse:
    """Full, or space; and open again. One press each, with the weeks of waiting if they say how many."""
    service = _listing(provider, slug)
    _refuse_what_is_not_shown(service)
    problem = ""
    if request.method == "POST":
        act = request.POST.get("act", "")
        weeks = request.POST.get("weeks", "").strip()
        if act not in quick_updates.PLACES:
            raise Http404
        if weeks and not (weeks.isascii() and weeks.isdigit() and int(weeks) <= quick_updates.MOST_WEEKS):
            problem = f"Write the weeks as a number from 0 to {quick_updates.MOST_WEEKS}, or leave the box empty"
        else:
            values = quick_updates.PLACES[act](int(weeks) if weeks else None)
            role = provider.role_for(service)
            sent = changes.change_at_once(service=service, provider=provider, values=values, role=role)
            return _pressed(service, act, sent)
    lead = _when_seen(service, provider, quick_updates.OF_PLACES)
    context = {"service": service, "lead": lead, "problem": problem, "weeks": request.POST.get("weeks", "")}
    return render(request, "localoffer/providers/places.html", context)


def _when_seen(service: Service, provider: Provider, codes: tuple[str, ...]) -> str:
    """What a page of buttons promises, as the council's rules for these fields have it."""
    if changes.is_at_once(service=service, provider=provider, codes=codes):
        return "Families see it at once."
    return "Somebody at the council may look at it before families see it."


def _refuse_what_is_not_shown(service: Service) -> None:
    """Nothing is said at once of what families cannot see and would not see then. Raises ActionError."""
    if service.suspended_on or service.status not in changes.OPEN_OR_CLOSED:
        raise ActionError("Families do not see this listing now.")


def _pressed(service: Service, done: str, sent: Patch) -> HttpResponseRedirect:
    """Says what was done, or that it waits where the council's rule says so."""
    return _back(service, "sent" if sent.pk and sent.closed_at is None else done)


def _back(service: Service, done: str) -> HttpResponseRedirect:
    return HttpResponseRedirect(f"{reverse('localoffer:provider-listing', args=[service.slug])}?done={done}")


# One listing: the form


@require_safe
@for_providers
def change(request: HttpRequest, provider: Provider, slug: str) -> HttpResponse:
    """The pages of the form, and which of them has something on it that is not sent yet."""
    service = editable_fields.with_parts(_editable(provider, slug).pk)
    draft = changes.draft_of(service=service, provider=provider)
    keys = set(draft.rows.values_list("key", flat=True)) if draft else set()
    sent = {row.key for row in _waiting(service)}
    on_page = [(code, name, {each.key for each in changes_on(code, service)}) for code, name in editable_fields.PAGES]
    pages = [(code, name, bool(asked & keys), bool(asked & sent)) for code, name, asked in on_page]
    return render(request, "localoffer/providers/tasks.html", {"service": service, "pages": pages, "draft": draft})


def _waiting(service: Service) -> QuerySet[PatchRow]:
    """What was sent of it and waits for the council; the listing itself still says what it said before."""
    return PatchRow.objects.filter(patch__service=service, state=RowState.WAITING)


@require_http_methods(["GET", "HEAD", "POST"])
@for_providers
def change_page(request: HttpRequest, provider: Provider, slug: str, page: str) -> HttpResponse:
    if page not in PAGES:
        raise Http404
    # What is typed goes to the draft even if the listing was suspended meanwhile.
    find = _listing if request.method == "POST" else _editable
    service = editable_fields.with_parts(find(provider, slug).pk)
    draft = changes.draft_of(service=service, provider=provider)
    kept = {row.key: (row.based_on, row.proposed) for row in draft.rows.all()} if draft else {}
    form = PageForm(page, service, kept, request.POST if request.method == "POST" else None)
    if form.is_bound and form.is_valid():
        changes.put(service=service, provider=provider, page=form.page())
        name = "provider-preview" if "preview" in request.POST else "provider-change"
        return redirect(f"localoffer:{name}", slug=slug)
    sent = [
        (row.label, editable_fields.shown(row.key, row.proposed)) for row in _waiting(service) if row.key in form.seen
    ]
    context = {"service": service, "form": form, "page": page, "title": PAGES[page], "sent": sent}
    return render(request, "localoffer/providers/change_page.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
@for_providers
def check(request: HttpRequest, provider: Provider, slug: str) -> HttpResponse:
    """What will be public at once, what waits for the council, and the button that sends it."""
    service = editable_fields.with_parts(_editable(provider, slug).pk)
    draft = changes.draft_of(service=service, provider=provider)
    if draft is None:  # sent already: phones send a tap twice
        return redirect("localoffer:provider-listing", slug=slug)
    problem = ""
    if request.method == "POST":
        says_right = "right" in request.POST
        if says_right:
            problem = to_read_again([service], opened=request.POST.get("opened", ""))
        if not problem:
            try:
                sent = changes.send(patch=draft, role=provider.role_for(service), says_right=says_right)
            except ActionError as refused:
                problem = str(refused)
            else:
                return _back(service, "sent" if sent.closed_at is None else "changed")
    context = {
        "service": service,
        "opened": timezone.now().isoformat(),
        "lines": changes.lines(draft, service),
        "problem": problem,
        "is_new": not service.is_public,
    }
    return render(request, "localoffer/providers/check.html", context)


@require_POST
@for_providers
def discard(request: HttpRequest, provider: Provider, slug: str) -> HttpResponse:
    changes.discard(service=_listing(provider, slug), provider=provider)
    return redirect("localoffer:provider-listing", slug=slug)


@require_POST
@for_providers
def take_back(request: HttpRequest, provider: Provider, slug: str, pk: int) -> HttpResponse:
    service = _listing(provider, slug)
    changes.withdraw(patch=get_object_or_404(service.patches.waiting(), pk=pk, provider=provider))
    return _back(service, "taken-back")


@require_safe
@for_providers
def preview(request: HttpRequest, provider: Provider, slug: str) -> HttpResponse:
    """The listing's page as families would see it with the draft."""
    service = editable_fields.with_parts(_editable(provider, slug).pk)
    draft = changes.draft_of(service=service, provider=provider)
    rows = draft.rows.all() if draft else ()
    editable_fields.preview(service, {row.key: row.proposed for row in rows})
    return preview_page(request, service, base="provider")


def _editable(provider: Provider, slug: str) -> Service:
    """A listing of theirs. Raises Http404, and ActionError while it is suspended."""
    service = _listing(provider, slug)
    if service.suspended_on:
        raise ActionError("This listing cannot be changed now.")
    return service


def _public(pk: Any) -> Any:
    return present_listing(editable_fields.with_parts(pk), now=dates.now(), calendar=school_calendar())
