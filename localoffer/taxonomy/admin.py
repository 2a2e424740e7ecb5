"""Admin views for browsing, editing and merging categories."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import groupby
from typing import Any
from uuid import UUID

from django import forms
from django.db.models import Count, QuerySet
from django.forms.models import ModelChoiceIterator
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton

from localoffer.models import GuideTerm, Language, ServiceAtLocation, ServiceTerm, Term, TermMerge, Vocabulary
from localoffer.taxonomy.actions import UNMERGEABLE_VOCABULARIES, merge, preview, undo, validate_merge
from localoffer.taxonomy.identifiers import EXPORTED, taxonomy_id
from localoffer.ui.tables import add_user_names
from localoffer.ui.usage import DeleteView, UsageEditView, UsageView
from localoffer.ui.views import BaseAdminView
from signpost.errors import ErrorDetail, error_codes
from signpost.forms.choices import offer_valid_choices
from signpost.screens.action_view import ActionView, Crumb
from signpost.screens.viewsets import StaffModelViewSet

MERGE = "Merge category"


class _ByVocabulary(ModelChoiceIterator):
    """Group term choices by vocabulary."""

    def __iter__(self) -> Iterator[Any]:
        yield "", self.field.empty_label
        for vocabulary, terms in groupby(self.queryset, key=lambda term: term.vocabulary):
            yield str(vocabulary), [self.choice(term) for term in terms]


class ParentTermField(forms.ModelChoiceField):
    """A choice of parent term."""

    iterator = _ByVocabulary

    def __init__(self) -> None:
        super().__init__(
            Term.everything.none(),
            required=False,
            label="Parent category",
            help_text="A search for the parent category also finds this one.",
        )


class TermForm(WagtailAdminModelForm):
    """The term form. A parent must be in the same vocabulary."""

    parent = ParentTermField()

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["parent"].queryset = Term.objects.select_related("vocabulary", "parent")
        if self.instance.pk:
            # Bookmarks, feeds and API clients refer to these values.
            for name in ("code", "vocabulary"):
                self.fields[name].disabled = True
            offer_valid_choices(self, "parent", lambda term: self._validate_parent(term, self.instance.vocabulary))

    def clean_code(self) -> str:
        code: str = self.cleaned_data["code"]
        taken = Term.everything.filter(code=code, vocabulary=self.cleaned_data.get("vocabulary"))
        if code and taken.exclude(pk=self.instance.pk).exists():
            raise forms.ValidationError(
                "This code is in use or has been used before. Enter a new code.", code="code_in_use"
            )
        return code

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        parent = cleaned.get("parent")
        vocabulary = cleaned.get("vocabulary")
        if parent and (errors := self._validate_parent(parent, vocabulary)):
            self.add_error("parent", forms.ValidationError(errors[0], code=error_codes(errors)[0]))
        return cleaned

    def _validate_parent(self, parent: Term, vocabulary: Vocabulary | None) -> list[str]:
        if vocabulary and parent.vocabulary_id != vocabulary.pk:
            return [ErrorDetail(f"Choose a category from “{vocabulary}”.", code="wrong_vocabulary")]
        if self.instance.code in parent.codes:
            message = "The parent cannot be this category or one of its subcategories."
            return [ErrorDetail(message, code="circular_parent")]
        return []


@dataclass
class Branch:
    """A tree node: a term, its usage counts, the codes merged into it and its children."""

    term: Term
    listings: int
    guides: int
    formerly: tuple[str, ...]
    parts: list["Branch"] = field(default_factory=list)

    @property
    def can_be_merged(self) -> bool:
        return self.term.vocabulary.code not in UNMERGEABLE_VOCABULARIES


@dataclass(frozen=True, slots=True)
class Tree:
    """A vocabulary's terms, with its API taxonomy ID if it is exported."""

    vocabulary: Vocabulary
    branches: tuple[Branch, ...]
    taxonomy: UUID | None


def build_trees() -> list[Tree]:
    """Return the tree for every vocabulary, in a fixed number of queries."""
    terms = list(Term.everything.select_related("merged_into", "vocabulary").order_by("position", "name", "pk"))
    formerly: dict[int, list[str]] = {}
    for term in terms:
        if term.merged_into_id:
            formerly.setdefault(term.current.pk, []).append(term.code)
    listings = _listings_by(ServiceTerm, "term") | _listings_by(ServiceAtLocation, "location__accessibility__point")
    languages = _listings_by(Language, "code")
    guides = dict(GuideTerm.objects.order_by().values_list("term").annotate(Count("pk")))

    def count_listings(term: Term) -> int:
        return (
            languages.get(term.code, 0)
            if term.vocabulary.code in UNMERGEABLE_VOCABULARIES
            else listings.get(term.pk, 0)
        )

    branches = {
        term.pk: Branch(term, count_listings(term), guides.get(term.pk, 0), tuple(formerly.get(term.pk, ())))
        for term in terms
        if not term.merged_into_id
    }
    roots: dict[int, list[Branch]] = {}
    for branch in branches.values():
        parent = branches.get(branch.term.parent_id or 0)
        (parent.parts if parent else roots.setdefault(branch.term.vocabulary_id, [])).append(branch)
    return [
        Tree(
            vocabulary,
            tuple(roots.get(vocabulary.pk, ())),
            taxonomy_id(vocabulary.code) if vocabulary.code in EXPORTED else None,
        )
        for vocabulary in Vocabulary.objects.order_by("pk")
    ]


def _listings_by(model: Any, field: str) -> dict[Any, int]:
    """Count the listings for each value of `field`."""
    return dict(model.objects.order_by().values_list(field).annotate(Count("service", distinct=True)))


class TreeView(BaseAdminView, TemplateView):
    model = Term
    header_icon = "tag"
    page_title = "Categories"
    permission_required = "view"
    template_name = "localoffer/admin/taxonomy/index.html"

    @property
    def header_buttons(self) -> list[Any]:
        buttons = [HeaderButton("Search", reverse("term:index"), icon_name="search")]
        if self.user_has_permission("add"):
            buttons.insert(0, HeaderButton("Add category", reverse("term:add"), icon_name="plus"))
        if self.user_has_permission("change"):
            buttons.append(HeaderButton("Merge history", reverse("term:merges"), icon_name="history"))
        return buttons

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(trees=build_trees(), may_change=self.user_has_permission("change"), **kwargs)


class MergeForm(forms.Form):
    """Choose another term in the same vocabulary."""

    into = forms.ModelChoiceField(Term.objects.none(), label="Merge into", empty_label="Choose a category")

    def __init__(self, *args: Any, term: Term, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        others = Term.objects.filter(vocabulary=term.vocabulary_id).exclude(pk=term.pk)
        self.fields["into"].queryset = others.order_by("name", "pk")  # type: ignore[attr-defined]  # a model's choice


class MergeView(ActionView):
    """Preview a merge on GET and perform it on POST."""

    model = Term
    template_name = "localoffer/admin/taxonomy/term_merge.html"
    page_title = "Merge “{object}”"
    form_class = MergeForm
    action = staticmethod(merge)

    def get_crumbs(self) -> list[Crumb]:
        return [("Categories", reverse("term:tree"))]

    def get_form_kwargs(self) -> dict[str, Any]:
        kwargs = super().get_form_kwargs() | {"term": self.object}
        if "into" in self.request.GET:
            kwargs.setdefault("data", self.request.GET)
        return kwargs

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        if context["form"].is_valid():
            into = context["form"].cleaned_data["into"]
            if not validate_merge(term=self.object, into=into):
                context |= {"into": into, "would": preview(term=self.object, into=into)}
        return context

    def get_success_message(self) -> str:
        into = self.result.into
        return f"“{self.object}” has been merged into “{into}”. Links that use its code still work."


class MergesView(BaseAdminView, TemplateView):
    """The merge history, with links to undo."""

    model = Term
    permission_required = "change"
    page_title = "Merge history"
    header_icon = "tag"
    template_name = "localoffer/admin/taxonomy/term_merges.html"

    def get_crumbs(self) -> list[Crumb]:
        return [("Categories", reverse("term:tree"))]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        merges = TermMerge.objects.select_related("term", "into")[:200]
        return super().get_context_data(merges=add_user_names(merges, "made_by", "undone_by"), **kwargs)


class UndoView(ActionView):
    model = Term  # whose permission it needs
    page_title = "Undo: {object}"
    button = "Undo merge"
    action = staticmethod(undo)
    subject = "merged"

    def get_queryset(self) -> QuerySet[TermMerge]:
        return TermMerge.objects.select_related("term", "into")

    def get_crumbs(self) -> list[Crumb]:
        return [("Categories", reverse("term:tree")), ("Merge history", reverse("term:merges"))]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        intro = (
            f"“{self.object.term}” will be restored with its listings, guides, subcategories and import mappings. "
            "Later edits will be kept."
        )
        return super().get_context_data(intro=intro, **kwargs)

    def get_success_message(self) -> str:
        return f"“{self.object.term}” has been restored."


class TermEditView(UsageEditView):
    """Edit a term. Its code cannot be changed."""

    @cached_property
    def header_more_buttons(self) -> list[Any]:
        merging = HeaderButton(MERGE, reverse("term:merge", args=[self.object.pk]), icon_name="resubmit")
        offered = [] if self.object.vocabulary.code in UNMERGEABLE_VOCABULARIES else [merging]
        return [*super().header_more_buttons, *offered]


class TermViewSet(StaffModelViewSet):
    model = Term
    icon = "tag"
    menu_label = "Categories"
    edit_view_class = TermEditView
    delete_view_class = DeleteView
    usage_view_class = UsageView
    copy_view_enabled = False
    list_display = ["name", "vocabulary", "parent", Column("code", sort_key="code", classname="on-wide-screens")]
    list_filter = ["vocabulary"]
    search_fields = ["name", "plain_name", "code"]
    search_backend_name = None
    edit_handler = ObjectList(
        [FieldPanel(name) for name in ("vocabulary", "parent", "name", "plain_name", "code", "aliases", "position")],
        base_form_class=TermForm,
    )

    def get_index_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_index_view_kwargs(queryset=Term.objects.select_related("vocabulary", "parent"), **kwargs)

    @property
    def menu_url(self) -> str:
        return reverse(self.get_url_name("tree"))

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("tree/", self.construct_view(TreeView), name="tree"),
            path("merge/<int:pk>/", self.construct_view(MergeView), name="merge"),
            path("merges/", self.construct_view(MergesView), name="merges"),
            path("merges/<int:pk>/undo/", self.construct_view(UndoView), name="undo"),
        ]
