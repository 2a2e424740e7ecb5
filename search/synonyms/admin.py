"""Admin views for editing, previewing and publishing synonyms, and for test queries."""

from functools import partial
from typing import Any

from django.core.paginator import Paginator
from django.http import HttpResponse
from django.urls import URLPattern, path, reverse, reverse_lazy
from django.utils.functional import cached_property
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.views import generic
from wagtail.admin.viewsets.base import ViewSet, ViewSetGroup
from wagtail.admin.widgets.button import HeaderButton

from search.lib.translation_lines import MACHINE_WRITTEN, parse_line
from search.models import PracticeQuestion, SynonymGroup, SynonymVersion, lines
from search.synonyms.actions import publish, restore_version, validate_publish
from search.synonyms.forms import PublishForm, RestoreForm
from search.synonyms.preview import draft_groups, fingerprint, preview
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
    """The synonym list, with a button to preview and publish."""

    @cached_property
    def header_buttons(self) -> list[Any]:
        buttons = list(super().header_buttons)
        if self.request.user.has_perm(PUBLISH_PERMISSION):
            buttons.append(HeaderButton("Preview and publish", reverse("synonym_publishing:index"), icon_name="upload"))
        return buttons


class _DraftMessageMixin:
    success_message = "“%(object)s” saved as a draft. Search results will not change until you preview and publish."


class SynonymAddView(_DraftMessageMixin, generic.CreateView):
    pass


class SynonymEditView(_DraftMessageMixin, generic.EditView):
    pass


class SynonymGroupViewSet(StaffModelViewSet):
    model = SynonymGroup
    icon = "comment"
    menu_label = "Synonyms"
    index_view_class = SynonymIndexView
    add_view_class = SynonymAddView
    edit_view_class = SynonymEditView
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


class _SynonymActionView(ActionView):
    model = SynonymGroup
    header_icon = "comment"
    success_url = reverse_lazy("synonym_publishing:index")

    def get_crumbs(self) -> list[Crumb]:
        return [("Synonyms", reverse("synonyms:index"))]


class PublishingView(_SynonymActionView):
    """Preview the draft's effects, and publish it."""

    form_class = PublishForm
    template_name = "search/admin/synonyms/publishing.html"
    page_title = "Publish synonyms"
    action = staticmethod(publish)

    def get_blocking_errors(self) -> list[str]:
        return list(validate_publish(draft_groups()))

    def get_initial(self) -> dict[str, Any]:
        return {"previewed": fingerprint(draft_groups())}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        shown = None if self.blocking_errors else preview()
        return super().get_context_data(preview=shown, newest=SynonymVersion.objects.first(), **kwargs)

    def form_invalid(self, form: Any) -> HttpResponse:
        form.data = form.data.copy()
        form.data["previewed"] = fingerprint(draft_groups())  # the page shows a new preview
        return super().form_invalid(form)

    def get_success_message(self) -> str:
        return f"{self.result} has been published and is now used in searches."


class VersionsView(_SynonymActionView):
    """List the published versions, newest first, and restore one as the draft."""

    form_class = RestoreForm
    template_name = "search/admin/synonyms/versions.html"
    page_title = "Synonym versions"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        versions = Paginator(SynonymVersion.objects.all(), VERSIONS_PER_PAGE).get_page(self.request.GET.get("page"))
        return super().get_context_data(versions=versions, **kwargs)

    def run(self, **values: Any) -> Any:
        restore_version(**values)
        return values["version"]

    def get_success_message(self) -> str:
        return f"{self.result} has been restored as the draft. Search results will not change until you publish it."


class PublishingViewSet(ViewSet):
    icon = "upload"
    menu_label = "Publish synonyms"
    name = "synonym_publishing"
    url_prefix = "synonyms/publishing"

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", PublishingView.as_view(), name="index"),
            path("versions/", VersionsView.as_view(), name="versions"),
        ]

    def get_menu_item(self, order: int | None = None) -> Any:
        item = super().get_menu_item(order)
        item.is_shown = lambda request: request.user.has_perm(PUBLISH_PERMISSION)
        return item


class SearchWordsViewSetGroup(ViewSetGroup):
    menu_label = "Search"
    menu_icon = "search"
    menu_order = 1003
    submenu_hook = "register_search_menu_item"
    add_to_settings_menu = True
    items = (
        SynonymGroupViewSet("synonyms"),
        PublishingViewSet(),
        PracticeQuestionViewSet("practice_questions"),
    )
