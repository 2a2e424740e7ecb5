"""The sitemap and robots.txt. They list only public pages; `governance.middleware` hides restricted data."""

from datetime import datetime

from django.contrib.sitemaps import Sitemap
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.views.decorators.http import require_safe
from wagtail.contrib.sitemaps import views
from wagtail.contrib.sitemaps.sitemap_generator import Sitemap as WagtailSitemap
from wagtail.models import Page

from cms.translations.selectors import public_translations
from governance.documents import approval_status
from governance.models import Decision, Edition
from governance.overview.public import has_content
from localoffer.listings.selectors import has_waiting_times
from localoffer.listings.sessions import has_sessions
from localoffer.models import Service
from localoffer.places_to_go.selectors import has_places
from localoffer.schools.selectors import has_schools
from signpost.caching.page_tree import filter_public, private_pages_q

URLS_PER_PAGE = 500


class PageSitemap(WagtailSitemap):
    """The English pages. Wagtail's own sitemap lists the aliases of private pages."""

    def items(self) -> QuerySet[Page]:
        home = self.get_wagtail_site().root_page
        return super().items().descendant_of(home, inclusive=True).exclude(private_pages_q())


class TranslationSitemap(WagtailSitemap):
    def items(self) -> QuerySet[Page]:
        return public_translations()


class EditionSitemap(Sitemap):
    """The editions whose approved text is public, each with the time of its snapshot."""

    def items(self) -> list[tuple[Edition, datetime]]:
        pages = filter_public(Page.objects.all())
        editions = list(Edition.objects.filter(page__in=pages).select_related("document").order_by("pk"))
        access = approval_status.get_public_access_by_edition(editions)
        return [(edition, pin.pinned_at) for edition in editions if (pin := access[edition.pk].pin)]

    def location(self, item: tuple[Edition, datetime]) -> str:
        edition, _ = item
        return edition.get_absolute_url()

    def lastmod(self, item: tuple[Edition, datetime]) -> datetime:
        _, pinned_at = item
        return pinned_at


class DecisionSitemap(Sitemap):
    """Decisions that are fully public."""

    limit = URLS_PER_PAGE

    def items(self) -> QuerySet[Decision]:
        return Decision.records.open().latest_versions().exclude_text_corrections()


class ListingSitemap(Sitemap):
    limit = URLS_PER_PAGE

    def items(self) -> QuerySet[Service]:
        return Service.objects.published().order_by("pk").only("slug")


class IndexSitemap(Sitemap):
    """The governance index pages, and "You said, we did"."""

    def items(self) -> list[str]:
        names = [
            "documents",
            "decisions",
            "bodies",
            "meetings",
            "consultations",
            "plan",
            "indicators",
            "scrutiny",
        ]
        if has_content("forward-plan"):
            names.append("forward-plan")
        return [*(f"governance:{name}" for name in names), "you-said-we-did"]

    def location(self, item: str) -> str:
        return reverse(item)


class FinderSitemap(Sitemap):
    """What's on, Places to go, the school finder and Waiting times, while they have something to show."""

    def items(self) -> list[str]:
        finders = {
            "whats-on": has_sessions(),
            "places-to-go": has_places(),
            "schools": has_schools(),
            "waiting-times": has_waiting_times(),
        }
        return [f"localoffer:{name}" for name, has_results in finders.items() if has_results]

    def location(self, item: str) -> str:
        return reverse(item)


SITEMAPS = {
    "pages": PageSitemap,
    "translations": TranslationSitemap,
    "editions": EditionSitemap,
    "registers": IndexSitemap,
    "decisions": DecisionSitemap,
    "finders": FinderSitemap,
    "listings": ListingSitemap,
}


@require_safe
def sitemap(request: HttpRequest) -> HttpResponse:
    """List every URL while the listings and decisions each fit on one page. A larger site gets a sitemap index."""
    if any(section().paginator.num_pages > 1 for section in (ListingSitemap, DecisionSitemap)):
        return views.index(request, SITEMAPS, sitemap_url_name="sitemap-section")
    return _render_urls(request)


@require_safe
def sitemap_section(request: HttpRequest, section: str) -> HttpResponse:
    return _render_urls(request, section)


def _render_urls(request: HttpRequest, section: str | None = None) -> HttpResponse:
    # Links between languages would include the aliases that stand in for untranslated and private pages.
    return views.sitemap(request, SITEMAPS, section=section, alternates=False)


@require_safe
def robots(request: HttpRequest) -> HttpResponse:
    """Allow crawling of everything except the admin (RFC 9309)."""
    lines = ["User-agent: *", "Disallow: /admin/", "", f"Sitemap: {request.build_absolute_uri(reverse('sitemap'))}"]
    return HttpResponse("\n".join(lines) + "\n", content_type="text/plain; charset=utf-8")
