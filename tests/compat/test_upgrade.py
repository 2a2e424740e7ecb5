"""A site stored by an earlier release is intact after `signpost set_up`, on SQLite and on PostgreSQL."""

import io
from collections import Counter
from dataclasses import replace

import pytest
from django.apps import apps
from django.contrib.auth.models import Group
from django.core.management import call_command
from django.db import connection
from django.test import override_settings
from django.urls import resolve
from wagtail.models import Page, PageLogEntry, Workflow

from cms.models import SiteSettings
from cms.safety_advice.corrections import CHECK_REQUESTED_ACTION
from cms.starter.selectors import get_progress
from governance.models import Indicator, Passage, ReportingLink
from localoffer.models import AgePage, CostOption, CoverageRow, GuidePage, Service, Term
from search.areas import current
from search.lib import data_files
from search.models import CrisisContact
from search.synonyms.defaults import read_default_groups
from search.synonyms.preview import changes, draft_groups, published_groups
from tests import databases
from tests.compat.releases import restore_release
from tests.crawler import crawl

RELEASES = [*(pytest.param(release, marks=pytest.mark.release) for release in range(1, 8)), 8]
only_release_1 = pytest.mark.parametrize("release", RELEASES[:1], indirect=True)
only_release_4 = pytest.mark.parametrize("release", RELEASES[3:4], indirect=True)
only_release_5 = pytest.mark.parametrize("release", RELEASES[4:5], indirect=True)
before_release_4 = pytest.mark.parametrize("release", RELEASES[:3], indirect=True)
# Queues and derived tables, which set_up may drain or rebuild.
REBUILT = ("search_note", "wagtailsearch_", "sqlite_", "cms_tableversion", "signpost_cache")
# set_up grants each role its permissions again, so these rows get new IDs.
RENUMBERED = ("wagtailcore_groupcollectionpermission", "wagtailcore_grouppagepermission")
# set_up indexes links again. Every reference remains, but one in a block that was stored without an ID gets a new path.
REINDEXED = {("wagtailcore_referenceindex", column) for column in ("id", "content_path", "content_path_hash")}
# set_up copies this from SITE_URL.
FROM_SETTINGS = {("wagtailcore_site", "port")}
# Migrations convert release 1's values of these on purpose. tests/cms/test_block_migration.py checks the result.
CONVERTED_COLUMNS = {("cms_standardpage", "body"), ("wagtailcore_page", "show_in_menus")}
CONVERTED_COLUMNS |= {("localoffer_coveragerow", "duty"), ("localoffer_guidepage", "body")}  # checked below
# set_up adds pages under the Local Offer page and the page for young people.
CHILD_COUNTS = {("wagtailcore_page", "numchild")}
# The tokens of private links are replaced by their hashes. The links are checked below.
PRIVATE_LINKS = {
    "governance_reportinglink": "/plan/updates/send/{}/",
    "governance_reviewer": "/have-your-say/review/{}/",
    "governance_consultationcomment": "/have-your-say/your-comment/{}/",
    "localoffer_comment": "/local-offer/comments/{}/",
}
HASHED = {(table, "token") for table in PRIVATE_LINKS} | {("governance_reportinglink", "fingerprint")}
# A stated price moves to the list of prices, and the guess at a place to go is stored. Both are checked below.
MOVED_FACTS = {
    (table, column)
    for table in ("localoffer_service", "localoffer_historicalservice")
    for column in ("fees", "is_place_to_go")
}
RENAMED_WORKFLOWS = {("wagtailcore_workflow", "name")}  # checked below
RENAMED_TERMS = ("step_free", "bus_near")  # checked below
RENAMED_FACILITIES = ("low_sensory_times", "secure_site")  # checked below
DRAFT_SYNONYMS = "search_synonymgroup"  # checked below
CONVERTED_REVISIONS = ("standardpage", "localofferpage", "strategiespage", "guidepage")
# set_up corrects the safety advice in these cells: {table: {rows: columns}}. The result is checked below.
ADVICE_PAGES = "SELECT id FROM wagtailcore_page WHERE slug IN ('help-now', 'anxiety-low-mood-and-camhs')"
# It also publishes new wording for these unedited pages, and keeps the old in a revision.
LEGAL_SLUGS = ("accessibility", "privacy", "contact", "open-data")
LEGAL_PAGES = f"SELECT id FROM wagtailcore_page WHERE slug IN {LEGAL_SLUGS}"
REVISION_COLUMNS = {"last_published_at", "latest_revision_created_at", "latest_revision_id", "live_revision_id"}
CORRECTED_CELLS = {
    "cms_standardpage": {
        f"page_ptr_id IN ({ADVICE_PAGES})": {"body"},
        f"page_ptr_id IN ({LEGAL_PAGES})": {"body", "introduction"},
    },
    "localoffer_guidepage": {f"page_ptr_id IN ({ADVICE_PAGES})": {"body"}},
    "search_crisiscontact": {"slug = '999'": {"text"}},
    "wagtailcore_page": {
        f"id IN ({ADVICE_PAGES})": REVISION_COLUMNS,
        f"id IN ({LEGAL_PAGES})": REVISION_COLUMNS | {"title", "draft_title", "search_description"},
    },
}
# It corrects this advice on a site of any release: {slug: a phrase of the correction}.
LATER_ADVICE = {
    "help-now": "999 BSL",
    "baby-and-toddler-development": "38C",
    "complex-health-needs": "second pen",
    "keeping-your-child-safe": "vulnerable adult is missing",
    "restraint-and-seclusion": "never allowed",
    "running-off-and-safety": "nearest water",
    "sleep-and-eating": "start CPR",
    "speech-and-language": "urgent GP appointment",
    "without-the-internet": "18000",
}
LATER_ADVICE_PAGES = f"SELECT id FROM wagtailcore_page WHERE slug IN {tuple(LATER_ADVICE)}"
CHANGED_SINCE_RELEASE_4 = {
    "cms_standardpage": {f"page_ptr_id IN ({LATER_ADVICE_PAGES})": {"body"}},
    "cms_starterrecord": {f"page_id IN ({LATER_ADVICE_PAGES})": {"revision_id"}},
    "localoffer_guidepage": {f"page_ptr_id IN ({LATER_ADVICE_PAGES})": {"body"}},
    "search_loadedtable": {"name = 'safety advice'": {"version"}},
    "wagtailcore_page": {f"id IN ({LATER_ADVICE_PAGES})": REVISION_COLUMNS},
}
CHANGED_SINCE_RELEASE_7 = {"governance_indicator": {"slug = 'ehc-refusal-appeals'": {"direction", "definition"}}}


def columns_by_table(release):
    converted = FROM_SETTINGS | CHILD_COUNTS | REINDEXED | RENAMED_WORKFLOWS
    if release == 1:
        converted |= CONVERTED_COLUMNS
    if release < 4:
        converted |= HASHED
    if release < 6:
        converted |= MOVED_FACTS
    with connection.cursor() as cursor:
        return {
            table: [
                column.name
                for column in connection.introspection.get_table_description(cursor, table)
                if not (table in RENUMBERED and column.name == "id") and (table, column.name) not in converted
            ]
            for table in connection.introspection.table_names()
            if not table.startswith(REBUILT) and table != DRAFT_SYNONYMS
        }


def select_column(table, column, release):
    quoted = connection.ops.quote_name(column)
    cells = []
    if release < 8:
        cells += CHANGED_SINCE_RELEASE_7.get(table, {}).items()
    if release < 5:
        cells += CHANGED_SINCE_RELEASE_4.get(table, {}).items()
    if release < 4:
        cells += CORRECTED_CELLS.get(table, {}).items()
    corrected_rows = " OR ".join(rows for rows, columns in cells if column in columns)
    if corrected_rows:
        return f"CASE WHEN {corrected_rows} THEN NULL ELSE {quoted} END"
    return quoted


def rows(table, columns, release):
    quote = connection.ops.quote_name
    selected = ", ".join(select_column(table, column, release) for column in columns)
    query = f"SELECT {selected} FROM {quote(table)}"
    if table == "wagtailcore_revision" and release == 1:
        query += (
            f" WHERE content_type_id NOT IN (SELECT id FROM django_content_type WHERE model IN {CONVERTED_REVISIONS})"
        )
    if table == "localoffer_term":
        renamed = RENAMED_TERMS + RENAMED_FACILITIES if release == 1 else RENAMED_FACILITIES
        query += f" WHERE code NOT IN {renamed}"
    with connection.cursor() as cursor:
        cursor.execute(query)
        return Counter(map(repr, cursor.fetchall()))


@pytest.fixture(scope="module", params=RELEASES)
def release(request):
    return request.param


@pytest.fixture(scope="module")
def sent_links(release):
    """The URL of each private link that the release had sent, by its token. `upgraded` fills it."""
    return {}


@pytest.fixture(scope="module")
def cost_details(release):
    """The text about costs in each listing's versions, by slug and version. `upgraded` fills it."""
    return {}


def read_cost_details():
    """The listing itself is the version None."""
    current = Service.objects.values_list("slug", "fees")
    details = {(slug, None): text for slug, text in current}
    for slug, version, text in Service.history.values_list("slug", "history_id", "fees"):
        details[slug, version] = text
    return details


def read_links():
    links = {}
    with connection.cursor() as cursor:
        for table in PRIVATE_LINKS.keys() & connection.introspection.table_names():
            cursor.execute(f"SELECT token FROM {table}")
            links |= {token: PRIVATE_LINKS[table].format(token) for (token,) in cursor.fetchall()}
    return links


@pytest.fixture(scope="module")
def upgraded(release, sent_links, cost_details, django_db_setup, django_db_blocker, tmp_path_factory):
    """Upgrade the release's site. Return {table: (columns, rows)} as the release stored them."""
    folder = tmp_path_factory.mktemp(f"release_{release}")
    usual = connection.settings_dict["NAME"]
    with (
        django_db_blocker.unblock(),
        override_settings(DATA_DIR=folder, MEDIA_ROOT=folder / "media", STATIC_ROOT=folder / "static"),
    ):
        name = restore_release(folder, release)
        try:
            # set_up withdraws these on purpose: whoever can edit a group can give themselves any permission.
            Group.permissions.through.objects.filter(
                group__name="Administrator", permission__content_type__app_label="auth"
            ).delete()
            before = {
                table: (columns, rows(table, columns, release)) for table, columns in columns_by_table(release).items()
            }
            sent_links.update(read_links())
            cost_details.update(read_cost_details())
            call_command("set_up", stdout=io.StringIO())
            yield before
        finally:
            databases.drop(name)
            databases.use(usual)


def test_appeals_that_councils_report_lose_their_verdict(upgraded):
    assert not Indicator.objects.filter(slug="ehc-refusal-appeals", direction=Indicator.Direction.LOWER).exists()


def test_every_row_is_unchanged(upgraded, release):
    """This includes each snapshot's content and hash."""
    lost = {table: list(before - rows(table, columns, release)) for table, (columns, before) in upgraded.items()}

    assert {table: found for table, found in lost.items() if found} == {}
    assert upgraded["governance_pin"][1].total() == {1: 3, 2: 5, 3: 8, 4: 9, 5: 10, 6: 11, 7: 11, 8: 11}[release]


def test_each_approval_round_still_finds_its_workflow(upgraded):
    names = {f"Draft {passage.edition_id}, submission {passage.number}" for passage in Passage.objects.all()}
    stored = set(Workflow.objects.filter(name__regex=r"^\w+ \d+, ").values_list("name", flat=True))

    assert stored
    assert stored <= names


def test_cost_details_stay_or_become_a_price_in_the_same_words(upgraded, cost_details):
    prices = dict(CostOption.objects.exclude(stated_as="").values_list("service__slug", "stated_as"))
    after = read_cost_details()

    for (slug, version), text in cost_details.items():
        if after[slug, version] != text:
            assert (after[slug, version], prices[slug]) == ("", text)


@only_release_5
def test_release_5s_places_to_go_are_stored(upgraded):
    assert Service.objects.filter(is_place_to_go=True).count() == 8


@pytest.mark.parametrize(
    ("slug", "phrases"),
    [
        (
            "help-now",
            ["even if you feel fine", "even if they seem well", "55 when asked", "most things private", "999 BSL"],
        ),
        ("speech-and-language", ["urgent GP appointment"]),
        ("without-the-internet", ["18000"]),
        ("anxiety-low-mood-and-camhs", ["even if the person seems well"]),
    ],
)
@before_release_4
def test_only_the_unsafe_lines_of_a_page_change(upgraded, slug, phrases):
    assert_only_changed(slug, phrases)


@only_release_4
def test_release_4_advice_is_corrected_and_each_guide_has_a_safety_update(upgraded):
    for slug, phrase in LATER_ADVICE.items():
        assert_only_changed(slug, [phrase])
    updates = {starter.file.name for starter in get_progress().updates if starter.has_safety_update}
    assert updates == LATER_ADVICE.keys() - {"help-now"}


def assert_only_changed(slug, phrases):
    page = Page.objects.get(slug=slug).specific
    before = str(page.live_revision.get_previous().as_object().body).splitlines()
    after = str(page.body).splitlines()

    changed = [new for old, new in zip(before, after, strict=True) if old != new]

    for phrase, line in zip(phrases, changed, strict=True):
        assert phrase in line
    assert not PageLogEntry.objects.filter(action=CHECK_REQUESTED_ACTION).exists()


@before_release_4
def test_unedited_legal_pages_are_updated_and_keep_their_history(upgraded):
    for slug in LEGAL_SLUGS:
        page = Page.objects.get(slug=slug).specific
        before = page.revisions.earliest("pk").as_object()

        assert str(before.body) not in ("", str(page.body))
        assert "We will" not in str(page.body)


def test_unedited_synonyms_become_those_of_a_new_site(upgraded):
    english = [
        replace(group, translations=()) for group in draft_groups() if group.same or group.narrower or group.related
    ]

    assert changes(english, read_default_groups()) == ()
    assert changes(published_groups(), draft_groups()) == ()
    assert sum(bool(group.translations) for group in draft_groups()) == len(
        list(data_files.rows("translated_terms.csv"))
    )


def test_the_999_contact_is_corrected(upgraded, release):
    opening = "Someone is in danger now." if release == 1 else "Call if someone is in danger now."

    assert CrisisContact.objects.get(slug="999").text == (
        f"{opening} If you cannot speak, press 55 on a mobile when asked. Police need your location."
    )


def test_the_site_keeps_its_area_and_its_banner(upgraded, coventry):
    assert coventry() == current.area()
    assert "not Coventry City Council" in SiteSettings.objects.get().demo_banner_text


@only_release_1
def test_renamed_terms_keep_their_old_names_as_aliases(upgraded):
    step_free, bus = (Term.objects.get(code=code) for code in RENAMED_TERMS)

    assert (step_free.name, bus.name) == ("Step-free access", "Near a bus stop")
    assert "Step-free way in" in step_free.aliases
    assert "Bus stop near" in bus.aliases


def test_renamed_facilities_keep_their_old_names_as_aliases(upgraded):
    quiet, fenced = (Term.objects.get(code=code) for code in RENAMED_FACILITIES)

    assert (quiet.name, fenced.name) == ("Quiet times", "Fenced or gated")
    assert "Low sensory times" in quiet.aliases
    assert "Secure site" in fenced.aliases


@only_release_1
def test_eligibility_criteria_become_a_duty(upgraded):
    assert set(CoverageRow.objects.values_list("duty", flat=True)) == {"must"}


def test_every_column_is_still_a_model_field(upgraded):
    fields = {
        (model._meta.db_table, field.column)
        for model in apps.get_models(include_auto_created=True)
        for field in model._meta.local_concrete_fields
    }
    ours = ("cms_", "governance_", "localoffer_", "search_")
    stored = {(table, each) for table, (columns, _) in upgraded.items() if table.startswith(ours) for each in columns}

    assert stored - fields == set()


def test_editors_and_administrators_gain_redirects(upgraded):
    groups = Group.objects.filter(permissions__codename="add_redirect")

    assert {group.name for group in groups} == {"Editor", "Administrator"}


@before_release_4
def test_sent_links_still_work_and_are_no_longer_stored(upgraded, release, sent_links, client):
    stored = "".join(str(rows(table, columns, release)) for table, (columns, _) in upgraded.items())
    keys = read_links()

    assert {resolve(url).kwargs["token"] for url in sent_links.values()} == keys.keys()
    for token in sent_links:
        assert token not in stored
        assert token not in keys
    for link in ReportingLink.objects.all():
        assert not link.is_revoked
    last_of_each_kind = {resolve(url).url_name: url for url in sent_links.values()}
    assert len(last_of_each_kind) == {1: 1, 2: 2, 3: 4}[release]
    for url in last_of_each_kind.values():
        assert client.get(url).status_code in (200, 410)  # a circulation expires


@pytest.mark.only_on("postgresql", reason="it completes the rehearsal of a deployed site")
@before_release_4  # release 4's demo has them all
def test_starter_pages_are_added_without_changing_published_pages(upgraded):
    # An age page with no key guides gains them, and a draft translation needs an alias of the home page as its parent.
    published = (
        Page.objects.live().filter(alias_of=None).not_type(AgePage).values_list("pk", "url_path", "live_revision")
    )
    before = set(published)

    with databases.rolled_back():
        call_command("add_starter_pages", stdout=io.StringIO())

        assert set(published.all()) == before
        assert GuidePage.objects.not_live().count() > 10


def test_the_ledger_verifies(upgraded):
    call_command("ledger", "verify", stdout=(output := io.StringIO()))

    assert " entries, whole. Head " in output.getvalue()


@pytest.mark.release
def test_every_public_page_opens(upgraded, client):
    statuses = {}
    for path, response, _, _ in crawl(client):
        # A stored page can link to an address that has since moved for good.
        has_moved = response.status_code == 301
        statuses[path] = client.get(response.url).status_code if has_moved else response.status_code

    assert {path: status for path, status in statuses.items() if status != 200} == {}
    assert len(statuses) > 150
