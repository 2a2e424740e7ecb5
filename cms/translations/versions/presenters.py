"""The label at the top of an Easy Read or translation."""

from dataclasses import dataclass

from django.http import HttpRequest

from cms.models import StandardPage
from cms.translations.selectors import document_versions
from cms.translations.versions.public_text import PublicText, Stage, find_public_text
from governance.core.ledger.visibility import public_documents
from governance.models import Document


@dataclass(frozen=True, slots=True)
class VersionLabel:
    # None while the edition is in doubt, or in the preview of a page whose edition is not public.
    text: PublicText | None = None
    newer_url: str = ""
    # The public document of a page whose edition is in doubt.
    document: Document | None = None


def build_version_label(page: StandardPage, request: HttpRequest | None) -> VersionLabel:
    if page.edition_id is None:
        return VersionLabel(document=public_documents().filter(pk=page.version_of_id).first())
    text = find_public_text(page.edition_id)
    if text and text.in_force_id and text.stage == Stage.REPLACED:
        newer_url = _find_same_format(page, text.in_force_id, request)
        return VersionLabel(text, newer_url or text.document_url)
    return VersionLabel(text)


def _find_same_format(page: StandardPage, edition_id: int, request: HttpRequest | None) -> str:
    """Return the URL of the edition's page with the same format and language, if it has one."""
    for version in document_versions(edition_id, request):
        if (version.page.is_easy_read, version.page.locale_id) == (page.is_easy_read, page.locale_id):
            return version.url
    return ""
