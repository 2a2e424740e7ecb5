"""Publishes synonyms: what editors wrote becomes what searches use, as a version that is never changed."""

from collections.abc import Sequence

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction

from search.lexicon.thesaurus import Group
from search.models import SynonymGroup, SynonymVersion
from search.synonyms.preview import changes, drafted, fingerprint, published


def refusals_to_publish(drafts: Sequence[Group]) -> list[str]:
    """What stands against publishing these groups; empty when nothing does."""
    return [] if changes(published(), drafts) else ["Nothing has changed since the last version."]


def publish(*, by: AbstractBaseUser | None, reason: str = "", previewed: str = "") -> SynonymVersion:
    """Makes the drafted groups the ones that searches use, from the next search on. Raises ValueError with
    what stands against it, also when they are no longer those whose fingerprint was `previewed`."""
    with transaction.atomic():
        # Whoever publishes at the same time waits here, and then finds nothing to publish.
        newest = SynonymVersion.objects.select_for_update().first()
        drafts = drafted()
        if refusals := refusals_to_publish(drafts):
            raise ValueError(" ".join(refusals))
        if previewed and previewed != fingerprint(drafts):
            raise ValueError(
                "Someone else changed the draft after you opened the preview. Check this new preview, then publish."
            )
        return SynonymVersion.objects.create(
            number=newest.number + 1 if newest else 1,
            groups=[group.as_json() for group in drafts],
            published_by_id=by.pk if by else None,
            reason=reason,
        )


def bring_back(*, version: SynonymVersion) -> None:
    """Makes the groups of an earlier version the draft again. Nothing changes for families until it is published."""
    with transaction.atomic():
        SynonymGroup.objects.all().delete()
        SynonymGroup.objects.bulk_create(
            SynonymGroup(
                term=group["term"], **{name: "\n".join(group[name]) for name in ("same", "narrower", "related")}
            )
            for group in version.groups
        )
