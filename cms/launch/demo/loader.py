"""Load the demo council into a site that has been set up."""

import json
from collections.abc import Callable
from datetime import date

from django.db import transaction
from django.utils import timezone

import search.indexing.actions
from cms.accounts.acting_clerks.actions import report_acting_clerks
from cms.launch.demo import accounts, area, news, notices, office_files, old_website, starter, translations, week
from cms.launch.demo.dates import resolve_text
from cms.launch.demo.governance import (
    annual_plans,
    coproduction,
    documents,
    evidence,
    executive,
    indicators,
    meetings,
    oversight,
    reform_plan,
    scrutiny,
)
from cms.launch.demo.governance import reports as board_reports
from cms.launch.demo.localoffer import contacts, feedback, imports, listings, providers, reviews, usage
from cms.launch.onboarding import actions
from cms.links.actions import index_links
from cms.models import SiteSettings, User
from governance.core.ledger import checkpoints
from localoffer.imports.actions.run import import_services
from localoffer.models import GuidePage, PromotedResult, SchoolTerm, Source
from search.indexing import outbox
from signpost.caching import table_versions
from signpost.exports.formats import load_formats
from signpost.mail import mute_notifications
from signpost.resources import package_path
from signpost.settable_clock import today

FILES = package_path("cms.launch.demo", "data")
SOURCE = "demonstration"
NOTICE = (
    "Demonstration, not Coventry City Council. Services, people, meetings, votes, decisions and figures are "
    "invented, except those from the Department for Education or a public paper of 13 March 2025."
)


def load(report: Callable[[str], None]) -> bool:
    """Load the demo, calling `report` with the name of each step. Return False if it was already loaded."""
    if SiteSettings.for_default_site().demonstration:
        return False
    load_formats()
    steps = {
        "postcodes and places": _load_area,
        "listings": _load_directory,
        "guides": _load_guides,
        "comments and imports": _load_editors_work,
        "boards, meetings and decisions": _load_governance,
        "reports and pages": _load_pages,
    }
    with outbox.defer_indexing(), table_versions.ignore_other_writers():
        # One transaction, so that an interrupted load can start again. It also saves hundreds of commits.
        with transaction.atomic():
            accounts.create_accounts()
            for name, step in steps.items():
                report(name)
                step()
            _mark_as_demo()
        checkpoints.issue()  # so that every decision has an inclusion proof from the start
        report("search index")
        search.indexing.actions.rebuild()  # inside the block, so that the queued changes are not indexed first
    return True


def _mark_as_demo() -> None:
    site = SiteSettings.for_default_site()
    site.demonstration = True
    site.demonstration_notice = NOTICE
    site.site_name = "Coventry SEND"
    office_files.add_template(site)
    site.council_name = "Coventry (demonstration)"
    site.contact_phone = "01632 960999"
    site.contact_hours = "Monday to Friday, 9am to 5pm"
    site.contact_email = "send@example.org"
    site.save()


def _load_area() -> None:
    area.load()
    site = SiteSettings.for_default_site()
    # The strategy's snapshot includes a chart of this area's figures.
    site.council_area_code = area.CODE
    site.save()


def _load_directory() -> None:
    _load_listings(today())
    listings.mark_places_to_go()
    listings.add_logos()
    reviews.load(today())
    listings.merge_term()
    contacts.load()


def _load_guides() -> None:
    starter.load_guides(today())
    reviews.load_guide_owners(today())
    starter.load_topics()
    advice = GuidePage.objects.in_english().get(slug="free-independent-advice")
    PromotedResult.objects.create(searches="red tape\njumping through hoops", page=advice)


def _load_editors_work() -> None:
    feedback.load(today())
    with mute_notifications():
        providers.load(today())
    providers.load_calendar(today())
    imports.load_schools()
    imports.load()
    imports.load_webhooks()
    listings.add_broken_links(today())
    feedback.load_print_requests(today())
    usage.load_unmet_needs(today())
    usage.load(today())


def _load_governance() -> None:
    indicators.load()
    real_today = timezone.localdate()  # governance always uses the real date and ignores the TODAY setting
    with mute_notifications():
        documents.load(real_today)
        executive.load(real_today)
        oversight.load(real_today)
        meetings.load(real_today)
        scrutiny.load(real_today)
        reform_plan.load(real_today)
        annual_plans.link_to_strategy()
        oversight.load_external_committee(real_today)
        week.load(real_today)
        accounts.record_auditors_invitation()
        report_acting_clerks()
        evidence.load()
        coproduction.load_engagement()
        coproduction.load(real_today)
        board_reports.load(real_today)
        scrutiny.publish_next_agenda(real_today)


def _load_pages() -> None:
    listings.load_short_breaks(today())
    feedback.load_last_year(today())
    starter.load_start_here()
    old_website.load_redirects()
    notices.load()
    news.load()
    office_files.load()
    old_website.load()
    office_files.load_hidden_sheet()
    translations.load()
    actions.set_finished(finished=True, user=User.objects.get(email="editor@example.org"))
    index_links()


def _load_listings(day: date) -> None:
    services = [
        service
        for path in sorted((FILES / "services").glob("*.json"))
        for service in json.loads(resolve_text(path.read_text(), day))
    ]
    errors: list[str] = []
    import_services(services, source=SOURCE, say=errors.append)
    if errors:
        raise ValueError("\n".join(errors))
    Source.objects.filter(name=SOURCE).update(title="Invented for the demonstration")
    SchoolTerm.objects.confirm()  # estimated dates are good enough for invented listings
