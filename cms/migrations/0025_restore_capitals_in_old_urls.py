"""Release 4 put an imported URL's query string in lower case, in both its key and its redirect."""

import re
from hashlib import sha256
from urllib.parse import parse_qsl, urlencode, urlsplit

from django.db import migrations
from django.utils.encoding import uri_to_iri

TRACKING_PARAMETER = re.compile(r"utm_\w+|fbclid|gclid|msclkid|mc_[ce]id|_g[al]|phpsessid|jsessionid|cfid|cftoken")


def get_query(url):
    pairs = [(name.lower(), value) for name, value in parse_qsl(urlsplit(url).query, keep_blank_values=True)]
    return urlencode(sorted(pair for pair in pairs if not TRACKING_PARAMETER.fullmatch(pair[0])))


def get_redirect_query(url):
    return uri_to_iri("&".join(sorted(get_query(url).split("&"))))


def get_new_key(row):
    query = get_query(row.url)
    if query == get_query(row.url.lower()):
        return row.key
    return sha256(f"{row.key}{query}".encode()).hexdigest()


def rename_redirects(row, redirects):
    """Return the row's record of its redirects, with their new paths."""
    queries = {get_redirect_query(url.lower()): get_redirect_query(url) for url in (*row.aliases, row.url)}
    renamed = {}
    for old_path, target in row.redirects.items():
        path, mark, query = old_path.partition("?")
        new_path = path + mark + queries.get(query, query)
        renamed[new_path] = target
        if new_path != old_path and not redirects.filter(old_path=new_path).exists():
            redirects.filter(old_path=old_path).update(old_path=new_path)
    return renamed


def restore_capitals(apps, schema_editor):
    redirects = apps.get_model("wagtailredirects", "Redirect").objects
    for name in ("OldPage", "OldFile"):
        rows = apps.get_model("cms", name).objects.exclude(key="")
        new_keys = {}
        for row in rows.only("url", "aliases", "key", "redirects").order_by("pk"):
            # Later imports inherit the first one's key, even if they found the page at another URL.
            key = new_keys.setdefault(row.key, get_new_key(row))
            renamed = rename_redirects(row, redirects)
            if key != row.key or renamed != row.redirects:
                rows.filter(pk=row.pk).update(key=key, redirects=renamed)


class Migration(migrations.Migration):
    dependencies = [("cms", "0024_site_import_questions"), ("wagtailredirects", "0008_add_verbose_name_plural")]

    operations = [migrations.RunPython(restore_capitals, migrations.RunPython.noop)]
