"""Open a Word file's parts, within the limits, and explain why another kind of file cannot be read."""

import posixpath
from io import BytesIO
from urllib.parse import unquote
from zipfile import ZipFile

from lxml import etree

from signpost.inputs import limits
from signpost.inputs.bounded_readers import check_word_archive
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError, format_size
from signpost.inputs.strict_office import convert_strict
from signpost.word.elements import Element, find_all, make, w

SAVE_AS = "Open it in Word, choose Save As, then Word Document (.docx)."
# Both Word 97-2003 files and encrypted .docx files are OLE compound files.
_OLE_SIGNATURE = b"\xd0\xcf\x11\xe0"


class Package:
    """The parts of a .docx file.

    Relationship IDs are unique only within a part. `read_xml` prefixes them with the part's name, so that content can
    move between parts, and records what each refers to in `parts` or `links`.
    """

    def __init__(self, data: bytes) -> None:
        _check_signature(data)
        self.archive = ZipFile(BytesIO(data))
        check_word_archive(self.archive)
        self.parts: dict[str, str] = {}
        self.links: dict[str, str] = {}
        self._names = {name.lower(): name for name in self.archive.namelist()}
        self._parts_by_type: dict[str, list[str]] = {}
        self._elements = 0
        self._read_relationships("")
        self.body = self.read_first("officeDocument").find(w("body"))
        if self.body is None:
            raise _not_word()

    def read_all(self, part_type: str) -> list[Element]:
        return [self.read_xml(name) for name in list(self._parts_by_type.get(part_type, ()))]

    def read_first(self, part_type: str) -> Element:
        """Return the part of this type, such as "styles", or an empty element if there is none."""
        names = self._parts_by_type.get(part_type)
        return self.read_xml(names[0]) if names else make(part_type)

    def read_xml(self, name: str) -> Element:
        root = self._parse(name)
        self._read_relationships(name)
        for element in find_all(root, "//*[@r:*]"):
            for key, value in element.items():
                if "/relationships}" in key:
                    element.set(key, f"{name}#{value}")
        return root

    def _parse(self, name: str) -> Element:
        with self.archive.open(name) as file:
            data = file.read(limits.MAX_WORD_XML_BYTES)
        self._elements += data.count(b"<") - data.count(b"</")
        if self._elements > limits.MAX_WORD_ELEMENTS:
            raise LimitError("has too much text and formatting", code="too_much_text")
        data = convert_strict(data)
        root = etree.fromstring(data, etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True))
        if root.getroottree().docinfo.doctype:
            raise ValueError("Word files have no document type declaration.")
        return root

    def _read_relationships(self, source: str) -> None:
        folder, file_name = posixpath.split(source)
        name = self._names.get(posixpath.join(folder, "_rels", f"{file_name}.rels").lower())
        if not name:
            return
        for relationship in self._parse(name):
            key = f"{source}#{relationship.get('Id')}"
            target = relationship.get("Target", "")
            part_type = relationship.get("Type", "").rpartition("/")[2]
            path = posixpath.normpath(posixpath.join("/", folder, unquote(target)))
            if part_type == "hyperlink":
                self.links[key] = target
            elif part := self._names.get(path.lstrip("/").lower()):
                self.parts[key] = part
                self._parts_by_type.setdefault(part_type, []).append(part)


def _check_signature(data: bytes) -> None:
    if len(data) > limits.MAX_DOCUMENT_BYTES:
        raise LimitError(f"is larger than {format_size(limits.MAX_DOCUMENT_BYTES)}", code="too_large")
    if data.startswith(b"PK"):
        return
    if b"%PDF-" in data[:1024]:
        raise UnreadableInputError("This file is a PDF. Use the Word file (.docx) that it was made from.", code="pdf")
    if not data.startswith(_OLE_SIGNATURE):
        raise _not_word()
    if "EncryptedPackage".encode("utf-16-le") in data:
        raise UnreadableInputError(
            "This file is protected by a password or a sensitivity label. In Word, save a copy without the protection.",
            code="encrypted",
        )
    raise UnreadableInputError(f"This file is in an older Office format, such as .doc. {SAVE_AS}", code="old_format")


def _not_word() -> UnreadableInputError:
    return UnreadableInputError(f"This is not a Word (.docx) file. {SAVE_AS}", code="not_word")
