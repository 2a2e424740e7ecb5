"""A PostgreSQL role with a deployed site's privileges."""

import os
import re
import uuid
from contextlib import contextmanager
from urllib.parse import urlsplit

from django.db import connection

from benchmarks.support.served_site import DEPLOY


@contextmanager
def site_role():
    """Yield a database URL for a role that owns nothing and has only the privileges that postgresql.sql grants."""
    role = f"signpost_site_{uuid.uuid4().hex[:12]}"
    grants = re.findall(r"GRANT (.+) ON (\w+) TO signpost;", (DEPLOY / "postgresql.sql").read_text())
    with connection.cursor() as cursor:
        cursor.execute(f"CREATE ROLE {role} LOGIN PASSWORD 'test'")
        for privileges, objects in grants:
            cursor.execute(f"GRANT {privileges} ON ALL {objects} IN SCHEMA public TO {role}")
    url = urlsplit(os.environ["DATABASE_URL"])
    host = url.netloc.rpartition("@")[2]
    yield url._replace(netloc=f"{role}:test@{host}", path=f"/{connection.settings_dict['NAME']}").geturl()
    with connection.cursor() as cursor:
        cursor.execute(f"DROP OWNED BY {role}; DROP ROLE {role}")
