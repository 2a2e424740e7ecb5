"""Publish the synonym groups as an immutable version, or restore an earlier one."""

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction

from search.models import SynonymGroup, SynonymVersion
from search.synonyms.preview import changes, draft_groups, published_groups


@transaction.atomic
def publish(*, by: AbstractBaseUser | None, reason: str = "") -> SynonymVersion | None:
    """Publish the groups, which take effect from the next search. Return None if nothing has changed."""
    # A concurrent publisher waits here, and then reads the version that this one adds.
    SynonymVersion.objects.select_for_update().last()
    newest = SynonymVersion.objects.first()
    groups = draft_groups()
    if not changes(published_groups(), groups):
        return None
    return SynonymVersion.objects.create(
        number=newest.number + 1 if newest else 1,
        groups=[group.as_json() for group in groups],
        published_by_id=by.pk if by else None,
        reason=reason,
    )


@transaction.atomic
def restore_version(*, version: SynonymVersion, by: AbstractBaseUser | None) -> SynonymVersion | None:
    """Replace the groups with those of an earlier version, and publish them."""
    SynonymGroup.objects.all().delete()
    SynonymGroup.objects.bulk_create(
        SynonymGroup(term=group["term"], **{name: "\n".join(group.get(name, ())) for name in SynonymGroup.LIST_FIELDS})
        for group in version.groups
    )
    return publish(by=by, reason=f"Restored version {version.number}")
