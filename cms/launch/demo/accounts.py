"""Demo accounts. Passwords are generated on the first run and saved to an owner-only file in DATA_DIR."""

import os
import secrets
from copy import copy
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from django.conf import settings
from django.contrib.auth.hashers import get_hasher, make_password
from django.contrib.auth.models import Group

from cms.accounts.audit import record_invitation
from cms.models import User


@dataclass(frozen=True, slots=True)
class Account:
    """A demo user and their role."""

    email: str
    first_name: str
    last_name: str
    group: str
    description: str


ACCOUNTS = (
    Account("editor@example.org", "Edie", "Ashworth", "Editor", "maintains listings and guides"),
    Account("moderator@example.org", "Mo", "Calloway", "Moderator", "responds to comments and safeguarding alerts"),
    Account("lead@example.org", "Leo", "Hartnell", "Lead officer", "writes the strategy and submits it"),
    Account("clerk@example.org", "Clare", "Okafor", "Governance officer", "clerk to both boards; records decisions"),
    Account("chair@example.org", "Priya", "Dunmore", "Chair", "confirms SEND and AP Partnership Board decisions"),
    Account("hwb-chair@example.org", "Martin", "Sayle", "Chair", "confirms Health and Wellbeing Board decisions"),
    Account("cabinet@example.org", "Nkechi", "Frost", "Cabinet Member", "confirms individual decisions"),
    Account("scrutiny@example.org", "Sunniva", "Aldous", "Scrutiny officer", "manages scrutiny and call-ins"),
    Account("monitoring@example.org", "Mona", "Tressider", "Monitoring officer", "redacts published text"),
    Account(
        "dpo@example.org", "Dipo", "Farrow", "Data protection officer", "handles erasures and subject access requests"
    ),
    Account(
        "member@example.org",
        "Rosa",
        "Lindqvist",
        "Board member",
        "reads board papers and updates actions",
    ),
    Account("owner@example.org", "Olu", "Merridew", "Action owner", "updates progress on assigned actions"),
    Account("responder@example.org", "Rhys", "Tolland", "Responder", "responds to scrutiny for the Cabinet Member"),
    Account("auditor@example.org", "Aude", "Kessler", "Auditor", "has read-only access to everything"),
    Account("admin@example.org", "Adam", "Birchall", "Administrator", "manages accounts and settings"),
)


def create_accounts() -> None:
    """Create any missing accounts, with random passwords."""
    users = [_get_or_create_user(account) for account in ACCOUNTS]
    passwords = {user.email: secrets.token_urlsafe(12) for user in users if not user.password}
    _save_passwords(read_passwords() | passwords)
    for email, password in passwords.items():
        User.objects.filter(email=email).update(password=_hash_quickly(password))


def _hash_quickly(password: str) -> str:
    """Hash a password that is too random to guess, so needs no stretching. Django hashes it in full at first sign-in."""
    hasher: Any = copy(get_hasher())
    hasher.iterations = 1
    return make_password(password, hasher=hasher)


def _get_or_create_user(account: Account) -> User:
    names = {"first_name": account.first_name, "last_name": account.last_name}
    user, is_new = User.objects.get_or_create(email=account.email, defaults=names)
    if is_new:
        user.groups.set([Group.objects.get(name=account.group)])
    return user


def record_auditors_invitation() -> None:
    """Give the audit trail an example of an account change."""
    users = User.objects
    record_invitation(users.get(email="auditor@example.org"), by=users.get(email="admin@example.org"))


def read_passwords() -> dict[str, str]:
    """Return the generated passwords by email address, or an empty dict before the first run."""
    if not _passwords_path().exists():
        return {}
    return dict(line.split(" ", 1) for line in _passwords_path().read_text().splitlines())


def _save_passwords(passwords: dict[str, str]) -> None:
    with os.fdopen(os.open(_passwords_path(), os.O_CREAT | os.O_WRONLY | os.O_TRUNC, 0o600), "w") as file:
        file.writelines(f"{email} {password}\n" for email, password in passwords.items())


def _passwords_path() -> Path:
    return Path(settings.DATA_DIR) / "demonstration-accounts.txt"
