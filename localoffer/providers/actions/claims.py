"""Saying that a listing is one's own, or that one is missing; and what a member of staff answers. A claim shows nothing
to anybody: only who is let in can change something, and that is a patch like any other."""

from datetime import date, timedelta

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.urls import reverse

from localoffer.emails import notify, notify_staff
from localoffer.exceptions import ActionError
from localoffer.models import Claim, ClaimState, OfferSettings, Organization, Provider, ProviderAccess, Service, Status
from localoffer.privacy.masking import get_text_masker
from localoffer.providers import editable_fields
from localoffer.providers.actions import changes
from search.lib import dates

KEPT_FOR = timedelta(days=365)
ERASED = "erased"


@transaction.atomic
def claim(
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
) -> Claim:
    """Takes in that somebody runs `service`, or proposes a new listing where that is None. Asked again for the same
    while one waits, it is that one, with what is said now: longer words stand below those before."""
    email = email.strip().lower()
    said = {
        "kind": service.kind if service else kind,
        "description": description,
        "organisation_name": organisation_name,
        "organization": service.organization if service else organization,
        "role": role,
        "proof": proof,
    }
    waiting = Claim.objects.waiting().filter(email=email, service=service, name=service.name if service else name)
    if found := waiting.select_for_update(of=("self",)).first():
        said |= {
            "description": _with_more(found.description, description),
            "proof": _with_more(found.proof, proof),
        }
        for field, value in said.items():
            setattr(found, field, value or getattr(found, field))
        found.save()
        return found
    made = Claim.objects.create(
        service=service,
        is_new=service is None,
        name=service.name if service else name,
        email=email,
        received_on=dates.today(),
        **said,
    )
    notify_staff(
        OfferSettings.load().providers_owner,
        "change_claim",
        "A listing claim needs review",
        "A provider has claimed a listing or proposed a new one. Accept or reject the claim here:",
        reverse("claims:detail", args=[made.pk]),
    )
    return made


@transaction.atomic
def accept(
    *,
    claim: Claim,
    by: AbstractBaseUser,
    only_this: bool | str = False,
    organization: Organization | None = None,
    reason: str = "",
) -> ProviderAccess:
    """Lets whoever claimed look after the listing: with all others of its organisation, or (`only_this`) alone. A new
    listing is made, not public, with what was proposed as a draft of its provider. `organization` is whose a new one
    is; without it one is made, which is theirs. Raises ActionError."""
    held = _waiting(claim)
    provider, _ = Provider.objects.get_or_create(email=held.email, defaults={"joined_on": dates.today()})
    if held.is_new:
        held.organization = organization or held.organization
        if held.organization is None:
            held.organization, only_this = _made_organisation(held, by), False
        held.service = _made_listing(held, by)
    service = held.service
    if service is None:
        raise ActionError(
            "This listing has been deleted. Reject the claim and give that as the reason.", code="listing_deleted"
        )
    whole = service.organization if not only_this else None
    access, _ = ProviderAccess.objects.get_or_create(
        provider=provider,
        organization=whole,
        service=None if whole else service,
        ended_on=None,
        defaults={"role": held.role, "given_on": dates.today(), "given_by": by.pk},
    )
    if held.is_new and held.description:
        seen = editable_fields.read(editable_fields.with_parts(service.pk), "description")
        changes.put(service=service, provider=provider, page=[("description", seen, held.description)])
    _decide(held, ClaimState.ACCEPTED, reason, by)
    notify(
        held.email,
        f"You can now manage {held.name}",
        "\n\n".join(
            filter(
                None,
                (
                    f"We have accepted your request to manage “{held.name}”.",
                    reason.strip(),
                    "Enter this email address on the page below and we will send you a sign-in link.",
                ),
            )
        ),
        reverse("localoffer:providers"),
    )
    return access


@transaction.atomic
def refuse(*, claim: Claim, by: AbstractBaseUser, reason: str) -> None:
    """Says no, and why. Raises ActionError."""
    held = _waiting(claim)
    if not reason.strip():
        raise ActionError("Enter a reason. We will email it to the provider.", code="reason_required")
    _decide(held, ClaimState.REFUSED, reason, by)
    name = _public_name(held)
    notify(
        held.email,
        f"Your request to manage {name}",
        f"We could not accept your request to manage “{name}”.\n\n{reason.strip()}\n\nYou can apply again "
        "or contact us:",
        "/contact/",
    )


def _with_more(before: str, now: str) -> str:
    """Both, unless one says the other already."""
    return max(before, now, key=len) if now in before or before in now else f"{before}\n\n{now}"


def _public_name(claim: Claim) -> str:
    """What is claimed, as anybody may read it: whoever is refused is a stranger."""
    if claim.service_id is None:
        return claim.name
    return get_text_masker(Service.objects.with_secrets().get(pk=claim.service_id))(claim.name)


@transaction.atomic
def end_access(*, access: ProviderAccess, by: AbstractBaseUser) -> None:
    """From now on they cannot look after it. What they sent stays to be decided; what they drafted goes."""
    access.ended_on, access.ended_by = dates.today(), by.pk
    access.save(update_fields=["ended_on", "ended_by"])
    left = access.provider.listings().values("pk")
    access.provider.patches.filter(sent_at=None).exclude(service__in=left).delete()


@transaction.atomic
def forget_claims(*, today: date) -> int:
    """Erases who claimed and what they wrote, a year after the answer. Returns how many."""
    old = Claim.objects.filter(decided_on__lt=today - KEPT_FOR).exclude(role=ERASED)
    return old.update(email="erased@invalid.invalid", role=ERASED, proof="", description="", reason="")


@transaction.atomic
def forget_providers(*, today: date) -> int:
    """Erases the address of who looked after listings, a year after the last of them ended. Returns how many."""
    lately = ProviderAccess.objects.exclude(ended_on__lt=today - KEPT_FOR)
    old = Provider.objects.filter(joined_on__lt=today - KEPT_FOR).exclude(pk__in=lately.values("provider"))
    found = old.exclude(email__startswith=ERASED)
    for provider in found:
        provider.email = f"{ERASED}-{provider.pk}@invalid.invalid"
        provider.save(update_fields=["email"])
    return len(found)


def _waiting(claim: Claim) -> Claim:
    held = Claim.objects.select_for_update(of=("self",)).get(pk=claim.pk)
    if held.state != ClaimState.WAITING:
        raise ActionError("Someone else has already reviewed this claim.", code="already_decided")
    return held


def _decide(claim: Claim, state: ClaimState, reason: str, by: AbstractBaseUser) -> None:
    claim.state, claim.reason, claim.decided_on, claim.decided_by = state, reason.strip(), dates.today(), by.pk
    claim.save()


def _made_organisation(claim: Claim, by: AbstractBaseUser) -> Organization:
    made = Organization(name=claim.organisation_name or claim.name)
    made._history_user = by
    made.save()
    return made


def _made_listing(claim: Claim, by: AbstractBaseUser) -> Service:
    """Not public until a person takes the row of a patch that says so."""
    made = Service(name=claim.name, kind=claim.kind, organization=claim.organization, status=Status.INACTIVE)
    made._history_user, made._change_reason = by, "Proposed by a provider"
    made.save()
    return made
