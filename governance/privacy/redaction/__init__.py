"""The screens that redact a record and lift a redaction. The actions are in `core.redaction`."""
