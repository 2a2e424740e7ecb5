"""Open the document that a Word file starts from: the council's template, or a blank one."""

import zlib
from io import BytesIO
from pathlib import Path
from zipfile import BadZipFile

from django.conf import settings
from docx import Document
from docx.document import Document as WordFile
from docx.opc.constants import RELATIONSHIP_TYPE

from signpost.exports.letterhead import InvalidTemplateError
from signpost.exports.outline import GENERATED
from signpost.exports.word.elements import make, make_content_control, remove_all
from signpost.exports.word.page_layout import CONTENT, MARGIN
from signpost.photos.location import remove_location

# In DATA_DIR. It is used when no template has been uploaded, and its text starts every file.
TEMPLATE = "template.docx"
# What the ZIP, XML and Word libraries raise for a damaged file.
PARSE_ERRORS = BadZipFile, zlib.error, EOFError, SyntaxError, LookupError, ValueError, AttributeError, RuntimeError


def new_document(uploaded: str) -> WordFile:
    path = Path(uploaded) if uploaded else Path(settings.DATA_DIR) / TEMPLATE
    document = _open_template(path) if uploaded or path.exists() else open_blank()
    # The template's author, dates and preview picture do not describe the new file.
    remove_all(document.core_properties._element, "*")
    relationships = document.part.package.rels
    for key in [
        key for key, relationship in relationships.items() if relationship.reltype == RELATIONSHIP_TYPE.THUMBNAIL
    ]:
        del relationships[key]
    return document


def _open_template(path: Path) -> WordFile:
    try:
        document = Document(BytesIO(remove_location(path.read_bytes())))
    except (OSError, *PARSE_ERRORS) as error:
        raise InvalidTemplateError(
            "The Word template is missing or is not a Word file. Ask an administrator to upload it in Site settings."
        ) from error
    body = document.element.body
    body.get_or_add_sectPr()
    if body.xpath(f"{CONTENT} | w:p//w:sectPr"):
        body.insert(0, make_content_control(GENERATED, body[:-1], is_locked=False))
    else:
        body.clear_content()
    return document


def open_blank() -> WordFile:
    document = Document()
    remove_all(document.styles.element, "w:docDefaults | w:style")
    remove_all(document.part.numbering_part.element, "*")
    remove_all(document.settings.element, "*")
    # Without this, Word opens the file in compatibility mode.
    mode = make("compatSetting", name="compatibilityMode", uri="http://schemas.microsoft.com/office/word", val=15)
    document.settings.element.append(make("compat", mode))
    section = document.sections[0]
    section.left_margin = section.right_margin = MARGIN
    return document
