"""Whatever the name, punctuation and markup, an erasure removes the name and changes nothing else."""

import html
import json
import random

import pytest
from django.utils import timezone
from wagtail.models import Revision

from cms.models import AlertBanner
from governance.audit import integrity
from governance.models import ErasureRequest, Pin, Post
from governance.privacy.actions import erase
from localoffer.models import Service
from tests.cms.integrations.support import erase_everywhere
from tests.cms.news.support import add_news
from tests.factories import governance as making
from tests.governance.support import approval_rounds
from tests.governance.support.database_dump import dump_rows, dump_tables
from tests.localoffer.support.content import add_listing

pytestmark = pytest.mark.django_db
FIRST_NAMES = ["Will", "Zoé", "May", "Mo", "Siân", "Łucja", "Page"]
# Each has "qu", by which any trace is found.
SURNAMES = ["O’Quill", "O'Quinn", "Quarré", "Quaye-Li", "Qu"]
BEFORE = ["", "“", "‘", "(", "—", '"', "😀", "\\ ", "& ", "Dr\u00a0"]
AFTER = ["", "”", "’s", ").", "…", '"', "😀", ",", " \\n"]
SPELLINGS = [
    html.escape,
    lambda name: f"<b>{html.escape(name)}</b>",
    lambda name: html.escape(name).replace(" ", "&nbsp;"),
    lambda name: name.encode("ascii", "xmlcharrefreplace").decode(),
    lambda name: html.escape(name.upper()),
]
# These record the erasure, or are copies that it builds again.
RECORDS = (
    "governance_erasure",
    "governance_historicalerasure",
    "governance_ledger",
    "wagtailsearch",
    "search_",
    "sqlite_",
)


def build_texts(rng):
    """Return a name, and a sentence that has it as plain text and as HTML, each before and after erasure."""
    first_name = rng.choice(FIRST_NAMES)
    name = f"{first_name} {rng.choice(SURNAMES)}"
    before, after = rng.choice(BEFORE), rng.choice(AFTER)
    rest = f" helped. {first_name} you join us?"
    spelling = rng.choice(SPELLINGS)(name)
    marker = "<b>[erased]</b>" if spelling.startswith("<b>") else "[erased]"
    link = '<a href="https://example.org/wills-and-trusts/">Wills</a>'
    plain = [f"{before}{words}{after}{rest}" for words in (name, "[erased]")]
    marked_up = [f"{html.escape(before)}{words}{html.escape(after)}{rest} {link}" for words in (spelling, marker)]
    return name, plain, marked_up


def read_paragraph(blocks):
    blocks = json.loads(blocks) if isinstance(blocks, str) else blocks
    return next(block["value"] for block in blocks if block["type"] == "paragraph")


def list_changed_rows(before, after):
    return [
        (table, row)
        for table, rows in before.items()
        if not table.startswith(RECORDS) and table != "cms_tableversion"
        for row in rows
        if row not in after[table]
    ]


@pytest.mark.parametrize("seed", range(12))
def test_a_name_goes_and_everything_else_stays(seed, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    name, plain, marked_up = build_texts(random.Random(seed))
    cast = approval_rounds.boards()
    edition = approval_rounds.draft(cast, marked_up[0])
    approval_rounds.submit(cast, edition)
    news = add_news(summary=plain[0], body=[("paragraph", f"<p>{marked_up[0]}</p>")])
    news.save_revision()
    AlertBanner.objects.create(message=plain[0], ends_at=timezone.now())
    add_listing(description=plain[0], extra={plain[0]: json.dumps({"note": plain[0]})})
    protection = making.council_officer(Post.DATA_PROTECTION_OFFICER)
    monitoring = making.council_officer(Post.MONITORING_OFFICER)
    snapshot = Pin.objects.get().html
    before = dump_tables()

    erase_everywhere(name, protection)
    erase.approve_erasure(request=ErasureRequest.objects.get(), by=monitoring)

    first_name, surname = name.lower().split()
    traces = [f"{first_name}{space}{surname}" for space in " \u00a0"]
    assert [row for row in dump_rows() if any(trace in row.lower() for trace in traces)] == []
    listing = Service.objects.get()
    news.refresh_from_db()
    assert {news.summary, AlertBanner.objects.get().message, listing.description} == {plain[1]}
    assert listing.extra == {plain[1]: json.dumps({"note": plain[1]})}
    drafts = [
        revision.content["body"] for revision in Revision.objects.filter(object_id__in=[news.pk, edition.page_id])
    ]
    assert {read_paragraph(body) for body in [*drafts, news.body.get_prep_value()]} == {f"<p>{marked_up[1]}</p>"}
    start, end = Pin.objects.get().html.split("[erased]")
    assert snapshot.startswith(start)
    assert snapshot.endswith(end)
    assert [(table, row) for table, row in list_changed_rows(before, dump_tables()) if "helped" not in str(row)] == []
    assert integrity.verify().problems == ()
