"""4 September 2029: back up the site, restore it elsewhere and compare the two."""

import re
from urllib.parse import unquote, urljoin, urlsplit

from bs4 import BeautifulSoup

from cms.operations.backup.restore_log import RESTORED_ACTION
from tests.browser.first_year.steps import read_file

# A restore rebuilds these or leaves them out, or the original's worker has changed them since the backup.
WORKING_TABLES = ("cms_jobrun", "cms_tableversion", "signpost_cache")
# The restored site has its own address, and grants the roles' permissions afresh.
NEW_COLUMNS = {
    "wagtailcore_site": "port",
    "wagtailcore_grouppagepermission": "id",
    "wagtailcore_groupcollectionpermission": "id",
}
STORED_FILES = ("media/**/*", "pinned/**/*", "checkpoints/*.txt", "*_key")
# Agenda packs are not backed up, and a rebuilt one has the ledger's latest checkpoint.
CHECKPOINT = re.compile(r"(?<=/decisions/check/)\d+/\w+")
# A report that was attached as a paper keeps its links to the original site.
ANY_SITE = re.compile(r"127\.0\.0\.1:\d+")


def rehearse(council, restored):
    council.move_to("2029-09-04 10:00")
    restored.set_clock("2029-09-04 10:00")
    pages = read_public_site(council)
    council.wait_for_worker()
    council.site.run("backup", "year.zip")

    restored.site.run("restore", str(council.site.folder / "year.zip"))

    assert list_differences(read_tables(council), read_tables(restored)) == {}
    assert list_differences(read_stored_files(council), read_stored_files(restored)) == {}
    assert restored.site.run("ledger", "verify") == council.site.run("ledger", "verify")
    with restored.site.serve("--workers=1"):
        assert list_differences(pages, read_public_site(restored)) == {}
        restored.sign_in("clerk")
        restored.wait_for_worker()
    assert restored.inbox == []


def list_differences(before, after):
    assert before
    return {key: (before.get(key), after.get(key)) for key in before | after if before.get(key) != after.get(key)}


def read_tables(council):
    """Return every table's rows, except the log entry that a restore adds."""
    sql = """SELECT (to_jsonb(row) - %s::text)::text FROM "{}" AS row
        WHERE to_jsonb(row) ->> 'action' IS DISTINCT FROM %s ORDER BY 1"""
    tables = council.query("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
    return {
        table: council.query(sql.format(table), [NEW_COLUMNS.get(table, ""), RESTORED_ACTION])
        for (table,) in tables
        if table not in WORKING_TABLES
    }


def read_stored_files(council):
    data = council.site.folder / "var"
    paths = (path for pattern in STORED_FILES for path in data.glob(pattern))
    return {path.relative_to(data): path.read_bytes() for path in paths if path.is_file()}


def read_public_site(council):
    """Return the text of every page, PDF and Word file that a visitor can reach, and check that no link is broken."""
    client, found = council.visitor().request, {}
    waiting = {"/": "", "/local-offer/search/?q=school": ""}
    while waiting:
        path, linked_from = waiting.popitem()
        response = client.get(path)
        assert response.ok, f"{linked_from} links to {path}, which returns {response.status}"
        kind, found[path] = response.headers["content-type"], ""
        if "text/html" in kind:
            page = BeautifulSoup(response.text(), "html.parser")
            found[path] = page.get_text(" ", strip=True)
            links = (urljoin(response.url, link["href"]) for link in page.select("a[href]"))
            paths = {urlsplit(link).path for link in links if link.startswith(council.site.url) and "?" not in link}
            waiting |= dict.fromkeys(sorted(paths - found.keys()), path)
        elif "pdf" in kind or "wordprocessingml" in kind:
            file = council.files / f"public{path.replace('/', '-')}"
            file.write_bytes(response.body())
            found[path] = read_file(file)
        if path.endswith("/pack.pdf"):
            found[path] = CHECKPOINT.sub("", found[path])
        found[path] = unquote(found[path]).replace(urlsplit(council.site.url).netloc, "")
        if path.startswith("/meetings/") and "pdf" in kind:
            found[path] = ANY_SITE.sub("", found[path])
    return found
