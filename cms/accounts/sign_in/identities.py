"""Match the claims from an OpenID Connect provider to an existing account."""

import hashlib
from typing import Any

from allauth.socialaccount.models import SocialAccount
from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import transaction

from cms.accounts.audit import record_sign_in_change
from cms.models import User

PROVIDER_ID = "sso"


def get_addresses(claims: dict[str, Any]) -> list[str]:
    """Return the email addresses that may identify the person, best first."""
    names = ["email"]
    if _is_entra(claims):
        # Entra vouches for `email` only with xms_edov, but the tenant's administrators control the sign-in name.
        # Other providers may let people choose their own username.
        is_verified = str(claims.get("xms_edov")).lower() in ("true", "1")
        names = [*(names if is_verified else []), "preferred_username", "upn"]
    values = (claims.get(name) for name in names)
    # A case-insensitive match treats some other letters as ASCII ones.
    return [value for value in values if isinstance(value, str) and "@" in value and value.isascii()]


@transaction.atomic
def match_identity(claims: dict[str, Any]) -> SocialAccount:
    """Return the identity's link to an active account, matching by email address only the first time.

    Raises ValidationError if the person may not sign in.
    """
    if not _is_entra(claims) and str(claims.get("email_verified")).lower() in ("false", "0"):
        raise ValidationError(
            f"{settings.OIDC_NAME} has not verified your email address. Contact your IT support team.",
            code="unverified_email",
        )
    # A subject is unique only within its issuer. Entra's changes with the app registration, unlike its object ID.
    subject_uid = _hash(claims["iss"], claims["sub"])
    uid = _hash(claims["tid"], claims["oid"]) if _is_entra(claims) and claims.get("oid") else subject_uid
    link = SocialAccount.objects.filter(provider=PROVIDER_ID, uid__in=[uid, subject_uid]).first()
    user = link.user if link else _find_user(claims)
    if user is None or not user.is_active:
        raise ValidationError(
            "You do not have an active account on this website. Ask its administrator to invite you, "
            "using your work email address.",
            code="no_account",
        )
    if link:
        if link.uid != uid:  # an Entra link that was stored by subject
            link.uid = uid
            link.save(update_fields=["uid"])
        return link
    if SocialAccount.objects.filter(user=user).exists():
        raise ValidationError(
            f"The account with your email address is linked to a different {settings.OIDC_NAME} user. "
            "Ask this website's administrator to check it.",
            code="different_subject",
        )
    record_sign_in_change(user, "account.single_sign_on", f"Linked to {settings.OIDC_NAME} for single sign-on", by=user)
    return SocialAccount.objects.create(user=user, provider=PROVIDER_ID, uid=uid)


def _is_entra(claims: dict[str, Any]) -> bool:
    return "tid" in claims  # the tenant ID


def _hash(scope: str, identifier: str) -> str:
    return hashlib.sha256(f"{scope} {identifier}".encode()).hexdigest()


def _find_user(claims: dict[str, Any]) -> User | None:
    matches = (
        User.objects.select_for_update().filter(email__iexact=address).first() for address in get_addresses(claims)
    )
    return next(filter(None, matches), None)
