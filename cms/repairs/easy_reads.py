"""Give an edition to each Easy Read and translation that named only its document."""

from typing import Any

from django.utils import timezone

from cms.models import StandardPage
from cms.repairs.once import run_once
from cms.translations.versions.publishing import take_down_private_versions
from governance.models import Document, Edition


@run_once("easy-read-editions")
def link_to_editions() -> None:
    """Link a page only if it can be about no other edition. Editors have a task to choose for the rest."""
    for page in StandardPage.objects.filter(edition=None).select_related("latest_revision"):
        values = _read_link(page)
        if values["version_of"] is None:
            continue
        candidates = _list_candidates(page, values["version_of"])
        if len(candidates) == 1:
            values |= {"edition": candidates[0], "version_of": None}
        StandardPage.objects.filter(pk=page.pk).update(**values)
    take_down_private_versions()


def _read_link(page: StandardPage) -> dict[str, Any]:
    """An editor may have chosen the document in a draft that is not published yet."""
    draft = page.latest_revision.content if page.latest_revision else {}
    document_id = draft.get("version_of")
    if page.version_of_id is None and document_id and Document._base_manager.filter(pk=document_id).exists():
        return {"version_of": document_id, "is_easy_read": draft["is_easy_read"]}
    return {"version_of": page.version_of_id, "is_easy_read": page.is_easy_read}


def _list_candidates(page: StandardPage, document_id: int) -> list[int]:
    """Return the editions that existed when the page was last saved, even if they have since been discarded."""
    saved_at = page.latest_revision_created_at or timezone.now()
    history = Edition.history.filter(document=document_id, history_date__lte=saved_at)
    return list(set(history.values_list("id", flat=True)))
