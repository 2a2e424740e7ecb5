"""Prepare a demo site to be served over https. Django must be set up for that site."""

import secrets
from datetime import timedelta

from allauth.mfa.models import Authenticator
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.contrib.auth.hashers import PBKDF2PasswordHasher
from django.utils import timezone

from cms.models import JobRun, User
from cms.operations.jobs.schedule import JOBS, Every
from search.models import CrisisContact


def prepare_site() -> None:
    """Pass the launch checks, and postpone the nightly jobs, because some would contact the demo's websites."""
    CrisisContact.objects.confirm(by=User.objects.get(email="editor@example.org"), on=timezone.localdate())
    for job in JOBS:
        if not isinstance(job.when, Every):
            JobRun.objects.update_or_create(name=job.name, defaults={"due_at": timezone.now() + timedelta(days=1)})


def reset_password(email: str) -> str:
    """Give a user a new password and return it. The hasher is the served site's, even if this process has another."""
    password = secrets.token_urlsafe()
    hasher = PBKDF2PasswordHasher()
    User.objects.filter(email=email).update(password=hasher.encode(password, hasher.salt()))
    return password


def add_second_factor(email: str) -> list[str]:
    """Give a user the second factor that https requires, and return their recovery codes."""
    user = User.objects.get(email=email)
    Authenticator.objects.filter(user=user).delete()
    TOTP.activate(user, generate_totp_secret())
    return RecoveryCodes.activate(user).get_unused_codes()
