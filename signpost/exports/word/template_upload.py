"""Reduce an uploaded Word file to its design: styles, margins, headers and footers.

People often upload an old report. Whatever is left of it would be inside every file that the public downloads.
"""

from io import BytesIO
from zipfile import ZipFile

from docx import Document
from docx.document import Document as WordFile
from docx.opc.constants import CONTENT_TYPE
from docx.oxml.ns import qn

from signpost.exports.word import page_layout
from signpost.exports.word.elements import Element, make, remove_all
from signpost.exports.word.styles import Styles
from signpost.exports.word.template import PARSE_ERRORS
from signpost.hidden_content.embedded import find_embedded_files
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError
from signpost.inputs.strict_office import convert_strict
from signpost.word.package import Package

_DOTX = b"application/vnd.openxmlformats-officedocument.wordprocessingml.template.main+xml"
_DESIGN_PARTS = {"officeDocument", "styles", "numbering", "settings", "theme", "fontTable"}
_DESIGN_SETTINGS = "self::w:compat or self::w:evenAndOddHeaders or self::w:defaultTabStop or self::w:clrSchemeMapping"
_REFERENCES = "w:headerReference | w:footerReference"


def prepare_template(data: bytes) -> bytes:
    """Return a .docx with no text, given a .docx or .dotx. Raises UnreadableInputError with advice for the user."""
    try:
        document = Document(_as_docx(Package(data).archive))
        document.element.attrib.pop(qn("w:conformance"), None)
        _keep_main_section(document.element.body)
        _remove_other_parts(document)
        document.save(file := BytesIO())
        _validate_no_embedded_files(file)
        # Fail now rather than at every download.
        page_layout.fill_margins(document, Styles(document), name="", marking="")
        page_layout.set_paper(document)
    except UnreadableInputError:
        raise
    except LimitError as error:
        raise UnreadableInputError(f"This file {error}.", code=error.code) from error
    except PARSE_ERRORS as error:
        raise UnreadableInputError(
            "This file is damaged or has macros. Open it in Word and save it as a Word Document (.docx).",
            code="damaged",
        ) from error
    return file.getvalue()


def _validate_no_embedded_files(file: BytesIO) -> None:
    with ZipFile(file) as archive:
        if find_embedded_files(archive):
            raise UnreadableInputError(
                "A header or footer has a chart or an embedded file, which every download would include. "
                "Cut it in Word and paste it back as a picture.",
                code="embedded_file",
            )


def _as_docx(source: ZipFile) -> BytesIO:
    """A .dotx differs in its content type, and a Strict file in its namespaces. python-docx refuses both."""
    with ZipFile(file := BytesIO(), "w") as copy:
        for name in dict.fromkeys(source.namelist()):
            data = source.read(name)
            if name.endswith((".xml", ".rels")):
                data = convert_strict(data)
            is_index = name == "[Content_Types].xml"
            copy.writestr(name, data.replace(_DOTX, CONTENT_TYPE.WML_DOCUMENT_MAIN.encode()) if is_index else data)
    return file


def _keep_main_section(body: Element) -> None:
    """Empty the body, leaving the layout of its last portrait section, and the first page's header and footer."""
    sections = body.xpath(".//w:pPr/w:sectPr | w:sectPr") or [make("sectPr")]
    first = sections[0]
    main = next((section for section in reversed(sections) if not section.xpath("w:pgSz[@w:w > @w:h]")), first)
    # A section inherits the headers and footers that it does not set.
    references = {
        (reference.tag, reference.get(qn("w:type"))): reference
        for section in sections[: sections.index(main) + 1]
        for reference in section.xpath(_REFERENCES)
    }
    first_page_type = "first" if first.titlePg_val else "default"
    for reference in first.xpath(f"({_REFERENCES})[@w:type='{first_page_type}']"):
        if reference is not references.get((reference.tag, "default")):
            reference.set(qn("w:type"), "first")
            references[reference.tag, "first"] = reference
            main.titlePg_val = True
    remove_all(main, "*[not(self::w:pgSz or self::w:pgMar or self::w:pgBorders or self::w:titlePg)]")
    main[:0] = references.values()
    body[:] = [main]


def _remove_other_parts(document: WordFile) -> None:
    """Remove comments, footnotes, properties, the body's pictures and links, and settings such as Track Changes."""
    remove_all(document.settings.element, f"*[not({_DESIGN_SETTINGS})]")
    in_use = document.element.xpath("//@r:id")
    for relationships, kept in ((document.part.rels, in_use), (document.part.package.rels, ())):
        for key, relationship in list(relationships.items()):
            kind = relationship.reltype.rpartition("/")[2]
            if kind == "settings":
                relationship.target_part.rels.clear()
            elif kind not in _DESIGN_PARTS and key not in kept:
                del relationships[key]
