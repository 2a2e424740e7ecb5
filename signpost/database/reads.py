"""Send a signal before each query that the ORM reads from, whichever model, manager or join it began with."""

from typing import Any

from django.db.backends.base.operations import BaseDatabaseOperations
from django.db.models.sql import compiler
from django.dispatch import Signal

# Sent with `query`, but not for subqueries or raw SQL. A receiver refuses the query by raising an error.
pre_read = Signal()


class SQLCompiler(compiler.SQLCompiler):
    def execute_sql(self, *args: Any, **kwargs: Any) -> Any:
        pre_read.send(sender=self.query.model, query=self.query)
        return super().execute_sql(*args, **kwargs)


class SQLAggregateCompiler(SQLCompiler, compiler.SQLAggregateCompiler):
    pass


_COMPILERS = {"SQLCompiler": SQLCompiler, "SQLAggregateCompiler": SQLAggregateCompiler}


class ReadSignalOperations(BaseDatabaseOperations):
    def compiler(self, compiler_name: str) -> Any:
        return _COMPILERS.get(compiler_name) or super().compiler(compiler_name)
