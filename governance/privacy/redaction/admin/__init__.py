"""Admin screens for redacting a record and lifting a redaction."""
