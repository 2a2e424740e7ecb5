"""Choosers that search for, or create, an organisation, a venue or a listing."""

from typing import Any
from uuid import UUID

from django import forms
from django.db import transaction
from django.db.models import Model, Q, QuerySet, Value
from django.db.models.functions import Replace
from django.http import Http404
from wagtail.admin.auth import PermissionPolicyChecker
from wagtail.admin.forms.choosers import BaseFilterForm
from wagtail.admin.ui.tables import Column
from wagtail.admin.views.generic import chooser
from wagtail.admin.viewsets.chooser import ChooserViewSet
from wagtail.log_actions import log
from wagtail.permission_policies import ModelPermissionPolicy

from localoffer.listings.admin.form import clear_default_type, store_type
from localoffer.models import Location, Organization, Service, Status
from localoffer.models.locations import format_postcode
from localoffer.models.services.parts import build_missing_topic
from signpost.forms.text_limits import TextLimitsMixin

MAX_SEARCH_WORDS = 20


class CreationForm(TextLimitsMixin, forms.ModelForm):
    # The form behind the chooser has fields with the same names, and their labels need different IDs.
    prefix = "new"


class NewOrganizationForm(CreationForm):
    class Meta:
        model = Organization
        fields = ["name", "sector", "email", "website"]

    def clean_name(self) -> str:
        name: str = self.cleaned_data["name"]
        if Organization.objects.filter(name__iexact=name).exists():
            raise forms.ValidationError("This organisation already exists. Choose it on the Search tab.", "duplicate")
        return name


class NewVenueForm(CreationForm):
    name = forms.CharField(max_length=255)

    class Meta:
        model = Location
        fields = ["name", "address_1", "city", "postal_code", "mask_exact_address", "location_type"]

    def clean_postal_code(self) -> str:
        return format_postcode(self.cleaned_data["postal_code"])

    def clean(self) -> None:
        if self.errors:
            return
        values = self.cleaned_data
        nearby = Location.objects.filter(postal_code__iexact=values["postal_code"])
        if nearby.filter(name__iexact=values["name"]).exists():
            raise forms.ValidationError("This venue already exists. Choose it on the Search tab.", "duplicate")
        confidential = nearby.secret().exclude(address_1="").filter(address_1__iexact=values["address_1"])
        if confidential.exists() and not values["mask_exact_address"]:
            message = "Another venue has this address and keeps it confidential. Choose that venue, or tick this box."
            self.add_error("mask_exact_address", forms.ValidationError(message, "confidential_address"))


class NewListingForm(CreationForm):
    class Meta:
        model = Service
        fields = ["name", "kind", "description"]
        widgets = {"description": forms.Textarea({"rows": 3})}
        help_texts = {"name": "The listing will not be public until you finish it and publish it from Listings."}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        clear_default_type(self)

    def clean(self) -> None:
        if "kind" in self.cleaned_data:
            store_type(self, self.cleaned_data["kind"])

    def save(self, commit: bool = True) -> Any:
        self.instance.status = Status.INACTIVE
        listing = super().save(commit)
        if commit and (topic := build_missing_topic(listing)):
            topic.save()
        return listing


class SearchForm(TextLimitsMixin, BaseFilterForm):
    """Match each word in any of `search_fields`. Wagtail searches only the models in its own index."""

    q = forms.CharField(required=False, widget=forms.TextInput({"placeholder": "Search"}))

    def __init__(self, data: Any, *, label: str, search_fields: list[str]) -> None:
        super().__init__(data)
        self.fields["q"].label = label
        self.search_fields = search_fields

    def filter(self, objects: QuerySet[Any]) -> QuerySet[Any]:
        self.search_query = self.cleaned_data["q"]
        self.is_searching = bool(self.search_query)
        # Without apostrophes and spaces, "marys" finds "St Mary’s" and "cv61aa" finds "CV6 1AA".
        columns = {f"text_{number}": _strip(field, "'’ ") for number, field in enumerate(self.search_fields)}
        objects = objects.alias(**columns)
        for word in self.search_query.translate(str.maketrans(",.", "  ", "'’")).split()[:MAX_SEARCH_WORDS]:
            objects = objects.filter(Q(*((f"{column}__icontains", word) for column in columns), _connector=Q.OR))
        return objects


def _strip(expression: Any, characters: str) -> Any:
    for character in characters:
        expression = Replace(expression, Value(character))
    return expression


class BaseChooseView(chooser.BaseChooseView):
    search_label = ""
    search_fields: list[str] = []
    detail_columns: list[Column] = []
    ordering = ["name", "pk"]

    def get_filter_form(self) -> SearchForm:
        return SearchForm(self.request.GET, label=self.search_label, search_fields=self.search_fields)

    @property
    def columns(self) -> list[Column]:
        title = self.title_column
        title.label = "Name"
        title.accessor = lambda row: row.name or "No name"
        return [title, *self.detail_columns]


class ChooseView(chooser.ChooseView, BaseChooseView):
    pass


class ChooseResultsView(chooser.ChooseResultsView, BaseChooseView):
    pass


class ChosenView(chooser.ChosenView):
    def get_object(self, pk: str) -> Any:
        return super().get_object(_parse_uuid(pk))


class ChosenMultipleView(chooser.ChosenMultipleView):
    def get_objects(self, pks: list[str]) -> Any:
        return super().get_objects([_parse_uuid(pk) for pk in pks])


def _parse_uuid(value: str) -> UUID:
    """Parse a UUID, or raise Http404."""
    try:
        return UUID(value)
    except ValueError as error:
        raise Http404 from error


class CreateView(chooser.CreateView):
    @transaction.atomic
    def save_form(self, form: forms.ModelForm) -> Model:
        instance: Model = form.save()
        log(instance, "wagtail.create", content_changed=True)
        return instance


class DirectoryChooserViewSet(ChooserViewSet):
    """Base chooser for models with a name and a UUID primary key."""

    search_label: str
    search_fields: list[str]
    detail_columns: list[Column]

    choose_view_class = ChooseView
    choose_results_view_class = ChooseResultsView
    chosen_view_class = ChosenView
    chosen_multiple_view_class = ChosenMultipleView
    create_view_class = CreateView
    create_action_clicked_label = "Creating…"
    per_page = 20

    def get_common_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_common_view_kwargs(
            search_label=self.search_label,
            search_fields=self.search_fields,
            detail_columns=self.detail_columns,
            **kwargs,
        )

    def construct_view(self, view_class: type, **kwargs: Any) -> Any:
        """Check permissions. Wagtail would show drafts and confidential addresses to anyone who can sign in."""
        checker = PermissionPolicyChecker(ModelPermissionPolicy(self.model))
        return checker.require_any("view", "add", "change")(super().construct_view(view_class, **kwargs))


def _describe_listings(organization: Organization) -> str:
    names = [service.name for service in organization.services.all()]
    return f"{names[0]} and {len(names) - 1} more" if len(names) > 1 else "".join(names)


class OrganizationChooserViewSet(DirectoryChooserViewSet):
    model = Organization
    icon = "group"
    choose_one_text = "Choose an organisation"
    choose_another_text = "Choose another organisation"
    create_action_label = "Create organisation"
    creation_form_class = NewOrganizationForm
    search_label = "Search by name"
    search_fields = ["name"]
    detail_columns = [
        Column("contact", accessor=lambda row: row.website or row.email, classname="on-wide-screens"),
        Column("listings", accessor=_describe_listings),
    ]

    def get_object_list(self) -> QuerySet[Organization]:
        return Organization.objects.prefetch_related("services")


def _describe_address(venue: Location) -> str:
    address = ", ".join(venue.public_address)
    return f"{address} (confidential address)" if venue.mask_exact_address else address


class LocationChooserViewSet(DirectoryChooserViewSet):
    model = Location
    icon = "site"
    choose_one_text = "Choose a venue"
    choose_another_text = "Choose another venue"
    create_action_label = "Create venue"
    creation_form_class = NewVenueForm
    search_label = "Search by name, street, town or postcode"
    # Confidential addresses match too, or an editor would add the address again as a public venue.
    search_fields = ["name", "address_1", "city", "postal_code"]
    detail_columns = [Column("address", accessor=_describe_address)]


class ServiceChooserViewSet(DirectoryChooserViewSet):
    model = Service
    icon = "list-ul"
    choose_one_text = "Choose a listing"
    choose_another_text = "Choose another listing"
    create_action_label = "Create draft listing"
    creation_form_class = NewListingForm
    search_label = "Search by name or organisation"
    search_fields = ["name", "alternate_name", "organization__name"]
    detail_columns = [
        Column("organisation", accessor=lambda row: row.organization or ""),
        Column(
            "area",
            accessor=lambda row: ", ".join(sorted({place.location.label for place in row.places.all()} - {""})),
            classname="on-wide-screens",
        ),
        Column("public_status", label="Status"),
    ]

    def get_object_list(self) -> QuerySet[Service]:
        return Service.objects.unmerged().select_related("organization").prefetch_related("places__location")
