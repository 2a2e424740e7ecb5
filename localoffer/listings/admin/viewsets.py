"""Admin views for listings: the index and its filters, and the create and edit forms."""

import csv
from codecs import BOM_UTF8
from collections.abc import Callable, Iterator
from typing import IO, Any

from django.db.models import Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.utils.http import urlencode
from django.views.generic import View
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.menus import MenuItem
from wagtail.admin.ui.tables import BaseColumn, BulkActionsCheckboxColumn, ButtonsColumnMixin, Column, TitleColumn
from wagtail.admin.utils import set_query_params
from wagtail.admin.views import generic
from wagtail.admin.views.mixins import Echo
from wagtail.admin.widgets.button import Button, HeaderButton

from localoffer.calendars.admin import FOLLOW, FollowView
from localoffer.listings.admin.bulk_actions import get_bulk_action_buttons
from localoffer.listings.admin.form import LISTING_PANELS
from localoffer.listings.admin.home_tasks import LISTINGS, get_task_condition
from localoffer.listings.admin.publishing import PublishingMixin
from localoffer.listings.admin.suspensions import SUSPEND, SUSPENDED, SuspendView
from localoffer.listings.admin.versions import VersionsView
from localoffer.listings.exports import export_rows, write_workbook
from localoffer.merging.admin import MERGE, MergeView, UndoMergeView
from localoffer.models import Contact, Phone, Schedule, Service, ServiceAtLocation, ServiceTerm, SourceRecord, Term
from localoffer.models.services.choices import TYPE_CHOICES
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.privacy.admin import PrivacyWarningMixin
from localoffer.providers.preview import preview_page
from localoffer.reviews.admin.confirm import CONFIRM, ConfirmView, WithdrawView
from localoffer.reviews.admin.flag import FLAG_LABEL, REVIEW_FLAGS_LABEL, FlagView, ResolveFlagsView
from localoffer.schedules.admin.sessions import preview_session
from localoffer.ui.tables import DayColumn
from localoffer.ui.views import BaseAdminView, ListViewSet, MergedListingRedirectMixin, RadioFilter
from localoffer.waiting_times import admin as waiting_times
from signpost import settable_clock
from signpost.tables.csv_safety import escape_formula

NO_SOURCE = "-"


def _list_terms(vocabulary: str) -> list[tuple[str, str]]:
    return list(Term.objects.of(vocabulary).order_by("name").values_list("code", "name"))


def _list_sources() -> list[tuple[str, str]]:
    names = SourceRecord.objects.order_by("source").values_list("source", "source").distinct()
    return [(NO_SOURCE, "Added here"), *names]


def _has_term(vocabulary: str) -> Q:
    return Q(pk__in=ServiceTerm.objects.filter(term__vocabulary__code=vocabulary).values("service"))


def _has_part(parts: QuerySet[Any]) -> Q:
    """Match listings that have one of `parts`, themselves or at a venue."""
    own = parts.exclude(service=None).values("service")
    at_venues = parts.filter(service=None).values("service_at_location__service")
    return Q(pk__in=own) | Q(pk__in=at_venues)


def _has_public_contact() -> Q:
    contacts = Contact.objects.exclude(is_personal=True, agreed_on=None).exclude(phone="", email="")
    return ~Q(email="", url="") | _has_part(Phone.objects.all()) | _has_part(contacts)


# The label and condition for each thing that a listing can lack.
MISSING: dict[str, tuple[str, Callable[[], Q]]] = {
    "topic": ("Topic", lambda: ~_has_term("topic")),
    "need": ("Need", lambda: ~_has_term("need")),
    "place": ("Venue", lambda: ~Q(pk__in=ServiceAtLocation.objects.values("service"))),
    "dates": ("Dates or times", lambda: ~_has_part(Schedule.objects.exclude(freq="", valid_from=None, dtstart=None))),
    "contact": ("Public contact details", lambda: ~_has_public_contact()),
    "consent": ("Consent for a contact", lambda: _has_part(Contact.objects.filter(is_personal=True, agreed_on=None))),
    "description": ("Description", lambda: Q(description="")),
    "ages": ("Ages", lambda: Q(minimum_age=None, maximum_age=None)),
}


class ServiceFilterSet(WagtailFilterSet):
    to_do = RadioFilter("To do", [(task.code, task.name) for task in LISTINGS], method="filter_task")
    topic = RadioFilter("Topic", lambda: _list_terms("topic"), method="filter_term")
    need = RadioFilter("Need", lambda: _list_terms("need"), method="filter_term")
    kind = RadioFilter("Type", TYPE_CHOICES, method="filter_type")
    source = RadioFilter("Source", _list_sources, method="filter_source")
    missing = RadioFilter("Missing", [(code, label) for code, (label, _) in MISSING.items()], method="filter_missing")

    class Meta:
        model = Service
        fields = ["topic", "need", "kind", "source", "missing", "status", "reach", "checked_by"]

    def filter_task(self, listings: ServiceQuerySet, name: str, code: str) -> ServiceQuerySet:
        return listings.filter(get_task_condition(code, today=settable_clock.today()))

    def filter_term(self, listings: ServiceQuerySet, vocabulary: str, code: str) -> ServiceQuerySet:
        return listings.about(vocabulary, [code])

    def filter_type(self, listings: ServiceQuerySet, name: str, code: str) -> ServiceQuerySet:
        return listings.of_type(code)

    def filter_source(self, listings: ServiceQuerySet, name: str, source: str) -> ServiceQuerySet:
        if source == NO_SOURCE:
            return listings.filter(sources=None)
        return listings.filter(pk__in=SourceRecord.objects.of(source).values("service"))

    def filter_missing(self, listings: ServiceQuerySet, name: str, code: str) -> ServiceQuerySet:
        _, condition = MISSING[code]
        return listings.filter(condition())


def _get_url(action: str, listing: Service) -> str:
    return reverse(f"service:{action}", args=[listing.pk])


class ServiceCreateView(PublishingMixin, PrivacyWarningMixin, generic.CreateView):
    """Create a listing."""


class ServiceDeleteView(MergedListingRedirectMixin, generic.DeleteView):
    """Delete a listing."""


class ServiceEditView(MergedListingRedirectMixin, PublishingMixin, PrivacyWarningMixin, generic.EditView):
    """Edit a listing."""

    @cached_property
    def header_more_buttons(self) -> list[Any]:
        listing = self.object
        buttons = [
            *super().header_more_buttons,
            HeaderButton(CONFIRM, _get_url("confirm", listing), icon_name="check"),
            HeaderButton(FLAG_LABEL, _get_url("flag", listing), icon_name="warning"),
            HeaderButton(FOLLOW, _get_url("calendar", listing), icon_name="calendar"),
            HeaderButton(MERGE, _get_url("merge", listing), icon_name="copy"),
        ]
        if listing.is_public:
            buttons.append(HeaderButton("View live", listing.get_absolute_url(), icon_name="view"))
        else:
            buttons.append(HeaderButton("Preview", _get_url("preview", listing), icon_name="view"))
        if self.user_has_permission("suspend"):
            label = SUSPENDED if listing.suspended_on else SUSPEND
            buttons.append(HeaderButton(label, _get_url("suspend", listing), icon_name="no-view"))
        return buttons


class ServicePreviewView(MergedListingRedirectMixin, BaseAdminView, View):
    """The saved listing as its public page would look, whether or not it is published."""

    model = Service
    permission_required = "change"

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return preview_page(request, get_object_or_404(Service.objects.with_parts(), pk=kwargs["pk"]), base="editor")


class _NameColumn(ButtonsColumnMixin, TitleColumn):
    """A listing's link and menu, with the ID by which its checkbox is described."""

    def __init__(self, view: generic.IndexView) -> None:
        super().__init__("name", label="Name", sort_key="name")
        self.view = view

    def get_link_url(self, instance: Service, parent_context: Any) -> str | None:
        return self.view.get_edit_url(instance) or self.view.get_inspect_url(instance)

    def get_title_id(self, instance: Service, parent_context: Any) -> str:
        return f"listing_{instance.pk}_title"

    def get_buttons(self, instance: Service, parent_context: Any) -> list[Any]:
        return self.view.get_list_buttons(instance)


class ServiceIndexView(generic.IndexView):
    """The listing index, with a menu for each row and bulk actions."""

    template_name = "localoffer/admin/listings/index.html"
    show_export_buttons = True
    export_filename = "listings"

    def stream_csv(self, queryset: Any) -> Iterator[bytes]:
        yield BOM_UTF8  # so that Excel detects the encoding
        writer = csv.writer(Echo())
        for row in export_rows(queryset):
            yield writer.writerow(map(escape_formula, row))

    def write_xlsx(self, queryset: Any, output: IO[bytes]) -> None:
        write_workbook(queryset, output)

    @cached_property
    def header_buttons(self) -> list[Any]:
        buttons = list(super().header_buttons)
        if self.user_has_permission("change"):
            buttons.append(HeaderButton(waiting_times.TITLE, reverse("service:waiting_times"), icon_name="time"))
        return buttons

    @cached_property
    def header_more_buttons(self) -> list[Any]:
        buttons = list(super().header_more_buttons)
        if self.request.user.has_perm("localoffer.change_importplan"):
            buttons += [
                Button("Import edited spreadsheet", reverse("imports:edited"), icon_name="upload", priority=110),
                Button("Undo a bulk change", reverse("imports:index"), icon_name="history", priority=120),
            ]
        if self.request.user.has_perm("localoffer.change_calendarfeed"):
            buttons.append(Button("Calendars", reverse("calendars:index"), icon_name="calendar", priority=130))
        return buttons

    @cached_property
    def bulk_buttons(self) -> list[Any]:
        return get_bulk_action_buttons(self.request.user)

    @cached_property
    def columns(self) -> list[BaseColumn]:
        boxes = [BulkActionsCheckboxColumn("bulk_actions", obj_type="listing")] if self.bulk_buttons else []
        return [*boxes, _NameColumn(self), *super().columns]

    def get_base_queryset(self) -> QuerySet[Service]:
        return super().get_base_queryset().unmerged()

    @cached_property
    def _list_url(self) -> str:
        """The whole page with the current filters, even if this request is only for its results."""
        url = f"{self.index_url}?{self.request.GET.urlencode()}"
        return str(set_query_params(url, {"_w_filter_fragment": None}))

    def _add_return_url(self, url: str | None) -> str | None:
        if url and self.request.GET:
            return str(set_query_params(url, {"next": self._list_url}))
        return url

    def get_add_url(self) -> str | None:
        return self._add_return_url(super().get_add_url())

    def get_edit_url(self, instance: Service) -> str | None:
        return self._add_return_url(super().get_edit_url(instance))

    def get_list_more_buttons(self, instance: Service) -> list[Any]:
        buttons = super().get_list_more_buttons(instance)
        back = "?" + urlencode({"next": self._list_url})
        may_change = self.user_has_permission("change")
        if may_change:
            buttons.append(MenuItem(CONFIRM, _get_url("confirm", instance) + back, icon_name="check", priority=5))
            buttons.append(MenuItem(MERGE, _get_url("merge", instance), icon_name="copy", priority=27))
        if instance.flagged_on:
            url = _get_url("flag", instance) + back
            buttons.append(MenuItem(REVIEW_FLAGS_LABEL, url, icon_name="warning", priority=7))
        if self.user_has_permission("suspend"):
            label = SUSPENDED if instance.suspended_on else SUSPEND
            buttons.append(MenuItem(label, _get_url("suspend", instance) + back, icon_name="no-view", priority=30))
        if instance.is_public:
            buttons.append(MenuItem("View live", instance.get_absolute_url(), icon_name="view", priority=25))
        elif may_change:
            buttons.append(MenuItem("Preview", _get_url("preview", instance), icon_name="view", priority=25))
        return buttons


class ServiceViewSet(ListViewSet):
    model = Service
    icon = "list-ul"
    menu_label = "Listings"
    index_view_class = ServiceIndexView
    add_view_class = ServiceCreateView
    edit_view_class = ServiceEditView
    delete_view_class = ServiceDeleteView
    list_display = [  # after the name, which the view adds
        Column("organization", label="Organisation", sort_key="organization__name", classname="on-wide-screens"),
        Column("type_name", label="Type", sort_key="kind", classname="on-wide-screens"),
        Column("public_status", label="Status", sort_key="status"),
        DayColumn("checked_on", label="Confirmed", sort_key="checked_on", otherwise="Not yet"),
    ]
    list_select_related = ["organization"]
    search_fields = ["name", "alternate_name", "description", "organization__name"]
    filterset_class = ServiceFilterSet
    list_per_page = 50
    edit_handler = LISTING_PANELS

    @property
    def history_view(self) -> Any:
        return self.construct_view(VersionsView)

    history_results_view = history_view

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("confirm/<uuid:pk>/", self.construct_view(ConfirmView), name="confirm"),
            path("confirm/<uuid:pk>/withdraw/<int:confirmation>/", self.construct_view(WithdrawView), name="withdraw"),
            path("preview/<uuid:pk>/", self.construct_view(ServicePreviewView), name="preview"),
            path("preview-session/", preview_session, name="preview_session"),
            path("flag/<uuid:pk>/", self.construct_view(FlagView), name="flag"),
            path("flag/<uuid:pk>/resolve/", self.construct_view(ResolveFlagsView), name="resolve_flags"),
            path("calendar/<uuid:pk>/", self.construct_view(FollowView), name="calendar"),
            path("merge/<uuid:pk>/", self.construct_view(MergeView), name="merge"),
            path("merge/<uuid:pk>/undo/<int:merge>/", self.construct_view(UndoMergeView), name="undo_merge"),
            path("suspend/<uuid:pk>/", self.construct_view(SuspendView), name="suspend"),
            path("waiting-times/", self.construct_view(waiting_times.WaitingTimesView), name="waiting_times"),
        ]
