"""Rewrite a theme's interactive parts: accordions and tabs become `<details>`, and embeds are kept or named."""

import re
from collections import Counter
from itertools import accumulate, islice
from urllib.parse import unquote

from bs4 import Tag

from cms.launch.site_import.conversion.elements import (
    HEADINGS,
    get_attribute,
    get_class_words,
    get_text,
    is_hidden,
    is_inside,
    make_tag,
)
from signpost.blocks.media import parse_video_url
from signpost.word.notices import Notices

_FIELDS = ["input", "select", "textarea"]
_PDF = re.compile(r"https?://[^?#]+\.pdf(?:[?#]|$)", re.IGNORECASE)
_PAGE_CONTROL = re.compile(
    r"\W*|(?:show|hide|open|close|expand|collapse|print|play|pause|next|previous|read)(?: (?:all|more|less|this)\b.*)?",
    re.IGNORECASE,
)
MAX_LABEL_LENGTH = 250

_WIDGET_WORDS = {"accordion", "accordian", "expander", "expandable", "collapsible", "toggle", "faq", "faqs"}
_LABEL_WORDS = {"title", "header", "heading", "head", "trigger", "button", "label", "question"}
_PANEL_WORDS = {"panel", "pane", "content", "body", "answer", "collapse"}
_TAB_WORDS = {"tab", "tabs", "tablinks", "tabcontent"}
_TOGGLE_ATTRIBUTES = {"aria-expanded", "aria-controls", "data-toggle", "data-bs-toggle"}
_OPEN_ALL = re.compile(r"(?:show|hide|open|close|expand|collapse) all(?: sections)?", re.IGNORECASE)


def normalise_sections(body: Tag) -> None:
    tags = body.find_all(True)
    id_counts = Counter(tag.get("id") for tag in tags)
    # Editors copy and paste sections with their IDs, which then identify nothing.
    by_id = {str(tag["id"]): tag for tag in tags if tag.get("id") and id_counts[tag["id"]] == 1}
    for control in tags:
        if panel := _find_named_panel(control, by_id):
            _make_section(control, panel, body)
    _pair_tabs_in_order(body)
    for control in tags:
        if _looks_like_label(control) and (panel := _find_next_panel(control, body)):
            _make_section(control, panel, body)


def note_hidden_text(body: Tag, notices: Notices) -> None:
    """Name hidden text that is not a section's panel. Extraction kept it because a control may reveal it."""
    for tag in body.find_all(is_hidden):
        if get_text(tag) and not _is_in_section(tag) and not tag.find_parent("summary"):
            notices.add("hidden", tag.get_text(" ", strip=True))


def _find_named_panel(control: Tag, by_id: dict[str, Tag]) -> Tag | None:
    if name := get_attribute(control, "aria-controls", "data-bs-target", "data-target", "data-tab"):
        return by_id.get(name.removeprefix("#"))
    href = get_attribute(control, "href")
    panel = by_id.get(href[1:]) if href.startswith("#") else None
    if panel is None or panel.name not in ("div", "section", "li"):
        return None
    if _TOGGLE_ATTRIBUTES & control.attrs.keys() or _is_tab(control):
        return panel
    tab_list = control.find_parent("ul")
    if tab_list is not None and tab_list.parent is panel.parent and "tab" in href.lower():  # jQuery UI
        return panel
    return None


def _is_tab(control: Tag) -> bool:
    for tag in (control, *islice(control.parents, 3)):
        words = get_class_words(tag)
        if words & _PANEL_WORDS:
            return False
        if words & _TAB_WORDS or tag.get("role") in ("tab", "tablist"):
            return True
    return False


def _pair_tabs_in_order(body: Tag) -> None:
    """Pair tabs that do not name their panels, if there is one for each panel."""
    groups: dict[int, list[Tag]] = {}
    for panel in body.find_all(_is_tab_panel):
        if not _is_in_section(panel) and not panel.find(_is_tab_panel):
            groups.setdefault(id(panel.parent), []).append(panel)
    for panels in groups.values():
        first = panels[0]
        tab_list = first.find_previous_sibling() or (first.parent or first).find_previous_sibling()
        if tab_list is None:
            continue
        tabs = tab_list.find_all(role="tab") or tab_list.find_all("li") or tab_list.find_all(True, recursive=False)
        if len(tabs) == len(panels) and all(map(_is_tab, tabs)):
            for tab, panel in zip(tabs, panels, strict=True):
                _make_section(tab, panel, body)


def _is_tab_panel(tag: Tag) -> bool:
    words = get_class_words(tag)
    has_class = "tabcontent" in words or bool(words & _TAB_WORDS and words & _PANEL_WORDS)
    return has_class or tag.get("role") == "tabpanel"


def _looks_like_label(tag: Tag) -> bool:
    if tag.name == "button" or _TOGGLE_ATTRIBUTES & tag.attrs.keys():
        return True
    words = get_class_words(tag)
    if tag.name in (*HEADINGS, "dt", "label") and tag.parent is not None:
        outer_words = get_class_words(tag.parent)
        return bool((words | outer_words) & _WIDGET_WORDS) and not outer_words & _PANEL_WORDS
    return bool(words & _WIDGET_WORDS and words & {*_LABEL_WORDS, "toggle"}) and not words & _PANEL_WORDS


def _find_next_panel(control: Tag, body: Tag) -> Tag | None:
    label = _find_label(control, body)
    panel = next((sibling for sibling in label.next_siblings if sibling.get_text().strip()), None)
    if not isinstance(panel, Tag):
        return None
    if is_hidden(panel) or panel.name == "dd":
        return panel
    if panel.name not in ("div", "section"):
        return None
    if _TOGGLE_ATTRIBUTES & control.attrs.keys():
        return panel
    if control.name == "button" and label.name not in HEADINGS:
        words = get_class_words(control) | get_class_words(panel)
        return panel if words & (_WIDGET_WORDS | _PANEL_WORDS) else None
    is_whole_accordion = panel.find("details") or panel.find(_looks_like_label)
    return None if is_whole_accordion else panel


def _find_label(control: Tag, body: Tag) -> Tag:
    """Return the outermost element that holds only the control, or the heading that it is part of."""
    label = control.find_parent(HEADINGS) or control
    length = len(label.get_text(strip=True))
    for parent in label.parents:
        if parent is body or parent.name in ("td", "th") or _has_more_text(parent, length):
            break
        if len(parent.find_all(["img", "video"])) > len(label.find_all(["img", "video"])):
            break
        label = parent
    return label


def _has_more_text(tag: Tag, length: int) -> bool:
    return any(total > length for total in accumulate(map(len, tag.stripped_strings)))


def _is_in_section(panel: Tag) -> bool:
    return panel.has_attr("data-section-panel")


def _make_section(control: Tag, panel: Tag, body: Tag) -> None:
    text = get_text(control)
    if not 0 < len(text) <= MAX_LABEL_LENGTH or _OPEN_ALL.fullmatch(text):
        return
    if control.name == "summary" or control.find_parent("summary") or not is_inside(control, body):
        return
    label = _find_label(control, body)
    if panel is label or is_inside(panel, label) or is_inside(label, panel) or panel.name in ("tr", "td", "tbody"):
        return
    if _is_in_section(panel):
        if panel["data-section-panel"] == text:  # tabs on a wide screen, and an accordion on a phone
            label.extract()
        return
    summary = Tag(name="summary")
    summary.append(label)
    for tag in summary.find_all(True):
        is_toggle = tag.name == "a" and get_attribute(tag, "href").startswith(("#", "javascript:"))
        if is_toggle or tag.name in ("button", "label", "ul", "ol", "li", "dt"):
            tag.name = "span"
    panel["data-section-panel"] = text
    panel.wrap(Tag(name="details")).insert(0, summary)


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
