"""The one queue of what providers send: change requests, new listings and claims."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from operator import attrgetter
from typing import Any

from django import forms
from django.db.models import F, Q, QuerySet, Value
from django.db.models.functions import TruncDate
from django.urls import reverse
from django_filters import ChoiceFilter
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.paginator import WagtailPaginator
from wagtail.admin.ui.tables import Column, Table, TitleColumn
from wagtail.admin.views import generic

from localoffer.models import Claim, ClaimState, Patch, RowState, Service, VenueQuestion
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from localoffer.ui.tables import DayColumn
from signpost import settable_clock
from signpost.dates import format_date
from signpost.home.tasks import Group, TaskRow

QUEUE_TITLE = "Changes to moderate"
_WAITING = "waiting"
_OVERDUE = "overdue"
_UNCHECKED = "seen"
_DONE = "done"
# On one day, the riskiest change comes first. A claim has the lowest risk, because it changes no listing yet.
_CLAIM_RISK = 9


@dataclass(frozen=True, slots=True)
class _Row:
    listing: str
    kind: str
    status: str
    sender: str
    sent_on: date
    # Empty if the user cannot open it.
    url: str


class QueueFilterSet(WagtailFilterSet):
    to_do = ChoiceFilter(
        label="Show",
        empty_label="Everything to do",
        widget=forms.RadioSelect,
        choices=[
            (_WAITING, "Awaiting review"),
            (_OVERDUE, "Overdue for an answer"),
            (_UNCHECKED, "Published automatically, not yet checked"),
            (_DONE, "Dealt with"),
        ],
    )

    class Meta:
        model = Patch
        fields: list[str] = []


class _QueuePaginator(WagtailPaginator):
    verbose_name = "change"
    verbose_name_plural = "changes"


class QueueView(generic.IndexView):
    """List what is waiting, oldest first, or what has been dealt with, newest first."""

    page_title = QUEUE_TITLE
    verbose_name = _QueuePaginator.verbose_name
    verbose_name_plural = _QueuePaginator.verbose_name_plural
    paginator_class = _QueuePaginator
    columns = [
        TitleColumn("listing", label="Listing", get_url=attrgetter("url")),
        Column("kind", label="Type"),
        Column("status", label="Status"),
        Column("sender", label="From", classname="on-wide-screens"),
        DayColumn("sent_on", label="Sent"),
    ]

    def user_has_any_permission(self, permissions: Any) -> bool:
        return self._can_list("patch") or self._can_list("claim")

    def _can_list(self, model_name: str) -> bool:
        return any(self.request.user.has_perm(f"localoffer.{verb}_{model_name}") for verb in ("view", "change"))

    def get_queryset(self) -> QuerySet:
        """Return only the keys, so that the database can sort and paginate the two models together."""
        shown = self.filters.form.cleaned_data["to_do"] if self.filters.is_valid() else ""
        patches = _filter_patches(shown) if self._can_list("patch") else Patch.objects.none()
        claims = _filter_claims(shown) if self._can_list("claim") else Claim.objects.none()
        patch_keys = patches.annotate(day=TruncDate("sent_at"), risk=F("harm"), is_claim=Value(False))
        claim_keys = claims.annotate(day=F("received_on"), risk=Value(_CLAIM_RISK), is_claim=Value(True))
        names = ("day", "risk", "is_claim", "id")
        keys = patch_keys.order_by().values_list(*names).union(claim_keys.order_by().values_list(*names))
        if shown == _DONE:
            return keys.order_by("-day", "is_claim", "-id")
        return keys.order_by(*names)

    def get_table(self, object_list: Sequence[tuple[date, int, bool, int]]) -> Table:
        patches = Patch.objects.select_related("service", "provider").prefetch_related("rows")
        patches_by_id = patches.in_bulk([pk for _, _, is_claim, pk in object_list if not is_claim])
        claims_by_id = Claim.objects.in_bulk([pk for _, _, is_claim, pk in object_list if is_claim])
        rows = []
        for day, _, is_claim, pk in object_list:
            if is_claim:
                rows.append(_build_claim_row(claims_by_id[pk], self.request.user))
            else:
                rows.append(_build_patch_row(patches_by_id[pk], day, self.request.user))
        return super().get_table(rows)


def _filter_patches(shown: str) -> QuerySet:
    is_waiting = Q(closed_at=None)
    is_unchecked = Q(pk__in=Patch.objects.needing_check().order_by().values("pk"))
    conditions = {
        "": is_waiting | is_unchecked,
        _WAITING: is_waiting,
        _UNCHECKED: is_unchecked,
        _DONE: ~is_waiting & ~is_unchecked,
    }
    return Patch.objects.sent().filter(conditions[shown]) if shown in conditions else Patch.objects.none()


def _filter_claims(shown: str) -> QuerySet:
    if shown == _UNCHECKED:
        return Claim.objects.none()
    if shown == _DONE:
        return Claim.objects.exclude(state=ClaimState.WAITING)
    if shown == _OVERDUE:
        return Claim.objects.waiting().filter(due_on__lt=settable_clock.today())
    return Claim.objects.waiting()


def _build_patch_row(patch: Patch, sent_on: date, user: Any) -> _Row:
    fields = ", ".join(dict.fromkeys(row.label for row in patch.rows.all()))
    url = reverse("changes:detail", args=[patch.pk]) if user.has_perm("localoffer.change_patch") else ""
    return _Row(str(patch.service), f"Change request: {fields}", _describe_patch(patch), patch.sender, sent_on, url)


def _build_claim_row(claim: Claim, user: Any) -> _Row:
    kind = "New listing" if claim.is_new else "Claim to run a listing"
    url = reverse("claims:detail", args=[claim.pk]) if user.has_perm("localoffer.change_claim") else ""
    return _Row(claim.name, kind, _describe_claim(claim), claim.email, claim.received_on, url)


def _describe_patch(patch: Patch) -> str:
    pending = sum(row.state == RowState.WAITING for row in patch.rows.all())
    if pending:
        return f"{pending} to review"
    at_once = any(row.state == RowState.AT_ONCE for row in patch.rows.all())
    return "Published automatically, not yet checked" if at_once and not patch.seen_at else "Reviewed"


def _describe_claim(claim: Claim) -> str:
    if claim.state != ClaimState.WAITING or claim.due_on is None:
        return claim.get_state_display()
    if claim.due_on < settable_clock.today():
        return f"Answer was due on {format_date(claim.due_on)}"
    return f"Answer by {format_date(claim.due_on)}"


def url_for_listing(listing: Service, user: Any) -> str:
    """Return the listing's edit URL if `user` can change listings, otherwise its public URL or ""."""
    if user.has_perm("localoffer.change_service"):
        return reverse("service:edit", args=(listing.pk,))
    return listing.get_absolute_url() if listing.is_public else ""


def list_edit_links(claim: Claim, user: Any) -> list[tuple[str, str]]:
    """Return (label, URL) for each form on which `user` can correct an accepted proposal."""
    if not claim.is_new or claim.service is None:
        return []
    links = []
    if user.has_perm("localoffer.change_service"):
        links.append(("Edit name or details", url_for_listing(claim.service, user)))
    venue_ids = list(claim.service.places.values_list("location_id", flat=True))
    if len(venue_ids) == 1 and user.has_perm("localoffer.change_location"):
        links.append(("Edit venue", reverse("location:edit", args=venue_ids)))
    return links


@cache_tasks
def find_tasks(today: date) -> Iterator[TaskRow]:
    yield from map(_build_venue_task, VenueQuestion.objects.open())
    claims = Claim.objects.waiting()
    if count := Patch.objects.waiting().count() + claims.count():
        context = describe_count(count, "change", "to review")
        yield build_task(
            Group.DUE_SOON, "Moderate providers’ changes", context, "Moderate changes", _get_url("waiting")
        )
    if count := claims.filter(due_on__lt=today).count():
        context = describe_count(count, "change", "overdue for an answer")
        yield build_task(Group.LATE, "Send providers overdue answers", context, "Moderate changes", _get_url("overdue"))
    if count := Patch.objects.needing_check().count():
        context = describe_count(count, "change", "published automatically, to check")
        yield build_task(
            Group.HOUSEKEEPING, "Check changes that are already live", context, "Check changes", _get_url("seen")
        )


def _build_venue_task(question: VenueQuestion) -> TaskRow:
    """The context is not emailed, because the other listings would give the address away."""
    names = "; ".join(listing.name for listing in question.other_listings())
    context = f"A provider says that it is a home or a refuge. It is also the address of: {names or 'no other listing'}"
    url = reverse("changes:shared_venue", args=[question.pk])
    return TaskRow(Group.URGENT, "Decide whether a shared address is confidential", context, "Check address", url)


def _get_url(to_do: str) -> str:
    return f"{reverse('changes:index')}?to_do={to_do}"
