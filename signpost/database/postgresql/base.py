from django.db.backends.postgresql import base

from signpost.caching.table_versions import VersionedDatabaseWrapper


class DatabaseWrapper(VersionedDatabaseWrapper, base.DatabaseWrapper):
    pass
