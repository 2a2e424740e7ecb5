"""Flag a listing as possibly wrong, or resolve its flags. Confirming a listing also resolves them."""

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction

from localoffer.models import Flag, Service
from signpost import settable_clock


@transaction.atomic
def flag(*, service: Service, reason: Flag.Reason, words: str = "", by: AbstractBaseUser | None = None) -> Flag:
    """Flag a listing. The public sees a warning; only editors see `words`. `by` is None for a provider."""
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    raised = Flag.objects.create(
        service=locked,
        reason=reason,
        words=words.strip(),
        raised_on=settable_clock.today(),
        raised_by=by.pk if by else None,
    )
    locked.flagged_on = raised.raised_on  # the latest date, so that it counts as a reply to a review
    locked._change_reason = f"Flagged: {Flag.Reason(reason).label}"[:100]
    locked.save()
    return raised


@transaction.atomic
def resolve_flags(*, service: Service, by: AbstractBaseUser) -> None:
    """Resolve all open flags, without confirming the listing."""
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    locked.flags.open().update(settled_on=settable_clock.today(), settled_by=by.pk)
    locked.flagged_on = None
    locked.save_as(by, "Flag resolved")
