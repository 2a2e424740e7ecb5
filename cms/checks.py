"""Checks that a public site must pass before its first launch.

After that they only warn: refusing to restart would take the crisis contacts offline too.
"""

import logging
from collections.abc import Iterable, Iterator

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import connections
from django.utils.module_loading import import_string

from cms.models.operations import SiteLaunch, has_launched
from search.backends.embedded.checks import get_sqlite_problem
from search.crisis import checks as crisis_checks
from search.models import CrisisContact
from signpost import settable_clock
from signpost.background.mail import describe_missing_server

logger = logging.getLogger(__name__)


def get_launch_blockers() -> str:
    """Return what blocks the first launch and how to fix it, or an empty string. A site without https always starts."""
    # An upgrade must not stop a site whose contacts were all confirmed. A new site confirms these with the rest.
    contacts = CrisisContact.objects.exclude(slug__in=crisis_checks.ADDED_WITH_THEMES, confirmed_on=None)
    return _describe_problems(contacts) if settings.IS_HTTPS and not has_launched() else ""


def _describe_problems(contacts: Iterable[CrisisContact]) -> str:
    return "\n".join((*_check_crisis_contacts(contacts), *_check_mail_backend(), *_check_mail_sender()))


def _check_crisis_contacts(contacts: Iterable[CrisisContact]) -> Iterator[str]:
    errors = list(crisis_checks.validate_contacts(contacts, on=settable_clock.today()))
    if errors:
        yield "The crisis contacts may be out of date."
        yield from errors
        yield "To list every contact and number, run: signpost crisis_contacts"
        yield "Compare each number with the organisation's own website, then run: signpost crisis_contacts --confirmed-by EMAIL"


def _check_mail_backend() -> Iterator[str]:
    try:
        import_string(settings.EMAIL_DELIVERY_BACKEND)
    except ImportError as error:
        yield f"EMAIL_BACKEND cannot be loaded ({error}). Check its spelling, and that its package is installed."


def _check_mail_sender() -> Iterator[str]:
    """Most mail servers reject mail without a real sender, or treat it as spam."""
    has_server = settings.EMAIL_HOST or not describe_missing_server()
    if has_server and "@" not in settings.MAIL_FROM:
        yield "Email has no sender address. Set MAIL_FROM to a council address, such as local-offer@council.gov.uk."


def check() -> None:
    """Record the first launch, or raise ImproperlyConfigured if it is blocked. On later starts, log any problems."""
    try:
        sqlite_problem = get_sqlite_problem()
        if has_launched():
            if sqlite_problem:
                logger.error(sqlite_problem)
            if problems := _describe_problems(CrisisContact.objects.all()):
                logger.warning(problems)
        elif problems := sqlite_problem or get_launch_blockers():
            raise ImproperlyConfigured(problems)
        elif settings.IS_HTTPS:
            SiteLaunch.objects.get_or_create(pk=1)
    finally:
        connections.close_all()  # otherwise forked workers would share the connection
