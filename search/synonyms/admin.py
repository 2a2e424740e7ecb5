"""Admin views for synonyms, their versions and test queries."""

from functools import partial
from typing import Any

from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import QuerySet
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from wagtail.admin import messages
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.views import generic
from wagtail.admin.viewsets.base import ViewSetGroup
from wagtail.admin.widgets.button import HeaderButton

from search.lib.translation_lines import MACHINE_WRITTEN, parse_line
from search.models import PracticeQuestion, SynonymGroup, SynonymVersion, lines
from search.synonyms.actions import publish, restore_version
from search.synonyms.preview import find_effects
from signpost.screens.action_view import ActionView, Crumb
from signpost.screens.viewsets import StaffModelViewSet

PUBLISH_PERMISSION = "search.change_synonymgroup"
VERSIONS_PER_PAGE = 50


RELATION_COLUMNS = (("same", "Synonyms"), ("narrower", "Narrower terms"), ("related", "Related terms"))


def _comma_separated(name: str, group: SynonymGroup) -> str:
    return ", ".join(lines(getattr(group, name)))


def _language_codes(group: SynonymGroup) -> str:
    codes = ", ".join(parse_line(line)[0] for line in lines(group.translations))
    return f"{codes} (includes machine-written)" if MACHINE_WRITTEN in group.translations else codes


class SynonymIndexView(generic.IndexView):
    """The synonym list, with a link to its versions."""

    @cached_property
    def header_buttons(self) -> list[Any]:
        buttons = list(super().header_buttons)
        if self.request.user.has_perm(PUBLISH_PERMISSION):
            buttons.append(HeaderButton("Versions", reverse("synonyms:versions"), icon_name="history"))
        return buttons


class _PublishOnSaveMixin:
    request: Any
    success_message = "“%(object)s” has been saved, and is now used in searches."

    @transaction.atomic
    def save_instance(self) -> SynonymGroup:
        group: SynonymGroup = super().save_instance()  # type: ignore[misc]  # a mixin
        self.version = publish(by=self.request.user, reason=f"Saved “{group}”")
        return group

    def get_success_buttons(self) -> list[Any]:
        if self.version is None:
            return []
        return [messages.button(reverse("synonyms:version", args=[self.version.pk]), "See what changed")]


class SynonymAddView(_PublishOnSaveMixin, generic.CreateView):
    pass


class SynonymEditView(_PublishOnSaveMixin, generic.EditView):
    pass


class SynonymDeleteView(generic.DeleteView):
    @transaction.atomic
    def delete_action(self) -> None:
        super().delete_action()
        publish(by=self.request.user, reason=f"Deleted “{self.object}”")


class VersionsView(ActionView):
    """List the versions, newest first."""

    model = SynonymGroup
    http_method_names = ["get", "head"]
    header_icon = "comment"
    template_name = "search/admin/synonyms/versions.html"
    page_title = "Synonym versions"

    def get_crumbs(self) -> list[Crumb]:
        return [("Synonyms", reverse("synonyms:index"))]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        versions = Paginator(SynonymVersion.objects.all(), VERSIONS_PER_PAGE).get_page(self.request.GET.get("page"))
        return super().get_context_data(versions=versions, **kwargs)


class VersionView(ActionView):
    """Show what a version changed, and restore it."""

    model = SynonymGroup
    header_icon = "comment"
    template_name = "search/admin/synonyms/version.html"
    page_title = "{object}"
    action = staticmethod(restore_version)
    subject = "version"
    button = "Restore this version"
    success_message = "{object} has been restored, and is now used in searches."

    def get_queryset(self) -> QuerySet[SynonymVersion]:
        return SynonymVersion.objects.all()

    @cached_property
    def newest(self) -> SynonymVersion:
        return SynonymVersion.objects.latest("number")

    def get_also_shown(self) -> dict[str, Any]:
        return {"the version in use": self.newest.number}

    def get_crumbs(self) -> list[Crumb]:
        return [("Synonyms", reverse("synonyms:index")), (VersionsView.page_title, reverse("synonyms:versions"))]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(effects=find_effects(self.object), newest=self.newest, **kwargs)


class SynonymGroupViewSet(StaffModelViewSet):
    model = SynonymGroup
    icon = "comment"
    menu_label = "Synonyms"
    index_view_class = SynonymIndexView
    add_view_class = SynonymAddView
    edit_view_class = SynonymEditView
    delete_view_class = SynonymDeleteView
    copy_view_enabled = False
    list_display = [
        "term",
        *(Column(name, label=label, accessor=partial(_comma_separated, name)) for name, label in RELATION_COLUMNS),
        Column("translations", label="Other languages", accessor=_language_codes),
    ]
    search_fields = ["term", *SynonymGroup.LIST_FIELDS]
    search_backend_name = None
    list_per_page = 50
    edit_handler = ObjectList([FieldPanel(name) for name in ("term", *SynonymGroup.LIST_FIELDS)])

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("versions/", VersionsView.as_view(), name="versions"),
            path("versions/<int:pk>/", VersionView.as_view(), name="version"),
        ]


class PracticeQuestionViewSet(StaffModelViewSet):
    model = PracticeQuestion
    url_prefix = "test-queries"
    icon = "help"
    menu_label = "Test queries"
    copy_view_enabled = False
    list_display = ["text"]
    search_fields = ["text"]
    search_backend_name = None
    form_fields = ["text"]


class SearchWordsViewSetGroup(ViewSetGroup):
    menu_label = "Search"
    menu_icon = "search"
    menu_order = 1003
    submenu_hook = "register_search_menu_item"
    add_to_settings_menu = True
    items = (
        SynonymGroupViewSet("synonyms"),
        PracticeQuestionViewSet("practice_questions"),
    )
