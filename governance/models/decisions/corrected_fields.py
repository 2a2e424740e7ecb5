"""Fields of a decision that follow a correction to its meeting's date.

The decision's row cannot change, so every query reads these from its latest `DateCorrection`, if it has one. That
includes filters, ordering and joins from other models.
"""

from typing import Any

from django.db import models
from django.db.models.expressions import Col


class _CorrectedColumn(Col):
    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, Any]:
        recorded, params = super().as_sql(compiler, connection)
        decision = compiler.quote_name_unless_alias(self.alias)
        corrected = (
            f"SELECT latest.{self.target.column} FROM governance_datecorrection latest "  # noqa: S608 (our own names)
            f"WHERE latest.decision_id = {decision}.id ORDER BY latest.id DESC LIMIT 1"
        )
        return f"COALESCE(({corrected}), {recorded})", params


class _CorrectedField(models.Field):
    def get_col(self, alias: str, output_field: Any = None) -> Col:
        return _CorrectedColumn(alias, self, output_field)

    def deconstruct(self) -> Any:
        """Give migrations the plain field, because earlier ones run before the table of corrections exists."""
        name, _, args, kwargs = super().deconstruct()
        return name, f"django.db.models.{self.get_internal_type()}", args, kwargs

    def clone(self) -> Any:
        _, _, args, kwargs = self.deconstruct()
        return getattr(models, self.get_internal_type())(*args, **kwargs)


class CorrectedDateField(_CorrectedField, models.DateField):
    pass


class CorrectedJSONField(_CorrectedField, models.JSONField):
    pass
