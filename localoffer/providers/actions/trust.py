"""Which providers we trust: what is of little harm takes effect at once for them, and somebody looks at it afterwards
(users, L7). A moderator says so, or the last changes that anybody decided were all accepted as they were."""

from django.contrib.auth.base_user import AbstractBaseUser

from localoffer.models import OfferSettings, Patch, Provider, RowState, Trust


def is_trusted(provider: Provider) -> bool:
    if provider.trust != Trust.BY_RULE:
        return provider.trust == Trust.ALWAYS
    needed = OfferSettings.load().accepted_to_be_trusted
    return needed > 0 and accepted_in_a_row(provider, most=needed) >= needed


def accepted_in_a_row(provider: Provider, *, most: int) -> int:
    """Of the changes that somebody decided, how many of the last (at most `most`) were accepted whole: one that was
    refused or amended begins the count anew."""
    decided = (RowState.TAKEN, RowState.AMENDED, RowState.REFUSED)
    found = Patch.objects.filter(provider=provider, closed_at__isnull=False, rows__state__in=decided).distinct()
    count = 0
    for patch in found.order_by("-closed_at", "-pk").prefetch_related("rows")[:most]:
        if any(row.state in (RowState.AMENDED, RowState.REFUSED) for row in patch.rows.all()):
            break
        count += 1
    return count


def set_trust(*, provider: Provider, trust: str, by: AbstractBaseUser) -> None:
    """A moderator says whether we trust them, or leaves it to the rule."""
    provider.trust, provider.trust_set_by = trust, by.pk
    provider.save(update_fields=["trust", "trust_set_by"])
