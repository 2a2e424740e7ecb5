"""Turn a starter file into the values of a page's fields."""

from typing import Any

from cms.starter.files import StarterFile
from cms.starter.selectors import find_page
from localoffer.guides.body_reader import BodyReader
from localoffer.guides.importer import parse_guide
from localoffer.imports.term_mapping import Terms
from localoffer.lib.safe_markdown import to_html
from localoffer.models import GuidePage, GuideTerm, KeyGuide, Term

# The front matter that is stored under another name.
PAGE_FIELDS = {"topics": "terms", "needs": "terms", "guides": "key_guides", "notice": "body"}


def read_values(file: StarterFile, terms: Terms) -> dict[str, Any]:
    """Return the values of the page's fields. Its pictures and documents are added to the libraries."""
    if file.kind == "guides":
        guide = parse_guide(file.name, file.text, terms)
        values = guide.values | {"terms": [GuideTerm(term_id=terms.ids[code]) for code in guide.terms]}
    elif file.kind == "topics":
        values = _read_topic(file.fields)
    else:
        values = {name: file.fields[name] for name in ("title", "introduction")}
        values["body"] = to_html(file.fields["body"])
    blocks = BodyReader(file.folder).split_html(values["body"])
    if file.kind == "translations":
        blocks.insert(0, _build_translation_notice(file.fields["notice"]))
    return values | {"body": blocks}


def _build_translation_notice(notice: str) -> dict[str, Any]:
    """Markdown cannot mark the language of the English sentence."""
    english = "This translation is machine-written. A person has not checked it."
    text = f'<p>{notice}</p><p lang="en" dir="ltr">{english}</p>'
    return {"type": "callout", "value": {"style": "information", "text": text}}


def _read_topic(fields: dict[str, Any]) -> dict[str, Any]:
    values = {name: fields.get(name, "") for name in ("title", "summary", "illustration")}
    values["body"] = to_html(fields["body"])
    values["key_guides"] = build_key_guides(fields["guides"])
    return values | read_subject(fields)


def read_subject(fields: dict[str, Any]) -> dict[str, Any]:
    """Return the fields that choose a topic page's listings."""
    values = {"search_words": fields.get("search_words", "")}
    for facet in ("topic", "need"):
        term = Term.everything.of(facet).filter(code=fields.get(facet)).first()
        values[facet] = term.current if term else None
    return values


def build_key_guides(slugs: list[str]) -> list[KeyGuide]:
    """Link to each starter guide, or else to the council's own guide with that slug."""
    links: list[KeyGuide] = []
    for slug in slugs:
        guide = find_page(f"guides/{slug}") or GuidePage.objects.in_english().filter(slug=slug).first()
        if guide:
            links.append(KeyGuide(guide_id=guide.pk, sort_order=len(links)))
    return links
