"""Prepare a site: tables, static files, page tree, vocabularies, roles and search index.

Adds no content, and changes nothing when it is run again."""

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from urllib.parse import urlsplit

from django.conf import settings
from django.contrib.auth.models import Group
from django.core.exceptions import ValidationError
from django.core.management import call_command
from django.db import connection, transaction
from django.db.migrations.executor import MigrationExecutor
from django.utils import timezone
from wagtail.models import Locale, Page, Site, Task, Workflow

import governance.bootstrap
import localoffer.bootstrap
import search.bootstrap
import search.indexing.actions
from cms import lost_files
from cms.accounts.groups import create_roles
from cms.bootstrap import schema, static_files
from cms.integrations.kept_files.actions import queue_unread_files
from cms.legal.actions import read_standard_fields
from cms.models import HomePage, PrivacySettings, StandardPage, StrategiesPage
from cms.news.actions import get_or_create_index
from cms.repairs.run import repair_old_data
from signpost.background.locks import distributed_lock
from signpost.caching import table_versions

LOCK_ID = 0x5EA2C8
LOCK_SECONDS = 3600
LEGAL_SLUGS = ("accessibility", "privacy", "contact", "open-data", "help-now")

Report = Callable[[str], None]


@contextmanager
def one_at_a_time(report: Report) -> Iterator[None]:
    """Wait until no other process, on any machine, is setting the site up. Raise ValidationError after an hour."""
    for seconds in (0, LOCK_SECONDS):
        with distributed_lock("set-up.lock", LOCK_ID, seconds) as is_held:
            if is_held:
                yield
                return
        if not seconds:
            report("waiting for another set_up to finish")
    raise ValidationError("Another set_up is still running. Try again when it has finished.", code="already_running")


def set_up(report: Report, *, accept_lost_files: bool = False) -> None:
    """Prepare a site, calling `report` with the name of each step. Raise ValidationError if its files are missing."""
    migrate(report)
    lost_folders = lost_files.find_lost_folders()
    if lost_folders and not accept_lost_files:
        raise ValidationError(lost_files.describe_loss(lost_folders), code="lost_files")
    for folder in lost_folders:
        lost_files.accept_loss(folder)
    with ThreadPoolExecutor(max_workers=1) as pool, table_versions.ignore_other_writers():
        collecting = pool.submit(static_files.collect)  # compression can use another core
        create_initial_data(report)
        report("static files")
        collecting.result()
    report("search index")
    search.indexing.actions.bring_up_to_date()
    queue_unread_files()


def migrate(report: Report) -> None:
    """Create or upgrade the tables."""
    report("database")
    if schema.can_load_dump():
        schema.load_dump()
    executor = MigrationExecutor(connection)
    if not executor.loader.applied_migrations:
        executor.migrate(schema.get_early_targets(executor.loader.graph))
    call_command("migrate", verbosity=0, interactive=False)


def create_initial_data(report: Report) -> None:
    report("pages")
    with transaction.atomic():
        home = create_home_page()
        create_strategies_page(home)
        create_legal_pages(home)
        get_or_create_index(home)
    report("vocabularies, terms and holidays")
    localoffer.bootstrap.set_up()
    report("postcodes and crisis contacts")
    search.bootstrap.set_up()
    report("database triggers")
    governance.bootstrap.set_up()
    report("repairs to older data")
    repair_old_data()
    report("roles")
    with transaction.atomic():
        create_roles()


def create_home_page() -> HomePage:
    """Replace Wagtail's welcome page with the home page, and set the site's host and port from SITE_URL."""
    home = HomePage.objects.first()
    if home is None:
        _delete_wagtail_defaults()
        Page.fix_tree()
        home = HomePage(title="Home", slug="home", locale=Locale.get_default())
        Page.get_first_root_node().add_child(instance=home)
        # Only here, because an existing site's privacy notice may not describe counting.
        PrivacySettings.objects.update_or_create(defaults={"counts_usage": True})
    url = urlsplit(settings.SITE_URL)
    Site.objects.update_or_create(
        is_default_site=True,
        defaults={
            "hostname": url.hostname,
            "port": url.port or (443 if settings.IS_HTTPS else 80),
            "root_page": home,
            "site_name": settings.WAGTAIL_SITE_NAME,
        },
    )
    return home


def _delete_wagtail_defaults() -> None:
    """Delete the welcome page, groups and workflow that Wagtail's migrations create."""
    Page.objects.filter(depth=2).delete()
    Workflow.objects.all().delete()
    Task.objects.all().delete()
    Group.objects.filter(name__in=["Editors", "Moderators"]).delete()


def create_strategies_page(home: HomePage) -> None:
    """Create the parent page for editions of governed documents."""
    if not StrategiesPage.objects.exists():
        home.add_child(instance=StrategiesPage(title="Strategies", slug="strategies", show_in_menus=True))


def create_legal_pages(home: HomePage) -> None:
    """Add any missing legally required page, and the urgent help page. An editor's wording is never overwritten."""
    present = set(home.get_children().values_list("slug", flat=True))
    for slug in LEGAL_SLUGS:
        if slug not in present:
            home.add_child(instance=_build_legal_page(slug))


def _build_legal_page(slug: str) -> StandardPage:
    fields = read_standard_fields(slug)
    now = timezone.now()
    return StandardPage(
        slug=slug,
        search_description=fields["introduction"],
        first_published_at=now,
        last_published_at=now,
        **fields,
    )
