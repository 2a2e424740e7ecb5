"""Measure pages and jobs. Django must be set up for a demo site, which may be an earlier release's."""

import secrets
import socket
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache
from http import HTTPStatus
from typing import Any, NoReturn

from django.conf import settings
from django.core.cache import caches
from django.core.wsgi import get_wsgi_application
from django.db import connection, transaction
from django.test import Client
from django.urls import reverse

from benchmarks.support.costs import Cost, Page
from benchmarks.support.wsgi_requests import Response, send_request
from cms.models import User
from cms.models.operations import TableVersion
from localoffer.models import Provider, Service
from localoffer.providers import auth as provider_auth
from localoffer.shortlist import cookie as shortlist_cookie

VISITOR = "visitor"
VISITOR_WITH_LIST = "visitor-with-list"
PROVIDER = "provider"
SAVED_LISTINGS = 5


def go_offline() -> None:
    """Stop this process from contacting the websites and webhooks that the demo names."""

    def refuse(host: str, *args: Any, **kwargs: Any) -> NoReturn:
        raise socket.gaierror(f"The benchmark does not contact {host}.")

    socket.getaddrinfo = refuse


def get_explorer() -> Page:
    """Return the unit for staff pages: the top of Wagtail's page explorer, whose time does not depend on content."""
    return Page("wagtailadmin_explore_root", "editor", reverse("wagtailadmin_explore_root"))


def measure_after_edit(page: Page) -> Cost:
    change_every_table()
    if page.is_download:
        caches["default"].clear()  # a PDF or Word file is stored under its text, which has not changed
    return measure_page(page)


def measure_page(page: Page) -> Cost:
    with record_statements() as statements:
        response = open_page(page.role, page.url)
    error = "" if response.status == HTTPStatus.OK else f"status {response.status}"
    return Cost(response.milliseconds, len(statements), error)


def open_page(role: str, url: str) -> Response:
    return send_request(_get_application(), url, _get_cookie(role))


def post_form(role: str, url: str, values: dict[str, Any]) -> Response:
    return send_request(_get_application(), url, _get_cookie(role), values)


@transaction.atomic
def change_every_table() -> None:
    """Give every table a new version, so that no cached lookup can be used."""
    TableVersion.objects.all().delete()
    TableVersion.objects.bulk_create(
        TableVersion(name=name, version=secrets.token_hex(8)) for name in connection.introspection.table_names()
    )


@contextmanager
def record_statements() -> Iterator[list[str]]:
    """Collect the SQL that is run. Django's own query log would add to the time measured."""
    statements = []

    def record(execute: Callable[..., Any], sql: str, *args: Any) -> Any:
        statements.append(sql)
        return execute(sql, *args)

    with connection.execute_wrapper(record):
        yield statements


_get_application = cache(get_wsgi_application)


@cache
def _get_cookie(role: str) -> str:
    if role == VISITOR:
        return ""
    if role == VISITOR_WITH_LIST:
        saved = Service.objects.published().order_by("slug")[:SAVED_LISTINGS]
        return f"{shortlist_cookie.COOKIE}={shortlist_cookie.MyList.of(listing.pk for listing in saved).text}"
    client = Client()
    email = f"{role}@example.org"
    if role == PROVIDER:
        session = client.session
        session[provider_auth.SESSION_KEY] = Provider.objects.get(email=email).pk
        session.save()
    else:
        client.force_login(User.objects.get(email=email))
    session_key = client.cookies[settings.SESSION_COOKIE_NAME].value
    return f"{settings.SESSION_COOKIE_NAME}={session_key}; {settings.CSRF_COOKIE_NAME}={secrets.token_hex(16)}"
