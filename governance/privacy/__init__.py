"""Subject access, rectification, erasure, retention, legal holds and the screens for redaction."""
