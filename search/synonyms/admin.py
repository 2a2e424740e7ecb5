"""Admin views for editing, previewing and publishing synonyms, and for test queries."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import FormView, ListView
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.views import generic
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin
from wagtail.admin.viewsets.base import ViewSet, ViewSetGroup
from wagtail.admin.widgets.button import HeaderButton

from search.exceptions import SearchError
from search.lib.translation_lines import MACHINE_WRITTEN, parse_line
from search.models import PracticeQuestion, SynonymGroup, SynonymVersion, lines
from search.synonyms.actions import publish, restore_version, validate_publish
from search.synonyms.forms import PublishForm
from search.synonyms.preview import draft_groups, fingerprint, preview
from signpost.screens.viewsets import StaffModelViewSet

PUBLISH_PERMISSION = "search.change_synonymgroup"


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


class _SynonymAdminMixin(WagtailAdminTemplateMixin):
    """Require permission to change synonyms."""

    header_icon = "comment"

    def get_breadcrumbs_items(self) -> list[dict[str, str]]:
        synonyms = {"url": reverse("synonyms:index"), "label": "Synonyms"}
        return [*super().get_breadcrumbs_items(), synonyms, {"url": "", "label": self.page_title}]

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if not request.user.has_perm(PUBLISH_PERMISSION):
            raise PermissionDenied
        response: HttpResponse = super().dispatch(request, *args, **kwargs)
        return response


class PublishingView(_SynonymAdminMixin, FormView):
    """Preview the draft's effects, and publish it on POST."""

    form_class = PublishForm
    template_name = "search/admin/synonyms/publishing.html"
    page_title = "Publish synonyms"

    def get_initial(self) -> dict[str, Any]:
        return {"previewed": fingerprint(draft_groups())}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        errors = validate_publish(draft_groups())
        return super().get_context_data(
            errors=errors, preview=None if errors else preview(), newest=SynonymVersion.objects.first(), **kwargs
        )

    def form_valid(self, form: PublishForm) -> HttpResponse:
        assert self.request.user.is_authenticated  # Checked in dispatch().
        try:
            version = publish(by=self.request.user, **form.cleaned_data)
        except SearchError as error:
            messages.error(self.request, str(error))
        else:
            messages.success(self.request, f"{version} has been published and is now used in searches.")
        return redirect("synonym_publishing:index")


class VersionsView(_SynonymAdminMixin, ListView):
    """List the published versions, newest first, and restore one as the draft on POST."""

    model = SynonymVersion
    template_name = "search/admin/synonyms/versions.html"
    page_title = "Synonym versions"
    paginate_by = 50

    def post(self, request: HttpRequest) -> HttpResponse:
        chosen = request.POST.get("version", "")
        version = get_object_or_404(SynonymVersion, pk=chosen if chosen.isdecimal() else None)
        restore_version(version=version)
        messages.success(
            request, f"{version} has been restored as the draft. Search results will not change until you publish it."
        )
        return redirect("synonym_publishing:index")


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
