from typing import Any

import psycopg
from django.db.backends.postgresql import base, operations
from django.db.backends.utils import CursorWrapper

from signpost.caching.table_versions import VersionedDatabaseWrapper
from signpost.database.reads import ReadSignalOperations

# Each plan takes memory on the server, and a statement has a variant for each length of a list of IDs.
MAX_PREPARED_STATEMENTS = 20


class DatabaseOperations(ReadSignalOperations, operations.DatabaseOperations):
    def last_executed_query(self, cursor: Any, sql: Any, params: Any) -> str:
        """Return the text for the query log. The driver keeps none for a prepared statement."""
        return super().last_executed_query(cursor, sql, params) or str(sql)


class DatabaseWrapper(VersionedDatabaseWrapper, base.DatabaseWrapper):
    ops_class = DatabaseOperations

    def init_connection_state(self) -> None:
        """Allow prepared statements, unless a pooler such as PgBouncer may switch the server session."""
        super().init_connection_state()
        driver = self.connection
        # A pooler gives its clients an invented process ID.
        if driver.execute("SELECT pg_backend_pid()").fetchone() == (driver.info.backend_pid,):
            driver.prepare_threshold = 0
            driver.prepared_max = MAX_PREPARED_STATEMENTS
            # By default, a prepared statement is planned afresh the first five times that it runs.
            driver.execute("SET plan_cache_mode = force_generic_plan")

    def prepared_cursor(self) -> CursorWrapper:
        """Return a cursor whose statements are planned once for the connection.

        Django's usual cursors never prepare, and its `server_side_binding` option would change every query.
        """
        self.close_if_health_check_failed()
        self.ensure_connection()
        with self.wrap_database_errors:
            cursor: Any = psycopg.Cursor(self.connection)
        return self.make_debug_cursor(cursor) if self.queries_logged else self.make_cursor(cursor)
