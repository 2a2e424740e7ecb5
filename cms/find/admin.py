"""The admin's search page, which groups its results by kind."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.urls import reverse
from django.utils.safestring import SafeString
from django.utils.text import capfirst
from django.views.generic import TemplateView
from wagtail.admin.search import SearchArea, admin_search_areas
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin

from cms.find import decisions, listings, meetings, pages, people
from cms.find.base import Hit, Source
from cms.find.query import Query, build_snippet, mark_matches, parse_query
from signpost.screens.action_view import build_breadcrumbs

RESULTS_PER_GROUP = 5
MAX_RESULTS = 100
MAX_LENGTH = 300
MAX_TERMS = 20


class SearchForm(forms.Form):
    q = forms.CharField(
        label="Search for a name, words or a phone number",
        required=False,
        max_length=MAX_LENGTH,
    )

    def clean_q(self) -> Query:
        text = self.cleaned_data["q"]
        query = parse_query(text)
        if text and not query.terms:
            raise forms.ValidationError("Enter a word or a number.", code="no_terms")
        if len(query.terms) > MAX_TERMS:
            message = f"Enter {MAX_TERMS} words or fewer, or put them in quotation marks."
            raise forms.ValidationError(message, code="too_many_terms")
        return query


class SearchView(WagtailAdminTemplateMixin, TemplateView):
    template_name = "wagtailadmin/find/results.html"
    page_title = "Search"
    header_icon = "search"

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        return build_breadcrumbs(self.page_title)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        form = SearchForm(self.request.GET)
        context: dict[str, Any] = super().get_context_data(form=form, **kwargs)
        if form.is_valid() and form.cleaned_data["q"].terms:
            only = KINDS.get(self.request.GET.get("kind", ""))
            areas = admin_search_areas.search_items_for_request(self.request)
            context |= {
                "has_searched": True,
                "only": only,
                "groups": find_groups(self.request.user, form.cleaned_data["q"], only),
                "libraries": [area for area in areas if area.name in ("images", "documents")],
            }
        return context


def get_search_area() -> SearchArea:
    """The sidebar's search box uses the first search area."""
    return SearchArea("Everything", reverse("admin_find"), icon_name="search", order=0)


@dataclass(frozen=True, slots=True)
class Kind:
    slug: str
    label: str
    sources: tuple[type[Source], ...]


_LOCAL_OFFER = (
    Kind("pages", "Pages", (pages.PageSource,)),
    Kind("listings", "Listings", (listings.ListingSource, listings.UnpublishedListingSource)),
    Kind("contacts", "Contacts", (people.MainContactSource, people.SharedContactSource, people.CrisisContactSource)),
)
_GOVERNANCE = (
    Kind("people", "People", (people.PersonSource, people.AccountSource)),
    Kind("strategies", "Strategies and plans", (decisions.StrategySource,)),
    Kind("meetings", "Meetings", (meetings.MeetingSource,)),
    Kind("decisions", "Decisions", (decisions.DecisionSource,)),
    Kind("items", "Agenda items", (meetings.AgendaItemSource,)),
    Kind("papers", "Papers", (meetings.PaperSource,)),
    Kind("minutes", "Minutes", (meetings.MinutesSource,)),
    Kind("actions", "Actions", (meetings.MeetingActionSource, meetings.PlanActionSource)),
)
KINDS = {kind.slug: kind for kind in (*_LOCAL_OFFER, *_GOVERNANCE)}


@dataclass(frozen=True, slots=True)
class Result:
    title: SafeString
    url: str
    details: list[str]
    snippet: SafeString


@dataclass(frozen=True, slots=True)
class Group:
    """The first results of one kind. There is no total, which would mean redacting every candidate."""

    kind: Kind
    results: list[Result]
    has_more: bool


def find_groups(user: Any, query: Query, only: Kind | None = None) -> list[Group]:
    """Return a few results of each kind that has any, or many of one kind."""
    if only:
        groups = [_find_group(user, query, only, MAX_RESULTS)]
    else:
        groups = [_find_group(user, query, kind, RESULTS_PER_GROUP) for kind in _order_kinds(user)]
    return [group for group in groups if group.results]


def _order_kinds(user: Any) -> tuple[Kind, ...]:
    if user.has_module_perms("governance"):
        return (*_GOVERNANCE, *_LOCAL_OFFER)
    return (*_LOCAL_OFFER, *_GOVERNANCE)


def _find_group(user: Any, query: Query, kind: Kind, limit: int) -> Group:
    hits = []
    for source_class in kind.sources:
        source = source_class(user)
        if source.is_available():
            hits += source.find(query, limit + 1)
    hits.sort(key=lambda hit: not query.matches(hit.name))
    results = [_build_result(hit, query) for hit in hits[:limit]]
    return Group(kind, results, has_more=len(hits) > limit)


def _build_result(hit: Hit, query: Query) -> Result:
    texts = [text for text in hit.texts if text not in (hit.title, *hit.details)]
    return Result(
        title=mark_matches(hit.title, query),
        url=hit.url,
        details=[capfirst(detail) for detail in hit.details if detail],
        snippet=mark_matches(build_snippet(texts, query), query),
    )
