"""The base of the typed records that each format is read into. `field_types` has the types of their fields.

A value of the wrong type refuses its row. An undeclared field, or a value that has the right type but cannot be used, is
stored unpublished.
"""

from dataclasses import dataclass
from functools import cache
from typing import Any, ClassVar, Self

from pydantic import BaseModel, ConfigDict, SkipValidation, ValidationError, model_validator
from pydantic_core import ErrorDetails

from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.formats.warnings import report_stored, warn
from localoffer.imports.types import Values

_UNUSABLE = "could not be used"
# Our code and reason for each of pydantic's errors. Our own validators supply theirs.
_ERRORS = {
    "missing": ("required", "is missing"),
    "model_type": ("wrong_type", "must be an object, not {found}"),
    "list_type": ("wrong_type", "must be a list, not {found}"),
    "string_type": ("wrong_type", "must be text, not {found}"),
    "bool_type": ("wrong_type", "must be true or false, not {found}"),
    "bool_parsing": ("wrong_type", "must be true or false, not {found}"),
    "float_type": ("wrong_type", "must be a number, not {found}"),
    "float_parsing": ("wrong_type", "must be a number, not “{input:.40}”"),
    "finite_number": ("wrong_type", "must be a number, not “{input:.40}”"),
    "int_type": ("wrong_type", "must be a number, not {found}"),
    "int_parsing": ("wrong_type", "must be a whole number, not “{input:.40}”"),
    "int_from_float": ("wrong_type", "must be a whole number"),
    "greater_than_equal": ("out_of_range", "must be at least {ge:g}"),
    "less_than_equal": ("out_of_range", "must be at most {le:,.0f}"),
}
_TYPE_NAMES = {
    bool: "true or false",
    str: "text",
    int: "a number",
    float: "a number",
    list: "a list",
    dict: "an object",
}


@dataclass(frozen=True, slots=True)
class Unusable:
    """A validator's result for a value that should be reported and stored unpublished. The field holds `instead`."""

    instead: Any
    reason: str = _UNUSABLE


class Record(BaseModel):
    """One object of a source's row. A null field counts as missing, and a null in a list of objects is skipped."""

    model_config = ConfigDict(defer_build=True, allow_inf_nan=False)
    # Fields that are neither read nor stored.
    IGNORED: ClassVar[tuple[str, ...]] = ()

    # The object as the source sent it, its place in the row, and its declared fields that are not published.
    sent: SkipValidation[Values]
    path: str
    kept: Values

    @classmethod
    def read(cls, value: Any, path: str = "") -> Self:
        """Check a JSON object, and warn about its unusable values. Raises InvalidRowError."""
        try:
            record = cls.model_validate(value)
        except ValidationError as error:
            raise _build_error(error.errors()[0], path) from None
        record._finish(path)
        return record

    @model_validator(mode="before")
    @classmethod
    def _prepare(cls, value: Any) -> Any:
        if value is None:
            value = {}
        if not isinstance(value, dict):
            return value
        stated = {key: inner for key, inner in value.items() if inner is not None}
        return stated | {"sent": value, "path": "", "kept": {}}

    def _finish(self, path: str) -> None:
        """Give each nested record its path, which a validator cannot know, and then set aside the unusable values."""
        self.path = path
        names = _get_field_names(type(self))
        for key, sent in self.sent.items():
            if key not in names:
                continue
            value = getattr(self, names[key])
            match value:
                case Unusable():
                    self.keep(key, value.reason)
                    setattr(self, names[key], value.instead)
                case Record():
                    value._finish(self.at(key))
                case [Record(), *_]:
                    for index, item in enumerate(value):
                        item._finish(f"{self.at(key)}[{index}]")
                    value[:] = [item for item, original in zip(value, sent, strict=True) if original is not None]

    def at(self, key: str) -> str:
        """Return a field's full path, for messages."""
        return f"{self.path}.{key}" if self.path else key

    def has(self, key: str) -> bool:
        """Return whether the source sent something in a field."""
        return self.sent.get(key) not in (None, "", [], {})

    def pick(self, *names: str) -> Values:
        return {name: getattr(self, name) for name in names}

    def prefer(self, name: str, other: str) -> Any:
        """Return a field's value and leave `other` unpublished, or else return the value of `other`."""
        if value := getattr(self, name):
            self.leave(other)
            return value
        return getattr(self, other)

    def warn(self, key: str, reason: str) -> None:
        warn(self.at(key), reason)

    def keep(self, key: str, reason: str = _UNUSABLE) -> None:
        """Store a field unpublished, with a warning about this row."""
        if self.has(key):
            value = self.kept[key] = self.sent[key]
            self.warn(key, reason if isinstance(value, dict | list) else f"“{str(value)[:40]}” {reason}")

    def leave(self, *keys: str) -> None:
        """Store fields unpublished, and name them once in the import's report."""
        for key in filter(self.has, keys):
            self.kept[key] = self.sent[key]
            report_stored(self.at(key))

    def extra(self) -> Values:
        """Return everything to store unpublished."""
        names = _get_field_names(type(self))
        self.leave(*(key for key in self.sent if key not in names and key not in self.IGNORED))
        return self.kept


@cache
def _get_field_names(model: type[Record]) -> dict[str, str]:
    """Return the names of a record's declared fields, by their keys in the source."""
    return {field.alias or name: name for name, field in model.model_fields.items() if name not in Record.model_fields}


def _build_error(error: ErrorDetails, path: str) -> InvalidRowError:
    for step in error["loc"]:
        path += f"[{step}]" if isinstance(step, int) else f".{step}"
    field = path.removeprefix(".") or "row"
    if error["type"] not in _ERRORS:
        return InvalidRowError(field, error["msg"], code=error["type"])
    code, template = _ERRORS[error["type"]]
    found = _TYPE_NAMES.get(type(error["input"]), "null")
    reason = template.format(found=found, input=str(error["input"]), **error.get("ctx", {}))
    return InvalidRowError(field, reason, code=code)
