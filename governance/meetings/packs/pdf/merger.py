"""Join PDFs, keeping their bookmarks, links, layers and tags.

The result never claims to be PDF/UA, because nothing checks that the uploaded papers conform.
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import Any, BinaryIO

from pypdf import PageObject, PdfReader, PdfWriter
from pypdf.generic import (
    ArrayObject,
    BooleanObject,
    DictionaryObject,
    NameObject,
    NullObject,
    NumberObject,
    TextStringObject,
)

from governance.meetings.packs.pdf.objects import add_object, as_list, entries
from signpost.hidden_content.pdf_objects import get_entry

_TEXT_KEYS = ("/Alt", "/ActualText", "/E", "/Lang", "/T")
# These say nothing to a screen reader unless they have a text key, and most of WeasyPrint's tags are one of them.
_WRAPPERS = ("/NonStruct", "/Span", "/Document")
# Each page has an array with a slot for every ID up to its highest.
_MAX_CONTENT_ID = 100_000
# A link to this prefix and a section's key becomes a link to the section's first page.
SECTION_LINK = "pack-section:"


class Merger:
    def __init__(self, *, title: str, author: str) -> None:
        self.writer = PdfWriter()
        self.writer.add_metadata({"/Title": title, "/Author": author})
        self._tags = _TagTree(self.writer)
        self._labels = ArrayObject()
        self._links: dict[str, PageObject] = {}

    def append(self, key: str, file: BinaryIO, bookmark: str, numbers: list[str]) -> list[PageObject]:
        """Add a PDF and return its new pages. `numbers` are the page numbers for a viewer to show."""
        start = len(self.writer.pages)
        with PdfReader(file) as reader:
            _resolve_named_links(reader)
            reader.root_object.pop("/AcroForm", None)  # its fields are flattened, and it may say that it is signed
            self.writer.append(reader, outline_item=bookmark, excluded_fields=["/StructParent"])
            pages = list(self.writer.pages[start:])
            self._tags.copy(reader, pages)
            _copy_layers(reader, self.writer)
            self.writer.reset_translation(reader)
        self._links[SECTION_LINK + key] = pages[0]
        for index, number in enumerate(numbers, start):
            self._labels.extend([NumberObject(index), entries(P=TextStringObject(number))])
        return pages

    def write(self, file: BinaryIO) -> None:
        for page in self.writer.pages:
            for link in as_list(page, "/Annots"):
                if target := self._links.get(str(get_entry(get_entry(link, "/A"), "/URI"))):
                    del link["/A"]
                    link.update(entries(Dest=ArrayObject([target.indirect_reference, NameObject("/Fit")])))
        self.writer.root_object.update(
            entries(
                Lang=TextStringObject("en-GB"),
                PageLabels=entries(Nums=self._labels),
                PageMode=NameObject("/UseOutlines"),
                ViewerPreferences=entries(DisplayDocTitle=BooleanObject(True)),
            )
        )
        self._tags.finish()
        self.writer.write(file)


def _resolve_named_links(reader: PdfReader) -> None:
    """Point internal links straight at their pages, because two papers may use the same name, such as `footnote-1`."""
    named = reader.named_destinations
    for page in reader.pages:
        for link in as_list(page, "/Annots"):
            for holder, key in ((link, "/Dest"), (get_entry(link, "/A"), "/D")):
                if isinstance(name := get_entry(holder, key), str) and name in named:
                    holder[NameObject(key)] = named[name].dest_array


def _copy_layers(reader: PdfReader, writer: PdfWriter) -> None:
    """Keep the layers (ISO 32000-1, 8.11) of a PDF that has just been appended on or off.

    pypdf drops the settings, which would show every layer.
    """
    source = get_entry(reader.root_object, "/OCProperties")
    if not source:
        return
    # With an empty Order, a viewer offers no switches.
    no_settings = entries(OFF=ArrayObject(), AS=ArrayObject(), Order=ArrayObject())
    merged = writer.root_object.setdefault(NameObject("/OCProperties"), entries(OCGs=ArrayObject(), D=no_settings))

    settings = get_entry(source, "/D")
    starts_off = get_entry(settings, "/BaseState") == "/OFF"
    switched_on = _copy_references(settings, "/ON", writer)
    switched_off = _copy_references(settings, "/OFF", writer)
    for layer in _copy_references(source, "/OCGs", writer):
        merged["/OCGs"].append(layer)
        if layer in switched_off or (starts_off and layer not in switched_on):
            merged["/D"]["/OFF"].append(layer)
    # These show a layer only on screen, or only in print.
    for rule in as_list(settings, "/AS"):
        merged["/D"]["/AS"].append(rule.clone(writer))


def _copy_references(parent: object, key: str, writer: PdfWriter) -> list[object]:
    layers = [layer for layer in as_list(parent, key) if isinstance(layer, DictionaryObject)]
    return [layer.clone(writer).indirect_reference for layer in layers]


class _TagTree:
    """Copy accessibility tags (ISO 32000-1, 14.7) into the merged PDF. pypdf drops them when it joins files."""

    def __init__(self, writer: PdfWriter) -> None:
        self._writer = writer
        self._root = add_object(writer, entries(Type=NameObject("/StructTreeRoot")))
        self._document = self._add_element("/Document", self._root)
        self._parent_tree = ArrayObject()

    def copy(self, reader: PdfReader, pages: list[PageObject]) -> None:
        """Copy the tags of a PDF whose pages have just been appended as `pages`."""
        root = get_entry(reader.root_object, "/StructTreeRoot")
        if root is None:
            return
        self._roles = get_entry(root, "/RoleMap")
        self._pages = {
            old.indirect_reference: new.indirect_reference for old, new in zip(reader.pages, pages, strict=True)
        }
        self._owners: dict[Any, dict[int, Any]] = defaultdict(dict)
        self._seen: set[int] = set()
        part = self._add_element("/Part", self._document)
        if language := get_entry(reader.root_object, "/Lang"):
            part.update(entries(Lang=language.clone(self._writer)))
        part["/K"].extend(self._copy_children(root, part, None))
        self._document["/K"].append(part.indirect_reference)
        for holder, owners in self._owners.items():
            slots = ArrayObject(owners.get(index, NullObject()) for index in range(max(owners) + 1))
            holder.get_object().update(entries(StructParents=self._register(slots)))

    def finish(self) -> None:
        self._root.update(entries(K=self._document.indirect_reference, ParentTree=entries(Nums=self._parent_tree)))
        self._writer.root_object.update(
            entries(StructTreeRoot=self._root.indirect_reference, MarkInfo=entries(Marked=BooleanObject(True)))
        )

    def _copy_children(self, source: Any, parent: Any, inherited_page: Any) -> Iterator[Any]:
        for child in as_list(source, "/K"):
            page = self._pages.get(child.get("/Pg"), inherited_page) if isinstance(child, dict) else inherited_page
            if get_entry(child, "/S"):
                yield from self._copy_element(child, parent, page)
            elif page is not None:
                yield from self._copy_content(child, parent, page)

    def _copy_element(self, source: Any, parent: Any, page: Any) -> Iterator[Any]:
        if id(source) in self._seen:
            return
        self._seen.add(id(source))
        role = get_entry(self._roles, source["/S"]) or source["/S"]
        texts = {NameObject(key): source[key].clone(self._writer) for key in _TEXT_KEYS if get_entry(source, key)}
        if role == "/Annot":  # its description may repeat a comment
            texts = {}
        if role in _WRAPPERS and not texts:
            yield from self._copy_children(source, parent, page)
            return
        element = self._add_element(role, parent)
        element.update(texts)
        if page is not None:
            element.update(entries(Pg=page))
        if attributes := get_entry(source, "/A"):
            # Headers are IDs, which would clash between papers. Heading cells keep their role, scope and spans.
            element.update(entries(A=attributes.clone(self._writer, ignore_fields=["/Headers"])))
        element["/K"].extend(self._copy_children(source, element, page))
        yield element.indirect_reference

    def _copy_content(self, source: Any, parent: Any, page: Any) -> Iterator[Any]:
        """Yield the reference to an annotation, or to marked content on a page or in a form."""
        content_id: Any = source if isinstance(source, int) else get_entry(source, "/MCID")
        if target := get_entry(source, "/Obj"):
            copy = target.clone(self._writer)
            copy.update(entries(StructParent=self._register(parent.indirect_reference)))
            yield entries(Type=NameObject("/OBJR"), Obj=copy.indirect_reference, Pg=page)
        elif isinstance(content_id, NumberObject) and content_id < _MAX_CONTENT_ID:
            reference = entries(Type=NameObject("/MCR"), MCID=content_id, Pg=page)
            holder = page
            if form := get_entry(source, "/Stm"):
                holder = form.clone(self._writer).indirect_reference
                reference.update(entries(Stm=holder))
            self._owners[holder][content_id] = parent.indirect_reference
            yield content_id if holder == parent.get("/Pg") else reference

    def _add_element(self, role: str, parent: Any) -> Any:
        return add_object(self._writer, entries(S=NameObject(role), P=parent.indirect_reference, K=ArrayObject()))

    def _register(self, owners: Any) -> NumberObject:
        """Add to the tree that leads from content back to its tags, and return the new key."""
        key = NumberObject(len(self._parent_tree) // 2)
        self._parent_tree.extend([key, owners])
        return key
