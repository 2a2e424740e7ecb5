"""Serve the manual as the admin's Help. URLs mirror its files, so its relative links work unchanged."""

from dataclasses import dataclass
from functools import cache
from itertools import pairwise
from pathlib import Path

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import URLPattern, path, reverse
from django.utils.safestring import SafeString
from django.views.decorators.http import require_safe
from markdown.extensions.toc import slugify, unique
from markdown_it import MarkdownIt

from cms.home import roles
from signpost.resources import manual_directory

# A target with no anchor keeps the one in the visitor's URL.
MOVED_PAGES = {
    "explanation/languages.md": "explanation/search.md#other-languages",
    "guides/agenda-packs.md": "guides/clerks.md#prepare-a-meeting",
    "guides/board-reports.md": "guides/lead-officers.md#write-a-board-report",
    "guides/check-access.md": "guides/imports.md#check-access",
    "guides/check-times.md": "guides/imports.md#check-times",
    "guides/clerks-and-chairs.md": "guides/clerks.md",
    "guides/indicators.md": "guides/delivery.md#keep-indicators-up-to-date",
    "guides/listings.md": "guides/editors.md#add-a-listing",
    "guides/old-website.md": "guides/imports.md#import-your-old-website",
    "guides/pages.md": "guides/editors.md",
    "guides/places-to-go.md": "guides/editors.md#places-to-go",
    "guides/providers-and-moderators.md": "guides/moderators.md",
    "guides/reporting-rounds.md": "guides/members.md",
    "guides/statutory-duties.md": "guides/editors.md#meet-the-statutory-duties",
    "guides/tracker.md": "guides/members.md#see-what-is-late",
    "guides/usage.md": "guides/editors.md",
    "guides/word.md": "guides/editors.md#work-with-word-files",
    "operations/move.md": "operations/setup.md",
    "reference/approval-rules.md": "reference/governance-rules.md#drafts",
    "reference/delivery-rules.md": "reference/governance-rules.md#plans",
    "reference/hidden-content.md": "reference/information-rules.md#hidden-content",
    "reference/listing-rules.md": "reference/local-offer-rules.md",
    "reference/meeting-rules.md": "reference/governance-rules.md#meetings",
    "reference/moderation-rules.md": "reference/local-offer-rules.md#safeguarding",
    "reference/page-rules.md": "reference/local-offer-rules.md",
    "reference/renamed.md": "operations/upgrade.md#version-3",
    "reference/statutory-rules.md": "reference/local-offer-rules.md#the-law",
    "reference/times.md": "reference/import-formats.md#days-and-times",
    "reference/word-rules.md": "reference/import-formats.md#word-files",
}


@dataclass(frozen=True, slots=True)
class ManualPage:
    title: str
    html: SafeString
    # The anchor and text of each main heading.
    sections: list[tuple[str, str]]


def admin_urls() -> list[URLPattern]:
    return [path("help/", open_guide, name="help"), path("help/<path:name>", show_file, name="help-file")]


@require_safe
def open_guide(request: HttpRequest) -> HttpResponse:
    return redirect(reverse("help") + roles.get_guide(request.user))


@require_safe
def show_file(request: HttpRequest, name: str) -> HttpResponse:
    if name in MOVED_PAGES:
        return redirect(reverse("help") + MOVED_PAGES[name])
    file = _list_files().get(name)
    if file is None:
        raise Http404
    if file.suffix == ".png":
        return HttpResponse(file.read_bytes(), content_type="image/png")
    page = read_page(file)
    trail = [{"label": "Home", "url": reverse("wagtailadmin_home")}]
    if name != roles.CONTENTS_PAGE:
        trail.append({"label": "All guides", "url": reverse("help-file", args=[roles.CONTENTS_PAGE])})
    trail.append({"label": page.title, "url": ""})
    context = {"header_title": page.title, "breadcrumbs_items": trail, "manual_page": page}
    return render(request, "wagtailadmin/home/manual.html", context)


def read_page(file: Path) -> ManualPage:
    """Render a page of the manual, giving its headings the anchors that Zensical does."""
    title, _, text = file.read_text(encoding="utf-8").partition("\n")
    parser = MarkdownIt("commonmark", {"html": False}).enable("table")
    tokens = parser.parse(text)
    anchors: set[str] = set()
    sections = []
    for token, following in pairwise(tokens):
        if token.type != "heading_open":
            continue
        heading = following.content.replace("`", "")
        anchor = unique(slugify(heading, "-"), anchors)
        token.attrSet("id", anchor)
        if token.tag == "h2":
            sections.append((anchor, heading))
    html = parser.renderer.render(tokens, parser.options, {})
    return ManualPage(title.removeprefix("# "), SafeString(html), sections)


@cache
def _list_files() -> dict[str, Path]:
    root = manual_directory()
    return {file.relative_to(root).as_posix(): file for file in root.rglob("*") if file.suffix in (".md", ".png")}
