"""Trusted providers, whose low-risk changes are published first and checked afterwards.

A moderator can set trust, or it is earned by a run of change requests accepted without edits.
"""

from django.contrib.auth.base_user import AbstractBaseUser

from localoffer.models import OfferSettings, Patch, Provider, RowState, Trust


def is_trusted(provider: Provider) -> bool:
    if provider.trust != Trust.BY_RULE:
        return provider.trust == Trust.ALWAYS
    needed = OfferSettings.load().accepted_to_be_trusted
    return needed > 0 and count_consecutive_accepted(provider, most=needed) >= needed


def count_consecutive_accepted(provider: Provider, *, most: int) -> int:
    """Count the latest reviewed requests that were accepted in full, up to `most`."""
    decided = (RowState.TAKEN, RowState.AMENDED, RowState.REFUSED)
    patches = Patch.objects.filter(provider=provider, closed_at__isnull=False, rows__state__in=decided).distinct()
    count = 0
    for patch in patches.order_by("-closed_at", "-pk").prefetch_related("rows")[:most]:
        if any(row.state in (RowState.AMENDED, RowState.REFUSED) for row in patch.rows.all()):
            break
        count += 1
    return count


def set_trust(*, provider: Provider, trust: str, by: AbstractBaseUser) -> None:
    provider.trust = trust
    provider.trust_set_by = by.pk
    provider.save(update_fields=["trust", "trust_set_by"])
