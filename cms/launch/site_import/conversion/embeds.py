"""Keep embedded videos and PDFs, and name the forms and other interactive content that a page cannot hold."""

import re
from urllib.parse import unquote

from bs4 import Tag

from cms.launch.site_import.conversion.elements import HEADINGS, get_attribute, get_text, is_hidden, is_inside, make_tag
from signpost.blocks.media import parse_video_url
from signpost.word.notices import Notices

_FIELDS = ["input", "select", "textarea"]
_PDF = re.compile(r"https?://[^?#]+\.pdf(?:[?#]|$)", re.IGNORECASE)
_PAGE_CONTROL = re.compile(
    r"\W*|(?:show|hide|open|close|expand|collapse|print|play|pause|next|previous|read)(?: (?:all|more|less|this)\b.*)?",
    re.IGNORECASE,
)


def replace_embeds(body: Tag, notices: Notices) -> None:
    """Leave a `<video>` with a `src` and a `title` for each video that the video block can play."""
    seen = set()
    for embed in body.find_all(["iframe", "object", "embed", "video", "audio", "canvas", "lite-youtube"]):
        if not is_inside(embed, body):
            continue
        url = _get_url(embed)
        title = get_attribute(embed, "title", "aria-label")
        if url and url in seen:  # repeated for browsers without JavaScript
            embed.extract()
        elif video := parse_video_url(url):
            embed.replace_with(make_tag("video", "", src=url, title=title or f"{video.provider} video"))
        elif _PDF.match(url):
            link = make_tag("a", title or "Download the PDF", href=url)
            embed.replace_with(link)
            link.wrap(Tag(name="p"))
        else:
            if not is_hidden(embed):
                notices.add("embed", title)
                notices.add("embed", url)
            embed.extract()
        seen.add(url)
    for fallback in body.find_all("noscript"):
        if "javascript" in get_text(fallback).lower() and not fallback.find(["a", "img", "video"]):
            notices.add("embed", get_text(fallback.extract()))


def _get_url(embed: Tag) -> str:
    if video_id := get_attribute(embed, "videoid"):
        return f"https://www.youtube.com/watch?v={video_id}"
    source = embed.find("source") or embed
    url = get_attribute(source, "data-src", "data-lazy-src", "data-cookieblock-src", "src", "data")
    if proxied := re.search(r"/oembed\?url=([^&]+)", url):  # Drupal
        url = unquote(proxied[1])
    url = url.replace(" ", "%20")
    return f"https:{url}" if url.startswith("//") else url


def remove_forms(body: Tag, notices: Notices) -> None:
    """Remove fields, their labels and buttons. Other text stays, because some sites put a whole page in a form."""
    forms = {}
    for field in body.find_all(_FIELDS):
        if get_attribute(field, "type").lower() == "hidden":
            continue
        form = field.find_parent("form")
        if form is None and field.get("type") in ("checkbox", "radio"):  # a checklist, or a switch for CSS
            continue
        form = form or field.parent or body
        if id(form) not in forms:
            forms[id(form)] = form
            heading = field.find_previous(HEADINGS) or form.find(["legend", "label"])
            notices.add("form", get_text(heading) if heading else "")
    for form in forms.values():
        for control in form.find_all(["label", "legend", "button"]):
            if not _is_content(control) and not control.has_attr("aria-expanded"):
                control.extract()
    for field in body.find_all([*_FIELDS, "datalist"]):
        field.extract()
    _remove_buttons(body, notices)
    for form in forms.values():
        _remove_bare_headings(form)


def _remove_bare_headings(form: Tag) -> None:
    """Remove the headings of a form that has nothing else left, because they named its questions."""
    has_text = any(not text.find_parent(HEADINGS) for text in form.find_all(string=re.compile(r"\S")))
    if form.name == "form" and not has_text and not form.find(["a", "img", "video"]):
        form.extract()


def _is_content(control: Tag) -> bool:
    return bool(control.find_parent(["a", "summary", "th", *HEADINGS]) or control.find(["a", "img", *HEADINGS]))


def _remove_buttons(body: Tag, notices: Notices) -> None:
    for button in body.find_all("button"):
        if _is_content(button):
            continue
        if _PAGE_CONTROL.fullmatch(get_text(button)):
            button.extract()
        elif button.has_attr("aria-expanded"):  # the label of the text that follows
            button.name = "h6"
        else:
            notices.add("button", get_text(button.extract()))
