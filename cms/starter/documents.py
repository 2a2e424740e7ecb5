"""The section of a page that lists documents from the council's old website."""

from collections.abc import Iterable

from wagtail.documents.models import Document
from wagtail.models import Page

from cms.models import OldFile

_HEADING = "Forms and documents"


def get_document_ids(page: Page) -> set[int]:
    references = page.body.stream_block.extract_references(page.body)
    return {int(pk) for model, pk, *_ in references if model is Document and pk.isdecimal()}


def get_imported_attachments(page: Page) -> list[Document]:
    attachments = [block.value for block in page.body if block.block_type == "attachment" and block.value]
    return [document for document in attachments if OldFile.objects.filter(document=document).exists()]


def add_attachments(page: Page, documents: Iterable[Document]) -> None:
    """List the documents that the body does not already link to. The page is not saved."""
    linked_ids = get_document_ids(page)
    missing = [document for document in documents if document.pk not in linked_ids]
    if not missing:
        return
    first_position = _find_or_add_heading(page) + 1
    for position, document in enumerate(missing, first_position):
        page.body.insert(position, ("attachment", document))


def _find_or_add_heading(page: Page) -> int:
    for position, block in enumerate(page.body):
        if block.block_type == "heading" and block.value == _HEADING:
            return position
    page.body.append(("heading", _HEADING))
    return len(page.body) - 1
