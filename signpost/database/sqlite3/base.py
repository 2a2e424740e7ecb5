from django.db.backends.sqlite3 import base

from signpost.caching.table_versions import VersionedDatabaseWrapper


class DatabaseWrapper(VersionedDatabaseWrapper, base.DatabaseWrapper):
    pass
