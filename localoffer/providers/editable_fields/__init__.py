"""The fields of a listing that a provider can change, and how each is asked for, read and saved.

Values are stored as JSON, because a change request may wait for weeks. A related row, such as a schedule or a price, is
one field, and None deletes it. A key names one field of one listing: `name`, `schedule-12`, `schedule-new`,
`access-<place>-hoist`. Other packages use the names in `__all__`; the field classes are internal.
"""

from localoffer.providers.editable_fields.base import NEW, Change, DeletedRowError, Value, values_equal
from localoffer.providers.editable_fields.categories import build_term_checkboxes, get_terms
from localoffer.providers.editable_fields.photo import get_image, sign_image_id
from localoffer.providers.editable_fields.schedules import TIMES
from localoffer.providers.editable_fields.values import (
    BY_CODE,
    FIELDS,
    PAGES,
    format_value,
    get_field,
    get_location_ids,
    get_row_heading,
    get_row_label,
    get_validation_errors,
    load_listing,
    preview,
    read,
    save_values,
)

__all__ = [
    "BY_CODE",
    "FIELDS",
    "NEW",
    "PAGES",
    "TIMES",
    "Change",
    "DeletedRowError",
    "Value",
    "build_term_checkboxes",
    "format_value",
    "get_field",
    "get_image",
    "get_location_ids",
    "get_row_heading",
    "get_row_label",
    "get_terms",
    "get_validation_errors",
    "load_listing",
    "preview",
    "read",
    "save_values",
    "sign_image_id",
    "values_equal",
]
