"""Submit and review claims to manage a listing or add a new one.

Nothing is published until a moderator accepts it. An accepted provider then makes changes through change requests.
"""

from collections.abc import Mapping
from datetime import date, timedelta

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.urls import reverse

from localoffer.emails import notify_staff
from localoffer.exceptions import ActionError
from localoffer.models import (
    Claim,
    ClaimState,
    OfferSettings,
    Organization,
    PendingPhoto,
    Provider,
    ProviderAccess,
    Service,
    Status,
)
from localoffer.providers import editable_fields, emails
from localoffer.providers.actions import changes
from localoffer.providers.editable_fields import Value
from signpost import settable_clock
from signpost.dates import format_date

RETENTION_PERIOD = timedelta(days=365)
ERASED = "erased"
_PROPOSED = "Proposed by a provider"
MAX_RECEIPTS_PER_DAY = 5  # to one unverified address


@transaction.atomic
def submit_claim(
    *,
    email: str,
    role: str,
    proof: str = "",
    service: Service | None = None,
    name: str = "",
    kind: str = "",
    description: str = "",
    organisation_name: str = "",
    organization: Organization | None = None,
    provider: Provider | None = None,
    details: Mapping[str, Value] | None = None,
) -> Claim:
    """Record a claim to `service`, or a proposal for a new listing if that is None.

    `provider` is the sender, if signed in. `details` are a new listing's other values, by editable field key.
    A repeat of a pending claim updates it. New free text is appended, but a full proposal replaces the description.
    """
    email = email.strip().lower()
    fields = {
        "kind": service.kind if service else kind,
        "description": description,
        "organisation_name": organisation_name,
        "organization": service.organization if service else organization,
        "role": role,
        "proof": proof,
        "provider": provider,
        "details": dict(details or {}),
    }
    waiting = Claim.objects.waiting().filter(email=email, service=service, name=service.name if service else name)
    if existing := waiting.filter(provider=provider).select_for_update(of=("self",)).first():
        fields |= {
            "description": description if details else _merge_text(existing.description, description),
            "proof": _merge_text(existing.proof, proof),
        }
        for field, value in fields.items():
            setattr(existing, field, value or getattr(existing, field))
        existing.save()
        return existing
    offer_settings = OfferSettings.load()
    today = settable_clock.today()
    due_on = today + timedelta(days=offer_settings.days_to_review_claim)
    created = Claim.objects.create(
        service=service,
        is_new=service is None,
        name=service.name if service else name,
        email=email,
        received_on=today,
        due_on=due_on,
        **fields,
    )
    notify_staff(
        offer_settings.providers_owner,
        "change_claim",
        "A listing claim needs review" if service else "A new club or service needs review",
        "A provider has claimed a listing or proposed a new one. "
        f"We have promised an answer by {format_date(due_on)}. Accept or reject it here:",
        reverse("claims:detail", args=[created.pk]),
    )
    if provider or Claim.objects.filter(email=email, received_on=today).count() <= MAX_RECEIPTS_PER_DAY:
        emails.send_claim_receipt(created, due_on)
    return created


@transaction.atomic
def accept(
    *,
    claim: Claim,
    by: AbstractBaseUser,
    whole_organisation: bool = False,
    organization: Organization | None = None,
    reason: str = "",
    publish: bool = False,
    edits: Mapping[str, Value] | None = None,
    version: str | None = None,
) -> ProviderAccess:
    """Give the claimant access to the listing, or to those of the `whole_organisation`. Raises ActionError.

    For a proposal, create the listing with the moderator's `edits`, and either `publish` it or leave it as the
    provider's draft. It belongs to `organization`, or to a new organisation that the provider manages. `version` is
    the `Claim.version` that the moderator read.
    """
    locked = _lock_pending_claim(claim)
    if version not in (None, locked.version):
        raise ActionError("The provider has changed this since you opened it. Check it again.", code="claim_changed")
    provider, _ = Provider.objects.get_or_create(email=locked.email, defaults={"joined_on": settable_clock.today()})
    _record_agreement(locked, provider)
    if locked.is_new:
        locked.organization = organization or locked.organization
        if locked.organization is None:
            locked.organization = Organization(name=locked.organisation_name or locked.name)
            locked.organization.save_as(by, _PROPOSED)
            whole_organisation = True
        elif locked.organization in provider.organisations():
            whole_organisation = True  # a second grant would outlive the end of the first
        locked.service = _create_listing(locked, by)
    service = locked.service
    if service is None:
        raise ActionError(
            "This listing has been deleted. Reject the claim and give that as the reason.", code="listing_deleted"
        )
    access_organization = service.organization if whole_organisation else None
    access, _ = ProviderAccess.objects.get_or_create(
        provider=provider,
        organization=access_organization,
        service=None if access_organization else service,
        ended_on=None,
        defaults={"role": locked.role, "given_on": settable_clock.today(), "given_by": by.pk},
    )
    edited = _fill_listing(locked, service, provider, edits or {}, publish=publish, by=by) if locked.is_new else []
    _decide(locked, ClaimState.ACCEPTED, reason, by)
    emails.send_claim_accepted(locked, Service.objects.get(pk=service.pk), access, edited)
    return access


@transaction.atomic
def reject(*, claim: Claim, by: AbstractBaseUser, reason: str) -> None:
    """Reject the claim and email the reason. Raises ActionError."""
    locked = _lock_pending_claim(claim)
    if not reason.strip():
        raise ActionError("Enter a reason. We will email it to the provider.", code="reason_required")
    _decide(locked, ClaimState.REFUSED, reason, by)
    emails.send_claim_rejected(locked)


def _record_agreement(claim: Claim, provider: Provider) -> None:
    """A full proposal cannot be sent without agreeing to the terms, so its sender is not asked again."""
    if claim.details and provider.terms_accepted_on is None:
        provider.terms_accepted_on = claim.received_on
        provider.save(update_fields=["terms_accepted_on"])


def _merge_text(before: str, new: str) -> str:
    """Join two texts, unless one contains the other."""
    return max(before, new, key=len) if new in before or before in new else f"{before}\n\n{new}"


@transaction.atomic
def end_access(*, access: ProviderAccess, by: AbstractBaseUser) -> None:
    """End a provider's access and delete their drafts. Requests already sent stay in the queue."""
    access.ended_on = settable_clock.today()
    access.ended_by = by.pk
    access.save(update_fields=["ended_on", "ended_by"])
    remaining = access.provider.listings().values("pk")
    access.provider.patches.filter(sent_at=None).exclude(service__in=remaining).delete()


@transaction.atomic
def erase_expired_claims(*, today: date) -> int:
    """Erase personal data from claims decided over a year ago, and return the count."""
    old = Claim.objects.filter(decided_on__lt=today - RETENTION_PERIOD).exclude(role=ERASED)
    return old.update(
        email="erased@invalid.invalid", role=ERASED, proof="", description="", reason="", details={}, provider=None
    )


@transaction.atomic
def erase_former_providers(*, today: date) -> int:
    """Erase the email addresses of providers whose access ended over a year ago, and return the count."""
    recent_access = ProviderAccess.objects.exclude(ended_on__lt=today - RETENTION_PERIOD)
    old = Provider.objects.filter(joined_on__lt=today - RETENTION_PERIOD).exclude(
        pk__in=recent_access.values("provider")
    )
    providers = old.exclude(email__startswith=ERASED)
    for provider in providers:
        provider.email = f"{ERASED}-{provider.pk}@invalid.invalid"
        provider.save(update_fields=["email"])
    return len(providers)


def _lock_pending_claim(claim: Claim) -> Claim:
    locked = Claim.objects.select_for_update(of=("self",)).get(pk=claim.pk)
    if locked.state != ClaimState.WAITING:
        raise ActionError("Someone else has already reviewed this claim.", code="already_decided")
    return locked


def _decide(claim: Claim, state: ClaimState, reason: str, by: AbstractBaseUser) -> None:
    claim.state = state
    claim.reason = reason.strip()
    claim.decided_on = settable_clock.today()
    claim.decided_by = by.pk
    claim.save()


def _create_listing(claim: Claim, by: AbstractBaseUser) -> Service:
    service = Service(name=claim.name, kind=claim.kind, organization=claim.organization, status=Status.INACTIVE)
    service.save_as(by, _PROPOSED)
    return service


def _fill_listing(
    claim: Claim,
    service: Service,
    provider: Provider,
    edits: Mapping[str, Value],
    *,
    publish: bool,
    by: AbstractBaseUser,
) -> list[str]:
    """Publish a proposal's values, or save them as a draft. Return the keys of those that the moderator changed."""
    listing = editable_fields.load_listing(service.pk)
    proposed = {"description": claim.description, **claim.details}
    values = proposed | dict(edits)
    if publish:
        editable_fields.save_values(
            listing, values | {"status": Status.ACTIVE.value}, by=by, reason="Proposal accepted"
        )
        changes.confirm_as_provider(service=listing, role=claim.role)
    else:
        page = [(key, editable_fields.read(listing, key), value) for key, value in values.items()]
        changes.save_draft_page(service=listing, provider=provider, page=page)
        PendingPhoto.objects.filter(image=editable_fields.get_image(values.get("photo"))).update(provider=provider)
    return [key for key in proposed if values[key] != proposed[key]]
