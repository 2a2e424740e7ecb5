"""An import of an invented old website, with one page still to decide and a PDF that search finds by "time capsule"."""

from io import BytesIO
from zipfile import ZipFile

from django.core.files.base import ContentFile
from django.db.models import F
from django.urls import reverse
from wagtail.contrib.redirects.models import Redirect

from cms.launch.site_import import actions, stored_copies, tasks
from cms.launch.site_import.progress import Progress
from cms.models import HomePage, MissingPath, OldPage, SiteImport
from localoffer.models import GuidePage, Term
from localoffer.suggestions.kinds import FAMILIES
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, Paragraph

THEME = """<!doctype html><meta charset="utf-8"><title>{title} | Old website</title>
<nav><a href="/newsletters/">Newsletters</a></nav>
<main><p class="alert">Bin collections are a day late this week.</p>
<h1>{title}</h1>{body}<p>Our advice is free of charge.</p></main>
<footer>Invented for the demonstration</footer>"""
ARCHIVE = """<p>These invented newsletters were imported from the previous website.</p>
<table><tr><th>Issue</th><th>Theme</th></tr>
<tr><td><a href="issue-12.html">Issue 12</a></td><td>Our tenth anniversary</td></tr></table>
<p>Earlier issues are in the <a href="/libraries/local-history">local history collection</a>.</p>
<form action="/subscribe"><label>Name <input name="name"></label><button>Subscribe</button></form>"""
ISSUE = """<p>This invented issue marked the newsletter’s tenth anniversary.</p>
<details><summary>Who wrote it?</summary><p>Our readers chose every story.</p></details>
<p><a href="{file_name}">Anniversary newsletter</a></p>
<p><a href="https://files.example.org/poster.pdf">Anniversary poster</a></p>"""
UNDECIDED = "Sleep clinic"
CLINIC = """<p>This invented clinic helps children who find it hard to settle at night.</p>
<p>A regular bedtime routine helps most children to sleep.</p>
<table><tr><th>Place</th><th>Day</th></tr><tr><td>Heron House</td><td>Tuesday</td></tr></table>
<p>To book, call 01632 960704. Parents wrote about it in <a href="issue-12.html">our anniversary issue</a>.</p>"""
FORUM = """<p>The forum helps to write each issue of our invented <a href="index.html">newsletter</a>.</p>"""
NEWSLETTER = Outline(
    "Anniversary newsletter", "Invented for the demonstration", (Paragraph("Our readers buried a time capsule."),)
)
MISSING_PATHS = {
    "/local-offer/respite-care.aspx": 48,
    "/downloads/Parent carer handbook.pdf": 17,
    "/info/20/school-bus-passes/": 6,
}


def load() -> None:
    home = HomePage.objects.get(alias_of=None)
    site_import = SiteImport(source="old-newsletters.zip", is_upload=True, parent=home)
    stored_copies.save_upload(site_import, ContentFile(_build_zip(), name=site_import.source))
    _run_step(site_import, SiteImport.Status.READING)
    site_import.pages.exclude(title=UNDECIDED).update(needs_decision=False)
    forum = site_import.pages.filter(title="Parent carer forum", suggestion__in=GuidePage.objects.all())
    forum.update(choice=OldPage.Choice.ADD, redirect_to=F("suggestion"))
    actions.redirect_undecided(site_import=site_import)
    topic = Term.objects.of("topic").filter(code=FAMILIES).first()
    site_import.pages.filter(title="Newsletter archive").update(topic=topic, is_topic_chosen=True)
    _run_step(site_import, SiteImport.Status.IMPORTING)
    _run_step(site_import, SiteImport.Status.PUBLISHING)


def _run_step(site_import: SiteImport, status: str) -> None:
    site_import.status = status
    site_import.save()
    tasks.run_step(site_import, Progress(site_import), by=None)


def _build_zip() -> bytes:
    extension = "pdf" if FORMATS["pdf"].is_available() else "docx"
    file_name = f"anniversary.{extension}"
    files: dict[str, str | bytes] = {
        "index.html": THEME.format(title="Newsletter archive", body=ARCHIVE),
        "issue-12.html": THEME.format(title="Anniversary issue", body=ISSUE.format(file_name=file_name)),
        "forum.html": THEME.format(title="Parent carer forum", body=FORUM),
        "sleep.html": THEME.format(title=UNDECIDED, body=CLINIC),
        file_name: FORMATS[extension].render(NEWSLETTER, Letterhead("")),
    }
    buffer = BytesIO()
    with ZipFile(buffer, "w") as archive:
        for name, content in files.items():
            archive.writestr(f"newsletters/{name}", content)
    return buffer.getvalue()


def load_redirects() -> None:
    """Add redirects from the old website, and some of its paths that still need one."""
    swimming = reverse("localoffer:service", args=["quiet-swim-with-hoist-and-pool-lift"])
    Redirect.add_redirect("/Services/View.aspx?id=12", swimming)
    Redirect.add_redirect("/local-offer/events.aspx", reverse("localoffer:whats-on"))
    for path, count in MISSING_PATHS.items():
        MissingPath.objects.update_or_create(path=path, defaults={"count": count})
