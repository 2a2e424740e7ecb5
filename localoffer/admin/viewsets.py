"""The editors' screens of the directory: find a listing, correct it, confirm it."""

from typing import Any
from uuid import UUID

from django.contrib.admin.utils import quote
from django.db.models import QuerySet
from django.http import Http404, HttpRequest
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.utils.http import urlencode
from wagtail.admin import menu, messages
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, MultiFieldPanel, ObjectList, TabbedInterface
from wagtail.admin.ui.menus import MenuItem
from wagtail.admin.ui.tables import BaseColumn, BooleanColumn, BulkActionsCheckboxColumn, Column
from wagtail.admin.ui.tables.pages import PageStatusColumn, PageTitleColumn
from wagtail.admin.views import generic
from wagtail.admin.views.generic.chooser import ChosenMultipleView, ChosenView
from wagtail.admin.viewsets.chooser import ChooserViewSet
from wagtail.admin.viewsets.model import ModelViewSet, ModelViewSetGroup
from wagtail.admin.viewsets.pages import PageListingViewSet
from wagtail.admin.widgets.button import HeaderButton
from wagtail.permissions import policy_registry

from localoffer.admin import todo
from localoffer.admin.bulk_actions import buttons_for
from localoffer.admin.privacy_warnings import ProvenancePanel, WarnedOfSecrets
from localoffer.admin.school_terms import SchoolTermViewSet
from localoffer.admin.suspensions import SUSPEND, SUSPENDED, SuspendView
from localoffer.admin.versions import VERSIONS, VersionsView
from localoffer.admin_base.concurrent_edits import OpenForm
from localoffer.admin_base.forms import ListingForm
from localoffer.admin_base.tables import DayColumn
from localoffer.admin_base.usage import DeleteView, UsageView, UsedEditView
from localoffer.admin_base.views import ListingScreen, ListViewSet, TableForOthers, ToDoFilter
from localoffer.coverage.admin import CoverageViewSet
from localoffer.feedback.admin.comments import CommentViewSet
from localoffer.imports.admin import ImportViewSet, SourceViewSet, TermMappingViewSet
from localoffer.models import BankHoliday, GuidePage, Location, Organization, Service, ServiceAtLocation
from localoffer.print_packs.admin import PaperRequestViewSet
from localoffer.providers.admin.changes import ChangeRuleViewSet, ChangeViewSet
from localoffer.providers.admin.claims import ClaimViewSet
from localoffer.providers.admin.providers import ProviderViewSet
from localoffer.reports.admin.annual_reports import AnnualReportViewSet, ConsultedGroupViewSet, OfferReviewViewSet
from localoffer.reports.admin.short_breaks import ShortBreaksViewSet
from localoffer.reviews.admin.confirm import CONFIRM, ConfirmView
from localoffer.reviews.admin.flag import MAY_BE_WRONG, WHY_WRONG, FlagView
from localoffer.reviews.admin.overview import ReviewViewSet
from localoffer.reviews.admin.rules import ReviewRuleViewSet
from localoffer.taxonomy.admin import TermViewSet
from localoffer.webhooks.admin import WebhookMessageViewSet, WebhookViewSet
from search.lib import dates

TIMES = [
    FieldPanel("description"),
    FieldRowPanel([FieldPanel("freq"), FieldPanel("interval")]),
    FieldRowPanel([FieldPanel("byday"), FieldPanel("bymonthday")]),
    FieldRowPanel([FieldPanel("opens_at"), FieldPanel("closes_at")]),
    FieldRowPanel([FieldPanel("valid_from"), FieldPanel("valid_to")]),
    FieldRowPanel([FieldPanel("dtstart"), FieldPanel("season")]),
    FieldPanel("except_dates"),
    FieldRowPanel([FieldPanel("schedule_link"), FieldPanel("attending_type")]),
    FieldPanel("notes"),
]
PRICES = [
    FieldRowPanel([FieldPanel("option"), FieldPanel("payer")]),
    FieldRowPanel([FieldPanel("amount"), FieldPanel("amount_description")]),
    FieldRowPanel([FieldPanel("valid_from"), FieldPanel("valid_to")]),
]
CONTACTS = [
    FieldRowPanel([FieldPanel("name"), FieldPanel("title")]),
    FieldRowPanel([FieldPanel("email"), FieldPanel("phone")]),
    FieldPanel("is_personal"),
    FieldRowPanel([FieldPanel("agreed_on"), FieldPanel("agreed_with")]),
]
PHONES = [
    FieldRowPanel([FieldPanel("number"), FieldPanel("type")]),
    FieldPanel(
        "description",
        heading="What it is for",
        help_text="For example “Bookings”. A person’s own number goes under Contacts, once they agree.",
    ),
]
PARTS = [
    InlinePanel("schedules", panels=TIMES, heading="Times", label="Time"),
    InlinePanel("cost_options", panels=PRICES, heading="Prices", label="Price"),
    InlinePanel("contacts", panels=CONTACTS, heading="Contacts", label="Contact"),
    InlinePanel("phones", panels=PHONES, heading="Phones", label="Phone"),
]


class WorkFilter(ToDoFilter):
    """Narrows a list to one kind of an editor's work."""

    def __init__(self, works: tuple[todo.Work, ...]) -> None:
        self.works = works
        super().__init__((work.code, work.name) for work in works)

    def filter(self, qs: QuerySet, value: str) -> QuerySet:
        if not value:
            return qs
        found = todo.found(self.works, value, today=dates.today())
        return qs.filter(pk__in=found.order_by().values("pk"))


class ConfirmedOnSaving:
    """After a listing is saved, the message about it offers to confirm it, which no saving does by itself."""

    confirm_url_name = ""
    request: HttpRequest
    object: Service

    def confirm_url(self) -> str:
        return reverse(self.confirm_url_name, args=(quote(self.object.pk),))

    def get_success_buttons(self) -> list[Any]:
        buttons = [*super().get_success_buttons(), messages.button(self.confirm_url(), CONFIRM)]  # type: ignore[misc]  # a mixin
        if self.object.is_public:
            buttons.append(messages.button(self.object.get_absolute_url(), "See it as families do"))
        return buttons


class ServiceCreateView(WarnedOfSecrets, ConfirmedOnSaving, generic.CreateView):
    """A new listing."""


class ServiceEditView(WarnedOfSecrets, ConfirmedOnSaving, generic.EditView):
    """The form of a listing. The panel at its top says who confirmed it last, with a button to confirm it again."""

    @cached_property
    def header_more_buttons(self) -> list[Any]:
        suspend = HeaderButton(
            SUSPENDED if self.object.suspended_on else SUSPEND,
            reverse("service:suspend", args=(quote(self.object.pk),)),
            icon_name="no-view",
        )
        return [
            *super().header_more_buttons,
            HeaderButton(CONFIRM, self.confirm_url(), icon_name="check"),
            HeaderButton(MAY_BE_WRONG, reverse("service:flag", args=(quote(self.object.pk),)), icon_name="warning"),
            HeaderButton(VERSIONS, reverse("service:versions", args=(quote(self.object.pk),)), icon_name="history"),
            HeaderButton("See it as families do", self.object.get_absolute_url(), icon_name="view"),
            *([suspend] if self.permission_policy.user_has_permission(self.request.user, "suspend") else []),
        ]


class ServiceIndexView(TableForOthers, generic.IndexView):
    """The list of listings; each row's menu leads to confirming, to why it may be wrong, to suspending and to the public page. Those that are
    ticked can be changed together (`bulk_actions`)."""

    template_name = "localoffer/admin/listings/index.html"
    confirm_url_name = ""
    list_export = [
        "name", "organization", "get_kind_display", "public_status", "minimum_age", "maximum_age", "url", "email",
        "checked_on", "get_checked_by_display", "checked_role", "source", "pk",
    ]  # fmt: skip
    export_headings = {
        "organization": "Organisation",
        "get_kind_display": "Kind",
        "public_status": "Status",
        "minimum_age": "From age",
        "maximum_age": "To age",
        "checked_on": "Confirmed",
        "get_checked_by_display": "Confirmed by",
        "checked_role": "Their role",
        "pk": "Identifier",
    }
    export_filename = "listings"

    @cached_property
    def bulk_buttons(self) -> list[Any]:
        return buttons_for(self.request.user)

    @cached_property
    def columns(self) -> list[BaseColumn]:
        boxes = [BulkActionsCheckboxColumn("bulk_actions", obj_type="listing")] if self.bulk_buttons else []
        return [*boxes, *super().columns]

    def _get_title_column(self, *args: Any, **kwargs: Any) -> BaseColumn:
        return super()._get_title_column(*args, get_title_id=lambda row: f"listing_{quote(row.pk)}_title", **kwargs)

    def get_list_more_buttons(self, instance: Service) -> list[Any]:
        buttons = super().get_list_more_buttons(instance)
        back = urlencode({"next": self.request.get_full_path().replace("/results/", "/")})
        if self.permission_policy.user_has_permission_for_instance(self.request.user, "change", instance):
            url = f"{reverse(self.confirm_url_name, args=(quote(instance.pk),))}?{back}"
            buttons.append(MenuItem(CONFIRM, url=url, icon_name="check", priority=5))
        if instance.flagged_on:
            url = f"{reverse('service:flag', args=(quote(instance.pk),))}?{back}"
            buttons.append(MenuItem(WHY_WRONG, url=url, icon_name="warning", priority=7))
        if self.permission_policy.user_has_permission_for_instance(self.request.user, "suspend", instance):
            url = f"{reverse('service:suspend', args=(quote(instance.pk),))}?{back}"
            words = SUSPENDED if instance.suspended_on else SUSPEND
            buttons.append(MenuItem(words, url=url, icon_name="no-view", priority=30))
        if instance.is_public:
            buttons.append(
                MenuItem("See it as families do", instance.get_absolute_url(), icon_name="view", priority=25)
            )
        return buttons


class ServiceFilterSet(WagtailFilterSet):
    to_do = WorkFilter(todo.LISTINGS)

    class Meta:
        model = Service
        fields = ["status", "kind", "reach", "checked_by"]


class ServiceViewSet(ListViewSet):
    model = Service
    icon = "list-ul"
    menu_label = "Listings"
    index_view_class = ServiceIndexView
    add_view_class = ServiceCreateView
    edit_view_class = ServiceEditView
    copy_view_enabled = False
    list_display = [
        "name",
        Column("organization", label="Organisation", sort_key="organization__name", classname="on-wide-screens"),
        Column("get_kind_display", label="Kind", sort_key="kind", classname="on-wide-screens"),
        Column("public_status", label="Status", sort_key="status"),
        DayColumn("checked_on", label="Confirmed", sort_key="checked_on", otherwise="Not yet"),
    ]
    list_select_related = ["organization"]
    search_fields = ["name", "alternate_name", "description", "organization__name"]
    search_backend_name = None
    filterset_class = ServiceFilterSet
    list_per_page = 50

    edit_handler = TabbedInterface(
        [
            ObjectList(
                [
                    ProvenancePanel(template="localoffer/admin/listings/provenance.html"),
                    FieldPanel("name"),
                    FieldPanel("alternate_name"),
                    FieldPanel("also_called"),
                    FieldRowPanel([FieldPanel("kind"), FieldPanel("status")]),
                    FieldPanel("alert"),
                    FieldPanel("is_about_danger"),
                    FieldPanel("description"),
                    FieldPanel("organization"),
                    FieldRowPanel([FieldPanel("url"), FieldPanel("email")]),
                    FieldPanel("needs"),
                    FieldPanel("topics"),
                    FieldPanel("statutory"),
                ],
                heading="Listing",
            ),
            ObjectList(
                [
                    FieldRowPanel([FieldPanel("minimum_age"), FieldPanel("maximum_age"), FieldPanel("maximum_age_with_plan")]),
                    FieldPanel("eligibility_description"),
                    FieldRowPanel([FieldPanel("tier"), FieldPanel("short_break")]),
                    FieldPanel("short_break_kinds"),
                    FieldRowPanel([FieldPanel("diagnosis"), FieldPanel("plan")]),
                    FieldPanel("carer"),
                    FieldPanel("who_decides"),
                    FieldPanel("referral"),
                    FieldPanel("application_process"),
                    MultiFieldPanel(
                        [
                            FieldRowPanel([FieldPanel("waiting_open"), FieldPanel("waiting_weeks"), FieldPanel("waiting_as_of")]),
                            FieldPanel("wait_time"),
                            FieldPanel("waiting_meanwhile"),
                        ],
                        heading="Waiting",
                    ),
                    MultiFieldPanel(
                        [FieldPanel("admission_places"), FieldPanel("admission_process")],
                        heading="Places at a school or setting",
                    ),
                    InlinePanel("languages", heading="Languages", label="Language", panels=[FieldRowPanel([FieldPanel("name"), FieldPanel("code")])]),
                    FieldPanel("interpretation_services"),
                    FieldPanel("accreditations"),
                    InlinePanel("answers", heading="Local Offer answers", label="Answer", panels=[FieldPanel("question"), FieldPanel("answer")]),
                ],
                heading="Who it is for",
            ),
            ObjectList(
                [
                    FieldPanel("delivery"),
                    FieldPanel("reach"),
                    FieldPanel("fees"),
                    *PARTS,
                    InlinePanel(
                        "places",
                        heading="Places",
                        label="Place",
                        help_text="Times and prices that hold at one place only are kept under “Listings at places”.",
                        panels=[FieldPanel("location"), FieldPanel("description")],
                    ),
                    InlinePanel("service_areas", heading="Areas", label="Area", panels=[FieldPanel("name")]),
                ],
                heading="When, where and what it costs",
            ),
        ],
        base_form_class=ListingForm,
    )  # fmt: skip

    def _about_one(self, view: type[ListingScreen]) -> Any:
        names = {"index_url_name": self.get_url_name("index"), "edit_url_name": self.get_url_name("edit")}
        return self.construct_view(view, **names)

    def get_index_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_index_view_kwargs(confirm_url_name=self.get_url_name("confirm"), **kwargs)

    def get_add_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_add_view_kwargs(confirm_url_name=self.get_url_name("confirm"), **kwargs)

    def get_edit_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_edit_view_kwargs(confirm_url_name=self.get_url_name("confirm"), **kwargs)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("confirm/<uuid:pk>/", self._about_one(ConfirmView), name="confirm"),
            path("flag/<uuid:pk>/", self._about_one(FlagView), name="flag"),
            path("versions/<uuid:pk>/", self._about_one(VersionsView), name="versions"),
            path("suspend/<uuid:pk>/", self._about_one(SuspendView), name="suspend"),
        ]


class ServiceAtLocationViewSet(ListViewSet):
    model = ServiceAtLocation
    icon = "site"
    menu_label = "Listings at places"
    copy_view_enabled = False
    list_display = ["service", "location"]
    list_select_related = ["service", "location"]
    search_fields = ["service__name", "location__name", "location__postal_code"]
    search_backend_name = None
    edit_handler = ObjectList(
        [FieldPanel("service"), FieldPanel("location"), FieldPanel("description"), *PARTS],
        base_form_class=OpenForm,
    )


class OrganizationViewSet(ListViewSet):
    model = Organization
    edit_view_class = UsedEditView
    delete_view_class = DeleteView
    usage_view_class = UsageView
    icon = "group"
    menu_label = "Organisations"
    copy_view_enabled = False
    list_display = ["name", Column("get_sector_display", label="Belongs to", sort_key="sector"), "email"]
    list_filter = ["sector"]
    search_fields = ["name", "description"]
    search_backend_name = None
    edit_handler = ObjectList(
        [
            FieldPanel("name"),
            FieldPanel("sector"),
            FieldPanel("description"),
            FieldPanel("email"),
            FieldPanel("website"),
            InlinePanel(
                "identifiers", heading="Numbers", label="Number", help_text="Ofsted, CQC, charity or company number."
            ),
        ],
        base_form_class=OpenForm,
    )


class LocationCreateView(WarnedOfSecrets, generic.CreateView):
    """A new place."""


class LocationEditView(WarnedOfSecrets, UsedEditView):
    """The form of a place."""


class LocationViewSet(ListViewSet):
    model = Location
    add_view_class = LocationCreateView
    edit_view_class = LocationEditView
    delete_view_class = DeleteView
    usage_view_class = UsageView
    icon = "site"
    menu_label = "Places"
    copy_view_enabled = False
    list_display = ["__str__", "city", BooleanColumn("mask_exact_address", label="Address secret")]
    search_fields = ["name", "address_1", "postal_code", "city"]
    search_backend_name = None
    edit_handler = ObjectList(
        [
            FieldPanel("name"),
            FieldPanel("location_type"),
            FieldPanel("mask_exact_address"),
            FieldPanel("address_1"),
            FieldRowPanel([FieldPanel("city"), FieldPanel("state_province"), FieldPanel("postal_code")]),
            FieldRowPanel([FieldPanel("latitude"), FieldPanel("longitude")]),
            FieldPanel("description"),
            FieldPanel("organization"),
            InlinePanel(
                "accessibility",
                heading="Getting in and being there",
                label="Access fact",
                panels=[
                    FieldRowPanel([FieldPanel("point"), FieldPanel("answer")]),
                    FieldPanel("description"),
                    FieldPanel("details"),
                    FieldPanel("url"),
                ],
            ),
        ],
        base_form_class=OpenForm,
    )


class GuideFilterSet(WagtailFilterSet):
    to_do = WorkFilter(todo.GUIDES)

    class Meta:
        model = GuidePage
        fields = ["kind", "live"]


class GuidesMenuItem(menu.MenuItem):
    """Wagtail puts a list of pages into everybody's menu; this one only into that of who may open it."""

    def is_shown(self, request: HttpRequest) -> bool:
        needs = GuideListingViewSet.index_view_class.any_permission_required
        return policy_registry.get_by_type(GuidePage).user_has_any_permission(request.user, needs)


class GuideListingViewSet(PageListingViewSet):
    """Every guide in one list, wherever it stands in the page tree."""

    model = GuidePage
    icon = "help"
    menu_label = "Guides"
    menu_item_class = GuidesMenuItem
    add_to_admin_menu = False
    columns = [
        PageTitleColumn("title", label="Title", sort_key="title", classname="title"),
        DayColumn("review_by", label="Check again by", sort_key="review_by"),
        PageStatusColumn("status", label="Status", sort_key="live", classname="on-wide-screens"),
    ]
    filterset_class = GuideFilterSet

    def get_index_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_index_view_kwargs(results_template_name="localoffer/admin/base/list_of_pages.html", **kwargs)


class BankHolidayViewSet(ModelViewSet):
    model = BankHoliday
    icon = "calendar"
    menu_label = "Bank holidays"
    list_display = ["name", "on"]
    form_fields = ["name", "on"]


class DirectoryViewSetGroup(ModelViewSetGroup):
    menu_label = "Local Offer"
    menu_icon = "list-ul"
    menu_order = 150
    items = (
        ServiceViewSet,
        ServiceAtLocationViewSet,
        GuideListingViewSet("guides"),
        CommentViewSet("comment"),
        PaperRequestViewSet("paper"),
        ChangeViewSet("changes"),
        ClaimViewSet("claims"),
        ProviderViewSet("providers"),
        ChangeRuleViewSet("change_rules"),
        ReviewViewSet("reviews"),
        ReviewRuleViewSet("review_rules"),
        CoverageViewSet("coverage_rows"),
        ShortBreaksViewSet("short_breaks"),
        AnnualReportViewSet("annual_reports"),
        OfferReviewViewSet("offer_reviews"),
        ConsultedGroupViewSet("consulted_groups"),
        OrganizationViewSet,
        LocationViewSet,
        TermViewSet,
        ImportViewSet("imports"),
        SourceViewSet,
        TermMappingViewSet("words"),
        SchoolTermViewSet,
        BankHolidayViewSet,
        WebhookViewSet("webhooks"),
        WebhookMessageViewSet("webhook_messages"),
    )


class _Chosen(ChosenView):
    def get_object(self, pk: str) -> Any:
        return super().get_object(_uuid(pk))


class _ChosenMultiple(ChosenMultipleView):
    def get_objects(self, pks: list[str]) -> Any:
        return super().get_objects([_uuid(pk) for pk in pks])


def _uuid(said: str) -> UUID:
    """Raises Http404: what has no identifier of the directory is not in it."""
    try:
        return UUID(said)
    except ValueError as error:
        raise Http404 from error


class DirectoryChooserViewSet(ChooserViewSet):
    """To choose a record of the directory, which is known by a UUID."""

    chosen_view_class = _Chosen
    chosen_multiple_view_class = _ChosenMultiple


class OrganizationChooserViewSet(DirectoryChooserViewSet):
    model = Organization
    icon = "group"
    choose_one_text = "Choose an organisation"
    choose_another_text = "Choose another organisation"


class LocationChooserViewSet(DirectoryChooserViewSet):
    model = Location
    icon = "site"
    choose_one_text = "Choose a place"
    choose_another_text = "Choose another place"


class ServiceChooserViewSet(DirectoryChooserViewSet):
    model = Service
    icon = "list-ul"
    choose_one_text = "Choose a listing"
    choose_another_text = "Choose another listing"
