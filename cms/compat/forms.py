"""Adapters for the handling of submitted forms."""

from django.http import HttpRequest


def is_governance_post(request: HttpRequest) -> bool:
    match = request.resolver_match
    if request.method != "POST" or match is None or not match.namespaces:
        return False
    return "governance_admin" in match.namespaces or match.func.__module__.startswith("governance.admin.")
