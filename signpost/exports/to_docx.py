"""Render an outline as a Word file, using the council's template if it has one."""

from collections.abc import Iterable, Iterator
from io import BytesIO
from itertools import groupby

from django.template.defaultfilters import linebreaksbr
from django.utils import timezone
from django.utils.html import conditional_escape, format_html, format_html_join

from signpost.exports.control_characters import strip_control_characters
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Bullets, Heading, Image, Outline, Paragraph, Part, PinnedText, Table, map_text
from signpost.exports.word import page_layout, template
from signpost.exports.word.from_html import BodyWriter
from signpost.exports.word.styles import Styles

MAX_PROPERTY_LENGTH = 255


def render(outline: Outline, letterhead: Letterhead) -> bytes:
    """Return the bytes of a .docx file. Raise InvalidTemplateError if the council's template is unusable."""
    outline, letterhead = map_text((outline, letterhead), strip_control_characters)
    document = template.new_document(letterhead.word_template)
    properties = document.core_properties
    properties.title = outline.full_title[:MAX_PROPERTY_LENGTH]
    properties.author = letterhead.name
    properties.language = outline.language
    properties.identifier = outline.identifier
    properties.created = timezone.now()
    styles = Styles(document)
    styles.set_language(outline.language)
    page_layout.fill_margins(document, styles, name=letterhead.name, marking=outline.marking, logo=letterhead.logo)

    body = BodyWriter(document, styles, page_layout.set_paper(document))
    body.add_text(letterhead.mark, "Document Status")
    body.add_text(outline.title, "Title")
    body.add_text(outline.subtitle, "Subtitle")
    if outline.cover:
        body.add_text(outline.cover.period, "Document Status")
        body.add_text(outline.cover.approval, "Document Status")
    body.add_text(outline.standing, "Document Status")
    depth = 0
    for part in _pair_charts(outline.printed_parts):
        if isinstance(part, Heading):
            depth = part.level - 1
            body.add_text(part.text, f"Heading {depth}")
        else:
            body.add_html(_to_html(part), heading_offset=depth)
    body.finish()
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def _pair_charts(parts: Iterable[Part]) -> Iterator[Part]:
    """Set neighbouring charts two to a row, as the PDF does."""
    for is_chart, group in groupby(parts, key=lambda part: isinstance(part, Image)):
        run = list(group)
        if is_chart and len(run) > 1:
            cells = [f"<td>{_to_html(part)}</td>" for part in run]
            rows = (f"<tr>{''.join(cells[start : start + 2])}</tr>" for start in range(0, len(cells), 2))
            yield PinnedText(f"<table>{''.join(rows)}</table>")
        else:
            yield from run


def _to_html(part: Part) -> str:
    match part:
        case Paragraph(text, label, number):
            prefix = format_html("<b>{}: </b>", label) if label else ""
            return format_html("<p>{} {}{}</p>", number, prefix, _inline(text))
        case Bullets(lines, is_numbered):
            return format_html("<{0}>{1}</{0}>", "ol" if is_numbered else "ul", _join("<li>{}</li>", lines))
        case Image(_, alt, caption):
            picture = format_html('<img src="{}" alt="{}" class="indicator-chart">', part.data_url, alt)
            return format_html("<p>{}<br>{}</p>", picture, caption)
        case Table(caption, columns, rows):
            cells = (_join('<th scope="col">{}</th>', columns), *(_cells(row) for row in rows))
            return format_html("<table><caption>{}</caption>{}</table>", caption, _join("<tr>{}</tr>", cells))
        case PinnedText(html):
            return html
    raise TypeError(f"Cannot write a {part.kind} to a Word file.")


def _join(markup: str, texts: tuple[str, ...]) -> str:
    return format_html_join("", markup, ((_inline(text),) for text in texts))


def _cells(row: tuple[str, ...]) -> str:
    return format_html_join(
        "", '<td data-fill="{}">{}</td>', ((getattr(text, "colour", ""), _inline(text)) for text in row)
    )


def _inline(text: str) -> str:
    return linebreaksbr(conditional_escape(text))
