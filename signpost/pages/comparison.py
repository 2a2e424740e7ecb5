"""Compare two versions of a page, in every field that an editor can change."""

from collections.abc import Iterator
from datetime import date, datetime
from typing import Any

from django.db import models
from django.utils.html import format_html, linebreaks
from django.utils.text import capfirst
from modelcluster.models import get_all_child_relations
from wagtail.admin.views.pages.revisions import RevisionsCompareView
from wagtail.fields import RichTextField, StreamField
from wagtail.models import Comment, Page
from wagtail.rich_text import expand_db_html

from signpost.comparison.changes import Comparison
from signpost.comparison.engine import compare_html
from signpost.dates import format_date, format_date_time


class CompareView(RevisionsCompareView):
    """Replace Wagtail's comparison, which misses a changed link and a value that moves between table cells."""

    template_name = "signpost/compare_pages.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context: dict[str, Any] = super().get_context_data(**kwargs)
        context["comparison"] = compare_pages(context["revision_a"], context["revision_b"])
        return context


def compare_pages(before: Page | None, after: Page) -> Comparison:
    """Without an earlier version, all the text counts as added."""
    if before is None:
        return compare_html("", "".join([format_html("<p>{}</p>", after.title), *_render_page(after)]))
    return compare_html("".join(_render_page(before)), "".join(_render_page(after)), titles=(before.title, after.title))


def _render_page(page: Page) -> Iterator[str]:
    edited = page.get_edit_handler().get_form_options()["fields"]
    for field in page._meta.concrete_fields:
        if field.name in edited and field.name != "title":
            yield format_html("<h2>{}</h2>", capfirst(field.verbose_name))
            yield _render_field(page, field)
    for relation in get_all_child_relations(page):
        if relation.related_model is Comment:
            continue
        yield format_html("<h2>{}</h2>", capfirst(relation.name.replace("_", " ")))
        for child in getattr(page, relation.get_accessor_name()).all():
            yield _render_child(child, parent_field=relation.field)


def _render_field(page: Page, field: models.Field) -> str:
    value = getattr(page, field.name)
    if isinstance(field, StreamField):
        return str(value)
    if isinstance(field, RichTextField):
        return str(expand_db_html(value))
    return linebreaks(_describe_value(page, field), autoescape=True)


def _render_child(child: models.Model, *, parent_field: models.Field) -> str:
    values = []
    for field in child._meta.concrete_fields:
        if field.editable and not field.primary_key and field != parent_field:
            values.append(_describe_value(child, field))
    return format_html("<p>{}</p>", ": ".join(values))


def _describe_value(row: models.Model, field: models.Field) -> str:
    value = getattr(row, field.name)
    match value:
        case None:
            return ""
        case bool():
            return "Yes" if value else "No"
        case datetime():
            return format_date_time(value)
        case date():
            return format_date(value)
        case list():
            return "\n\n".join(value)
    return str(dict(field.flatchoices).get(value, value))
