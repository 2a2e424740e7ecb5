"""Questions about an element that several steps of a conversion ask."""

import re

from bs4 import Tag

HEADINGS = ["h1", "h2", "h3", "h4", "h5", "h6"]
_WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+")


def get_text(tag: Tag) -> str:
    return " ".join(tag.get_text().split())


def get_attribute(tag: Tag, *names: str) -> str:
    """Return the first of these attributes that is not blank, on one line."""
    for name in names:
        if value := " ".join(str(tag.get(name, "")).split()):
            return value
    return ""


def get_class_words(tag: Tag) -> set[str]:
    """Return the words in the class names, so that "contactBox" and "box--contact" are alike."""
    return {word.lower() for word in _WORD.findall(str(tag.get("class", "")))}


def is_hidden(tag: Tag) -> bool:
    style = get_attribute(tag, "style").replace(" ", "").lower()
    return tag.has_attr("hidden") or "display:none" in style


def is_inside(tag: Tag, ancestor: Tag) -> bool:
    return any(parent is ancestor for parent in tag.parents)


def make_tag(name: str, text: str, **attributes: str) -> Tag:
    tag = Tag(name=name, attrs=attributes)
    tag.append(text)
    return tag


def wrap_contents(tag: Tag, wrapper: Tag) -> None:
    wrapper.extend(list(tag.contents))
    tag.append(wrapper)
