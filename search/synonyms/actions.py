"""Publish the draft synonyms as an immutable version, or restore an earlier one."""

from collections.abc import Sequence

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction

from search.exceptions import SearchError
from search.lexicon.thesaurus import Group
from search.models import SynonymGroup, SynonymVersion
from search.synonyms.preview import changes, draft_groups, fingerprint, published_groups
from signpost.errors import ErrorDetail


def validate_publish(drafts: Sequence[Group]) -> list[ErrorDetail]:
    """Return the errors that block publishing these groups."""
    return (
        []
        if changes(published_groups(), drafts)
        else [ErrorDetail("Nothing has changed since the last version.", code="no_changes")]
    )


def publish(*, by: AbstractBaseUser | None, reason: str = "", previewed: str = "") -> SynonymVersion:
    """Publish the draft, which takes effect from the next search.

    Raises SearchError if nothing has changed, or if the draft no longer has the `previewed` fingerprint.
    """
    with transaction.atomic():
        # A concurrent publisher waits here, then finds nothing to publish.
        newest = SynonymVersion.objects.select_for_update().first()
        drafts = draft_groups()
        if errors := validate_publish(drafts):
            raise SearchError(" ".join(errors), code=errors[0].code)
        if previewed and previewed != fingerprint(drafts):
            raise SearchError(
                "Someone else changed the draft after you opened the preview. Check this new preview, then publish.",
                code="draft_changed",
            )
        return SynonymVersion.objects.create(
            number=newest.number + 1 if newest else 1,
            groups=[group.as_json() for group in drafts],
            published_by_id=by.pk if by else None,
            reason=reason,
        )


def restore_version(*, version: SynonymVersion) -> None:
    """Replace the draft with an earlier version. Searches are unaffected until it is published."""
    with transaction.atomic():
        SynonymGroup.objects.all().delete()
        SynonymGroup.objects.bulk_create(
            SynonymGroup(
                term=group["term"], **{name: "\n".join(group.get(name, ())) for name in SynonymGroup.LIST_FIELDS}
            )
            for group in version.groups
        )
