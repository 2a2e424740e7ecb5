"""Validate the single sign-on settings."""

from urllib.parse import urlsplit

from django.core.exceptions import ImproperlyConfigured

# Entra's issuers for every organisation and for personal accounts, where anyone can claim any email address.
SHARED_TENANTS = frozenset({"common", "organizations", "consumers", "9188040d-6c67-4c5b-b112-36a304b66dad"})


def validate_provider(issuer: str, client_id: str, client_secret: str) -> None:
    """Raise ImproperlyConfigured unless the values are all empty, or describe one organisation's provider."""
    if not (issuer or client_id or client_secret):
        return
    if not (issuer and client_id and client_secret):
        raise ImproperlyConfigured("Single sign-on needs all of OIDC_ISSUER, OIDC_CLIENT_ID and OIDC_CLIENT_SECRET.")
    url = urlsplit(issuer)
    is_local = url.scheme == "http" and url.hostname in ("127.0.0.1", "::1", "localhost")
    if url.scheme != "https" and not is_local:
        raise ImproperlyConfigured("OIDC_ISSUER must start with https://.")
    if url.path.lower().strip("/").partition("/")[0] in SHARED_TENANTS:
        raise ImproperlyConfigured(
            "OIDC_ISSUER must name your own tenant: https://login.microsoftonline.com/TENANT_ID/v2.0."
        )
