"""After any write, a page from the cache is the same as a fresh one."""

import random
from contextlib import suppress
from datetime import timedelta

from django.apps import apps
from django.core.cache import caches
from django.db import DatabaseError, models, transaction
from django.db.models.functions import Concat
from django.test import override_settings
from django.utils import timezone
from wagtail.models import Page

from cms.models import NewsPage, StandardPage, User
from governance.core.redaction.actions import withhold
from governance.models import Consultation, Decision, Person, Withholding
from localoffer.listings.actions.suspend import suspend
from localoffer.models import GuidePage, Location, Schedule, Service, TopicPage
from signpost.caching.table_versions import UNVERSIONED_TABLES
from tests.cms.news.support import add_news
from tests.properties import examples

TEXT_COLUMNS = {"title", "name", "summary", "description", "introduction", "text", "wording", "message", "site_name"}
INDEXES = ("/", "/latest-news/", "/news.atom", "/local-offer/whats-on/", "/decisions/", "/strategies/", "/plan/")


class Shown:
    """The records whose pages are watched."""

    def __init__(self):
        self.news = NewsPage.objects.exclude(listing=None).get()
        self.guide = GuidePage.objects.in_english().get(slug="travel-to-school-and-college")
        self.listings = [self.news.listing, self.guide.key_services.first().service]
        self.decision = Decision.records.get(title__startswith="Overnight short breaks")
        self.meeting_news = NewsPage.objects.exclude(meeting=None).get()
        self.topic = TopicPage.objects.get(slug="travel")
        pages = [self.news, self.guide, self.topic, self.meeting_news, StandardPage.objects.get(slug="privacy")]
        self.urls = [
            *INDEXES,
            *(page.url for page in pages),
            *(listing.get_absolute_url() for listing in self.listings),
            self.decision.get_absolute_url(),
            f"/meetings/{self.meeting_news.meeting_id}/",
        ]


def rename_listing(shown, rng):
    listing = Service.objects.get(pk=rng.choice(shown.listings).pk)
    listing.name += " 2"
    listing.save()


def make_address_confidential(shown, rng):
    for location in Location.objects.filter(pk__in=shown.news.listing.places.values("location")):
        location.mask_exact_address = True
        location.save()


def suspend_listing(shown, rng):
    editor = User.objects.get(email="editor@example.org")
    suspend(service=Service.objects.get(pk=shown.listings[1].pk), reason="A concern", by=editor)


def end_every_session(shown, rng):
    Schedule.objects.update(valid_from=None, dtstart=None, valid_to=timezone.localdate() - timedelta(days=400))


def publish_news(shown, rng):
    add_news("Skating", meeting_id=shown.meeting_news.meeting_id)


def unpublish_news(shown, rng):
    Page.objects.get(pk=shown.meeting_news.pk).unpublish()


def add_page_to_menu(shown, rng):
    page = StandardPage.objects.get(slug="privacy")
    page.show_in_menus = True
    page.save_revision().publish()


def make_guide_private(shown, rng):
    shown.guide.view_restrictions.create(restriction_type="login")


def redact(subject):
    officer = Person.objects.get(user__email="monitoring@example.org")
    withhold(subject=subject, ground=Withholding.Ground.PERSONAL, by=officer)


def redact_decision(shown, rng):
    redact(shown.decision)


def redact_consultation(shown, rng):
    redact(Consultation.objects.public().latest("closes_on"))


def list_text_columns():
    columns = []
    for model in apps.get_models():
        if model._meta.db_table in UNVERSIONED_TABLES or hasattr(model, "history_date"):
            continue
        for field in model._meta.local_concrete_fields:
            is_text = field.name in TEXT_COLUMNS and type(field) in (models.CharField, models.TextField)
            if is_text and model._meta.app_label in ("cms", "governance", "localoffer"):
                columns.append((model, field.name))
    return sorted(columns, key=lambda column: (column[0]._meta.label, column[1]))


def change_any_text(shown, rng):
    """Change a whole column without a signal. Append-only tables refuse."""
    model, name = rng.choice(list_text_columns())
    changed = Concat(models.Value("z"), name, output_field=models.TextField())
    with suppress(DatabaseError), transaction.atomic():
        model._base_manager.update(**{name: changed})


WRITES = (
    rename_listing,
    make_address_confidential,
    suspend_listing,
    end_every_session,
    publish_news,
    unpublish_news,
    add_page_to_menu,
    make_guide_private,
    redact_decision,
    redact_consultation,
)


def test_a_cached_page_is_never_stale(client, demonstration, settings):
    settings.PAGE_CACHE = True
    caches["pages"].clear()
    rng = random.Random(1)
    shown = Shown()
    writes = [*WRITES, *[change_any_text] * examples(150)]
    rng.shuffle(writes)
    hits = 0

    for number, write in enumerate([None, *writes]):
        if write:
            with transaction.atomic():
                write(shown, rng)
        for url in shown.urls:
            response = client.get(url)
            if "Cache-Status" in response:
                hits += 1
                with override_settings(PAGE_CACHE=False):
                    assert response.text == client.get(url).text, (number, write.__name__, url)

    assert hits > len(writes) * len(shown.urls) / 3
